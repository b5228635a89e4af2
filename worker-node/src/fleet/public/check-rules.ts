// Which answers of public nodes are recomputed, and how long a batch waits for a node.
import { mayHaveSegments } from "@conun/sdk";
import { isSuspended } from "@conun/vm";
import type { BatchWork, Run } from "../../runtime/computer.ts";
import type { Outcome, Task } from "../../runtime/execute.ts";
import type { Timed } from "../dispatcher.ts";
import { checkedShare } from "../trust.ts";

/** A batch that public nodes compute. */
export type PublicRun = Run & { readonly work: BatchWork };

/** Passed checks after which a node's record allows half of its answers to go unchecked. */
const HALF_RECORD = 20;
/** A node has a fixed time for a task, plus a multiple of the usual time, plus the time of a slow download. */
const DEADLINE = { seconds: 30, factor: 4, bytesPerSecond: 250_000, shareOfClaim: 0.5 } as const;
/** An unchecked answer waits for a random check of a later one: for the time of a few tasks. */
const WAIT = { leastSeconds: 1, tasks: 3, shareOfClaim: 0.1 } as const;

/**
 * The chance that an answer is recomputed. A caught node forfeits its collateral, so with this chance a wrong answer costs the
 * node, on average, at least the `stake` that it can cost the coordinator.
 */
export function checkRate(
  stake: bigint,
  { collateral, checksPassed }: { readonly collateral: bigint; readonly checksPassed: number },
): number {
  return Math.max(checkedShare(stake, collateral), HALF_RECORD / (HALF_RECORD + checksPassed));
}

const isCheckpoint = (outcome: Outcome, { work }: PublicRun): boolean =>
  isSuspended(outcome) && mayHaveSegments(work.job.spec);

/** Whether an answer is a success within the job's limits. Any other could fail a task or its whole batch, and is always checked. */
export function isOrdinary(outcome: Outcome, { limits }: Task, run: PublicRun): boolean {
  const { kind, code, output, steps } = outcome;
  const { maxOutputBytes = Number.POSITIVE_INFINITY, tasks } = run;
  const mostBytes = Math.min(Number(limits.outputBytes), maxOutputBytes / tasks.length);
  const isSuccess = (kind === "halted" && code === 0) || isCheckpoint(outcome, run);
  return isSuccess && steps > 0n && steps <= limits.steps && output.length <= mostBytes;
}

/** Milliseconds after which a task is taken from a node. */
export function deadlineMs({ input, timeoutSeconds }: Task, { taskSeconds, work }: PublicRun): number {
  const computing = taskSeconds === undefined ? timeoutSeconds : DEADLINE.factor * taskSeconds;
  // A checkpoint goes both ways.
  const transfer = (work.program.length + 2 * input.length) / DEADLINE.bytesPerSecond;
  return 1000 * Math.min(DEADLINE.seconds + computing + transfer, DEADLINE.shareOfClaim * work.job.spec.commitTimeout);
}

/**
 * Milliseconds for which an unchecked answer waits for a later check of its node, before one is forced. Undefined for a
 * checkpoint, which waits for none: by default a second owner recomputes it.
 */
export function checkWaitMs(answer: Timed, run: PublicRun): number | undefined {
  if (isCheckpoint(answer.outcome, run)) return undefined;
  return 1000 * waitSeconds(run.taskSeconds ?? answer.seconds, run.work.job.spec.commitTimeout);
}

function waitSeconds(taskSeconds: number, commitTimeout: number): number {
  return Math.min(Math.max(WAIT.leastSeconds, WAIT.tasks * taskSeconds), WAIT.shareOfClaim * commitTimeout);
}

/** What a task takes in a healthy public fleet: the node's run, the wait for a check, and that check. */
export const turnaroundSeconds = (taskSeconds: number, commitTimeout: number): number =>
  2 * taskSeconds + waitSeconds(taskSeconds, commitTimeout);
