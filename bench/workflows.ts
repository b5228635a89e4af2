// Snakemake workflows in a lab: `pnpm bench workflows [PART...]`.
import { runParts } from "./lib/parts.ts";
import type { Bench } from "./lib/report.ts";
import { exampleRows } from "./workflows/example.ts";
import { testRows } from "./workflows/tests.ts";

const PARTS = { tests: testRows, example: exampleRows };

export const run: Bench = (context) => runParts(context.args, Object.entries(PARTS), context);
