import { mayHaveSegments, steadyNow } from "@conun/sdk/internal";
import { Component } from "../../component.ts";
import { overdueAfter } from "../../strategy/backups.ts";
import { pickBatches, type Search } from "../../strategy/pick.ts";
import { placesOf, rivalsIn } from "../../strategy/turns.ts";
import type { Self } from "../../strategy/view.ts";
import type { Shared } from "../service.ts";
import type { Announcements } from "./announcements.ts";
import type { Draft } from "./draft.ts";
import type { PreparedJob, Preparer } from "./preparer.ts";

/** A running segment that gives its core to a batch of which `isBetter` holds, or to an audit. */
export interface Exchange {
  readonly draft: Draft;
  isBetter(batch: bigint): boolean;
}

interface SegmentTurnsParts extends Pick<Shared, "drafts" | "market"> {
  readonly announcements: Pick<Announcements, "mayBeCopy">;
  readonly preparer: Pick<Preparer, "known" | "turnSeconds">;
}

/**
 * Where announcements are missing or not believed, workers that claim after computing cannot see what the others run, and each idle
 * core takes the same segments. Such a run gives way to a segment for which fewer workers are ahead of this one; otherwise all of
 * them together would do the work of one.
 */
export class SegmentTurns extends Component<SegmentTurnsParts> {
  readonly #places = new WeakMap<PreparedJob, { readonly since: number; aheadOf(batch: bigint): number }>();

  /** The run that should give way to a batch of this job, if any. */
  exchangeFor(prepared: PreparedJob, self: Self, search: Search): Exchange | undefined {
    const { announcements, drafts, preparer } = this.parts;
    if (!mayHaveSegments(prepared.job.spec)) return undefined;
    const copies = drafts.all.filter((draft) => isUnclaimedSegment(draft) && announcements.mayBeCopy(draft));
    const runs = copies.map((draft) => {
      const known = preparer.known(draft.job);
      return { draft, ahead: known === undefined ? 0 : this.#ahead(known, self, draft.batch) };
    });
    // Of equal ones, the latest has least to lose.
    const last = runs.sort((a, b) => a.ahead - b.ahead).at(-1);
    if (last === undefined || last.ahead === 0) return undefined;
    const isBetter = (batch: bigint): boolean => this.#ahead(prepared, self, batch) < last.ahead;
    const { picks } = pickBatches(prepared.job, self, { ...search, isDue: isBetter });
    return picks.length === 0 ? undefined : { draft: last.draft, isBetter };
  }

  /** Workers that come before this one for a batch. Each time that its result is overdue, half of them no longer count. */
  #ahead(prepared: PreparedJob, { operator }: Self, batch: bigint): number {
    const { market, preparer } = this.parts;
    const { job, material, taskSeconds } = prepared;
    let known = this.#places.get(prepared);
    if (known === undefined) {
      const { place } = placesOf(
        job,
        operator,
        rivalsIn(job, market.atWork, material.manifest.exclude),
        () => new Set(),
      );
      known = { since: steadyNow(), aheadOf: (one) => place(one).ahead };
      this.#places.set(prepared, known);
    }
    const overdue = (steadyNow() - known.since) / 1000 / overdueAfter(taskSeconds, preparer.turnSeconds);
    return Math.floor(known.aheadOf(batch) / 2 ** Math.floor(overdue));
  }
}

function isUnclaimedSegment({ job, batch, mode, stage, isLong, awaitsClaim }: Draft): boolean {
  const isUnclaimed = mode === "run-first" && !awaitsClaim && !job.batches.has(batch);
  return isUnclaimed && stage === "running" && isLong && mayHaveSegments(job.spec);
}
