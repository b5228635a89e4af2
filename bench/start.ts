// Steps that a task takes before its script does anything, and the time until a process has run its first one with pandas.
import { buildProgram, conunPaths } from "@conun/sdk/node";
import { inputRegion } from "@conun/vm";
import { createPool } from "@conun/vm/pool";
import { round } from "./lib/figures.ts";
import type { Bench, Row } from "./lib/report.ts";

const LIMITS = { steps: 10n ** 10n, pages: 8192, outputBytes: 1000 };
const SCRIPTS = [
  { name: "python_start_msteps", language: "python", text: "print(1+1)", goal: 10 },
  { name: "js_start_msteps", language: "javascript", text: "console.log(1+1)", goal: 5 },
  { name: "numpy_start_msteps", language: "python", text: "import numpy\nprint(numpy.ones(2, int).sum())", goal: 15 },
  {
    name: "pandas_start_msteps",
    language: "python",
    text: "import pandas\nprint(pandas.Series([1, 1]).sum())",
    goal: 15,
  },
] as const;

export const run: Bench = async ({ log, signal }) => {
  const region = inputRegion({ stdin: new Uint8Array(0) });
  const rows: Row[] = [];
  let seconds = 0;
  for (const { name, language, text, goal } of SCRIPTS) {
    const { bytes } = await buildProgram(text, { language, signal, onNotice: log });
    const began = performance.now();
    await using pool = createPool({ size: 1, lowPriority: false, cache: conunPaths().pinnedCode });
    const { programId } = await pool.load(bytes, { signal });
    const { steps, output } = await pool.run(programId, region, LIMITS, { signal });
    seconds = (performance.now() - began) / 1000;
    if (new TextDecoder().decode(output) !== "2\n") throw new Error(`${text} did not print 2`);
    rows.push({ name, value: round(Number(steps) / 1e6), unit: "million steps", goal });
  }
  const note = "one run: a new pool that has the engine's code on disk, until the task with pandas has ended";
  return { rows: [...rows, { name: "ready_s", value: round(seconds), unit: "s", goal: 15, note }] };
};
