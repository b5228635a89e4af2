/** The trials and checks of a job, as part of its bill. */
import type { PostedJob } from "../../client/events/jobs.ts";
import type { WriteOptions } from "../../client/write.ts";
import { max, sum } from "../../protocol/amounts.ts";
import type { JobState } from "../../protocol/state.ts";
import { isWorkedOn } from "../track/progress.ts";
import type { JobView } from "../types/job-view.ts";
import type { WaitOptions } from "../types/results-options.ts";
import { checksOf, trialsOf } from "./find.ts";

type Bill = Readonly<Record<"spent" | "refunded", bigint>>;

/** Adds what other jobs have spent. Checks are paid out of the job's refund, and trials before its budget went into escrow. */
export function withChecks<Own extends Bill>(bill: Own, checks: readonly JobState[], trials: readonly JobState[]): Own {
  const checked = sum(checks.map(({ spent }) => spent));
  const tried = sum(trials.map(({ spent }) => spent));
  // The refund that pays for a backup may still be reserved for an offline worker.
  return { ...bill, spent: bill.spent + checked + tried, refunded: max(0n, bill.refunded - checked) };
}

/** Settles a job's trials and checks, and adds them to its bill. One that is still open or worked on counts as it stands. */
export async function settleChecks<Own extends Bill>(
  job: JobView,
  jobOf: (posted: PostedJob) => JobView,
  bill: Own,
  options: WriteOptions & WaitOptions,
): Promise<Own> {
  const { signal } = options;
  const settle = async (posted: PostedJob): Promise<JobState> => {
    const other = jobOf(posted);
    const state = await other.state({ signal });
    if (state.closed && !isWorkedOn(state)) await other.settle({ ...options, checks: false });
    return other.state({ signal });
  };
  const checks = await Promise.all((await checksOf(job, signal)).map(settle));
  return withChecks(bill, checks, await Promise.all((await trialsOf(job, signal)).map(settle)));
}
