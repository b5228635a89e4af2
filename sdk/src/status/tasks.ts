/** Where a job's tasks are, by the chain and the workers' reports. Pure. */

import { current } from "../protocol/batch.ts";
import type { Address } from "../protocol/primitives.ts";
import type { AssignmentState, BatchState, JobState } from "../protocol/state.ts";
import { holdersIn } from "../requester/track/liveness.ts";
import { isOver, progressOf, type Stage, stageOf } from "../requester/track/progress.ts";
import { reportedId } from "../storage/service/worker-report.ts";
import { currentReport, isOff } from "./machines.ts";
import type { HeardWorker } from "./roster.ts";
import type { QueuedJob } from "./types.ts";

/** The claims of a batch that are being computed. @param now Unix seconds. */
export const liveClaims = (batch: BatchState, now: number): AssignmentState[] =>
  current(batch).filter(({ status, deadline }) => status === "claimed" && deadline >= now);

export const reportedTasks = (worker: HeardWorker, jobId: string): number =>
  currentReport(worker)?.jobs.find(({ id }) => id === reportedId(jobId))?.running?.tasks ?? 0;

/** A batch's stage, but `stopped` if it waits in vain. */
export function stageText(state: JobState, batch: BatchState, now: number): Stage | "stopped" {
  const stage = stageOf(batch, now);
  return stage === "waiting" && isOver(state, now) ? "stopped" : stage;
}

/** How many of a job's tasks each operator has claimed. */
function tasksHeld(state: JobState, now: number): Map<Address, number> {
  const held = new Map<Address, number>();
  for (const batch of state.batches.values()) {
    for (const { operator } of liveClaims(batch, now)) held.set(operator, (held.get(operator) ?? 0) + batch.count);
  }
  return held;
}

/** How many of a job's tasks operators without a claim report. Short tasks are computed before they are claimed. */
export function unclaimedInHand(state: JobState, workers: readonly HeardWorker[], now: number): Map<Address, number> {
  const held = tasksHeld(state, now);
  const unclaimed = taskCounts(state, now).waiting;
  const reported = new Map<Address, number>();
  for (const worker of workers) {
    const tasks = Math.min(unclaimed, reportedTasks(worker, state.jobId));
    if (tasks > 0 && !held.has(worker.operator)) reported.set(worker.operator, tasks);
  }
  return reported;
}

/** How many of a job's tasks each operator has in hand. */
export const tasksInHand = (state: JobState, workers: readonly HeardWorker[], now: number): Map<Address, number> =>
  new Map([...tasksHeld(state, now), ...unclaimedInHand(state, workers, now)]);

/** By the chain alone, so that no report can hide a waiting task. */
export function taskCounts(state: JobState, now: number): QueuedJob["tasks"] {
  const { tasks, waiting, claimed, committed, revealed, settled } = progressOf(state, now);
  return {
    total: tasks,
    waiting: isOver(state, now) ? 0 : waiting,
    running: claimed + committed,
    done: revealed + settled,
  };
}

export function sumCounts(counts: readonly QueuedJob["tasks"][]): QueuedJob["tasks"] {
  const sumOf = (kind: keyof QueuedJob["tasks"]): number => counts.reduce((sum, one) => sum + one[kind], 0);
  return { total: sumOf("total"), waiting: sumOf("waiting"), running: sumOf("running"), done: sumOf("done") };
}

/** Whether a job is over but for the claims of machines that are off, as after its backups have finished. */
export function isLeftBehind(state: JobState, workers: readonly HeardWorker[], now: number): boolean {
  const off = workers.filter(isOff).map(({ operator }) => operator);
  return isOver(state, now) && holdersIn(state).every((operator) => off.includes(operator));
}

export function isInQueue(state: JobState, now: number): boolean {
  const { waiting, running } = taskCounts(state, now);
  return waiting + running > 0;
}
