import type { MarketEvent } from "./events.ts";
import type { JobSpec } from "./market.ts";

/** What a job's events add up to. Amounts in wei of CON. */
export interface JobTotals {
  /** Batches that have a result. */
  readonly settledBatches: bigint;
  /** Batches that ended without one. */
  readonly refundedBatches: bigint;
  readonly closed: boolean;
  /** Put in by all payers. */
  readonly funded: bigint;
  /** Left the budget for work, fees included. */
  readonly spent: bigint;
  /** Given back to payers. */
  readonly refunded: bigint;
}

/** The events that change them. */
export const TOTALLED = ["BatchSettled", "BatchRefunded", "JobFunded", "JobRefunded", "JobClosed"] as const;

/** Those of a job that was just posted. */
export function firstTotals({ budget }: Pick<JobSpec, "budget">): JobTotals {
  return { settledBatches: 0n, refundedBatches: 0n, closed: false, funded: budget, spent: 0n, refunded: 0n };
}

/** A job's totals after one more of its events. Pure. */
export function reduceTotals<T extends JobTotals>(totals: T, event: MarketEvent): T {
  switch (event.name) {
    case "BatchSettled":
      return { ...totals, settledBatches: totals.settledBatches + 1n, spent: totals.spent + event.paid };
    case "BatchRefunded":
      return { ...totals, refundedBatches: totals.refundedBatches + 1n, spent: totals.spent + event.paid };
    case "JobFunded":
      return { ...totals, funded: totals.funded + event.amount };
    case "JobRefunded":
      return { ...totals, refunded: totals.refunded + event.amount };
    case "JobClosed":
      return { ...totals, closed: true };
    default:
      return totals;
  }
}
