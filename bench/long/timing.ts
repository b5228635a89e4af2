// CPU time of one task in a sandbox process on this machine.
import { inputRegion } from "@conun/vm";
import type { ExecutedTask } from "@conun/vm/internal/pool";
import { loadProgram } from "../lib/loaded.ts";
import { processorSeconds } from "../lib/processes.ts";
import type { BenchContext } from "../lib/report.ts";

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
  await using loaded = await loadProgram(program, 1, signal);
  const region = inputRegion({ stdin: Buffer.from(task.stdin ?? ""), args: ["program", ...(task.args ?? [])] });
  const once = async (): Promise<TimedTask> => {
    const before = processorSeconds(process.pid);
    const [{ steps, output }] = (await loaded.run([region])) as [ExecutedTask];
    return { seconds: processorSeconds(process.pid) - before, steps, output };
  };
  const runs = [await once(), await once(), await once()];
  return runs.reduce((best, run) => (run.seconds < best.seconds ? run : best));
}
