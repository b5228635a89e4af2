// How each owner has behaved in the jobs of a run. Pure.
import type { RunJob } from "./jobs.ts";
import type { VerifiedLinks } from "./links.ts";
import type { Owner } from "./tally.ts";

/** An owner that has missed a confirmation is drawn again after this many seconds, or once it reveals a result. */
const ABSENCE_SECONDS = 3_600;
/** Jobs that are all audited after an owner has claimed one that was not meant for it. */
const GUARDED_JOBS = 8;

/** A job of a run, with the owners that it is meant for. */
export interface LinkedJob extends RunJob, Pick<VerifiedLinks, "confirmer" | "excluded"> {}

export interface Conduct {
  /** Owners that were refuted, or claimed a job that excluded them. */
  readonly distrusted: ReadonlySet<Owner>;
  /** Whether new jobs need an audit slot. The market cannot keep an intruder out, but an auditor can compute beside it. */
  readonly needsAudits: boolean;
  hasRevealedSince(owner: Owner, block: number): boolean;
  /** @param at Unix seconds. */
  isAbsent(owner: Owner, at: number): boolean;
}

type Reveals = ReadonlyMap<string, number>;
const reveals = new WeakMap<RunJob["state"], Reveals>();

/** The block in which an assignment was revealed; 0 if it was not. */
export function revealBlockOf(state: RunJob["state"], batch: bigint, place: { slot: number; turn: number }): number {
  let blocks = reveals.get(state);
  if (blocks === undefined) {
    const events = state.timeline.filter((event) => event.name === "ResultRevealed");
    blocks = new Map(events.map(({ batch, slot, turn, log }) => [`${batch} ${slot} ${turn}`, log.blockNumber]));
    reveals.set(state, blocks);
  }
  return blocks.get(`${batch} ${place.slot} ${place.turn}`) ?? 0;
}

/** @param jobs Oldest first. @param now Unix seconds. */
export function conductOf(jobs: readonly LinkedJob[], now: number): Conduct {
  const distrusted = new Set<Owner>();
  const lastReveal = new Map<Owner, number>();
  const lastMissed = new Map<Owner, RunJob["state"]>();
  let lastIntrusion = -Infinity;
  for (const [order, { state, stalled, confirmer, excluded }] of jobs.entries()) {
    let isAttended = false;
    let isOverdue = now >= state.spec.postingDeadline || stalled.size > 0;
    // The run may have ended, and returned its money, because it gave up on this job. A late answer must not reopen it.
    const closedBlock = state.timeline.find(({ name }) => name === "JobClosed")?.log.blockNumber ?? Infinity;
    for (const { batch, assignments } of state.batches.values()) {
      for (const assignment of assignments) {
        const { status } = assignment;
        const owner = assignment.owner.toLowerCase();
        const isIntruder = excluded.has(owner) || (confirmer !== undefined && owner !== confirmer);
        const isWorking = (status === "claimed" || status === "committed") && !stalled.has(batch) && !state.closed;
        const revealedBlock = revealBlockOf(state, batch, assignment);
        const isInTime = revealedBlock > 0 && revealedBlock <= closedBlock;
        if (status === "refuted" || excluded.has(owner)) distrusted.add(owner);
        if (isIntruder) lastIntrusion = order;
        isAttended ||= isIntruder || isWorking || isInTime;
        isOverdue ||= revealedBlock > closedBlock;
        if (isInTime) lastReveal.set(owner, Math.max(lastReveal.get(owner) ?? 0, revealedBlock));
      }
    }
    if (confirmer !== undefined && isOverdue && !isAttended) lastMissed.set(confirmer, state);
  }
  const hasRevealedSince = (owner: Owner, block: number): boolean => (lastReveal.get(owner) ?? 0) > block;
  return {
    distrusted,
    needsAudits: jobs.length - lastIntrusion <= GUARDED_JOBS,
    hasRevealedSince,
    isAbsent: (owner, at) => {
      const missed = lastMissed.get(owner);
      if (missed === undefined || hasRevealedSince(owner, missed.postedBlock)) return false;
      return at < missed.spec.postingDeadline + ABSENCE_SECONDS;
    },
  };
}
