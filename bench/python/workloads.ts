// The speed and the price of varied workloads, against native CPython.
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { buildProgram, type Conun } from "@conun/sdk/node";
import { geomean, median, round } from "../lib/figures.ts";
import { nativePython } from "../lib/native-python.ts";
import type { BenchContext, Row } from "../lib/report.ts";
import { startScript } from "./native.ts";
import { timedNatively, turnsOf, type Workloads } from "./turns.ts";

const PLAIN: Workloads = {
  script: join(import.meta.dirname, "plain.py"),
  names: ["n_body", "ising", "alignment", "shortest_paths", "text", "objects", "integers"],
};
const ARRAYS: Workloads = {
  script: join(import.meta.dirname, "arrays.py"),
  names: ["option_price", "heat", "spectra"],
};
const ROUNDS = 3;
/** Of the job whose price is estimated. */
const TASKS = 1000;

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);
const valuesOf = (rows: readonly Row[]): number[] => rows.map(({ value }) => value);

/** CPU time as a task over CPU time natively: the geometric mean under `name`, then each workload. */
async function speedRows(name: string, goal: number | null, workloads: Workloads, context: BenchContext) {
  const python = await nativePython(context.signal);
  const rows = [...(await turnsOf(workloads, python, ROUNDS, context))].map(([workload, [, ...turns]]): Row => {
    const [task, native] = [sum(turns.map((one) => one.task)), sum(turns.map((one) => one.native))];
    const note = `${(sum(turns.map(({ steps }) => steps)) / task / 1e9).toFixed(1)} billion steps a second`;
    return { name: `${workload}_time`, value: round(task / native), unit: "x native", goal: null, note };
  });
  const version = execFileSync(python, ["--version"], { encoding: "utf8" }).trim();
  const note = `geometric mean of ${rows.length} workloads, against ${version}`;
  return [{ name, value: round(geomean(valuesOf(rows))), unit: "x native", goal, note }, ...rows];
}

export const plainRows = (context: BenchContext): Promise<Row[]> =>
  speedRows("python_over_native", 2.2, PLAIN, context);
export const arrayRows = (context: BenchContext): Promise<Row[]> =>
  speedRows("arrays_over_native", null, ARRAYS, context);

/** What a default plan expects to pay, with fees and audits, for work that takes an hour natively. */
export async function priceRows(conun: Conun, { log, signal }: BenchContext): Promise<Row[]> {
  const python = await nativePython(signal);
  const rows: Row[] = [];
  for (const { script, names } of [PLAIN, ARRAYS]) {
    using native = startScript(python, script);
    const program = await conun.load(await buildProgram(script, { signal, onNotice: log }), signal);
    for (const name of names) {
      const inputs = Array.from({ length: TASKS }, (_, seed) => `${name} ${seed}`);
      const seconds: number[] = [];
      for (const line of inputs.slice(0, ROUNDS)) seconds.push((await timedNatively(native, line)).seconds);
      const { price } = await conun.estimate(program, inputs, { signal });
      const usd = (price.worth.USD?.job ?? Number.NaN) / ((TASKS * median(seconds)) / 3600);
      log(`${name}: ${usd.toFixed(4)} USD for a native hour`);
      rows.push({ name: `${name}_usd`, value: Number(usd.toPrecision(3)), unit: "USD", goal: null });
    }
  }
  const value = Number(median(valuesOf(rows)).toPrecision(3));
  const note = `median of ${rows.length} workloads, at the assumed rate of CON`;
  return [{ name: "usd_per_native_hour", value, unit: "USD", goal: 0.02, note }, ...rows];
}
