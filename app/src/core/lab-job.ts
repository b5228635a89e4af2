/** What the pages of a closed network say about a job, by its report. */
import type { Cause, JobReport, ReportedRun, TaskTally } from "@conun/sdk/internal/status";
import { type BarKind, type Timeline, timelineFrom } from "./timeline.ts";

export const isUnderWay = ({ running, waiting }: TaskTally): boolean => running + waiting > 0;

export const failuresOf = ({ runs }: Pick<JobReport, "runs">): ReportedRun[] =>
  runs.filter(({ counts, state }) => counts && state === "failed");

/** The causes of a job's failures with their counts, the most frequent first. */
export function causesOf(report: Pick<JobReport, "runs">): [cause: Cause, count: number][] {
  const byCause = Map.groupBy(failuresOf(report), ({ cause }) => cause as Cause);
  return Array.from(byCause, ([cause, runs]): [Cause, number] => [cause, runs.length]).sort(([, a], [, b]) => b - a);
}

export type Standing = "stopping" | "stopped" | "running" | "waiting" | "open" | "failed" | "finished" | "succeeded";

/** @param isQueued Whether the queue lists the job. A task stream may then get further tasks. */
export function standingOf(
  { tally, isStopped, isStream }: Pick<JobReport, "tally" | "isStopped" | "isStream">,
  isQueued: boolean,
): Standing {
  if (tally.running > 0) return isStopped ? "stopping" : "running";
  if (tally.waiting > 0) return "waiting";
  if (isStream && isQueued && !isStopped) return "open";
  if (tally.unrun > 0) return "stopped";
  if (tally.failed > 0) return "failed";
  return tally.finished > 0 ? "finished" : "succeeded";
}

/** The tasks that failed or have no result, as `conun job retry --failed` posts them. */
export function tasksToRetry({ runs, total }: Pick<JobReport, "runs" | "total">): number[] {
  const kept = new Set(runs.filter(({ counts, state }) => counts && state !== "failed").map(({ task }) => task));
  return Array.from({ length: total }, (_, task) => task).filter((task) => !kept.has(task));
}

/** Task numbers as `1, 4–9`, and at most so many ranges of them. */
export function rangesText(tasks: readonly number[], most: number): string {
  const firsts = tasks.filter((task, at) => tasks[at - 1] !== task - 1);
  const lasts = tasks.filter((task, at) => tasks[at + 1] !== task + 1);
  const ranges = firsts.slice(0, most).map((first, at) => (first === lasts[at] ? first : `${first}–${lasts[at]}`));
  return [...ranges, ...(firsts.length > most ? ["…"] : [])].join(", ");
}

/** Whether only the moment of a run's result is known. Machines compute short WebAssembly tasks before they claim them. */
export const isInstant = ({ seconds, startedAt, endedAt }: ReportedRun): boolean =>
  seconds === undefined && endedAt !== undefined && startedAt === endedAt;

const BAR_OF: Readonly<Record<ReportedRun["state"], BarKind>> = {
  succeeded: "computed",
  running: "running",
  failed: "failed",
  finished: "finished",
  interrupted: "released",
};

/**
 * The runs of a job's tasks by machine. The `batch` of a bar is its run's place in `runs`.
 *
 * @param now Unix seconds, up to which running tasks are drawn.
 */
export function timelineOfRuns(runs: readonly ReportedRun[], postedAt: number, now: number): Timeline {
  // A stream's short task is logged only after it has run.
  const startOf = ({ startedAt, endedAt, seconds = 0 }: ReportedRun): number | undefined =>
    endedAt === undefined ? startedAt : Math.min(startedAt ?? endedAt, endedAt - seconds);
  // A task of a stream may begin before its job is posted, and a machine's clock may be off.
  const origin = runs.reduce((first, run) => Math.min(first, startOf(run) ?? first), postedAt);
  const bars = runs.flatMap((run, batch) => {
    const { operator, state, counts, endedAt } = run;
    const isRunning = state === "running" && counts;
    const from = startOf(run) ?? (isRunning ? now : undefined);
    if (from === undefined) return [];
    const to = Math.max(from, isRunning ? now : (endedAt ?? from));
    const kind = counts ? BAR_OF[state] : "released";
    return [{ owner: operator.toLowerCase(), bar: { batch, kind, from: from - origin, to: to - origin } }];
  });
  return timelineFrom(bars);
}
