import { isHeld } from "../../protocol/attempts.ts";
import { current } from "../../protocol/batch.ts";
import type { BatchState, JobState } from "../../protocol/state.ts";

/** How far a job is. All counts are of tasks, each task in one stage. */
export interface Progress {
  readonly tasks: number;
  /** Nobody has claimed them. */
  readonly waiting: number;
  /** Somebody computes them. */
  readonly claimed: number;
  /** Results are committed to, not all revealed. */
  readonly committed: number;
  /** Results are revealed; the window runs. */
  readonly revealed: number;
  /** Paid: the result is final. */
  readonly settled: number;
  /** Ended without an accepted result, for good: they are not tried again. */
  readonly refunded: number;
  /** Wei put in, and wei that left for results. */
  readonly funded: bigint;
  readonly spent: bigint;
  readonly closed: boolean;
  /** Whether nothing will change any more but refunds. */
  readonly done: boolean;
  /** Block that it was read at. */
  readonly block: number;
}

/** The stage of a batch. */
export type Stage = "waiting" | "claimed" | "committed" | "revealed" | "settled" | "refunded";

/**
 * Where a batch stands, by the furthest of its live attempts.
 *
 * @param now Unix seconds; a claim whose time is over then is none. If it is left out, each claim counts that nobody has ended.
 */
export function stageOf(batch: BatchState, now: number = Number.NEGATIVE_INFINITY): Stage {
  if (batch.status !== "open") return batch.status;
  const live = new Set(current(batch).map(({ status }) => status));
  if (live.has("committed") || live.has("revealed")) return "committed";
  return live.has("claimed") && !isLeft(batch, now) ? "claimed" : "waiting";
}

/**
 * Whether those who claimed a batch let their time run out: no result comes of it, and it holds a part of the budget until the
 * claims are ended, or others take them over.
 *
 * @param now Unix seconds.
 */
export function isLeft(batch: BatchState, now: number): boolean {
  const held = current(batch).filter(isHeld);
  return held.length > 0 && held.every(({ status, deadline }) => status === "claimed" && deadline < now);
}

/** Whether one of a batch's attempts was refuted. */
export const hasRefuted = ({ assignments }: BatchState): boolean =>
  assignments.some(({ status }) => status === "refuted");

/** Whether nothing is claimed any more. @param now Unix seconds. */
export function isOver({ closed, spec }: Pick<JobState, "closed" | "spec">, now: number): boolean {
  return closed || now >= spec.postingDeadline;
}

/** How far a job is. @param now Unix seconds. Pure. */
export function progressOf(state: JobState, now: number): Progress {
  const counts: Record<Stage, number> = { waiting: 0, claimed: 0, committed: 0, revealed: 0, settled: 0, refunded: 0 };
  let touched = 0;
  for (const batch of state.batches.values()) {
    counts[stageOf(batch, now)] += batch.count;
    touched += batch.count;
  }
  const tasks = Number(state.spec.taskCount);
  counts.waiting += tasks - touched;
  const { funded, spent, closed, block } = state;
  const isAtWork = counts.claimed + counts.committed + counts.revealed > 0;
  const done = !isAtWork && (counts.waiting === 0 || isOver(state, now));
  return { tasks, ...counts, funded, spent, closed, done, block };
}

/** Whether no batch can get a result any more that it does not have. @param now Unix seconds. Pure. */
export function isDone(state: JobState, now: number): boolean {
  return progressOf(state, now).done;
}

/** Whether a worker holds a batch of the job and has not revealed its result. */
export const isWorkedOn = ({ batches }: JobState): boolean =>
  [...batches.values()].some((batch) => ["claimed", "committed"].includes(stageOf(batch)));

export const isAllRevealed = ({ closed, waiting, claimed, committed }: Progress): boolean =>
  (closed || waiting === 0) && claimed + committed === 0;
