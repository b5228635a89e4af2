/** Decides which tasks of a pool's job get a backup. Pure. */
import { isBarred } from "../../protocol/batch.ts";
import type { Address } from "../../protocol/primitives.ts";
import { batchCount, batchOf } from "../../protocol/spec.ts";
import type { BatchState, JobState } from "../../protocol/state.ts";
import { holdersOf, strandedBatches } from "../track/liveness.ts";
import { authorsOf } from "./authors.ts";
import type { CheckJob } from "./check-jobs.ts";

/** Backups of one task that members may claim: the task itself may be what takes their machines down. */
const MOST_CLAIMED_BACKUPS = 3;
/** Backup jobs for one task, also those that were closed unclaimed because its worker had returned. */
const MOST_POSTED_BACKUPS = 8;

export interface Backup extends CheckJob {
  readonly state: JobState;
}

/** Where a backup has the result of a task. */
export interface BackupAnswer {
  readonly job: CheckJob["job"];
  readonly position: number;
  readonly author: Address;
}

/** Who has computed which part of a job. */
export interface Coverage {
  /** By batch, for the job's own results. */
  readonly authors: ReadonlyMap<bigint, Address>;
  /** By task, where the job has no result of its own. */
  readonly backups: ReadonlyMap<number, BackupAnswer>;
}

interface BackupPlan {
  readonly post: readonly number[];
  /** Open backups that no further member should claim. */
  readonly close: readonly Backup[];
  /** Whether no further result has to be waited for. */
  readonly isComplete: boolean;
}

export interface Availability {
  /** The operators among the holders of batches that are offline. */
  readonly offline: ReadonlySet<Address>;
  /** The owners whose workers could claim now. */
  readonly owners: readonly Address[];
}

/** The batches that were claimed before, and that nobody holds. */
export const reopenedBatches = ({ batches }: JobState): BatchState[] =>
  [...batches.values()].filter((batch) => batch.status === "open" && holdersOf(batch).length === 0);

/** Whoever hands a batch back may not claim it again. In a small pool, a reboot can leave nobody who may. */
const isBarredForAll = (batch: BatchState | undefined, { owners }: Availability): boolean =>
  batch !== undefined && owners.every((owner) => isBarred(batch, owner));

export const tasksOf = ({ firstTask, count }: Pick<BatchState, "firstTask" | "count">): number[] =>
  Array.from({ length: count }, (_, at) => Number(firstTask) + at);

export function coverageOf(state: JobState, posted: readonly Backup[]): Coverage {
  const authors = authorsOf(state);
  const backups = new Map<number, BackupAnswer>();
  for (const backup of posted) {
    const answered = authorsOf(backup.state);
    for (const [position, task] of backup.tasks.entries()) {
      const author = answered.get(batchOf(backup.state.spec, position));
      if (author === undefined || backup.exclude.includes(author)) continue;
      if (authors.has(batchOf(state.spec, task)) || backups.has(task)) continue;
      backups.set(task, { job: backup.job, position, author });
    }
  }
  return { authors, backups };
}

/** For each task of a backup: whether a member has claimed it without handing it back, and whether its result can still come. */
function attemptsOf(
  { state, tasks }: Backup,
  available: Availability,
): { task: number; isClaimed: boolean; isPending: boolean }[] {
  return tasks.map((task, position) => {
    const batch = state.batches.get(batchOf(state.spec, position));
    const holders = batch === undefined ? [] : holdersOf(batch);
    const isOffered = !state.closed && holders.length === 0 && (batch?.status ?? "open") === "open";
    const isRunning = holders.some((operator) => !available.offline.has(operator));
    const isPending = isRunning || (isOffered && !isBarredForAll(batch, available));
    const isClaimed = batch?.assignments.some(({ status }) => status !== "released") === true;
    return { task, isClaimed, isPending };
  });
}

export function planBackups(state: JobState, posted: readonly Backup[], available: Availability): BackupPlan {
  const { backups } = coverageOf(state, posted);
  const lacksResult = (task: number): boolean => !backups.has(task);
  const held = [...state.batches.values()].filter((batch) => holdersOf(batch).length > 0);
  const reopened = reopenedBatches(state);
  const barred = reopened.filter((batch) => isBarredForAll(batch, available));
  const hasUntouched = BigInt(state.batches.size) < batchCount(state.spec);
  // While the job has untouched batches, members are busy with those. A closed job was cancelled, or has its results.
  const stranded = state.closed || hasUntouched ? [] : [...strandedBatches(state, available.offline), ...barred];
  const wanted = new Set(stranded.flatMap(tasksOf).filter(lacksResult));
  const attempts = Map.groupBy(
    posted.flatMap((backup) => attemptsOf(backup, available)),
    ({ task }) => task,
  );
  const needsBackup = (task: number): boolean => {
    const earlier = attempts.get(task) ?? [];
    if (earlier.some(({ isPending }) => isPending) || earlier.length >= MOST_POSTED_BACKUPS) return false;
    return earlier.filter(({ isClaimed }) => isClaimed).length < MOST_CLAIMED_BACKUPS;
  };
  const isOffering = !state.closed && (hasUntouched || reopened.flatMap(tasksOf).some(lacksResult));
  return {
    post: [...wanted].filter(needsBackup).sort((a, b) => a - b),
    close: posted.filter((backup) => !backup.state.closed && !backup.tasks.some((task) => wanted.has(task))),
    isComplete: !isOffering && !held.flatMap(tasksOf).some(lacksResult),
  };
}
