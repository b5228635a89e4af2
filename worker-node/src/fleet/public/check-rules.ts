// Which answers of public nodes are recomputed, and how long a batch waits for a node.
import { mayHaveSegments } from "@conun/sdk/internal";
import { isSuspended } from "@conun/vm/internal";
import type { BatchWork, Run } from "../../runtime/computer.ts";
import type { Outcome, Task } from "../../runtime/execute.ts";
import { checkedShare } from "../../strategy/trust.ts";
import type { Timed } from "../dispatcher.ts";

/** A batch that public nodes compute. */
export type PublicRun = Run & { readonly work: BatchWork };

/** Passed checks after which a node's record allows half of its answers to go unchecked. */
const HALF_RECORD = 20;
const LEAST_SAMPLED = 0.02;
/** The first checks of a key, which the coordinator does itself: free keys must not draw until they find an accomplice. */
const PROBATION_CHECKS = 3;
/** Seconds of a task below which the way to a node may take longer. */
const BRIEF_SECONDS = 0.2;
/** A node has a fixed time for a task, plus a multiple of the usual time, plus the time of a slow download. */
const DEADLINE = { seconds: 30, factor: 4, bytesPerSecond: 250_000, shareOfClaim: 0.5 } as const;
/** An unchecked answer waits for a random check of a later one: for the time of a few tasks. */
const WAIT = { leastSeconds: 1, tasks: 6, shareOfClaim: 0.1 } as const;
/** A checker is asked if it has the time of so many tasks, and the coordinator could still finish within this share of a claim. */
const CHECKER = { leastTasks: 1.25, shareOfClaim: 0.8 } as const;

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

/**
 * The chance that the coordinator recomputes an answer with which a checker has agreed. A checker that covers forgeries then
 * forfeits, on average, at least the half of the `stake` that challenging one brings.
 */
export const sampleRate = (stake: bigint, collateral: bigint): number =>
  Math.max(LEAST_SAMPLED, Number(stake) / (Number(stake) + 2 * Number(collateral)));

/** Whether the coordinator computes a task after its checker has answered: for every mismatch, and for a sample of the others. */
export const needsOwnRun = (
  stake: bigint,
  checker: { readonly isAgreed: boolean; readonly collateral: bigint },
  draw: () => number,
): boolean => !checker.isAgreed || draw() < sampleRate(stake, checker.collateral);

export const isOnProbation = ({ checksPassed }: { readonly checksPassed: number }): boolean =>
  checksPassed < PROBATION_CHECKS;

export const isBrief = ({ taskSeconds = BRIEF_SECONDS }: Run): boolean => taskSeconds < BRIEF_SECONDS;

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

/** Milliseconds that another node has for a check, with the wait for its core; 0 if too few are left. @param ageMs Of the batch. */
export function checkerMs(task: Task, run: PublicRun, ageMs: number): number {
  const { taskSeconds = 0, work } = run;
  const seconds = CHECKER.shareOfClaim * work.job.spec.commitTimeout - ageMs / 1000 - taskSeconds;
  return seconds > CHECKER.leastTasks * taskSeconds ? Math.min(1000 * seconds, 2 * deadlineMs(task, run)) : 0;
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
