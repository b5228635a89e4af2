// A job's budget caps what it is billed. It reserves nothing, so it limits neither a task's time nor how many run at once.
import { billedThreadsOf, hasEnded } from "@conun/sdk/internal/scheduler";
import { cancel } from "./cancellation.ts";
import type { Cluster, Job } from "./cluster.ts";

/** The part of a task's thread-microseconds that the rest of the budget covers. */
export const withinBudget = ({ row }: Job, micros: number): number =>
  row.budget === null ? micros : Math.min(micros, row.budget - row.micros);

/** Cancels a job once its results and its running tasks have used the budget. */
export function enforceBudget(cluster: Cluster, job: Job): void {
  const { row } = job;
  if (row.budget === null || hasEnded(row)) return;
  let used = row.micros;
  for (const task of job.assigned) {
    const attempt = cluster.machine(task.state.machines[0] as string).attempts.get(task.id);
    used += billedThreadsOf(task) * (attempt?.micros ?? 0);
  }
  if (used < row.budget) return;
  row.isOverBudget = 1;
  cancel(cluster, job);
}
