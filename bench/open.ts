// An open network of strangers' PCs: `pnpm bench open [PART...]`.
import { runParts } from "./lib/parts.ts";
import type { Bench } from "./lib/report.ts";
import { baseGas } from "./open/base-gas.ts";
import { checkpoints } from "./open/checkpoints.ts";
import { fleetRows, sabotageRows } from "./open/fleets.ts";
import { growthRows } from "./open/growth.ts";

const PARTS = { growth: growthRows, fleets: fleetRows, sabotage: sabotageRows, checkpoints, base: baseGas };

export const run: Bench = (context) => runParts(context.args, Object.entries(PARTS), context);
