import { isBatchOver } from "@conun/sdk/internal";
import { Component } from "../component.ts";
import type { Service, Shared } from "../services/service.ts";
import type { SeatBooks } from "./books.ts";
import type { Roster } from "./roster.ts";

interface Parts extends Pick<Shared, "journal" | "market"> {
  readonly books: SeatBooks;
  readonly roster: Roster;
}

/**
 * Books the results that were paid or refuted while the worker was off or read the chain again. Services get only the last
 * page of such a reading, but the market view has all of it. Booking removes a batch's shares, so nothing counts twice.
 */
export class MissedPayments extends Component<Parts> implements Service {
  #epoch: number | undefined;

  /** Not in a round: earlier services forget ended jobs and their commitments. */
  see(): void {
    const { books, journal, market, roster } = this.parts;
    if (this.#epoch === market.epoch) return;
    for (const { job, batch } of books.unsettled()) {
      const view = market.job(job)?.batches.get(batch);
      const entry = journal.newest(job, batch);
      const own = view?.assignments.findLast(
        (one) => one.allotmentId === entry?.allotment && one.commitment === entry.commitment,
      );
      if (own?.status === "paid") roster.paid(job, batch, { amount: own.earned ?? 0n, steps: own.totalSteps ?? 0n });
      else if (own?.status === "refuted") roster.refuted(job, batch);
      else if (isBatchOver(view?.status)) books.settle(job, batch);
    }
    this.#epoch = market.epoch;
  }
}
