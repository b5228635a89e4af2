import { buildProgram, conunPaths } from "@conun/sdk/node";
import { inputRegion } from "@conun/vm";
import { createPool } from "@conun/vm/pool";
import { round } from "../lib/figures.ts";
import type { BenchContext, Row } from "../lib/report.ts";

export const WITH_PANDAS = "import pandas\nprint(pandas.Series([1, 1]).sum())";

const LIMITS = { steps: 10n ** 10n, pages: 8192, outputBytes: 1000 };
const SCRIPTS = [
  { name: "python_start_msteps", language: "python", text: "print(1+1)", goal: 10 },
  { name: "js_start_msteps", language: "javascript", text: "console.log(1+1)", goal: 5 },
  { name: "numpy_start_msteps", language: "python", text: "import numpy\nprint(numpy.ones(2, int).sum())", goal: 15 },
  { name: "pandas_start_msteps", language: "python", text: WITH_PANDAS, goal: 15 },
] as const;

/** Steps of a task whose script does next to nothing. */
export async function stepRows({ log, signal }: BenchContext): Promise<Row[]> {
  const region = inputRegion({ stdin: new Uint8Array(0) });
  const rows: Row[] = [];
  for (const { name, language, text, goal } of SCRIPTS) {
    const { bytes } = await buildProgram(text, { language, signal, onNotice: log });
    await using pool = createPool({ size: 1, lowPriority: false, cache: conunPaths().pinnedCode });
    const { programId } = await pool.load(bytes, { signal });
    const { steps, output } = await pool.run(programId, region, LIMITS, { signal });
    if (new TextDecoder().decode(output) !== "2\n") throw new Error(`${text} did not print 2`);
    rows.push({ name, value: round(Number(steps) / 1e6), unit: "million steps", goal });
  }
  return rows;
}
