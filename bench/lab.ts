// A lab's container jobs with default options, beside HyperQueue: `pnpm bench lab [job] [untrusted] [round] [untrusted-round] [short] [uneven] [start] [killed] [shares]`.
import {
  jobRows,
  killedRows,
  roundRows,
  shortRows,
  unevenRows,
  untrustedRoundRows,
  untrustedRows,
} from "./lab/job-time.ts";
import { sharingRows } from "./lab/sharing.ts";
import { taskStartRows } from "./lab/task-start.ts";
import { runParts } from "./lib/parts.ts";
import type { Bench } from "./lib/report.ts";

const PARTS = {
  job: jobRows,
  untrusted: untrustedRows,
  round: roundRows,
  "untrusted-round": untrustedRoundRows,
  short: shortRows,
  uneven: unevenRows,
  start: taskStartRows,
  killed: killedRows,
  shares: sharingRows,
};

export const run: Bench = (context) => runParts(context.args, Object.entries(PARTS), context);
