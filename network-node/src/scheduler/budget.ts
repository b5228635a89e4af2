// A job's budget caps what it and its checks are billed. It reserves nothing, so it limits neither a task's time nor how
// many run at once.
import { billedThreadsOf, hasEnded } from "@conun/sdk/internal/scheduler";
import { cancel } from "./cancellation.ts";
import { checkedJobOf } from "./checks.ts";
import type { Cluster, Job } from "./cluster.ts";

/** The thread-microseconds that a job may still cost. */
export function restOfBudget(cluster: Cluster, job: Job): number {
  const { budget, micros, checkMicros } = (checkedJobOf(cluster, job) ?? job).row;
  return budget === null ? Number.POSITIVE_INFINITY : budget - micros - checkMicros;
}

/** Cancels a job once its results and its running tasks have used the budget. */
export function enforceBudget(cluster: Cluster, job: Job): void {
  const rest = restOfBudget(cluster, job);
  if (!Number.isFinite(rest) || hasEnded(job.row)) return;
  let running = 0;
  for (const task of job.assigned) {
    const attempt = cluster.machine(task.state.machines[0] as string).attempts.get(task.id);
    running += billedThreadsOf(task) * (attempt?.micros ?? 0);
  }
  if (running < rest) return;
  job.row.isOverBudget = 1;
  cancel(cluster, job);
}
