import { isInCi } from "./ci.ts";
import { type Durations, longestFirst } from "./durations.ts";
import type { History } from "./history.ts";
import { atFullVolume, hasFullVolume, type TestJob } from "./jobs.ts";

/** The jobs that CI leaves out, or runs with fewer generated cases. */
export const jobsOutsideCi = (jobs: readonly TestJob[]): TestJob[] =>
  jobs.filter((job) => !isInCi(job) || hasFullVolume(job)).map(atFullVolume);

/** The jobs without a pass in `history.since`, least recently passed first. A pass on another branch counts as none. */
export function dueJobs(jobs: readonly TestJob[], durations: Durations, { all, since }: History): TestJob[] {
  const passedAt = ({ name }: TestJob): string => durations[name]?.passed ?? "";
  return longestFirst(jobs, durations)
    .filter((job) => !since.has(passedAt(job)))
    .sort((a, b) => all.indexOf(passedAt(a)) - all.indexOf(passedAt(b)));
}
