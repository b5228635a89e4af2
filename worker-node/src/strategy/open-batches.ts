import { batchCount } from "@conun/sdk";
import { type Chances, freeSlot, type Pick as Slot } from "./pick.ts";
import type { JobView, Self } from "./view.ts";

/** Batches that are listed beyond twice those that were leased at the last grant. */
const SPARE = 512;

/** Lists a job's lowest claimable batches for its mailbox, at a cost that does not grow with the job. */
export class OpenBatches {
  readonly #job: JobView;
  /** Ascending. Any of them may open again. */
  readonly #unsettled: Set<bigint>;
  #limit = Number.POSITIVE_INFINITY;

  constructor(job: JobView) {
    this.#job = job;
    this.#unsettled = new Set(Array.from({ length: Number(batchCount(job.spec)) }, (_, batch) => BigInt(batch)));
  }

  list(self: Self, chances: Chances): Slot[] {
    const slots: Slot[] = [];
    for (const batch of this.#unsettled) {
      if (slots.length >= this.#limit) break;
      const view = this.#job.batches.get(batch);
      if (view?.status === "settled") this.#unsettled.delete(batch);
      const slot = freeSlot(this.#job, view, batch, self, chances);
      if (typeof slot !== "string") slots.push(slot);
    }
    return slots;
  }

  /** @param leased How many of the listed batches are leased now; infinite if all are, so that the next list is complete. */
  noteLeased(leased: number): void {
    this.#limit = 2 * leased + SPARE;
  }
}
