import type { PinnedProgram, TaskLimits, TaskResult } from "@conun/vm";
import type { Client } from "../../client/client.ts";
import { originOf } from "../../client/earlier.ts";

/** One task to run. */
export interface TaskRun {
  readonly program: PinnedProgram;
  readonly region: Uint8Array;
  readonly limits: TaskLimits;
  readonly signal?: AbortSignal | undefined;
}

/** Where a requester computes: trial runs, spot checks and backups. */
export interface TaskRuntime {
  /** Tasks that run at the same time. Further ones wait. */
  readonly threads: number;
  /**
   * @returns The result. `seconds` is the time that the task ran, without any wait for a thread, if the runtime knows it.
   * @throws HostFailure if this machine cannot finish the task; the signal's reason.
   */
  run(task: TaskRun): Promise<TaskResult & { readonly seconds?: number }>;
}

/** Runs tasks in the calling thread, which is blocked meanwhile. The default in browsers. */
export const THREAD_RUNTIME: TaskRuntime = {
  threads: 1,
  run: async (task) => (await import("../on-demand.ts")).runInThread(task),
};

const runtimes = new WeakMap<Client, TaskRuntime>();

/** The runtime that a client's tasks run in. */
export const runtimeOf = (client: Client): TaskRuntime => runtimes.get(originOf(client)) ?? THREAD_RUNTIME;

export function setRuntime(client: Client, runtime: TaskRuntime | undefined): void {
  if (runtime !== undefined) runtimes.set(client, runtime);
}
