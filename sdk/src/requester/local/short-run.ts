import { HostFailure, type TaskResult, TrapReason } from "@conun/vm";
import { trapName } from "@conun/vm/internal";

/** Steps that a task may hold this thread for before anybody is told: a second or two. */
export const SHORT_STEPS = 2_000_000_000n;
/** A task that needs more steps than these is done sooner in a process of its own, which optimises its code. */
export const THREAD_STEPS = 500_000_000n;

export const isOutOfSteps = ({ kind, code }: Pick<TaskResult, "kind" | "code">): boolean =>
  kind === "trapped" && code === TrapReason.outOfSteps;

export const isOutOfTime = ({ kind, code }: Pick<TaskResult, "kind" | "code">): boolean =>
  kind === "trapped" && trapName(code) === "timeLimit";

/** Whether a task ended at its limit of steps or of time, so that a higher one may let it finish. */
export const isCutOff = (result: Pick<TaskResult, "kind" | "code">): boolean =>
  isOutOfSteps(result) || isOutOfTime(result);

/** Gives nothing where a task is too much for this machine, such as calls deeper than a thread can: workers have room for it. */
export async function unlessUnable<T>(run: () => Promise<T>): Promise<T | undefined> {
  try {
    return await run();
  } catch (error) {
    if (error instanceof HostFailure) return undefined;
    throw error;
  }
}
