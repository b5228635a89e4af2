// What the work on batches needs of a trusted lab, where batches are leased first and claimed with their results.
import type { Result } from "../../runtime/result.ts";
import type { Refusal } from "../../strategy/refusal.ts";
import type { JobView, Self } from "../../strategy/view.ts";
import type { Choice } from "./choice.ts";
import type { Draft } from "./draft.ts";
import type { PreparedJob } from "./preparer.ts";

/** The leases of one job. */
export interface LeasedJob {
  isWorthAsking(repeats: boolean): boolean;
}

export interface Leasing {
  /** Undefined if the job's batches are to be claimed on chain now. */
  of(prepared: PreparedJob): LeasedJob | undefined;
  /** Whether a job waits for room here. Then nothing is repeated for other workers. */
  readonly isContended: boolean;
  /** Whether a leased batch cannot wait for its result to be claimed. */
  mustClaim(draft: Draft): boolean;
  /** Whether computed batches wait for further ones before they are claimed. */
  gathers(job: JobView, computed: readonly Draft[]): boolean;
  /** Streams the result of a leased batch, and drops its draft if another worker's result came first. */
  deliver(draft: Draft, result: Result): Promise<void>;
  noteFailure(draft: Draft): void;
}

export interface LeaseWish {
  /** How many batches this machine has room for, or why it has none. */
  readonly room: { readonly count: number } | Refusal;
  readonly repeats: boolean;
  readonly isLong: boolean;
}

export interface LeaseTaker {
  /** @param leases What {@link Leasing.of} has returned for the job. */
  take(prepared: PreparedJob, self: Self, leases: LeasedJob, wish: LeaseWish): Promise<readonly Choice[]>;
}
