/** A job's bill, with what its child jobs have cost. */

import type { WriteOptions } from "../../client/write.ts";
import { max, sum } from "../../protocol/amounts.ts";
import { decodeExtension } from "../../protocol/extension.ts";
import { isProvable } from "../../protocol/slots.ts";
import type { JobState } from "../../protocol/state.ts";
import type { ClaimOptions } from "../settle/claims.ts";
import type { JobReceipt } from "../settle/receipt.ts";
import { wasPrepaid } from "../settle/was-prepaid.ts";
import { isWorkedOn } from "../track/progress.ts";
import type { WaitOptions } from "../track/waiting.ts";
import type { Settled } from "../types/bill.ts";
import type { JobView } from "../types/job-view.ts";
import type { LongRun } from "../types/long-run.ts";
import type { CheckingJobs } from "./find.ts";

/** What a job cost and gave back, with the later segments of its tasks if it has any. */
export async function billOf(
  receipt: JobReceipt,
  run: LongRun | undefined,
  signal?: AbortSignal,
): Promise<{ readonly spent: bigint; readonly refunded: bigint; readonly receipt: JobReceipt }> {
  const [{ spent }, returned] = run
    ? await Promise.all([run.state({ signal }), run.returned({ signal })])
    : [receipt, 0n];
  return { spent, refunded: receipt.refunded + returned, receipt };
}

/** Closes a job and bills it as it stands, without waiting for the workers that still hold batches. */
export async function settleNow(job: JobView, options: ClaimOptions): Promise<Settled> {
  const { signal } = options;
  await job.cancel(options);
  return billOf(await job.receipt({ signal }), await job.longRun({ signal }), signal);
}

/** A repost is paid out of its job's refund. */
export function withRepost(own: Settled, repost: Settled): Settled {
  return { ...own, spent: own.spent + repost.spent, refunded: own.refunded - repost.spent, repost };
}

/** Checks and backups are paid out of the job's refund, and trials before its budget went into escrow. */
export function withChecks(bill: Settled, { checks, trials }: CheckingJobs<JobState>): Settled {
  const checked = sum(checks.map(({ spent }) => spent));
  const tried = sum(trials.map(({ spent }) => spent));
  // The refund that pays for a backup may still be reserved for an offline worker.
  return { ...bill, spent: bill.spent + checked + tried, refunded: max(0n, bill.refunded - checked) };
}

interface ChildSettling extends WriteOptions, WaitOptions {
  /** Whether open ones are closed. Otherwise a reader may still need them, and they count as they stand. */
  readonly closes?: boolean;
  /** Whether the challenge windows of their results are waited for. Otherwise workers settle them. */
  readonly waits: boolean;
  /** Takes a failure to settle one, which is thrown otherwise. */
  readonly onTrouble?: (error: unknown) => void;
}

/** Members settle and refund a closed job of a pool. Racing them for it costs gas and two blocks. */
async function isLeftToWorkers(job: JobView, signal: AbortSignal | undefined): Promise<boolean> {
  if (isProvable(job.spec) || decodeExtension(job.spec).pool === 0) return false;
  const state = await job.state({ signal });
  const isUnsettled = [...state.batches.values()].some(({ status }) => status === "revealed");
  return state.closed && isUnsettled && !isWorkedOn(state) && !(await wasPrepaid(job.client, state, signal));
}

/** Takes back the rest of the budgets of checks and trials. @returns Their states after that. */
export async function settleChildren(
  { checks, trials }: CheckingJobs<JobView>,
  { closes = false, waits, onTrouble, ...options }: ChildSettling,
): Promise<CheckingJobs<JobState>> {
  const { signal } = options;
  const settle = async (job: JobView): Promise<void> => {
    if (closes && !waits && (await isLeftToWorkers(job, signal))) return;
    const isOver = closes && (await job.cancel(options)).running === 0;
    if (isOver || !waits) return;
    const state = await job.state({ signal });
    // A worker that still holds a batch may be dead.
    if (state.closed && !isWorkedOn(state)) await job.settle({ ...options, checks: false });
  };
  const stateAfter = async (job: JobView): Promise<JobState> => {
    await settle(job).catch((error: unknown) => {
      if (onTrouble === undefined || signal?.aborted === true) throw error;
      onTrouble(error);
    });
    return job.state({ signal });
  };
  const states = await Promise.all([...checks, ...trials].map(stateAfter));
  return { checks: states.slice(0, checks.length), trials: states.slice(checks.length) };
}
