// Estimates how long a selection of jobs takes on the reference machine: two 2 GHz Xeon cores, tools installed.
import { jobsOutsideCi } from "./due.ts";
import type { Durations } from "./durations.ts";
import type { TestJob } from "./jobs.ts";
import { concurrencyOf } from "./queue.ts";
import { isSkippable } from "./unchanged.ts";

const CORES = 2;
/** The share of the cores' time that the jobs get. The rest is the runner's, or idle at the start and the end. */
const UTILISATION = 0.9;

export interface Budget {
  readonly minutes: number;
  /** Measured minutes outside the jobs, on a clean clone. */
  readonly overhead: number;
}

/** The overhead is building what the tests read. */
export const TEST_BUDGET: Budget = { minutes: 7, overhead: 0.2 };
/** The overhead is the static checks, the demos, filling the caches, and a margin for records that are too low. */
export const CI_BUDGET: Budget = { minutes: 52, overhead: 14 };
/** The limit of `cpuSecondsOutsideCi`. */
export const OUTSIDE_CI_CPU_SECONDS = 20_000;

/** A job costs its CPU time. One that mostly waits costs the place that it holds in the queue. */
export function estimateMinutes(jobs: readonly TestJob[], durations: Durations, { overhead }: Budget): number {
  const { max } = concurrencyOf(undefined, CORES);
  const costs = jobs.map(({ name }) => {
    const { cpu = 0, seconds = 0 } = durations[name] ?? {};
    return Math.max(cpu / (CORES * UTILISATION), seconds / max);
  });
  return overhead + costs.reduce((sum, cost) => sum + cost, 0) / 60;
}

/** The CPU time of `test:due` after a change that leaves the inputs of every skippable job as they were. */
export function cpuSecondsOutsideCi(all: readonly TestJob[], durations: Durations): number {
  const jobs = jobsOutsideCi(all).filter((job) => !isSkippable(job));
  return jobs.reduce((sum, { name }) => sum + (durations[name]?.cpu ?? 0), 0);
}
