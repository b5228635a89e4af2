// The speed of replays in a dispute, and the gas of one-step proofs: `pnpm bench machine [speed] [gas]`.
import { smallKernelNames } from "./kernels/small.ts";
import { runParts } from "./lib/parts.ts";
import type { Bench } from "./lib/report.ts";
import { measureFast } from "./machine/fast.ts";
import { measureGas } from "./machine/gas.ts";

const ROUNDS = 3;

export const run: Bench = (context) => {
  const parts = {
    speed: () => measureFast(smallKernelNames, ROUNDS, context),
    gas: () => measureGas(context),
  };
  return runParts(context.args, Object.entries(parts));
};
