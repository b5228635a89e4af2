import { setTimeout as sleep } from "node:timers/promises";
import { isSuspended } from "@conun/vm/internal";
import type { TaskRuntime } from "../../sdk/src/requester/local/runtime.ts";
import { msOf, outOfSteps, type SimulatedProgram, waitingTask } from "../../test/lib/simulation/waiting-program.ts";

/** The requester's threads. */
export function waitingRuntime(
  threads: number,
  program: SimulatedProgram = waitingTask,
  isInstant: () => boolean = () => false,
): TaskRuntime {
  const queue: (() => void)[] = [];
  let free = threads;
  return {
    threads,
    async run({ region, limits, isResumable, signal }) {
      const result = program(region, limits);
      if (result === undefined) throw new Error("the requester runs a task that is not the benchmark's");
      const task = isSuspended(result) && isResumable !== true ? outOfSteps(limits) : result;
      if (free-- <= 0) await new Promise<void>((resolve) => queue.push(resolve));
      try {
        return await sleep(isInstant() ? 0 : msOf(task), { ...task, seconds: msOf(task) / 1000 }, { signal });
      } finally {
        free++;
        queue.shift()?.();
      }
    },
  };
}
