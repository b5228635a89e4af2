// An open network of strangers' PCs: `pnpm bench open [PART...]`.
import { runParts } from "./lib/parts.ts";
import type { Bench, BenchContext, Row } from "./lib/report.ts";
import { baseGas } from "./open/base-gas.ts";
import { checkpoints } from "./open/checkpoints.ts";

const PARTS: Record<string, (context: BenchContext) => Promise<Row[]>> = { checkpoints, base: baseGas };

export const run: Bench = (context) => runParts(context.args, Object.entries(PARTS), context);
