import { isHeld } from "./attempts.ts";
import type { MarketEvent } from "./events.ts";
import type { JobSpec } from "./market.ts";
import { type Address, sameAddress, ZERO_HASH } from "./primitives.ts";
import { backupDelayOf, firstSlots, isAuditSlot } from "./slots.ts";
import { batchRange } from "./spec.ts";
import type { AssignmentState, BatchState } from "./state.ts";

export type BatchEvent = Extract<MarketEvent, { readonly batch: bigint }>;

/** What the course of a batch depends on. Without `extension`, it has no backups. */
export type BatchRules = Pick<
  JobSpec,
  "taskCount" | "batchSize" | "resolver" | "replicas" | "maxReplicas" | "asksInTurn"
> &
  Partial<Pick<JobSpec, "extension">>;

/** Whether an event is about one batch. */
export function isBatchEvent(event: MarketEvent): event is BatchEvent {
  return "batch" in event;
}

/** A batch that nobody has touched. */
export function untouched(spec: BatchRules, batch: bigint): BatchState {
  return {
    batch,
    ...batchRange(spec, batch),
    status: "open",
    round: 0,
    slots: firstSlots(spec),
    committed: 0,
    stepPrice: undefined,
    assignments: [],
    resultRoot: undefined,
    totalSteps: undefined,
    paid: undefined,
  };
}

/** A batch after one more of its events: the market's table of transitions, told by its log. Pure. */
export function reduceBatch(spec: BatchRules, state: BatchState, event: BatchEvent): BatchState {
  switch (event.name) {
    case "BatchClaimed": {
      // An audit has a price of its own.
      const stepPrice = isAuditSlot(spec, event.slot) ? state.stepPrice : event.stepPrice;
      const { assignments } = markDisplaced(state, event);
      return { ...state, stepPrice, assignments: [...assignments, claimed(state, event)] };
    }
    case "ResultCommitted": {
      const next = attempt(state, event, { status: "committed", commitment: event.commitment });
      return { ...next, committed: state.committed + 1 };
    }
    case "ResultRevealed": {
      const { resultRoot, totalSteps, hint } = event;
      return goOn(spec, attempt(state, event, { status: "revealed", resultRoot, totalSteps, hint }));
    }
    case "OutputsAnnounced":
      return attempt(state, event, { hint: event.hint });
    case "AssignmentReleased": {
      const { penaltyUnits, slot } = event;
      const mayBeBackup = slot === 0 && penaltyUnits === 0n && backupDelayOf({ extension: ZERO_HASH, ...spec }) !== 0;
      const place = mayBeBackup ? { releasedIn: event.log.transactionHash } : {};
      return leave(spec, attempt(state, event, { status: "released", penaltyUnits, contests: 0, ...place }));
    }
    case "AssignmentExpired":
      return leave(spec, attempt(state, event, { status: "expired", penaltyUnits: event.penaltyUnits }));
    case "AssignmentPaid":
      return holder(state, event, { status: "paid", earned: event.earned });
    case "PayWithheld":
    case "PayReleased": {
      const withheld = event.name === "PayWithheld" ? event.amount : 0n;
      return edit(state, ({ slot, status }) => slot === event.slot && status === "paid", { withheld });
    }
    case "OutputsDelivered": {
      const stands = ({ status, resultRoot }: AssignmentState): boolean =>
        resultRoot === event.resultRoot && (status === "revealed" || status === "paid");
      return edit(state, stands, { delivered: true });
    }
    case "AssignmentRefuted":
      return goOn(spec, holder(state, event, { status: "refuted", slashedUnits: event.slashedUnits, contests: 0 }));
    case "AuditOpened":
      return { ...state, slots: event.slots };
    // Some deployments ask for one more vote where results differ, and try again what was revealed.
    case "ReplicaAdded":
      return { ...state, status: "open", slots: event.slots };
    case "BatchReopened":
      return { ...vacated(spec, letGo(state)), status: "open", round: event.round };
    case "BatchSettled": {
      const { resultRoot, totalSteps, paid } = event;
      return { ...state, status: "settled", resultRoot, totalSteps, paid };
    }
    case "BatchRefunded":
      return { ...letGo(state), status: "refunded", paid: event.paid };
    case "ResultContested":
    case "ContestEnded":
      return attempt(state, event, { contests: Number(event.contests) });
    case "AuditLotteryBegun":
    case "OutputShown":
    case "CallbackNotified":
      return state;
  }
}

/** Attempts that count now: the last one at each slot in this round. */
export function current({ assignments, round }: BatchState): AssignmentState[] {
  const last = new Map<number, AssignmentState>();
  for (const assignment of assignments) if (assignment.round === round) last.set(assignment.slot, assignment);
  return [...last.values()];
}

/** The last attempt at a slot, whichever round it was in; undefined if nobody ever took it. */
export function lastAttempt(
  { assignments }: Pick<BatchState, "assignments">,
  slot: number,
): AssignmentState | undefined {
  return assignments.findLast((one) => one.slot === slot);
}

/**
 * Whether an owner may not come to a batch again: it gave a slot back, let a claim run out, or was refuted. Where too few
 * came for a quorum of votes all may, and so may one that a backup displaced.
 */
export function isBarred({ assignments }: Pick<BatchState, "assignments">, owner: Address): boolean {
  return assignments.some(({ commitment, penaltyUnits, status, ...one }) => {
    if (one.displaced || !sameAddress(one.owner, owner)) return false;
    const gaveBack = status === "released" && (commitment === undefined || (penaltyUnits ?? 0n) > 0n);
    return gaveBack || status === "expired" || status === "refuted";
  });
}

/** Once all that committed have revealed the window runs. Where nothing is left of them others may begin anew. */
function goOn(spec: BatchRules, state: BatchState): BatchState {
  const held = current(state).map(({ status }) => status);
  if (held.includes("committed")) return state;
  return held.includes("revealed") ? { ...state, status: "revealed" } : leave(spec, { ...state, status: "open" });
}

/** A batch in which nobody holds a slot any more is as if it was never claimed: its price is open again. */
function leave(spec: BatchRules, state: BatchState): BatchState {
  if (state.status !== "open" || current(state).some(isHeld)) return state;
  return vacated(spec, state);
}

const vacated = (spec: BatchRules, state: BatchState): BatchState => ({
  ...state,
  slots: firstSlots(spec),
  committed: 0,
  stepPrice: undefined,
});

/** Bonds of those who revealed and were neither paid nor refuted are free again. */
function letGo(state: BatchState): BatchState {
  return edit(state, ({ status }) => status === "revealed", { status: "released" });
}

/** A backup's claim is in one transaction with the release of the claim before it; a free hand-back has its own. */
function markDisplaced(state: BatchState, { slot, turn, log }: MarketEvent<"BatchClaimed">): BatchState {
  const wasDisplaced = (one: AssignmentState): boolean =>
    one.releasedIn !== undefined && one.releasedIn === log.transactionHash && one.turn === turn - 1;
  return slot === 0 ? edit(state, wasDisplaced, { displaced: true }) : state;
}

function claimed(state: BatchState, event: MarketEvent<"BatchClaimed">): AssignmentState {
  const { slot, turn: number, allotmentId, owner, operator, deadline } = event;
  return {
    slot,
    turn: number,
    round: state.round,
    allotmentId,
    owner,
    operator,
    status: "claimed",
    deadline,
    contests: 0,
    commitment: undefined,
    resultRoot: undefined,
    totalSteps: undefined,
    hint: undefined,
    earned: undefined,
    penaltyUnits: undefined,
    slashedUnits: undefined,
  };
}

/** Changes the attempt that an event names. */
function attempt(
  state: BatchState,
  event: { slot: number; turn: number },
  change: Partial<AssignmentState>,
): BatchState {
  return edit(state, (one) => one.slot === event.slot && one.turn === event.turn, change);
}

/** Changes the attempt that holds a slot, for events that do not name it: one revealed, or one that withheld its result. */
function holder(state: BatchState, event: { slot: number }, change: Partial<AssignmentState>): BatchState {
  const ended = ({ slot, round, status }: AssignmentState): boolean =>
    slot === event.slot && round === state.round && (status === "revealed" || status === "committed");
  return edit(state, ended, change);
}

function edit(
  state: BatchState,
  which: (assignment: AssignmentState) => boolean,
  change: Partial<AssignmentState>,
): BatchState {
  return { ...state, assignments: state.assignments.map((one) => (which(one) ? { ...one, ...change } : one)) };
}
