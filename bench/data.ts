// Large files, reruns and images: `pnpm bench data [PART...]`.
import { memoryRows } from "./data/memory.ts";
import { packageRows } from "./data/packages.ts";
import { rerunRows } from "./data/rerun.ts";
import { spreadRows } from "./data/spread.ts";
import { transferRows } from "./data/transfer.ts";
import { runParts } from "./lib/parts.ts";
import type { Bench } from "./lib/report.ts";

const PARTS = {
  transfer: transferRows,
  memory: memoryRows,
  packages: packageRows,
  spread: spreadRows,
  rerun: rerunRows,
};

export const run: Bench = (context) => runParts(context.args, Object.entries(PARTS), context);
