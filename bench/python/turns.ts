import { buildProgram, conunPaths } from "@conun/sdk/node";
import { inputRegion } from "@conun/vm";
import { createPool } from "@conun/vm/pool";
import { processorSeconds } from "../lib/processes.ts";
import type { BenchContext } from "../lib/report.ts";
import { type NativeScript, startScript } from "./native.ts";

const LIMITS = { steps: 10n ** 12n, pages: 8192, outputBytes: 1000 };

/** A script that reads lines with the name of a workload and a seed, and prints one line for each. */
export interface Workloads {
  readonly script: string;
  readonly names: readonly string[];
}

/** CPU seconds of one run on each side, and the task's steps. */
export interface Turn {
  readonly native: number;
  readonly task: number;
  readonly steps: number;
}

async function timed<T>(pid: number, work: () => Promise<T>): Promise<{ result: T; seconds: number }> {
  const before = processorSeconds(pid);
  const result = await work();
  return { result, seconds: processorSeconds(pid) - before };
}

export const timedNatively = (native: NativeScript, line: string) => timed(native.pid, () => native.ask(line));

/**
 * Runs each workload in turns: in one native process on one thread, and as a metered task from its snapshot. Both must print
 * the same.
 *
 * @returns By workload, `rounds` turns after a first one, in which the engine compiles.
 */
export async function turnsOf(
  { script, names }: Workloads,
  python: string,
  rounds: number,
  { log, signal }: BenchContext,
): Promise<Map<string, Turn[]>> {
  using native = startScript(python, script);
  await using pool = createPool({ size: 1, lowPriority: false, cache: conunPaths().pinnedCode });
  const { programId } = await pool.load((await buildProgram(script, { signal, onNotice: log })).bytes, { signal });
  // Loading may leave the pool without a process whose time could be read.
  await pool.start();
  const turns = new Map(names.map((name) => [name, [] as Turn[]]));
  for (const [name, list] of turns) {
    for (let seed = 0; seed <= rounds; seed++) {
      const line = `${name} ${seed}`;
      const expected = await timedNatively(native, line);
      const region = inputRegion({ stdin: Buffer.from(line) });
      const { result, seconds } = await timed(pool.pids[0] as number, () =>
        pool.run(programId, region, LIMITS, { signal }),
      );
      const printed = Buffer.concat([result.output, result.log]).toString().trim();
      if (printed !== expected.result) throw new Error(`${line} gives ${printed}, but natively ${expected.result}`);
      log(`${name}: ${seconds.toFixed(2)} s, natively ${expected.seconds.toFixed(2)} s`);
      list.push({ native: expected.seconds, task: seconds, steps: Number(result.steps) });
    }
  }
  return turns;
}
