// What failing workers cost a job with default options: `pnpm bench guarantees [dead] [long] [deep] [sampled] [away]`.
import { awayRows, sampledRows } from "./guarantees/confidence.ts";
import { deadContainerRows } from "./guarantees/dead-container.ts";
import { deepTaskRows, longTaskRows } from "./guarantees/long-tasks.ts";
import { runParts } from "./lib/parts.ts";
import type { Bench } from "./lib/report.ts";

const PARTS = {
  dead: deadContainerRows,
  long: longTaskRows,
  deep: deepTaskRows,
  sampled: sampledRows,
  away: awayRows,
};

export const run: Bench = (context) => runParts(context.args, Object.entries(PARTS), context);
