// The server's part of spot checks: docs/design/scheduler.md. Clients compare the runs, because it cannot read them.
import { type CheckState, disputeId, type Finding, hasEnded, type RepeatSettings } from "@conun/sdk/internal/scheduler";
import type { Cluster, Job } from "./cluster.ts";
import type { StoredResult, TaskSettings } from "./table.ts";

/** The job whose tasks a job of checks repeats. Undefined for any other job. */
export function checkedJobOf(cluster: Cluster, { row }: Job): Job | undefined {
  const stored = row.checks === null ? undefined : cluster.table.job(row.user, row.checks);
  return stored && cluster.load(stored);
}

/** The task that repeats one of the checked job. Undefined if its input is no longer kept. */
export function repetitionOf(
  { table }: Cluster,
  checked: Job,
  { position, id: named, task, avoid, replaces }: RepeatSettings,
): [task: TaskSettings, input: Uint8Array] | undefined {
  const id = position === undefined ? named : table.keptInputs.taskAt(checked.row.id, position);
  const row = id === undefined ? undefined : table.task(id);
  // After a backup was restored, another task may have that position.
  if (row?.index !== task || row.job !== checked.row.id) return undefined;
  const input = table.keptInputs.of(row.id);
  const placement = { avoid: [...avoid, ...checked.checkState.faulty], replaces: replaces ? (position ?? null) : null };
  return input && [{ ...row, ...placement }, input];
}

/** Puts a result in the place of one of the checked job, unless that output was deleted. */
export function replaceResult(
  cluster: Cluster,
  checked: Job,
  position: number,
  result: StoredResult,
  output: Uint8Array,
): void {
  const { table } = cluster;
  const { row } = checked;
  if (position < row.freed) return;
  const added = output.length - table.outputBytes(row.id, position, position + 1);
  const couldRetry = table.replaceResult(row.id, position, result, output);
  row.failed += Number(result.mayRetry) - Number(couldRetry);
  cluster.addBytes(checked, position < row.fetched ? "keptBytes" : "outputBytes", added);
}

/** Stores what a reader has found. A faulty machine loses the tasks that it holds. */
export function noteFinding(cluster: Cluster, job: Job, finding: Finding): void {
  job.checkState = stateAfter(job, finding);
  cluster.table.saveCheckState(job.row.id, job.checkState);
  cluster.changedJobs.add(job);
  if (finding.type !== "decided" || finding.faulty === undefined) return;
  for (const task of job.assigned) cluster.apply(task, { type: "release", machine: finding.faulty });
}

function stateAfter({ checkState: before, row }: Job, finding: Finding): CheckState {
  if (finding.type === "concluded") {
    // A paused job may go on, so that there would be results which this reader has not seen.
    const isWhole = hasEnded(row) && !row.isPaused && finding.results === row.results;
    return isWhole ? { ...before, conclusion: finding.conclusion } : before;
  }
  const culprit = finding.type === "decided" ? finding.faulty : undefined;
  const faulty = culprit === undefined ? before.faulty : [...new Set([...before.faulty, culprit])];
  const others = before.disputes.filter((dispute) => disputeId(dispute) !== disputeId(finding.dispute));
  const open = finding.type === "found" ? [...others, finding.dispute] : others;
  // A faulty machine explains every difference in which it takes part.
  const disputes = open.filter(({ machines }) => !machines.some((machine) => faulty.includes(machine)));
  const comparison = finding.type === "found" ? finding.comparison : before.comparison;
  return { ...before, comparison, disputes, faulty, conclusion: undefined };
}
