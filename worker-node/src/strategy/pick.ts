import { batchCount, currentAssignments, sameAddress } from "@conun/sdk";
import type { Drawn } from "@conun/sdk/internal";
import {
  backupAttempt,
  begins,
  firstSlots,
  isBarred,
  isFilling,
  isHeld,
  nextAttempt,
  OPEN_LOTTERY,
} from "@conun/sdk/protocol";
import type { RefusalReason } from "./refusal.ts";
import { isAbandoned } from "./stop.ts";
import { type BatchView, isReserved, type JobView, type Self } from "./view.ts";

/** A slot that can be claimed. */
export interface Pick {
  readonly batch: bigint;
  readonly slot: number;
  /** The attempt that a claim would take. */
  readonly turn: number;
}

/** Picks, and why the other batches were passed over. */
export interface Picked {
  readonly picks: readonly Pick[];
  readonly skipped: Readonly<Partial<Record<RefusalReason, number>>>;
  /** Where to go on looking. */
  readonly cursor: bigint;
}

const NO_AUDITS: ReadonlySet<bigint> = new Set();
/** Batches looked at in one go; a job may have millions. */
const WINDOW = 20_000;

/** What decides whether a slot is for the worker. */
export interface Chances {
  /** Unix seconds on chain. */
  readonly now: number;
  /** What the lottery says; all may claim if left out. */
  readonly drawn?: Drawn;
  /** Whether a batch is worth it at a price, in wei for 10^9 steps; all are if left out. */
  readonly worth?: (stepPrice: bigint) => boolean;
  /** Batches that the worker may audit now: the slot behind their last one is open to it. None if left out. */
  readonly audits?: ReadonlySet<bigint>;
  /** Whether the job's resolver gets no new work. */
  readonly isResolverClosed?: boolean;
  /** Whether the claim comes with a result, which may take over another claim: see {@link backupTurn}. */
  readonly takesOver?: boolean;
}

/** What a worker looks for, and what it leaves out. */
export interface Search extends Chances {
  /** Slots at most. */
  readonly want: number;
  /** Batch to begin with; workers begin at different ones so that they seldom meet. */
  readonly cursor: bigint;
  /** Whether to search from the cursor downwards. */
  readonly isBackward?: boolean;
  /** Batches that are in hand already. */
  readonly busy: ReadonlySet<bigint>;
  /** Batches that could not be had a moment ago, and are left alone for a while. */
  readonly aside?: ReadonlySet<bigint>;
  /** Whether it is this worker's turn to take a slot that is no audit's; always if left out. */
  readonly isDue?: (batch: bigint, slot: number) => boolean;
}

/**
 * Looks for claimable slots: for audits first, whose time is short, then from `cursor` on and around, or in the job's sample.
 *
 * @param self The worker.
 */
export function pickBatches(job: JobView, self: Self, options: Search): Picked {
  const { want, audits = NO_AUDITS } = options;
  const batches = batchCount(job.spec);
  const picks: Pick[] = [];
  const skipped: Partial<Record<RefusalReason, number>> = {};
  const consider = (batch: bigint): void => {
    const found = look(job, batch, self, options);
    if (typeof found === "string") skipped[found] = (skipped[found] ?? 0) + 1;
    else picks.push(found);
  };
  for (const batch of audits) if (picks.length < want) consider(batch);
  if (job.sample !== undefined) {
    for (const batch of job.sample) if (picks.length < want && !audits.has(batch)) consider(batch);
    return { picks, skipped, cursor: options.cursor };
  }
  const window = batches < BigInt(WINDOW) ? Number(batches) : WINDOW;
  const step = options.isBackward ? batches - 1n : 1n;
  let cursor = options.cursor % batches;
  for (let seen = 0; seen < window && picks.length < want; seen++) {
    if (!audits.has(cursor)) consider(cursor);
    cursor = (cursor + step) % batches;
  }
  return { picks, skipped, cursor };
}

/** As {@link pickBatches}, among the batches that have their part of the budget already. */
export function pickReserved(job: JobView, self: Self, options: Search): readonly Pick[] {
  const picks: Pick[] = [];
  for (const batch of job.batches.keys()) {
    if (picks.length === options.want) break;
    const found = isReserved(job, batch) ? look(job, batch, self, options) : "budget-short";
    if (typeof found !== "string") picks.push(found);
  }
  return picks;
}

/** The slots of these batches that the worker may take over now. */
export function pickTakeovers(job: JobView, self: Self, batches: readonly bigint[], options: Search): readonly Pick[] {
  return batches
    .map((batch) => look(job, batch, self, { ...options, takesOver: true }))
    .filter((found) => typeof found !== "string")
    .slice(0, options.want);
}

function look(job: JobView, batch: bigint, self: Self, options: Search): Pick | RefusalReason {
  const { busy, aside, audits, isDue = () => true } = options;
  if (busy.has(batch)) return "all-done";
  const found = freeSlot(job, job.batches.get(batch), batch, self, options);
  if (typeof found === "string") return found;
  if (aside?.has(batch)) return "set-aside";
  return audits?.has(batch) || isDue(batch, found.slot) ? found : "others-first";
}

/** The slot of a batch that the worker would claim, or why there is none: `not-drawn` if only the lottery forbids it. */
export function freeSlot(
  job: JobView,
  view: BatchView | undefined,
  batch: bigint,
  self: Self,
  chances: Chances,
): Pick | RefusalReason {
  const { now, drawn = OPEN_LOTTERY, worth = () => true, audits = NO_AUDITS, isResolverClosed, takesOver } = chances;
  const reason = unfit(job, view, self, now);
  if (reason !== undefined) return reason;
  if (isResolverClosed && (view?.committed ?? 0) === 0) return "resolver-void";
  if (view !== undefined && audits.has(batch) && worth(job.spec.maxStepPrice)) {
    const turn = nextAttempt(view, view.slots, now);
    if (turn !== undefined) return { batch, slot: view.slots, turn };
  }
  if (view?.stepPrice !== undefined && !worth(view.stepPrice)) return "too-cheap";
  const slots = view?.slots ?? firstSlots(job.spec);
  const first = Number((batch + BigInt(self.allotmentId)) % BigInt(slots));
  let undrawn = false;
  for (let i = 0; i < slots; i++) {
    const slot = (first + i) % slots;
    const backup = takesOver && view && slot === 0 ? backupTurn(job, view, now) : undefined;
    const turn = backup ?? (view === undefined ? 0 : nextAttempt(view, slot, now));
    if (turn === undefined) continue;
    if (drawn(batch, slot)) return { batch, slot, turn };
    undrawn = true;
  }
  return undrawn ? "not-drawn" : "slots-taken";
}

/** The attempt for which a backup of a batch may be computed now. For an offline holder, that is before the market takes it. */
export function backupTurn({ spec, offline }: JobView, view: BatchView, now: number): number | undefined {
  const backup = backupAttempt(spec, view, now);
  return backup && (now >= backup.from || offline?.has(backup.holder.operator)) ? backup.turn : undefined;
}

/** Why no slot of a batch is for this worker, whoever holds them. */
function unfit(job: JobView, view: BatchView | undefined, self: Self, now: number): RefusalReason | undefined {
  if (view !== undefined) {
    if (!isFilling(view)) return "all-done";
    if (currentAssignments(view).some((one) => isHeld(one) && sameAddress(one.owner, self.owner)))
      return "owner-in-batch";
    if (isBarred(view, self.owner)) return "barred";
    if (view.committed > 0 && !isAbandoned(job, view)) return undefined;
  }
  if (job.isStoppedByAdministrator) return "job-stopped";
  if (begins(job.spec, { closed: job.closed, now })) return undefined;
  return job.closed ? "job-closed" : "posting-over";
}
