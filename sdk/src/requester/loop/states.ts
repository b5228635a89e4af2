/** The states of a job's run, and the decisions between them. Pure. See docs/design/requester.md. */

import { isHeld } from "../../protocol/attempts.ts";
import { current } from "../../protocol/batch.ts";
import type { BatchState, JobState } from "../../protocol/state.ts";
import { hasRefuted } from "../track/progress.ts";
import type { Look } from "../track/tracker.ts";

/** How long a run that ends early waits for an auditor's reveal, which starts a batch's challenge window. */
const REVEAL_SECONDS = 10;
const RETRY_SECONDS = 30;

export type RunState =
  | { readonly name: "collecting" | "disputing" | "reviewing" | "closing" | "releasing" | "finalising" }
  | { readonly name: "reopened" | "revealing" | "retrying"; readonly deadline: number }
  | RunEnd;

export type RunEnd =
  /** The reading or settling that the run was started for is over. */
  | { readonly name: "finished" }
  /** The results become final without this machine. */
  | { readonly name: "released"; readonly windowEnd: number }
  /** The results are final, and workers that nobody needs still hold so many tasks. */
  | { readonly name: "abandoned"; readonly unfinished: number };

export type RunAction = "reportComplete" | "poll" | "reportReopened" | "close" | "findWindowEnd" | "reportRelease";

export interface Transition {
  readonly to: RunState;
  /** Carried out before the next decision. */
  readonly action?: RunAction | undefined;
}

export interface RunGoal {
  /** Whether the run stays until the results are final. */
  readonly stays: boolean;
  /** Whether it may do without a worker's result for some batches. */
  readonly mayLeave: boolean;
  /** Whether it settles the signer's own job. */
  readonly isOurs: boolean;
}

/** How far the reader of the results is. */
export interface Collected {
  /** Every task has had a checked result, or gets one without another worker. */
  readonly isComplete: boolean;
  /** No check is outstanding. */
  readonly isIdle: boolean;
  /** The reader has come to its end, so no result changes any more. */
  readonly isRead: boolean;
  readonly hasReposts: boolean;
  readonly segments: { readonly state: { readonly jobs: readonly unknown[] }; readonly isRelayed: boolean } | undefined;
  /** Whether this machine or a backup job has computed a batch. */
  isComputedElsewhere(batch: BatchState): boolean;
  /** Whether the chain has accepted the results that were delivered for a batch. */
  isAccepted(batch: BatchState): boolean;
}

export type ChainFacts = Pick<Look, "state" | "progress">;

export interface RunFacts {
  readonly goal: RunGoal;
  readonly collected: Collected;
  /** Undefined before the first poll. */
  readonly chain: ChainFacts | undefined;
  readonly isDisputing: boolean;
  readonly isFinished: boolean;
  /** Unix seconds, once `findWindowEnd` has found a running challenge window. */
  readonly windowEnd: number | undefined;
  /** Seconds, from any start. */
  readonly now: number;
}

export const COLLECTING: RunState = { name: "collecting" };
const FINALISING: RunState = { name: "finalising" };

/** The state of a run whose action has failed. */
export const afterFailure = (now: number): RunState => ({ name: "retrying", deadline: now + RETRY_SECONDS });

export const hasEnded = (state: RunState): state is RunEnd =>
  ["finished", "released", "abandoned"].includes(state.name);

export const isQuiet = ({ collected, isDisputing }: RunFacts): boolean => collected.isIdle && !isDisputing;

export const heldBatches = ({ batches }: JobState): BatchState[] =>
  [...batches.values()].filter((batch) => batch.status === "open" && current(batch).some(isHeld));

/** The next step of a run; undefined if it has to wait for new facts. */
export function decide(state: RunState, facts: RunFacts): Transition | undefined {
  const { goal, collected, chain } = facts;
  if (state.name === "collecting" && collected.isComplete) {
    const staysOpen = (goal.stays && !goal.mayLeave) || waitsForSegments(facts);
    return { to: staysOpen ? FINALISING : { name: "disputing" }, action: "reportComplete" };
  }
  if (facts.isFinished) return { to: { name: "finished" } };
  // A dispute that has just ended may have reopened a batch.
  if (state.name === "disputing" && isQuiet(facts)) return { to: { name: "reviewing" }, action: "poll" };
  return chain && decideByChain(state, facts, chain);
}

function decideByChain(state: RunState, facts: RunFacts, chain: ChainFacts): Transition | undefined {
  const { goal, windowEnd, now } = facts;
  const { done, waiting } = chain.progress;
  switch (state.name) {
    case "retrying":
      return now >= state.deadline ? { to: { name: "disputing" } } : undefined;
    case "reviewing":
      return review(facts, chain);
    case "reopened":
      return (waiting === 0 || done || now >= state.deadline) && isQuiet(facts) ? close(goal) : undefined;
    case "closing":
      return { to: { name: "revealing", deadline: goal.stays ? Infinity : now + REVEAL_SECONDS }, action: "poll" };
    case "revealing":
      if (!done && now < state.deadline && awaitedBatches(facts, chain.state).length > 0) return undefined;
      return { to: { name: "releasing" }, action: "findWindowEnd" };
    case "releasing":
      if (!isQuiet(facts)) return undefined;
      if (windowEnd === undefined) return { to: FINALISING };
      return { to: goal.stays ? FINALISING : { name: "released", windowEnd }, action: "reportRelease" };
    case "finalising": {
      const unfinished = mayAbandon(facts, chain)
        ? heldBatches(chain.state).reduce((tasks, { count }) => tasks + count, 0)
        : 0;
      return unfinished > 0 ? { to: { name: "abandoned", unfinished } } : undefined;
    }
    default:
      return undefined;
  }
}

/** Other workers get one base window to claim refuted batches. There may be no honest one. */
function review({ goal, collected, now }: RunFacts, { progress, state }: ChainFacts): Transition {
  if (progress.done && !collected.hasReposts && !hasLaterSegments(collected)) return { to: FINALISING };
  const isOffering = progress.waiting > 0 && !progress.closed && !progress.done;
  if (!goal.stays || !isOffering || ![...state.batches.values()].some(hasRefuted)) return close(goal);
  return { to: { name: "reopened", deadline: now + state.spec.challengeWindow }, action: "reportReopened" };
}

export const closesJob = ({ isOurs, mayLeave }: RunGoal): boolean => isOurs && mayLeave;

const close = (goal: RunGoal): Transition => ({
  to: { name: "closing" },
  action: closesJob(goal) ? "close" : undefined,
});

const hasLaterSegments = ({ segments }: Collected): boolean => (segments?.state.jobs.length ?? 0) > 1;

/** Without a relay, only this process sends the rest of a long run's budget back. */
const waitsForSegments = ({ goal, collected }: RunFacts): boolean =>
  (goal.isOurs && collected.segments?.isRelayed === false) || (goal.stays && hasLaterSegments(collected));

/** The batches whose workers are waited for. A refuted batch's new result decides who earns the reward. */
export function awaitedBatches({ goal, collected }: RunFacts, state: JobState): BatchState[] {
  // A long run that has ended has replaced the first segments that are still held.
  if (collected.isRead && hasLaterSegments(collected)) return [];
  return heldBatches(state).filter(
    (batch) => !collected.isComputedElsewhere(batch) || (goal.stays && hasRefuted(batch)),
  );
}

/** Whether every delivered result is certain without the workers that still hold batches. */
function mayAbandon(facts: RunFacts, { progress, state }: ChainFacts): boolean {
  const { goal, collected } = facts;
  if ((goal.stays && !goal.mayLeave) || progress.revealed > 0 || progress.done || !isQuiet(facts)) return false;
  if (awaitedBatches(facts, state).length > 0) return false;
  if (collected.isRead) return true;
  if (collected.hasReposts || waitsForSegments(facts)) return false;
  return [...state.batches.values()].every(
    (batch) => collected.isAccepted(batch) || collected.isComputedElsewhere(batch),
  );
}
