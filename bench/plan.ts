// What somebody gets who gives a program and its inputs, and no option: on the network of `conun dev`, by the public SDK.
import { parseArgs } from "node:util";
import { runParts } from "./lib/parts.ts";
import type { Bench } from "./lib/report.ts";
import { post1m } from "./plan/million/post1m.ts";
import { first, long, type Part, picture, small, uneven, wrong } from "./plan/parts.ts";

/** Parts of this benchmark, in the order in which they run: `pnpm bench plan [PART ...]` runs only those named. */
const PARTS: ReadonlyMap<string, Part> = new Map(
  Object.entries({ small, first, uneven, picture, wrong, long, post1m }),
);

export const run: Bench = async (context) => {
  const { values, positionals } = parseArgs({
    args: [...context.args],
    allowPositionals: true,
    // A part of the work, for a quick look: what is done once counts more then, and goals do not hold.
    options: { scale: { type: "string", default: "1" } },
  });
  const scale = Number(values.scale);
  if (!(scale > 0 && scale <= 1)) throw new Error(`--scale ${values.scale} is not above 0 and at most 1`);
  const { rows } = await runParts(positionals, PARTS, context, scale);
  return { rows: scale === 1 ? rows : rows.map((row) => ({ ...row, goal: null, note: `at scale ${scale}` })) };
};
