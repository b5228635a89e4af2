import { type TaskResult, TrapReason } from "@conun/vm";
import { min } from "../../protocol/amounts.ts";
import { unlessUnable } from "./long-run.ts";

/** Steps that a task may hold this thread for before anybody is told: a second or two. */
export const SHORT_STEPS = 2_000_000_000n;

export const isOutOfSteps = ({ kind, code }: Pick<TaskResult, "kind" | "code">): boolean =>
  kind === "trapped" && code === TrapReason.outOfSteps;

/** What came of the first run of a task, in this thread. */
export type ShortRun =
  | { readonly isFinal: true; readonly result: TaskResult }
  /** It needs more steps; or, without a result, more than a thread has. */
  | { readonly isFinal: false; readonly result: TaskResult | undefined };

/**
 * Runs a task for as long as this thread may be held: most are over by then, and need no process of their own.
 *
 * @param steps That it may take in all.
 * @param here Runs it with a limit.
 */
export async function runShort(
  steps: bigint,
  here: (steps: bigint) => TaskResult | Promise<TaskResult>,
  shortSteps: bigint = SHORT_STEPS,
): Promise<ShortRun> {
  const result = await unlessUnable(() => here(min(steps, shortSteps)));
  if (result === undefined || (steps > shortSteps && isOutOfSteps(result))) return { isFinal: false, result };
  return { isFinal: true, result };
}
