// A lab's container jobs with default options, beside HyperQueue: `pnpm bench lab [job] [killed] [shares]`.
import { jobRows, killedRows } from "./lab/job-time.ts";
import { sharingRows } from "./lab/sharing.ts";
import { runParts } from "./lib/parts.ts";
import type { Bench } from "./lib/report.ts";

const PARTS = { job: jobRows, killed: killedRows, shares: sharingRows };

export const run: Bench = (context) => runParts(context.args, Object.entries(PARTS), context);
