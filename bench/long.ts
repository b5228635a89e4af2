// Tasks with checkpoints, with no option but a budget: `pnpm bench long [overhead] [plan]`.
import { runParts } from "./lib/parts.ts";
import type { Bench } from "./lib/report.ts";
import { overheadRows } from "./long/overhead.ts";
import { planRows } from "./long/plan.ts";

const PARTS = { overhead: overheadRows, plan: planRows };

export const run: Bench = (context) => runParts(context.args, Object.entries(PARTS), context);
