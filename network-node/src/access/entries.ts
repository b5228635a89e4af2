// What the ledger knows of a user and of a machine.
import type { AllowancePurpose, WorkerProfile } from "@conun/sdk/internal";
import type { Terms } from "./records.ts";

/** Wei that a user has put into jobs on one day, less refunds, and wei that it was sent for each purpose. `advance` is part of `job`. */
export type Day = Record<"compute" | "advance" | AllowancePurpose, bigint> & { jobs: number };

export interface User extends Terms {
  readonly name: string;
  /** The CometBFT node that may follow the chain with this invitation. */
  follower?: string | undefined;
  readonly days: Record<number, Day>;
}

/** A worker that has joined with an invitation for machines. */
export interface Machine {
  readonly name: string;
  readonly user: User;
  readonly owner: string;
  readonly operator: string;
  /** SHA-256 of its own secret, which it uses in place of the shared invitation. */
  readonly hash: string;
  /** Wei that it was sent as stake. */
  staked: bigint;
  isDraining?: boolean;
  profile?: WorkerProfile | undefined;
  /** Once it is removed: the hash of the invitation at that time, with which it cannot join again. */
  removedUnder?: string | null | undefined;
}
