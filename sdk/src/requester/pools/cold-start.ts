import { min } from "../../protocol/amounts.ts";
import type { Address } from "../../protocol/primitives.ts";
import type { JobState } from "../../protocol/state.ts";
import { earlierJobsOf } from "../children/find.ts";
import { getJobState } from "../track/job-state.ts";
import type { JobView } from "../types/job-view.ts";

/** Jobs without a result that are passed over. */
const MOST_JOBS = 4;

/**
 * A trial shows no start-up if workers still have containers of an earlier job. The requester's first job with the same program
 * found none.
 *
 * @returns The steps of that job's first batch, up to the trial's own limit; zero if there is no such job.
 */
export async function coldStartSteps(trial: JobView, signal: AbortSignal | undefined): Promise<bigint> {
  const { client, id, spec } = trial;
  const earlier = await earlierJobsOf(trial, signal);
  const same = earlier.filter((posted) => posted.spec.programId === spec.programId && posted.jobId !== id);
  for (const { jobId, log } of same.slice(0, MOST_JOBS)) {
    const [first] = revealedRuns(await getJobState(client, { jobId, fromBlock: log.blockNumber, signal }));
    if (first !== undefined) return min(first.steps, spec.limits.steps);
  }
  return 0n;
}

/** The revealed batches of a job, in the order of their claims. */
export function revealedRuns({ batches }: JobState): { worker: Address; steps: bigint }[] {
  return [...batches.values()]
    .flatMap(({ assignments }) => assignments)
    .sort((a, b) => a.deadline - b.deadline)
    .flatMap(({ operator, totalSteps }) => (totalSteps === undefined ? [] : { worker: operator, steps: totalSteps }));
}
