// One long task, as its votes decide it. Pure.
import { sum } from "../../protocol/amounts.ts";
import type { JobId } from "../../protocol/primitives.ts";
import type { LongTask, Segment } from "../types/long-run.ts";
import type { Conduct } from "./conduct.ts";
import type { RunView } from "./jobs.ts";
import type { EarlierResult } from "./links.ts";
import { isFinal, isLive, type Step, schedule } from "./schedule.ts";
import type { Owner, Tally } from "./tally.ts";
import { attemptAt, batchAt, checksOf, type Head, type Place, type PlacedVote } from "./votes.ts";

/** One segment with all its postings. */
export interface Ballot {
  /** The output root of the checkpoint that it resumes, or the index of the task that it starts. */
  readonly input: string | number;
  readonly places: readonly Place[];
  readonly tally: Tally<PlacedVote>;
}

/** A segment that is due to be posted. */
export interface SegmentRequest extends Pick<Ballot, "input"> {
  /** The segment before it, an earlier posting of it in a later job, or the index of the task that it starts. */
  readonly from: Head | Place | number;
  /** How often it has been posted. */
  readonly attempts: number;
  /** The block since which it has been due, roughly. */
  readonly since: number;
  /** For a confirmation: the stakes of the owners to draw from. */
  readonly candidates: ReadonlyMap<Owner, bigint> | undefined;
  /** For a confirmation: the results that it checks. */
  readonly checks: readonly EarlierResult[];
}

export interface Chain {
  readonly task: LongTask;
  /** Its last revealed segment. */
  readonly head: Head | undefined;
  readonly requests: readonly SegmentRequest[];
  /** The jobs that it uses or waits for. Closed ones may be missing. */
  readonly jobs: readonly JobId[];
  /** By segment, all revealed copies of its result. */
  readonly copies: readonly (readonly PlacedVote[])[];
  /** By segment, all its postings. */
  readonly places: readonly (readonly Place[])[];
  /** As in `Schedule`. */
  readonly firstOpen: number;
}

/** The leading vote whose outputs are used. */
export const sourceOf = ({ tally }: Ballot): PlacedVote | undefined => tally.leading.find(({ leaf }) => leaf);

const headOf = (vote: PlacedVote | undefined): Head | undefined =>
  vote?.leaf && { state: vote.place.state, candidate: vote.candidate, leaf: vote.leaf };

function segmentAt({ place: { job, index }, candidate, leaf }: PlacedVote, final: boolean): Segment {
  return { job, index, result: leaf && { root: candidate.root, leaf, final } };
}

function segmentOf(ballot: Ballot, awaited: Place | undefined): Segment | undefined {
  const { dissenting, isDecided, isSuspect } = ballot.tally;
  const source = sourceOf(ballot);
  if (source === undefined) {
    const place = dissenting[0]?.place ?? awaited;
    return place && { job: place.job, index: place.index, result: undefined };
  }
  return {
    ...segmentAt(source, isFinal(ballot.tally)),
    evidence: isSuspect ? "disputed" : isDecided ? "confirmed" : "unconfirmed",
    rivals: dissenting.filter(({ leaf }) => leaf).map((vote) => segmentAt(vote, vote.final)),
  };
}

/**
 * The stakes of the owners that can confirm a task's segments. They are judged as of its latest result, so that a task that has
 * ended stays so when another owner arrives.
 */
export function availableFor(
  latest: Pick<PlacedVote, "claimedAt" | "revealedBlock"> | undefined,
  { stakes, record }: RunView,
  conduct: Conduct,
): ReadonlyMap<Owner, bigint> | undefined {
  if (stakes === undefined) return undefined;
  if (latest === undefined || record.cancelled) return new Map<Owner, bigint>();
  const isAvailable = (owner: Owner): boolean =>
    !conduct.distrusted.has(owner) && !conduct.isAbsent(owner, latest.claimedAt);
  return new Map([...stakes.at(latest.revealedBlock)].filter(([owner]) => isAvailable(owner)));
}

/** A ballot, with what follows from it at one moment. */
interface ChainStep extends Ballot, Pick<Step, "attempts" | "bytes"> {
  readonly live: readonly Place[];
  readonly source: PlacedVote | undefined;
  readonly segment: Segment | undefined;
}

/** The steps that nothing but a new ballot can change. */
const settledSteps = new WeakMap<Ballot, ChainStep>();

function stepOf(ballot: Ballot, conduct: Conduct, now: number): ChainStep {
  const known = settledSteps.get(ballot);
  if (known !== undefined) return known;
  const { places, tally } = ballot;
  const attempts = places.map((place) => attemptAt(place, conduct, now));
  const live = places.filter((_, at) => attempts[at] !== undefined && isLive(attempts[at]));
  const source = sourceOf(ballot);
  const segment = segmentOf(ballot, live[0] ?? places.find(isStalled));
  const step = { ...ballot, attempts, live, source, segment, bytes: source?.leaf?.outputLength ?? 0 };
  const isAnswered = tally.isDecided || places.every(({ confirmer }) => confirmer === undefined);
  if (isAnswered && live.length === 0) settledSteps.set(ballot, step);
  return step;
}

/** Where a segment's checkpoint was revealed. Each worker has stored it in a bundle of its own. */
function copiesOf({ source, tally }: ChainStep): Head[] {
  const leaf = source?.leaf;
  if (source === undefined || leaf === undefined) return [];
  return [source, ...tally.leading.filter((vote) => vote !== source)].map(({ place, candidate }) => ({
    state: place.state,
    candidate,
    leaf: { ...leaf, taskIndex: place.index },
  }));
}

/** @param ballots The task's segments in their order, up to the first that has not saved a checkpoint. */
export function chainOf(
  index: number,
  ballots: readonly Ballot[],
  view: RunView,
  conduct: Conduct,
  isLost: (copy: Head) => boolean,
): Chain {
  const steps = ballots.map((ballot) => stepOf(ballot, conduct, view.now));
  const keptCopyOf = (segment: number): Head | undefined =>
    steps[segment] && copiesOf(steps[segment]).find((copy) => !isLost(copy));
  const last = steps.at(-1) as ChainStep;
  const latest = last.source ?? steps.at(-2)?.source;
  const stakes = availableFor(latest ?? last.tally.dissenting[0], view, conduct);
  const firstBatch = batchAt(ballots[0]?.places[0] as Place);
  const { posts, isConfirming, isExhausted, firstOpen } = schedule(steps, {
    available: stakes && [...stakes.keys()],
    maxUnsettled: view.record.maxUnconfirmed,
    // A task that nobody has computed has been cancelled, or has found no worker.
    mayRestart: stakes !== undefined && firstBatch?.assignments.some(({ commitment }) => commitment) === true,
    isLost: (segment) => stakes !== undefined && keptCopyOf(segment) === undefined,
  });
  const requests = posts.map(({ segment, candidates }): SegmentRequest => {
    const { input, tally, places } = steps[segment] as ChainStep;
    const previous = steps[segment - 1]?.source;
    const votes = [...tally.leading, ...tally.dissenting];
    return {
      input,
      attempts: places.length,
      from: keptCopyOf(segment - 1) ?? headOf(previous) ?? index,
      since: Math.max(previous?.revealedBlock ?? 0, ...votes.map(({ revealedBlock }) => revealedBlock)),
      candidates: candidates && new Map(candidates.map((owner) => [owner, stakes?.get(owner) ?? 0n])),
      checks: candidates ? checksOf({ places, tally }) : [],
    };
  });

  const problem = steps.map((step) => problemOf(step, conduct)).find((text) => text !== undefined);
  const statusOf = (): LongTask["status"] => {
    if (problem !== undefined) return view.now > (view.keptUntil ?? Infinity) ? "unsolved" : "running";
    if (last.source !== undefined) return isConfirming ? "running" : "ended";
    if (last.attempts.some(({ stage }) => stage !== "over")) return "running";
    // A stalled worker may still reveal.
    if (isExhausted) return isConfirming || last.places.some(isStalled) ? "running" : "unsolved";
    return "suspended";
  };
  const status = statusOf();
  const segments = steps.flatMap(({ segment }) => segment ?? []);
  const final = status === "ended" && segments.every(({ result }) => result?.final);
  const computed = sum(segments.map(({ result }) => result?.leaf.steps ?? 0n));
  return {
    task: { index, status, final, steps: computed, segments, problem },
    head: headOf(latest),
    requests,
    jobs: steps.flatMap(({ places, tally, live }) => {
      if (places.every(({ state }) => state.closed)) return [];
      return [...tally.leading.map(({ place }) => place), ...awaitedOf(tally, live)].map(({ job }) => job.id);
    }),
    copies: steps.map(({ tally }) => tally.leading),
    places: steps.map(({ places }) => places),
    firstOpen,
  };
}

/** The postings of a segment whose results are still wanted. One that was posted after its result restores a lost checkpoint. */
function awaitedOf({ leading }: Ballot["tally"], live: readonly Place[]): Place[] {
  const answers = leading.filter(({ isContested }) => !isContested);
  if (answers.length === 0) return live.slice(0, 1);
  return live.filter(({ state }) => answers.every(({ revealedBlock }) => revealedBlock < state.postedBlock));
}

const isStalled = (place: Place): boolean => place.stalled.has(batchAt(place)?.batch ?? -1n);

/** Why a result that may be the right one cannot be read. */
function problemOf({ tally: { leading, dissenting, isDecided } }: Ballot, { distrusted }: Conduct): string | undefined {
  // A single result that has settled without its outputs leaves the segment disputed, and is not waited for.
  if (isDecided || (leading.length > 0 && dissenting.length === 1 && dissenting[0]?.final)) return undefined;
  return dissenting.find(({ problem, owner }) => problem && (leading.length === 0 || !distrusted.has(owner)))?.problem;
}
