import type { JobReceipt } from "../settle/receipt.ts";

/** What a finished job cost. */
export interface Settled {
  /**
   * Wei that left the budget, fees included. With `refunded`, it counts all segments of long tasks, and a container job's trial and
   * checks; the receipt counts only the job itself.
   */
  readonly spent: bigint;
  /** Wei that went back to all payers. */
  readonly refunded: bigint;
  readonly receipt: JobReceipt;
  /** Of the job that ran tasks of it again: `spent` and `refunded` count it, the receipt does not. */
  readonly repost?: Settled;
  /** What became of the wrong batches that `results` or `gather` of this object found, if any. A repost has its own. */
  readonly forgeries?: Forgeries;
}

/** What cancelling gave. */
export interface Cancelled {
  /** Wei that went back to all payers so far. */
  readonly refunded: bigint;
  /** Tasks that somebody still works on; what they reserved and do not spend comes back by `settle`. */
  readonly running: number;
  /** With `now`: tasks that workers have not handed back, also of checks, backups and reposts. */
  readonly unstopped?: number;
}

/** Wrong batches that this machine detected. `accepted` ones were paid; `open` ones can still be challenged. */
export type Forgeries = Readonly<Record<"detected" | "refuted" | "accepted" | "open", number>>;
