import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { buildProgram, conunPaths } from "@conun/sdk/node";
import { inputRegion } from "@conun/vm";
import { createPool } from "@conun/vm/pool";
import { geomean, median, round } from "../lib/figures.ts";
import { processorSeconds } from "../lib/processes.ts";
import type { BenchContext, Row } from "../lib/report.ts";

const SCRIPT = join(import.meta.dirname, "sweep.py");
const SWEEPS = ["monte_carlo", "backtest", "groups"];
const LIMITS = { steps: 10n ** 12n, pages: 8192, outputBytes: 1000 };

async function timed(pid: number, work: () => Promise<string>): Promise<{ printed: string; seconds: number }> {
  const before = processorSeconds(pid);
  const printed = await work();
  return { printed, seconds: processorSeconds(pid) - before };
}

/**
 * Tasks with numpy and pandas, each from its snapshot and metered, in turns with a loop in one process at home, on one thread.
 *
 * @param python Has both.
 */
export async function numpyRows(python: string, rounds: number, { log, signal }: BenchContext): Promise<Row[]> {
  const env = { ...process.env, OPENBLAS_NUM_THREADS: "1" };
  using home = spawn(python, [SCRIPT], { env, stdio: ["pipe", "pipe", "inherit"] });
  await once(home, "spawn");
  home.stdin.on("error", () => {}); // that no line comes says so
  const lines = createInterface({ input: home.stdout })[Symbol.asyncIterator]();
  const atHome = async (task: string): Promise<string> => {
    home.stdin.write(task);
    const { done, value } = await lines.next();
    if (done) throw new Error(`${python} cannot run it: name one that has numpy and pandas with --python.`);
    return value;
  };
  await using pool = createPool({ size: 1, lowPriority: false, cache: conunPaths().pinnedCode });
  const { programId } = await pool.load((await buildProgram(SCRIPT, { signal, onNotice: log })).bytes, { signal });
  const asTask = async (task: string): Promise<string> => {
    const ended = await pool.run(programId, inputRegion({ stdin: Buffer.from(task) }), LIMITS, { signal });
    return Buffer.concat([ended.output, ended.log]).toString().trim();
  };

  const rows: Row[] = [];
  for (const work of [...SWEEPS, "matrices"]) {
    const ratios: number[] = [];
    for (let seed = 0; seed <= rounds; seed++) {
      const task = `${work} ${seed}\n`;
      const native = await timed(home.pid as number, () => atHome(task));
      const here = await timed(pool.pids[0] as number, () => asTask(task));
      if (here.printed !== native.printed) throw new Error(`${task}gives ${here.printed}, at home ${native.printed}`);
      log(`${work}: ${here.seconds.toFixed(2)} s, at home ${native.seconds.toFixed(2)}`);
      ratios.push(here.seconds / native.seconds);
    }
    const note = `the first task, which compiles: ${ratios[0]?.toFixed(1)}`;
    rows.push({ name: `numpy_${work}`, value: round(median(ratios.slice(1))), unit: "x native", goal: null, note });
  }
  const value = round(geomean(rows.slice(0, SWEEPS.length).map((row) => row.value)));
  const note = `geometric mean of ${SWEEPS.join(", ")}; each the median of ${rounds} turns, against a loop at home`;
  return [{ name: "numpy_over_native", value, unit: "x native", goal: 2, note }, ...rows];
}
