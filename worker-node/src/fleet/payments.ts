import type { Hex } from "@conun/sdk";
import type { MarketEvent } from "@conun/sdk/internal";
import { Component } from "../component.ts";
import type { Service, Shared } from "../services/service.ts";

/** Those who computed batches for the worker. */
interface Helpers {
  paid(job: Hex, batch: bigint, paid: { readonly amount: bigint; readonly steps: bigint }): void;
  refuted(job: Hex, batch: bigint): void;
}

/** Tells helpers what became of the batches that they computed. */
export class Payments
  extends Component<
    Pick<Shared, "journal"> & {
      readonly crew: Helpers;
      readonly books: { settle(job: Hex, batch: bigint): void };
    }
  >
  implements Service
{
  round(): void {}

  see(events: readonly MarketEvent[]): void {
    const { books, crew, journal } = this.parts;
    for (const event of events) {
      if (event.name !== "AssignmentPaid" && event.name !== "AssignmentRefuted") continue;
      const { jobId, batch } = event;
      const entry = journal.newest(jobId, batch);
      // Another worker of the same owner may hold the slot that a lost race was about.
      if (entry === undefined || entry.slot !== event.slot || entry.allotment !== event.allotmentId) continue;
      if (event.name === "AssignmentRefuted") crew.refuted(jobId, batch);
      else crew.paid(jobId, batch, { amount: event.earned, steps: entry.totalSteps });
    }
    // Whoever else was paid: nothing comes of it for the crew.
    for (const event of events) {
      if (event.name === "BatchSettled" || event.name === "BatchRefunded") books.settle(event.jobId, event.batch);
    }
  }
}
