// Which of the results that workers have revealed for one segment counts. Pure.
import type { Owner } from "../track/stakes.ts";

export type { Owner };

/** A revealed result that has not been refuted. */
export interface Vote {
  readonly owner: Owner;
  /** Equal for equal results, in whichever job. */
  readonly outcome: string;
  /** False if nobody serves the outputs. Such a result can contradict another one, but cannot be used. */
  readonly isReadable: boolean;
  /** The block in which its owner was drawn to confirm the segment; undefined if the owner chose the work itself. */
  readonly drawnBlock: number | undefined;
  readonly revealedBlock: number;
  /** Unix seconds. */
  readonly claimedAt: number;
  /** Whether it is challenged, or contradicted within its batch. */
  readonly isContested: boolean;
  readonly final: boolean;
}

export interface Tally<V extends Vote> {
  /** The votes for the result that the run builds on, oldest first. Empty if there is no readable one. */
  readonly leading: readonly V[];
  readonly dissenting: readonly V[];
  /** Whether a majority of at least two independent owners agree, so that no further vote is needed. */
  readonly isDecided: boolean;
  /** Whether a trusted owner contradicts the undecided result, or only distrusted owners stand behind it. */
  readonly isSuspect: boolean;
}

/**
 * The number of independent owners behind one result. Those who chose the work count as one, because one party may control
 * them all. They do not count if they revealed after the last draw, whose winner could have brought them in.
 */
function supportOf(votes: readonly Vote[]): number {
  const drawn = new Set(votes.filter(({ drawnBlock }) => drawnBlock !== undefined).map(({ owner }) => owner));
  if (drawn.size === 0) return 1;
  const lastDraw = Math.max(...votes.map(({ drawnBlock = 0 }) => drawnBlock));
  const hasVolunteer = votes.some(({ owner, revealedBlock }) => !drawn.has(owner) && revealedBlock < lastDraw);
  return drawn.size + Number(hasVolunteer);
}

/** @param votes Oldest first. */
export function tally<V extends Vote>(votes: readonly V[], distrusted: ReadonlySet<Owner>): Tally<V> {
  const sides = [...new Set(votes.map(({ outcome }) => outcome))].map((outcome) => {
    const own = votes.filter((vote) => vote.outcome === outcome);
    return {
      votes: own,
      support: supportOf(own),
      isTrusted: own.some(({ owner }) => !distrusted.has(owner)),
      isContested: own.every(({ isContested }) => isContested),
      isReadable: own.some(({ isReadable }) => isReadable),
    };
  });
  const [best] = sides
    .filter(({ isReadable }) => isReadable)
    .sort(
      (a, b) =>
        b.support - a.support ||
        Number(b.isTrusted) - Number(a.isTrusted) ||
        Number(a.isContested) - Number(b.isContested) ||
        b.votes.length - a.votes.length,
    );
  if (best === undefined) return { leading: [], dissenting: votes, isDecided: false, isSuspect: false };
  const others = sides.filter((side) => side !== best);
  // Unreadable results of different jobs may be equal.
  const unreadable = others.filter(({ isReadable }) => !isReadable).flatMap((side) => side.votes);
  const isDecided = best.support > Math.max(supportOf(unreadable), ...others.map(({ support }) => support));
  return {
    leading: best.votes,
    dissenting: others.flatMap((side) => side.votes),
    isDecided,
    isSuspect: !best.isTrusted || (!isDecided && others.some(({ isTrusted }) => isTrusted)),
  };
}
