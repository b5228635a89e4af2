/** Where a job's tasks are, by the chain, its leases and the workers' reports. Pure. */

import type { Lease } from "../mailbox/http.ts";
import { current, untouched } from "../protocol/batch.ts";
import type { Address } from "../protocol/primitives.ts";
import { batchRange } from "../protocol/spec.ts";
import type { AssignmentState, BatchState, JobState } from "../protocol/state.ts";
import { holdersIn } from "../requester/track/liveness.ts";
import { isOver, type Progress, progressWithLeases, type Stage, stageOf } from "../requester/track/progress.ts";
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

/** The leases of the batches that wait by the chain alone. */
export function liveLeases(state: JobState, leases: readonly Lease[], now: number): Lease[] {
  const isWaiting = ({ batch }: Lease): boolean =>
    stageText(state, state.batches.get(batch) ?? untouched(state.spec, batch), now) === "waiting";
  return leases.filter(isWaiting);
}

/** How many of a job's tasks each operator has claimed or leased. */
function tasksHeld(state: JobState, now: number, leases: readonly Lease[]): Map<Address, number> {
  const held = new Map<Address, number>();
  for (const batch of state.batches.values()) {
    for (const { operator } of liveClaims(batch, now)) held.set(operator, (held.get(operator) ?? 0) + batch.count);
  }
  for (const { batch, operator, isFinished } of liveLeases(state, leases, now)) {
    if (!isFinished) held.set(operator, (held.get(operator) ?? 0) + batchRange(state.spec, batch).count);
  }
  return held;
}

/** How many of a job's tasks operators without a claim or lease report. Short tasks are computed before they are claimed. */
export function unclaimedInHand(
  state: JobState,
  workers: readonly HeardWorker[],
  now: number,
  leases: readonly Lease[],
): Map<Address, number> {
  const held = tasksHeld(state, now, leases);
  const unclaimed = taskCounts(state, now, leases).waiting;
  const reported = new Map<Address, number>();
  for (const worker of workers) {
    const tasks = Math.min(unclaimed, reportedTasks(worker, state.jobId));
    if (tasks > 0 && !held.has(worker.operator)) reported.set(worker.operator, tasks);
  }
  return reported;
}

/** How many of a job's tasks each operator has in hand. */
export const tasksInHand = (
  state: JobState,
  workers: readonly HeardWorker[],
  now: number,
  leases: readonly Lease[] = [],
): Map<Address, number> => new Map([...tasksHeld(state, now, leases), ...unclaimedInHand(state, workers, now, leases)]);

/** By the chain and the leases alone, so that no report can hide a waiting task. */
export function taskCounts(state: JobState, now: number, leases: readonly Lease[] = []): QueuedJob["tasks"] {
  const progressWith = (some: readonly Lease[]): Progress =>
    progressWithLeases(
      state,
      now,
      some.map(({ batch }) => batch),
    );
  const { tasks, waiting, claimed, committed, revealed, settled } = progressWith(leases);
  const unfinished = progressWith(leases.filter(({ isFinished }) => !isFinished)).claimed;
  return {
    total: tasks,
    waiting: isOver(state, now) ? 0 : waiting,
    running: unfinished + committed,
    done: claimed - unfinished + revealed + settled,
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
