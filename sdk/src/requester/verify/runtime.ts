import { isResumable, Runner } from "@conun/vm";
import { sleep } from "../../abort.ts";
import type { Client } from "../../client/client.ts";
import { originOf } from "../../client/earlier.ts";
import { compileOnce, pinnedOf } from "../../dispute/programs.ts";
import type { DisputeSource } from "../../dispute/source.ts";
import { chosenRuntimes, type TaskRuntime } from "./chosen-runtime.ts";

export type { TaskRun, TaskRuntime } from "./chosen-runtime.ts";

let runner: Runner | undefined;

/** Runs tasks in the calling thread, which is blocked meanwhile. The default in browsers. */
export const THREAD_RUNTIME: TaskRuntime = {
  threads: 1,
  async run({ program, region, limits, isCutOff, signal }) {
    const compiled = await compileOnce(program);
    await sleep(0, signal); // other work has its turn
    runner ??= new Runner();
    const started = performance.now();
    const result = runner.run(isCutOff ? { ...compiled, speculative: undefined } : compiled, region, limits);
    return { ...result, seconds: (performance.now() - started) / 1000, cpuSeconds: runner.cpuSeconds };
  },
};

/** Whether a runtime's tasks make a web page stand still. Those of a page's workers do not. */
export const blocksPage = (runtime: TaskRuntime): boolean => runtime === THREAD_RUNTIME && "document" in globalThis;

/** The runtime that a client's tasks run in. */
export const runtimeOf = (client: Client): TaskRuntime => chosenRuntimes.get(originOf(client)) ?? THREAD_RUNTIME;

/** Runs a job's tasks in a runtime, with the job's limits. */
export function runOn(runtime: TaskRuntime): NonNullable<DisputeSource["run"]> {
  return async ({ program, spec }, { region }, options) => {
    const { steps, pages, outputBytes } = spec.limits;
    const limits = { steps, pages: Number(pages), outputBytes: Number(outputBytes) };
    const task = { region, limits, isResumable: isResumable(program), signal: options?.signal };
    return runtime.run({ ...task, program: await pinnedOf(program, spec) });
  };
}
