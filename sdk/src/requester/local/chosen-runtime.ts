import type { PinnedProgram, TaskLimits, TaskResult } from "@conun/vm";
import type { Client } from "../../client/client.ts";
import type { Runtime } from "../../runtimes/runtime.ts";

/** One task to run. */
export interface TaskRun {
  readonly program: PinnedProgram;
  readonly region: Uint8Array;
  readonly limits: TaskLimits;
  /** It has run before, and is now timed: it should run where its code is already optimised. */
  readonly isRepeat?: boolean | undefined;
  /** It is known to run out of steps, so one form of the program is enough. */
  readonly isCutOff?: boolean | undefined;
  /** @internal The step limit is lower than the task's own, so running out of steps is no result. */
  readonly isProbe?: boolean | undefined;
  /** The program saves checkpoints, so a run with a lower step limit says nothing about its result. */
  readonly isResumable?: boolean | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** The threads on which a requester runs WebAssembly: trial runs, spot checks and backups. */
export interface TaskRuntime {
  /** Tasks that run at the same time. Further ones wait. */
  readonly threads: number;
  /**
   * @returns The result. `seconds` is the time that the task ran, without any wait for a thread, if the runtime knows it.
   * `cpuSeconds` is the processor time of the program alone; without it, the step price does not follow the program's speed.
   * @throws HostFailure if this machine cannot finish the task; the signal's reason.
   */
  run(task: TaskRun): Promise<TaskResult & { readonly seconds?: number; readonly cpuSeconds?: number }>;
}

/** What each client can run besides WebAssembly. */
export const nativeRuntimes: WeakMap<Client, readonly Runtime[] | undefined> = new WeakMap();

/** The runtime that each client was connected with. Apart from `runtime.ts`, so that connecting does not load the engine. */
export const chosenRuntimes: WeakMap<Client, TaskRuntime | undefined> = new WeakMap();
