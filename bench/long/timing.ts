// CPU time of one task in a sandbox process on this machine.
import { conunPaths } from "@conun/sdk/node";
import { inputRegion } from "@conun/vm";
import { createPool } from "@conun/vm/pool";
import { processorSeconds } from "../lib/processes.ts";
import type { BenchContext } from "../lib/report.ts";

const LIMITS = { steps: 10n ** 12n, pages: 8192, outputBytes: 10 * 2 ** 20 };

export interface Task {
  readonly stdin?: string;
  readonly args?: readonly string[];
}

export interface TimedTask {
  readonly seconds: number;
  readonly steps: bigint;
  readonly output: Uint8Array;
}

/** The fastest of three runs. Loading the program and the run that optimises it are not counted. */
export async function timeTask(program: Uint8Array, task: Task, { signal }: BenchContext): Promise<TimedTask> {
  await using pool = createPool({ size: 1, cache: conunPaths().pinnedCode });
  await pool.start();
  const { programId } = await pool.load(program, { signal });
  const region = inputRegion({ stdin: Buffer.from(task.stdin ?? ""), args: ["program", ...(task.args ?? [])] });
  const once = async (): Promise<TimedTask> => {
    const before = processorSeconds(process.pid);
    const { kind, code, steps, output } = await pool.run(programId, region, LIMITS, { signal });
    if (kind !== "halted" || code !== 0) throw new Error(`the task ${kind} with code ${code}`);
    return { seconds: processorSeconds(process.pid) - before, steps, output };
  };
  const runs = [await once(), await once(), await once()];
  return runs.reduce((best, run) => (run.seconds < best.seconds ? run : best));
}
