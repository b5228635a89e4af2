import { batchRange, currentAssignments, type JobSpec } from "@conun/sdk";
import type { AssignmentState, ChainParameters, BatchClock as Times } from "@conun/sdk/internal";
import { isBatchOver } from "@conun/sdk/internal";
import { auditEnd, fillEnd, hasQuorum, isFilling, quorum, replaySeconds, revealDeadline } from "@conun/sdk/protocol";
import type { BatchView } from "./view.ts";

/** What the chain says of a batch beside its events. Unix seconds. */
export interface BatchClock extends Times {
  /** Whether the batch is drawn for an audit whose slot nobody has taken; undefined while its slots can still be filled. */
  readonly audited: boolean | undefined;
}

/** What is to be done about an assignment of ours after its commitment. */
export type Duty =
  /** Nothing before `at` (Unix seconds), or before somebody else acts. */
  | { readonly kind: "wait"; readonly why: string; readonly at?: number }
  /** Ask the chain for the batch's clock, then decide. */
  | { readonly kind: "look" }
  /** Work out where the outputs will be, and store nothing. */
  | { readonly kind: "place" }
  /** Store the outputs where the requester finds them. */
  | { readonly kind: "publish" }
  | { readonly kind: "reveal" }
  /** Say on chain where the outputs are: it says something else. */
  | { readonly kind: "announce" }
  /** Ask the job's keeper to sign for the outputs. */
  | { readonly kind: "receipt" }
  /** Bring its receipt for a result that was revealed without. */
  | { readonly kind: "deliver" }
  /** Put the outputs on the chain, in place of a receipt. */
  | { readonly kind: "show" }
  | { readonly kind: "settle" }
  /** The assignment has ended. */
  | { readonly kind: "over" };

/** Where the outputs of an assignment of ours are. */
export interface Outputs {
  /** Undefined: that was not worked out yet. */
  readonly hint: string | undefined;
  readonly stored: boolean;
}

/** How it stands between an assignment of ours and the keeper that its job names. */
export interface Keeping {
  readonly hasReceipt: boolean;
  /** Whether storing the outputs, or getting or bringing their receipt, has failed. */
  readonly hasFailed: boolean;
  /** Whether the keeper was waited for long enough: nothing else waits for it any more. */
  readonly isOverdue: boolean;
  /** Whether it is time to see what showing the outputs would cost. */
  readonly mayShow: boolean;
}

/** What a duty depends on. */
export interface DutyFacts {
  readonly spec: JobSpec;
  readonly mine: AssignmentState;
  readonly batch: BatchView;
  /** Undefined: not asked for yet. */
  readonly clock: BatchClock | undefined;
  readonly parameters: ChainParameters;
  /** Undefined: nothing of the assignment is known here but what the chain says. */
  readonly outputs: Outputs | undefined;
  /** Undefined: the job names no keeper. */
  readonly keeping?: Keeping | undefined;
  /** Whether the batch's seed may draw it for an audit: only then the chain has to be asked. */
  readonly mayBeAudited: boolean;
  /** Seconds of a worker's turn to settle a batch; not all have to pay for it. */
  readonly stagger: number;
  /**
   * Whether the market said that it waits for reveals. Some deployments do so although too few came for a quorum of votes, and
   * punish who is silent.
   */
  readonly isAwaited?: boolean;
  /** Whether the contract that judges the job is disabled: whoever holds a slot gets its bond back at once. */
  readonly isDisabled?: boolean;
  /** Unix seconds on chain. */
  readonly now: number;
}

/**
 * The next duty for an assignment of ours that is committed or further.
 *
 * Reveal as soon as nobody can be let in any more: silence costs the bond. Outputs are stored before, but where several
 * workers vote: there they are handed out once the result has a quorum, or a requester with workers of its own would get
 * them for nothing. Settle when the window is over; also before, where others withheld results, or too few came for a
 * quorum. Those who may settle take turns in the order of their slots.
 *
 * A keeper's receipt comes with the reveal, by votes after the quorum. Neither reveal nor settlement waits long for it.
 */
export function dutyOf(facts: DutyFacts): Duty {
  const { mine, batch } = facts;
  const isOver = isBatchOver(batch.status);
  const freed = () => waitOrSettle(facts, 0, "others settle it");
  if (mine.status === "committed" && !isOver) return facts.isDisabled ? freed() : revealDuty(facts);
  const owed = outputsDuty(facts);
  if (mine.status !== "revealed" || isOver) return owed ?? { kind: "over" };
  const next = facts.isDisabled ? freed() : settleDuty(facts);
  return owed === undefined || (facts.keeping?.isOverdue && next.kind !== "wait") ? next : owed;
}

function revealDuty(facts: DutyFacts): Duty {
  const { spec, outputs, keeping } = facts;
  const blocked = fillDuty(facts);
  if (blocked !== undefined) return blocked;
  if (outputs?.hint === undefined) return { kind: quorum(spec) > 1 || keeping?.isOverdue ? "place" : "publish" };
  const asks =
    outputs.stored && keeping !== undefined && !(keeping.hasReceipt || keeping.hasFailed || keeping.isOverdue);
  return { kind: asks ? "receipt" : "reveal" };
}

/** What has to happen before the reveal is open; undefined if it is. */
function fillDuty(facts: DutyFacts): Duty | undefined {
  const { spec, batch, clock, parameters, now } = facts;
  const isFull = batch.committed === batch.slots;
  if (!isFilling(batch) || (isFull && !facts.mayBeAudited)) return undefined;
  if (clock === undefined) return { kind: "look" };
  const end = fillEnd(batch, clock, parameters);
  if (!isFull && now < end) return { kind: "wait", why: "others may still take a slot", at: end };
  if (facts.mayBeAudited && clock.audited === undefined) return { kind: "look" };
  const audited = auditEnd(batch, clock, parameters);
  if (clock.audited && now < audited) return { kind: "wait", why: "it is to be audited", at: audited };
  if (batch.committed >= quorum(spec) || facts.isAwaited) return undefined;
  return waitOrSettle(facts, end, "too few came: all get their bonds back");
}

/** What is left to do for the outputs of a result that is public; undefined if nothing. */
function outputsDuty({ spec, mine, batch, outputs, keeping }: DutyFacts): Duty | undefined {
  if (outputs === undefined || (mine.status !== "revealed" && mine.status !== "paid")) return undefined;
  const isOwed = keeping !== undefined && !mine.delivered;
  if (isOwed && mine.withheld && keeping.mayShow) return { kind: "show" };
  if (!outputs.stored) return quorum(spec) === 1 || hasQuorum(spec, batch, mine) ? { kind: "publish" } : undefined;
  if (isOwed) return { kind: keeping.hasReceipt ? "deliver" : "receipt" };
  return mine.hint === outputs.hint ? undefined : { kind: "announce" };
}

function settleDuty(facts: DutyFacts): Duty {
  const { spec, batch, clock, parameters, now } = facts;
  if (clock === undefined) return { kind: "look" };
  if (batch.status === "open") {
    const over = revealDeadline(spec, batch, clock, parameters) + 1;
    return waitOrSettle(facts, over, "others have time to reveal");
  }
  // What is judged is not paid while a challenge or a data request is open against any of it.
  const contested = currentAssignments(batch).some(({ status, contests }) => status === "revealed" && contests > 0);
  if (contested && now >= clock.windowEnd) return { kind: "wait", why: "a challenge or a data request is open" };
  return waitOrSettle(facts, clock.windowEnd, "the window runs");
}

/**
 * Whose turn it is goes by slots, round after round. Whoever is late for the first half of its turn leaves it to the next one,
 * whose call may be on its way. A block from the very middle of the turn is seen only in its second half.
 */
function waitOrSettle({ mine, batch, now, stagger }: DutyFacts, from: number, why: string): Duty {
  const all = currentAssignments(batch).filter(({ status }) => status === mine.status);
  const first = from + all.filter(({ slot }) => slot < mine.slot).length * stagger;
  if (now < first) return { kind: "wait", why, at: first };
  const round = all.length * stagger;
  const late = (now - first) % round;
  if (all.length === 1 || 2 * late < stagger) return { kind: "settle" };
  return { kind: "wait", why: "it is another worker's turn to settle", at: now - late + round };
}

/** What hangs on a result that is committed to and not shown. */
export interface Unshown {
  /** CON as decimal text in wei. */
  readonly bond: string;
  /** Unix seconds until which it can be shown in any case; undefined while the batch's clock is not known. */
  readonly due: number | undefined;
}

/** Reckons with the worst: that others fill the batch in this moment, and the time to reveal begins. */
export function unshownOf(facts: Pick<DutyFacts, "spec" | "batch" | "clock" | "parameters" | "now">): Unshown {
  const { spec, batch, clock, parameters, now } = facts;
  const replay = replaySeconds(spec.limits.steps * BigInt(batchRange(spec, batch.batch).count));
  return { bond: String(spec.bond), due: clock && Math.min(clock.fillDeadline, now) + parameters.revealFloor + replay };
}
