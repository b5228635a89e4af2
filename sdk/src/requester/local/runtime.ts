import { Runner } from "@conun/vm";
import { sleep } from "../../abort.ts";
import type { Client } from "../../client/client.ts";
import { originOf } from "../../client/earlier.ts";
import { compileOnce } from "../../dispute/programs.ts";
import { type DisputeSource, requireProgram } from "../../dispute/source.ts";
import { failure } from "../../errors/failure.ts";
import type { JobSpec } from "../../protocol/market.ts";
import type { Executable, Executed, LoadOptions } from "../../runtimes/runtime.ts";
import { WasmRuntime } from "../../runtimes/wasm.ts";
import { chosenRuntimes, nativeRuntimes, type TaskRuntime } from "./chosen-runtime.ts";

export type { TaskRun, TaskRuntime } from "./chosen-runtime.ts";

let runner: Runner | undefined;

/** Runs tasks in the calling thread, which is blocked meanwhile. The default in browsers. */
export const THREAD_RUNTIME: TaskRuntime = {
  threads: 1,
  async run({ program, region, limits, isCutOff, isProbe, signal }) {
    const compiled = await compileOnce(program);
    await sleep(0, signal); // other work has its turn
    runner ??= new Runner();
    const started = performance.now();
    const result = runner.run(compiled, region, limits, isCutOff || isProbe);
    return { ...result, seconds: (performance.now() - started) / 1000, cpuSeconds: runner.cpuSeconds };
  },
};

/** Whether a runtime's tasks make a web page stand still. Those of a page's workers do not. */
export const blocksPage = (runtime: TaskRuntime): boolean => runtime === THREAD_RUNTIME && "document" in globalThis;

/** The runtime that a client's tasks run in. */
export const runtimeOf = (client: Client): TaskRuntime => chosenRuntimes.get(originOf(client)) ?? THREAD_RUNTIME;

/** Runs a task of a job with the job's limits. @throws ConunError `PROGRAM_REFUSED` if the program is not the job's. */
export async function runTask(
  executable: Executable,
  spec: Pick<JobSpec, "programId" | "limits">,
  region: Uint8Array,
  signal: AbortSignal | undefined,
): Promise<Executed> {
  requireProgram(executable.id, spec);
  const { steps, pages, outputBytes } = spec.limits;
  return executable.run({ region, limits: { steps, pages: Number(pages), outputBytes: Number(outputBytes) }, signal });
}

/** Runs a WebAssembly job's tasks on some threads. */
export function runOn(threads: TaskRuntime): NonNullable<DisputeSource["run"]> {
  const runtime = new WasmRuntime(threads);
  return async ({ program, spec }, { region }, options) =>
    runTask(await runtime.load(program), spec, region, options?.signal);
}

/** Makes a program of any kind ready to run on this machine. @throws ConunError `RUNTIME_MISSING`; HostFailure. */
export async function loadHere(
  client: Client,
  program: Uint8Array,
  options: LoadOptions,
  threads: TaskRuntime = runtimeOf(client),
): Promise<Executable> {
  const runtimes = [new WasmRuntime(threads), ...(nativeRuntimes.get(originOf(client)) ?? [])];
  const runtime = runtimes.find((one) => one.accepts(program));
  if (runtime === undefined)
    throw failure("RUNTIME_MISSING", "This is a container job, and no container runtime is available here.");
  return runtime.load(program, options);
}
