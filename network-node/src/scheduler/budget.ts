// A job's budget caps what it and its checks are billed. It reserves nothing, so it limits neither a task's time nor how
// many run at once.
import { billedThreadsOf, hasEnded } from "@conun/sdk/internal/scheduler";
import { cancel } from "./cancellation.ts";
import { checkedJobOf } from "./checks.ts";
import { type Cluster, type Job, reservationOf } from "./cluster.ts";

/** The thread-microseconds that a job may still cost. */
export function restOfBudget(cluster: Cluster, job: Job): number {
  const { budget, micros, checkMicros } = (checkedJobOf(cluster, job) ?? job).row;
  return budget === null ? Number.POSITIVE_INFINITY : budget - micros - checkMicros;
}

/** Stops a job once its results and its running tasks have used the budget. */
export function enforceBudget(cluster: Cluster, job: Job): void {
  const rest = restOfBudget(cluster, job);
  if (!Number.isFinite(rest) || hasEnded(job.row)) return;
  let running = 0;
  for (const task of job.assigned) {
    const attempt = cluster.machine(task.state.machines[0] as string).attempts.get(task.id);
    running += billedThreadsOf(task) * (attempt?.micros ?? 0);
  }
  if (running < rest) return;
  const hasAllTasks = job.row.status === "complete" && job.row.checks === null;
  job.row.isOverBudget = 1;
  cancel(cluster, job);
  if (hasAllTasks) job.row.isPaused = 1;
}

/** Raises a job's budget, if it has one. A paused job goes on with the tasks that have no result. */
export function addToBudget(cluster: Cluster, job: Job, micros: number): void {
  const { row, account } = job;
  if (row.budget === null || (hasEnded(row) && !row.isPaused)) return;
  const reserved = (): number => job.assigned.values().reduce((sum, task) => sum + reservationOf(job, task), 0);
  const added = Math.min(micros, Number.MAX_SAFE_INTEGER - row.budget);
  account.reservedMicros -= reserved();
  row.budget += added;
  row.added += added;
  account.reservedMicros += reserved();
  cluster.changedJobs.add(job);
  if (!row.isPaused) return;
  const bytes = cluster.table.unfinishedInputBytes(row.id);
  cluster.addBytes(job, "keptBytes", -bytes);
  cluster.addBytes(job, "inputBytes", bytes);
  Object.assign(row, { isPaused: 0, isOverBudget: 0 });
  cluster.setStatus(job, "complete");
  cluster.table.markUnsettled(row.id, cluster.now);
  cluster.findNext(job);
}
