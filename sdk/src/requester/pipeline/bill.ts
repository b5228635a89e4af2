import { max, sum } from "../../protocol/amounts.ts";
import type { JobId } from "../../protocol/primitives.ts";
import { descendantsOf } from "../children/find.ts";
import { BILLED_ROLES } from "../children/tree.ts";
import type { Job } from "../job.ts";
import { OffMarketJob } from "../run/off-market-job.ts";
import type { Requester } from "./options.ts";

/** Wei of some jobs with their trials, checks, reposts and segments. It is read from the chain, so a crash loses nothing. */
export interface Bill {
  readonly spent: bigint;
  /** What has not come back: spent, in escrow, or in the account of a long run. */
  readonly committed: bigint;
  /** What has come back of the jobs' budgets, and may still pay for their checks and reposts. */
  readonly refunded: bigint;
}

/** The jobs, and all that were posted for them. */
export async function withChildren(
  conun: Requester,
  jobs: readonly Job[],
  signal: AbortSignal | undefined,
): Promise<Job[]> {
  const all = new Map<JobId, Job>(jobs.map((job) => [job.id, job]));
  for (const job of jobs.filter((one) => !(one instanceof OffMarketJob))) {
    for (const { jobId, log } of await descendantsOf(job, BILLED_ROLES, signal)) {
      if (!all.has(jobId)) all.set(jobId, await conun.attach(jobId, { fromBlock: log.blockNumber, signal }));
    }
  }
  return [...all.values()];
}

export async function readBill(conun: Requester, jobs: readonly Job[], signal: AbortSignal | undefined): Promise<Bill> {
  const bills = await Promise.all((await withChildren(conun, jobs, signal)).map((job) => ownBill(job, signal)));
  const committed = sum(bills.map((bill) => bill.committed));
  const budgets = sum(jobs.map(({ spec }) => spec.budget));
  return { spent: sum(bills.map(({ spent }) => spent)), committed, refunded: max(0n, budgets - committed) };
}

async function ownBill(job: Job, signal: AbortSignal | undefined): Promise<Omit<Bill, "refunded">> {
  const { spent, funded, refunded } = await job.receipt({ signal });
  const run = await (await job.longRun({ signal }))?.state({ signal });
  if (run === undefined) return { spent, committed: funded - refunded };
  // A run counts what its first job has spent.
  return { spent: run.spent, committed: funded - refunded - spent + run.spent + run.left };
}
