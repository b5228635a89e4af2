/** Counts the tasks of a job, or of a task stream's jobs, by their outcomes. Pure. */
import type { JobState } from "../protocol/state.ts";
import type { ReportedRun } from "./followed-jobs.ts";

/** Each task is in one of these. `unrun` tasks were stopped or given up. */
export type TaskTally = Readonly<Record<"succeeded" | "failed" | "finished" | "running" | "waiting" | "unrun", number>>;

export interface TalliedRuns {
  readonly total: number;
  readonly tally: TaskTally;
  /** By task. Those of backups are included. */
  readonly runs: readonly ReportedRun[];
}

/** Numbers the tasks of a stream's jobs through, and counts them. */
export function tallied(
  parts: readonly { readonly state: JobState; readonly runs: readonly ReportedRun[] }[],
  isClosed: (state: JobState) => boolean,
): TalliedRuns {
  const tally = { succeeded: 0, failed: 0, finished: 0, running: 0, waiting: 0, unrun: 0 };
  const all: ReportedRun[] = [];
  let total = 0;
  for (const { state, runs } of parts) {
    const counted = new Set<number>();
    for (const run of runs) {
      all.push({ ...run, task: total + run.task });
      if (!run.counts || run.state === "interrupted") continue;
      counted.add(run.task);
      tally[run.state]++;
    }
    const refunded = [...state.batches.values()].filter(({ status }) => status === "refunded");
    const rest = Number(state.spec.taskCount) - counted.size;
    const unrun = isClosed(state) ? rest : Math.min(rest, sumOf(refunded.map(({ count }) => count)));
    tally.unrun += unrun;
    tally.waiting += rest - unrun;
    total += Number(state.spec.taskCount);
  }
  return { total, tally, runs: all.sort((a, b) => a.task - b.task) };
}

const sumOf = (counts: readonly number[]): number => counts.reduce((sum, count) => sum + count, 0);
