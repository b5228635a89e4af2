// An output stays until its user has fetched it. After that it can be fetched again, while time and the quota allow.
// The inputs that retries and spot checks need are kept on the same terms.
import { KEPT_SECONDS } from "@conun/sdk/internal/scheduler";
import type { Cluster, Job } from "./cluster.ts";

/** One sweep frees the outputs of at most this many jobs for each reason, so that its transaction stays short. */
const JOBS_AT_ONCE = 50;

export function noteFetched(cluster: Cluster, job: Job, count: number): void {
  const { row } = job;
  if (count <= row.fetched) return;
  const bytes = cluster.table.outputBytes(row.id, row.fetched, count);
  cluster.addBytes(job, "outputBytes", -bytes);
  cluster.keep(job, bytes);
  row.fetched = count;
}

/** Call it when a job has been cancelled. */
export function keepDroppedInputs(cluster: Cluster, job: Job): void {
  const { inputBytes } = job.row;
  cluster.addBytes(job, "inputBytes", -inputBytes);
  cluster.keep(job, inputBytes);
}

/** Deletes the outputs of a job that has ended, also the unfetched ones, and its kept inputs. */
export function freeJob(cluster: Cluster, job: Job): void {
  noteFetched(cluster, job, job.row.results);
  free(cluster, job);
}

/** Deletes the fetched outputs that have expired, and the oldest ones of users who are over their quota. */
export function freeOutputs(cluster: Cluster): void {
  const { table, now } = cluster;
  for (const row of table.keptJobs({ before: now - 1000 * KEPT_SECONDS }, JOBS_AT_ONCE))
    free(cluster, cluster.load(row));
  for (const account of cluster.accounts.values()) {
    const isOver = (): boolean => account.keptBytes + account.outputBytes > account.quota.bytes;
    if (!isOver()) continue;
    for (const row of table.keptJobs({ user: account.user, before: now }, JOBS_AT_ONCE)) {
      if (isOver()) free(cluster, cluster.load(row));
    }
  }
}

/** Spares the outputs that a connected client has yet to get. */
function free(cluster: Cluster, job: Job): void {
  const { row, watchers } = job;
  row.freed = Math.min(row.fetched, ...watchers.values().map(({ confirmed }) => confirmed));
  row.isPaused = 0;
  const { table } = cluster;
  cluster.addBytes(job, "keptBytes", -table.deleteOutputs(row.id, row.freed) - table.keptInputs.delete(row.id));
}
