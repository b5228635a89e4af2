import type { Client } from "../../client/client.ts";
import type { WriteOptions } from "../../client/write.ts";
import { claimRefutation, type RewardClaim } from "../../dispute/pledges.ts";
import type { AssignmentRef } from "../../protocol/dispute.ts";
import type { JobState } from "../../protocol/state.ts";

/** A pledge that was opened, or a refuted result of the account that was right. It is paid from `releaseAt` on. */
export type ClaimedReward = AssignmentRef & RewardClaim;

/** How rewards for refuted results are claimed. */
export interface ClaimOptions extends WriteOptions {
  /** Hears of each one that was. */
  readonly onClaim?: ((claimed: ClaimedReward) => void) | undefined;
}

/** Claims what the refuted results of a job bring an account, each as soon as its batch is settled. */
export class Claims {
  readonly #client: Client;
  readonly #options: ClaimOptions;
  /** Results about which there is nothing left to do. */
  readonly #over = new Set<string>();
  #seen: JobState | undefined;

  constructor(client: Client, options: ClaimOptions) {
    this.#client = client;
    this.#options = options;
  }

  async moveOn(state: JobState): Promise<void> {
    if (state === this.#seen) return;
    const { onClaim, ...write } = this.#options;
    for (const { batch, status, assignments } of state.batches.values()) {
      if (status !== "settled") continue;
      for (const { slot, turn } of assignments.filter((one) => one.status === "refuted")) {
        const key = `${batch}/${slot}/${turn}`;
        if (this.#over.has(key)) continue;
        const ref = { jobId: state.jobId, batch, slot, turn };
        const { receipt, ...claim } = await claimRefutation(this.#client, { ...ref, ...write });
        // A node that lags has not seen the batch settled.
        if (claim.kind !== "waiting") this.#over.add(key);
        if (receipt !== undefined) onClaim?.({ ...ref, ...claim });
      }
    }
    this.#seen = state;
  }
}
