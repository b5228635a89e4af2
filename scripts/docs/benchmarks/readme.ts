import { readFileSync } from "node:fs";
import { at } from "../../lib/workspace.ts";
import { type Page, table } from "../page.ts";
import { resultsOf } from "./results.ts";

const FILE = "README.md";
const TABLE = /^\| Measurement \| Result \|\n(\|.*\n)+/m;

/** What was measured, by which benchmark, and the result. `{row}` stands for a figure, and `{row%}` for a percentage. */
const HEADLINES: readonly (readonly [measurement: string, benchmark: string, result: string])[] = [
  [
    "160 container tasks that wait 20 s, on a trusted lab's 16 threads",
    "lab",
    "{over_hyperqueue}× the time of HyperQueue",
  ],
  [
    "64 Python tasks that compute for 0.3 s each, on two workers",
    "python",
    "{map_over_dask}× the time of Dask ({map_s} s against {map_dask_s} s)",
  ],
  [
    "200 native Python tasks of 0.5 s, after imports of 4 s, in a pool of two",
    "python",
    "{native_over_dask}× the time of Dask ({native_s} s against {native_dask_s} s)",
  ],
  [
    "128 tasks that wait 20 s, on 32 threads, with real validators",
    "scale",
    "{speedup_32_validators}× one thread in the saved run, 15× to 22× in others (Dask: {dask_32}×)",
  ],
  [
    "1,000 tasks that wait 20 s, on 128 threads, on a virtual clock",
    "scale",
    "{speedup_128}× one thread (Dask: {dask_128}×)",
  ],
  ["10,000 tasks that wait 20 s, on 1,024 threads, on a virtual clock", "scale", "{speedup_1024}× one thread"],
  ["5,000 small JavaScript tasks", "plan", "{small_over_loop}× the time of a local loop in the same sandbox"],
  ["12 Python tasks", "plan", "First result after {first_result_s} s, all after {all_results_s} s"],
  [
    "Metering and determinism, in 32 C programs",
    "programs",
    "{median_to_plain}× the time of plain WebAssembly (median); {worst_to_plain}× at worst",
  ],
  ["Plain Python", "python", "{python_over_native}× the time of native CPython 3.11"],
  [
    "numpy and pandas on one thread, after warm-up",
    "programs",
    "{numpy_over_native}× the native time; {numpy_matrices}× for matrix operations",
  ],
  [
    "Price of an hour of native Python work, at the assumed rate of CON",
    "python",
    "{usd_per_native_hour} USD (median of 10 workloads)",
  ],
  [
    "Checkpoints, computed from the slowdown of nine programs and the hand-over between segments",
    "long",
    "{checkpoint_overhead}× the time. Confirming each segment doubles the price, and adds one segment at the end",
  ],
  [
    "20 long tasks of 50 segments, on ten home PCs of which three are faulty, on a virtual clock",
    "guarantees",
    "{long_right_share%} correct, in {long_time_over_ideal}× the time and at {long_cost_over_single}× the cost of one uninterrupted run",
  ],
  ["Gas for a one-task job without an audit (Osaka rules)", "gas", "{single_usual@osaka}"],
  ["Gas for a complete dispute, both sides (the same)", "dispute", "{dispute_gas@osaka}"],
];

function withFigures(text: string, benchmark: string): string {
  const { rows } = resultsOf(benchmark);
  return text.replaceAll(/\{([\w@]+)(%?)\}/g, (_, name: string, percent: string) => {
    const row = rows.find((saved) => saved.name === name);
    if (row === undefined) throw new Error(`${FILE} needs the row ${name} of the benchmark ${benchmark}`);
    return row.value.toLocaleString("en-US", { maximumSignificantDigits: 3, style: percent ? "percent" : "decimal" });
  });
}

/** The README, with its table of figures rewritten from the saved results. */
export const readmePage: Page = {
  file: FILE,
  make: () => {
    const readme = readFileSync(at(FILE), "utf8");
    if (!TABLE.test(readme)) throw new Error(`${FILE} has no table of measurements`);
    const lines = HEADLINES.map(([measurement, benchmark, result]) => [measurement, withFigures(result, benchmark)]);
    return readme.replace(TABLE, () => table(["Measurement", "Result"], lines));
  },
};
