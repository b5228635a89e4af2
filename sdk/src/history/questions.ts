import type { Game } from "../protocol/dispute.ts";
import type { GameStanding } from "../protocol/game.ts";
import type { Address, Hex, JobId } from "../protocol/primitives.ts";
import type { JobTotals } from "../protocol/totals.ts";
import type { HistoryCursor } from "./chain/read.ts";
import type { Paging } from "./page.ts";

/** Who answers questions about the past. */
export type HistorySource = "subgraph" | "chain";

/** What every question about the past takes. */
export interface HistoryOptions {
  /** `auto`: the subgraph, and the chain where the subgraph cannot be used. That is the default. */
  readonly source?: HistorySource | "auto" | undefined;
  /** Blocks that the subgraph may be behind the chain; if left out, 100 that took more than a minute. */
  readonly maxLag?: number | undefined;
  /** Seconds that the subgraph has for each request; 5. */
  readonly timeout?: number | undefined;
  /** That of an earlier answer to the same question: the chain is read from there on. */
  readonly cursor?: HistoryCursor | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** What every answer says of itself. */
export interface Provenance {
  readonly source: HistorySource;
  /** Block that it is of: nothing later is in it. */
  readonly block: number;
  /** Unix seconds of that block. */
  readonly time: number;
  /** How far the chain was ahead of it. */
  readonly lag: { readonly blocks: number; readonly seconds: number };
  /** Why the chain answered in place of the subgraph. */
  readonly fallback: string | undefined;
  /** Plain data with bigints: hand it in with the next question of this kind, and only new blocks are read. */
  readonly cursor: HistoryCursor | undefined;
}

/** Which jobs. */
export interface JobsQuestion extends HistoryOptions, Paging {
  /** Only jobs of this account. */
  readonly requester?: Address | undefined;
  /** @internal Only jobs that were posted at or after this time, in Unix seconds. */
  readonly since?: number | undefined;
}

/** A job and how far it is. Amounts in wei of CON. */
export interface PastJob extends JobTotals {
  readonly id: JobId;
  readonly requester: Address;
  /** What its manifest calls it, if that is the job's own and names it. Only the subgraph knows: the chain holds none. */
  readonly name: string | undefined;
  /** The pool whose members alone may claim it; absent if anybody may. */
  readonly pool?: number;
  readonly tasks: bigint;
  readonly batches: bigint;
  /** Block that it was posted in. */
  readonly block: number;
  /** Unix seconds of that block. */
  readonly postedAt: number;
  /** Unix seconds at which it was closed, if it is: before its posting deadline, its requester did it. */
  readonly closedAt?: number | undefined;
}

/** One page of jobs, newest first. One that is shorter than it might be is the last. */
export interface PastJobs {
  readonly jobs: readonly PastJob[];
}

/** Whose earnings: those of an owner, or of one of its operators alone. */
export interface EarningsQuestion extends HistoryOptions {
  /** The operator's owner if left out. */
  readonly owner?: Address | undefined;
  readonly operator?: Address | undefined;
  /** Unix seconds: only what was earned, lost and withdrawn from then on. */
  readonly from?: number | undefined;
}

/** What came of claims. Amounts in wei of CON. */
export interface WorkSum {
  /** Results that were paid. */
  readonly batches: number;
  readonly earned: bigint;
  /** Results that were outvoted or proved wrong. */
  readonly refuted: number;
  readonly slashed: bigint;
  /** Claims that were given back or ran out of time, at a price. */
  readonly late: number;
  readonly penalties: bigint;
}

/** What was earned and lost. Amounts in wei of CON. */
export interface PastEarnings {
  readonly owner: Address;
  /** Undefined: all operators of the owner. */
  readonly operator: Address | undefined;
  readonly total: WorkSum;
  readonly jobs: Readonly<Record<JobId, WorkSum>>;
  /** Earned by all operators, and not withdrawn yet. */
  readonly credit: bigint;
  /** Withdrawn by the owner. */
  readonly withdrawn: bigint;
  /** Earned by all operators, and waiting for the delivery of outputs; left out where that is nothing, and with `from`. */
  readonly withheld?: bigint;
  /** Paid to the owner with settlements and deliveries, for all operators; undefined with `from`: a part of the time does not tell. */
  readonly direct: bigint | undefined;
}

/** Of which time. */
export interface PricesQuestion extends HistoryOptions {
  /** Hours up to the answer's block; 24. They begin with a full hour: that in which the first one began counts whole. */
  readonly hours?: number | undefined;
}

/**
 * Step prices in wei of CON for 10^9 steps, each rounded down to three digits: so many percent of the batches had this
 * price or a lower one.
 */
export interface Percentiles {
  readonly p10: bigint;
  readonly p25: bigint;
  readonly p50: bigint;
  readonly p75: bigint;
  readonly p90: bigint;
}

/** What batches were paid for that got a result. Jobs in pools do not count. */
export interface PastPrices {
  readonly hours: number;
  /** How many there were. */
  readonly batches: number;
  /** Undefined if there was none. */
  readonly percentiles: Percentiles | undefined;
}

/** Which games. */
export interface DisputesQuestion extends HistoryOptions, Paging {
  readonly jobId?: JobId | undefined;
  readonly challenger?: Address | undefined;
  /** The deployment's game if left out. */
  readonly resolver?: Address | undefined;
}

/** A game that was begun about a result, and what came of it. */
export interface PastDispute extends Game, GameStanding {
  readonly id: Hex;
  /** Block of the challenge. */
  readonly block: number;
  /** Unix seconds of that block. */
  readonly challengedAt: number;
}

/** One page of games, newest first. One that is shorter than it might be is the last. */
export interface PastDisputes {
  readonly disputes: readonly PastDispute[];
}

/** A question that names its resolver. */
export type DisputesOf = DisputesQuestion & { readonly resolver: Address };
