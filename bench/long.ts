// Tasks with checkpoints, with no option but a budget: `pnpm bench long [overhead] [plan] [c] [numpy] [--minutes N]`.
import { parseArgs } from "node:util";
import { runParts } from "./lib/parts.ts";
import type { Bench } from "./lib/report.ts";
import { overheadRows } from "./long/overhead.ts";
import { planRows } from "./long/plan.ts";
import { LATTICE, WEATHER } from "./long/simulations.ts";
import { survivalRows } from "./long/survive.ts";

export const run: Bench = (context) => {
  const { values, positionals } = parseArgs({
    args: [...context.args],
    allowPositionals: true,
    options: { minutes: { type: "string", default: "30" } },
  });
  const minutes = Number(values.minutes);
  if (!(minutes >= 1)) throw new Error(`--minutes ${values.minutes} is not a number of at least 1`);
  return runParts(
    positionals,
    Object.entries({
      overhead: () => overheadRows(context),
      plan: () => planRows(context),
      c: () => survivalRows(LATTICE, minutes, context),
      numpy: () => survivalRows(WEATHER, minutes, context),
    }),
  );
};
