// A job of checks runs the tasks of a faulty machine again. Whoever fetches the checked job later gets the new results.
import type { TaskResult } from "@conun/sdk/internal/scheduler";
import type { Cluster } from "./cluster.ts";
import type { TaskRow } from "./table.ts";

/** Puts a task's result in the place that the task names, unless that output was deleted. */
export function replaceResult(
  cluster: Cluster,
  task: TaskRow,
  result: Pick<TaskResult, "code" | "machine">,
  output: Uint8Array,
): void {
  const { table } = cluster;
  const { user, checks } = cluster.jobOf(task).row;
  const position = task.replaces;
  const stored = checks === null || position === null ? undefined : table.job(user, checks);
  if (stored === undefined || position === null) return;
  const job = cluster.load(stored);
  const { id, freed, fetched, results } = job.row;
  if (position < freed || position >= results) return;
  const added = output.length - table.outputBytes(id, position, position + 1);
  table.replaceResult(id, position, result, output);
  cluster.addBytes(job, position < fetched ? "keptBytes" : "outputBytes", added);
}
