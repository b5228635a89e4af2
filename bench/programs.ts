// Programs as workers run them: `pnpm bench programs [c] [exceptions] [numpy] [overhead] [instructions] [--rounds N]`.
// For c: --polybench FOLDER, --coremark FOLDER (their sources), --only a,b. For numpy: --python FILE.
import { parseArgs } from "node:util";
import { runParts } from "./lib/parts.ts";
import type { Bench } from "./lib/report.ts";
import { exceptionRows } from "./programs/exceptions.ts";
import { measureInstructions } from "./programs/instructions.ts";
import { kernelRows } from "./programs/kernels.ts";
import { numpyRows } from "./programs/numpy.ts";
import { measureOverhead } from "./programs/overhead.ts";

export const run: Bench = async (context) => {
  const text = { type: "string" } as const;
  const { values, positionals } = parseArgs({
    args: [...context.args],
    allowPositionals: true,
    options: { polybench: text, coremark: text, only: text, rounds: text, python: text },
  });
  const rounds = Number(values.rounds ?? 5);
  const parts = {
    c: () => kernelRows(values, rounds, context),
    exceptions: () => exceptionRows(rounds, context),
    numpy: () => numpyRows(values.python ?? "python3", rounds, context),
    overhead: measureOverhead,
    instructions: async () => measureInstructions(context),
  };
  return runParts(values.only === undefined ? positionals : ["c"], Object.entries(parts));
};
