import { formatCon, fromUnits } from "../../protocol/amounts.ts";
import { current } from "../../protocol/batch.ts";
import type { MarketEvent } from "../../protocol/events.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { type Hex, NOBODY } from "../../protocol/primitives.ts";
import type { BatchState } from "../../protocol/state.ts";
import type { Stage } from "./progress.ts";

/** One line of a task's history. */
export interface TimelineEntry {
  /** Unix seconds of the block. */
  readonly time: number;
  readonly event: MarketEvent["name"];
  /** What happened, one sentence. */
  readonly text: string;
  /** The event itself, for sentences of your own. */
  readonly told: MarketEvent;
  readonly transaction: Hex;
  readonly block: number;
  /** Gas of the whole transaction, and wei of the chain's own coin for it; it may hold other batches too. */
  readonly gasUsed: bigint;
  readonly cost: bigint;
}

/** All about one task: why it has a result, or none yet. */
export interface Explanation {
  readonly task: number;
  readonly batch: BatchState;
  readonly stage: Stage;
  /** What it waits for, one sentence. */
  readonly waitsFor: string;
  readonly timeline: readonly TimelineEntry[];
  /** Wei of CON that left the budget for its batch. */
  readonly paid: bigint;
  /** In a job of a lab's scheduler: the machines that run it or ran it. Such a task has no timeline of transactions. */
  readonly machines?: readonly string[];
}

type Sentences = { readonly [N in MarketEvent["name"]]?: (event: MarketEvent<N>, judged?: boolean) => string };

const SENTENCES: Sentences = {
  JobPosted: (event) => `Posted by ${event.requester} with ${formatCon(event.spec.budget)} CON.`,
  JobFunded: (event) => `${event.payer} added ${formatCon(event.amount)} CON.`,
  JobClosed: (event) => `Closed by ${event.by}; ${formatCon(event.freed)} CON were free.`,
  JobRefunded: (event) => `${event.payer} got ${formatCon(event.amount)} CON back.`,
  BatchClaimed: (event) =>
    `Slot ${event.slot} claimed for ${event.owner} by ${event.operator}, at ${formatCon(event.stepPrice)} CON for 10^9 steps.`,
  ResultCommitted: (event) => `Slot ${event.slot} committed to a result.`,
  ResultRevealed: (event) => `Slot ${event.slot} revealed ${event.resultRoot} with ${event.totalSteps} steps.`,
  AssignmentReleased: (event) =>
    `Slot ${event.slot} was left without payment; ${units(event.penaltyUnits)} CON of its stake were burned.`,
  AssignmentExpired: (event) =>
    `Slot ${event.slot} ran out of time; ${units(event.penaltyUnits)} CON of its stake were burned.`,
  AssignmentPaid: (event) => `${event.owner} was paid ${formatCon(event.earned)} CON for slot ${event.slot}.`,
  AssignmentRefuted: (event, judged) =>
    `${event.owner} was ${lostBy(judged)} in slot ${event.slot} and lost ${units(event.slashedUnits)} CON of its stake.`,
  ResultContested: (event) =>
    `The result of slot ${event.slot} was challenged, or data of it requested; ${event.contests} open now.`,
  ContestEnded: (event) =>
    `A challenge or data request against the result of slot ${event.slot} came to nothing; ${event.contests} open now.`,
  OutputsAnnounced: (event) => `The holder of slot ${event.slot} said where its outputs are: ${event.hint}.`,
  OutputsDelivered: ({ by }) =>
    by === NOBODY ? "All outputs are public." : `${by} attested that the outputs are stored.`,
  OutputShown: (event) => `Slot ${event.slot} published chunk ${event.index} of output ${event.position}.`,
  PayWithheld: (event) => `The pay of slot ${event.slot} is withheld until its outputs are delivered.`,
  PayReleased: (event) => `${event.owner} got the ${formatCon(event.amount)} CON that were withheld.`,
  ReplicaAdded: (event) => `Results differed: one more worker is asked, ${event.slots} in all.`,
  AuditLotteryBegun: () => "A slot stayed empty: lots are drawn for who may audit it.",
  AuditOpened: (event) =>
    `Drawn for an audit: one more worker computes it before anything is revealed, ${event.slots} in all.`,
  BatchReopened: (event) => `Too few workers came to vote: the batch is tried again, round ${event.round}.`,
  BatchSettled: (event) => `Settled with ${event.totalSteps} steps for ${formatCon(event.paid)} CON.`,
  BatchRefunded: ({ paid }) =>
    `Ended without a result; ${paid === 0n ? "nothing was paid for it" : `revealed results cost ${formatCon(paid)} CON`}.`,
  CallbackNotified: (event) => `${event.callback} was notified${event.success ? "" : ", and failed"}.`,
};

/** What an event says. Pure. @param judged Whether a contract judges the job's results, or votes do; if that is known. */
export function sentence(event: MarketEvent, judged?: boolean): string {
  const tell = SENTENCES[event.name] as ((event: MarketEvent, judged?: boolean) => string) | undefined;
  return tell?.(event, judged) ?? `${event.name}.`;
}

function lostBy(judged: boolean | undefined): string {
  if (judged === undefined) return "outvoted, disproved or silent";
  return judged ? "disproved or silent" : "outvoted or silent";
}

function units(amount: bigint): string {
  return formatCon(fromUnits(amount));
}

/** Why a batch ended without a result, and what to do: two sentences. Such a batch is never tried again. */
export function whyUnsolved({ resolver, replicas }: JobSpec, batch: BatchState): string {
  const revealed = current(batch).filter(({ resultRoot }) => resultRoot !== undefined);
  const results = new Set(revealed.map(({ resultRoot, totalSteps }) => `${resultRoot} ${totalSteps}`));
  if (resolver === NOBODY) {
    if (results.size === 0)
      return `Fewer than ${replicas} workers came to vote. Post its tasks again, at a higher price.`;
    return `No ${replicas} of its workers agreed. Post it again as an optimistic job: one correct result is enough.`;
  }
  if (results.size > 1) return "Its results differed, and nobody challenged the wrong ones. Post its tasks again.";
  return "Its resolver was disabled. Post its tasks again, with another one.";
}
