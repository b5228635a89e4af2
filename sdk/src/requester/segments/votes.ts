// Reads the attempts at one segment, and their results, from the states of a run's jobs.
import { type ResultLeaf, resultTree, toHex } from "@conun/vm";
import { abortable } from "../../abort.ts";
import { isHeld } from "../../protocol/attempts.ts";
import { current } from "../../protocol/batch.ts";
import { decodeExtension } from "../../protocol/extension.ts";
import { isProvable } from "../../protocol/slots.ts";
import { batchOf } from "../../protocol/spec.ts";
import type { AssignmentState, BatchState, JobState } from "../../protocol/state.ts";
import { isBatchOver } from "../../protocol/state.ts";
import { StorageError } from "../../storage/errors.ts";
import { type Candidate, candidateOf } from "../track/outputs.ts";
import { isLeft, isOver } from "../track/progress.ts";
import { type Conduct, type LinkedJob, revealBlockOf } from "./conduct.ts";
import type { EarlierResult } from "./links.ts";
import type { RunResults } from "./results.ts";
import type { Attempt } from "./schedule.ts";
import { claimTimeOf, isChallenged } from "./stalls.ts";
import { type Tally, tally, type Vote } from "./tally.ts";

/** A task of one of the run's jobs. */
export interface Place extends LinkedJob {
  readonly index: number;
  readonly isInFirstJob: boolean;
}

/** A revealed segment whose outputs are served. */
export interface Head {
  readonly state: JobState;
  readonly candidate: Candidate;
  readonly leaf: ResultLeaf;
}

export interface PlacedVote extends Vote {
  readonly place: Place;
  readonly candidate: Candidate;
  /** Set if it was read from this vote's own outputs. The others were only compared with such a leaf. */
  readonly leaf?: ResultLeaf | undefined;
  /** Why its outputs cannot be read. */
  readonly problem?: string | undefined;
}

export const batchAt = ({ state, index }: Place): BatchState | undefined =>
  state.batches.get(batchOf(state.spec, index));

/** The first slot's result while it is neither paid nor refuted, also if the run ignores it. */
export function challengeableAt(place: Place): AssignmentState | undefined {
  const batch = batchAt(place);
  if (batch === undefined || isBatchOver(batch.status)) return undefined;
  return current(batch).find(({ slot, status }) => slot === 0 && status === "revealed");
}

/** The results with which a confirmer of this segment compares its own. */
export function checksOf(ballot: {
  readonly places: readonly Place[];
  readonly tally: Tally<PlacedVote>;
}): EarlierResult[] {
  const voted = [...ballot.tally.leading, ...ballot.tally.dissenting].map(({ place }) => place);
  const places = new Set([...voted, ...ballot.places.filter(challengeableAt)]);
  return [...places].map(({ job, index }) => ({ jobId: job.id, task: index }));
}

/** The result root of a batch whose only task has this index, and ended like the leaf. */
const rootAt = (leaf: ResultLeaf, taskIndex: number): string => toHex(resultTree([{ ...leaf, taskIndex }]).root);

function stageAt(place: Place, now: number): Attempt["stage"] {
  const { state, stalled, confirmer, hasLapsed } = place;
  const batch = batchAt(place);
  if (isBatchOver(batch?.status)) return "over";
  const held = batch === undefined || isLeft(batch, now) ? [] : current(batch).filter(isHeld);
  if (batch === undefined || held.length === 0) return hasLapsed || isOver(state, now) ? "over" : "waiting";
  if (!isProvable(state.spec)) return "working";
  const hasBackups = confirmer === undefined && batch.slots === 1 && decodeExtension(state.spec).backupDelay > 0;
  if (hasBackups && held.every(({ status }) => status === "claimed")) return "working";
  if (stalled.has(batch.batch)) return "over";
  if (held.some(({ status }) => status !== "revealed")) return hasLapsed && state.closed ? "over" : "working";
  return held.some((one) => isChallenged(batch, one)) ? "contested" : "over";
}

/** @param now Unix seconds. */
export function attemptAt(place: Place, conduct: Conduct, now: number): Attempt {
  const { confirmer, state } = place;
  const isUntouched = confirmer !== undefined && batchAt(place) === undefined;
  const wasCrowdedOut = isUntouched && conduct.hasRevealedSince(confirmer, state.postedBlock);
  return { confirmer, stage: stageAt(place, now), wasCrowdedOut, hadIntruder: conduct.hadIntruder(state.jobId) };
}

/** The results at a place, before their outputs are read. Those of excluded owners do not count. */
function unreadVotesAt(place: Place): PlacedVote[] {
  const { state, confirmer, excluded } = place;
  const batch = batchAt(place);
  const accepted = batch && candidateOf(state, batch, false);
  if (batch === undefined || accepted === undefined) return [];
  const isOpen = isProvable(state.spec) && !accepted.final;
  return current(batch).flatMap((assignment) => {
    const { status, resultRoot: root } = assignment;
    const owner = assignment.owner.toLowerCase();
    const stands = isOpen ? status === "revealed" : root === accepted.root && status !== "refuted";
    if (root === undefined || !stands || excluded.has(owner)) return [];
    return {
      place,
      candidate: { ...accepted, root },
      owner,
      outcome: root,
      isReadable: false,
      drawnBlock: owner === confirmer ? state.postedBlock : undefined,
      revealedBlock: revealBlockOf(state, batch.batch, assignment),
      claimedAt: claimTimeOf(state.spec, assignment),
      isContested: isChallenged(batch, assignment),
      final: accepted.final,
    };
  });
}

/** Whether a batch was settled although no worker has delivered its outputs to the job's attester. */
const isWithheld = ({ batch, final, kept }: Candidate): boolean =>
  final && kept !== undefined && !batch.assignments.some(({ delivered }) => delivered);

/** Gives one vote its leaf, and every vote with the same result the same outcome. */
function withLeaves(votes: readonly PlacedVote[], read: PlacedVote, leaves: readonly ResultLeaf[]): PlacedVote[] {
  const leaf = leaves[read.place.index - Number(read.candidate.batch.firstTask)];
  if (leaf?.taskIndex !== read.place.index) {
    return withProblem(votes, read, `The result ${read.candidate.root} is not one of its batch.`);
  }
  const outcome = [leaf.kind, leaf.code, toHex(leaf.outputRoot), leaf.outputLength, leaf.steps].join();
  return votes.map((vote) => {
    if (vote === read) return { ...vote, outcome, isReadable: true, leaf };
    const isEqual = vote.candidate.root === rootAt(leaf, vote.place.index);
    return isEqual ? { ...vote, outcome, isReadable: true, problem: undefined } : vote;
  });
}

const withProblem = (votes: readonly PlacedVote[], failed: PlacedVote, problem: string): PlacedVote[] =>
  votes.map((vote) => (vote === failed ? { ...vote, problem } : vote));

/** The votes on one segment, oldest first. Outputs are fetched only until the segment is decided: the others may be gone. */
export async function readVotes(
  places: readonly Place[],
  results: RunResults,
  signal: AbortSignal | undefined,
): Promise<readonly PlacedVote[]> {
  let votes = places.flatMap(unreadVotesAt).sort((a, b) => a.revealedBlock - b.revealedBlock);
  for (const at of votes.keys()) {
    const vote = votes[at] as PlacedVote;
    const leaves = results.linked(vote.place.state, vote.candidate);
    if (leaves !== undefined) votes = withLeaves(votes, vote, leaves);
  }
  for (const at of votes.keys()) {
    const vote = votes[at] as PlacedVote;
    if (vote.isReadable || tally(votes, new Set()).isDecided) continue;
    try {
      const { leaves } = await abortable(results.bundle(vote.place.state, vote.candidate), signal);
      votes = withLeaves(votes, vote, leaves);
    } catch (error) {
      if (!(error instanceof StorageError)) throw error;
      votes = withProblem(votes, vote, error.message);
    }
  }
  return votes.filter(({ problem, place, candidate }) => !problem || place.isInFirstJob || !isWithheld(candidate));
}
