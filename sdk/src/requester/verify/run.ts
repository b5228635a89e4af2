import { Runner, type TaskResult } from "@conun/vm";
import { sleep } from "../../abort.ts";
import { compileOnce, pinnedOf } from "../../dispute/programs.ts";
import type { DisputeSource } from "../../dispute/source.ts";
import type { TaskRun, TaskRuntime } from "./runtime.ts";

let runner: Runner | undefined;

/** Runs a task in this thread, after other work has had its turn. */
export async function runInThread(task: TaskRun): Promise<TaskResult & { readonly seconds: number }> {
  const compiled = await compileOnce(task.program);
  await sleep(0, task.signal);
  runner ??= new Runner();
  const started = performance.now();
  const result = runner.run(compiled, task.region, task.limits);
  return { ...result, seconds: (performance.now() - started) / 1000 };
}

/** Runs a job's tasks in a runtime, with the job's limits. */
export function runOn(runtime: TaskRuntime): NonNullable<DisputeSource["run"]> {
  return async ({ program, spec }, { region }, options) => {
    const { steps, pages, outputBytes } = spec.limits;
    const limits = { steps, pages: Number(pages), outputBytes: Number(outputBytes) };
    return runtime.run({ program: await pinnedOf(program, spec), region, limits, signal: options?.signal });
  };
}
