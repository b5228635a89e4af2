// Trainings on desktops that come and go: `pnpm bench desktops [week] [overhead]`.
import { overheadRows } from "./desktops/overhead.ts";
import { weekRows } from "./desktops/week.ts";
import { runParts } from "./lib/parts.ts";
import type { Bench } from "./lib/report.ts";

const PARTS = { week: weekRows, overhead: overheadRows };

export const run: Bench = (context) => runParts(context.args, Object.entries(PARTS), context);
