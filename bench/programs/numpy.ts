import { join } from "node:path";
import { geomean, median, round } from "../lib/figures.ts";
import type { BenchContext, Row } from "../lib/report.ts";
import { turnsOf } from "../python/turns.ts";

const SWEEPS = ["monte_carlo", "backtest", "groups"];
const WORKLOADS = { script: join(import.meta.dirname, "sweep.py"), names: [...SWEEPS, "matrices"] };

/**
 * Tasks with numpy and pandas against native Python.
 *
 * @param python Has both.
 */
export async function numpyRows(python: string, rounds: number, context: BenchContext): Promise<Row[]> {
  const rows = [...(await turnsOf(WORKLOADS, python, rounds, context))].map(([work, turns]): Row => {
    const ratios = turns.map(({ task, native }) => task / native);
    const note = `the first task, which compiles: ${ratios[0]?.toFixed(1)}`;
    return { name: `numpy_${work}`, value: round(median(ratios.slice(1))), unit: "x native", goal: null, note };
  });
  const value = round(geomean(rows.slice(0, SWEEPS.length).map((row) => row.value)));
  const note = `geometric mean of ${SWEEPS.join(", ")}; each the median of ${rounds} turns, against a loop at home`;
  return [{ name: "numpy_over_native", value, unit: "x native", goal: 2, note }, ...rows];
}
