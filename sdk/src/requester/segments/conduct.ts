// How each owner has behaved in the jobs of a run. Pure.

import { remembering } from "@conun/vm/internal";
import type { JobId } from "../../protocol/primitives.ts";
import type { RunJob } from "./jobs.ts";
import type { VerifiedLinks } from "./links.ts";
import { answerTimeOf } from "./stalls.ts";
import type { Owner } from "./tally.ts";

/** An owner that has missed a confirmation is drawn again after this many seconds, or once it reveals a result. */
const ABSENCE_SECONDS = 3_600;
/** Jobs that are all audited after an owner has claimed one that was not meant for it. */
const GUARDED_JOBS = 8;

/** A job of a run, with the owners that it is meant for. */
export interface LinkedJob extends RunJob, Pick<VerifiedLinks, "confirmer" | "excluded"> {
  /** Whether it is a confirmation for which the run expects no further claim. */
  readonly hasLapsed: boolean;
}

export interface Conduct {
  /** Owners that were refuted, or claimed a job that excluded them. */
  readonly distrusted: ReadonlySet<Owner>;
  /** Whether new jobs need an audit slot. The market cannot keep an intruder out, but an auditor can compute beside it. */
  readonly needsAudits: boolean;
  hadIntruder(jobId: JobId): boolean;
  hasRevealedSince(owner: Owner, block: number): boolean;
  /** @param at Unix seconds. */
  isAbsent(owner: Owner, at: number): boolean;
}

const revealBlocksOf = remembering(({ timeline }: RunJob["state"]): ReadonlyMap<string, number> => {
  const events = timeline.filter((event) => event.name === "ResultRevealed");
  return new Map(events.map(({ batch, slot, turn, log }) => [`${batch} ${slot} ${turn}`, log.blockNumber]));
});

/** The block in which an assignment was revealed; 0 if it was not. */
export function revealBlockOf(state: RunJob["state"], batch: bigint, place: { slot: number; turn: number }): number {
  return revealBlocksOf(state).get(`${batch} ${place.slot} ${place.turn}`) ?? 0;
}

/** What one job shows. */
interface JobConduct {
  readonly distrusted: readonly Owner[];
  readonly hasIntruder: boolean;
  readonly reveals: readonly { readonly owner: Owner; readonly block: number }[];
  /** The drawn owner, if it has not answered. */
  readonly missedBy: Owner | undefined;
}

function conductIn({ state, stalled, confirmer, excluded, hasLapsed }: LinkedJob): JobConduct {
  // The run may have ended, and returned its money, because it gave up on this job. A late answer must not reopen it.
  const closedBlock = state.timeline.find(({ name }) => name === "JobClosed")?.log.blockNumber ?? Infinity;
  const claims = [...state.batches.values()].flatMap(({ batch, assignments }) =>
    assignments.map((assignment) => ({
      owner: assignment.owner.toLowerCase(),
      block: revealBlockOf(state, batch, assignment),
      isRefuted: assignment.status === "refuted",
      isWorking: ["claimed", "committed"].includes(assignment.status) && !stalled.has(batch) && !state.closed,
    })),
  );
  const hasIntruder = claims.some(({ owner }) => excluded.has(owner) || owner !== (confirmer ?? owner));
  const inTime = claims.filter(({ block }) => block > 0 && block <= closedBlock);
  const isAttended = hasIntruder || inTime.length > 0 || claims.some(({ isWorking }) => isWorking);
  return {
    distrusted: claims.filter(({ owner, isRefuted }) => isRefuted || excluded.has(owner)).map(({ owner }) => owner),
    hasIntruder,
    reveals: inTime,
    missedBy: (hasLapsed || stalled.size > 0) && !isAttended ? confirmer : undefined,
  };
}

const knownConductIn = remembering(conductIn);

/** @param jobs Oldest first. */
export function conductOf(jobs: readonly LinkedJob[]): Conduct {
  const distrusted = new Set<Owner>();
  const intruded = new Set<JobId>();
  const lastReveal = new Map<Owner, number>();
  const lastMissed = new Map<Owner, RunJob["state"]>();
  for (const job of jobs) {
    const own = knownConductIn(job);
    for (const owner of own.distrusted) distrusted.add(owner);
    for (const { owner, block } of own.reveals) lastReveal.set(owner, Math.max(lastReveal.get(owner) ?? 0, block));
    if (own.hasIntruder) intruded.add(job.job.id);
    if (own.missedBy !== undefined) lastMissed.set(own.missedBy, job.state);
  }
  const hasRevealedSince = (owner: Owner, block: number): boolean => (lastReveal.get(owner) ?? 0) > block;
  return {
    distrusted,
    needsAudits: jobs.slice(-GUARDED_JOBS).some((job) => knownConductIn(job).hasIntruder),
    hadIntruder: (jobId) => intruded.has(jobId),
    hasRevealedSince,
    isAbsent: (owner, at) => {
      const missed = lastMissed.get(owner);
      if (missed === undefined || hasRevealedSince(owner, missed.postedBlock)) return false;
      return at < answerTimeOf(missed.spec) + ABSENCE_SECONDS;
    },
  };
}
