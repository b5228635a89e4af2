import type { JobSpec } from "../../protocol/market.ts";
import type { Address, AllotmentId, JobId } from "../../protocol/primitives.ts";
import type { ReadOptions } from "../read.ts";
import type { WriteOptions } from "../write.ts";

/** What actions take, by name: it means the same wherever it is asked for. Times are unix seconds. */
export interface ActionFields {
  /** The job's whole specification. */
  readonly spec: JobSpec;
  readonly jobId: JobId;
  /** Counts from zero. */
  readonly batch: bigint;
  /** Counts from zero within the batch. */
  readonly slot: number;
  /** URI of what is stored: of the job's manifest, or of a result's outputs; see docs/design/formats.md, section 7. */
  readonly hint: string;
  /** Wei. */
  readonly amount: bigint;
  /** Stake, in millionths of a CON; see `toUnits`. */
  readonly units: bigint;
  /** Stake that may be given to operators for a market at most, in millionths of a CON. */
  readonly capUnits: bigint;
  readonly address: Address;
  /** Who receives CON. */
  readonly to: Address;
  /** Who may take CON, mostly market or registry. */
  readonly spender: Address;
  /** Who has staked. Where it may be left out, it is the client's account. */
  readonly owner: Address;
  /** Who paid for a job. Where it may be left out, it is the client's account. */
  readonly payer: Address;
  readonly requester: Address;
  /** Key of a worker machine. */
  readonly operator: Address;
  readonly resolver: Address;
  /** The deployment's market, which judges by votes, if left out; a resolver by its address. */
  readonly market: Address;
  /** Number of an allocation of stake to an operator. */
  readonly allotmentId: AllotmentId;
  /** Number that `unbond` gave. */
  readonly unbondingId: bigint;
  /** Number of a slash; see `Slashed` of the registry. */
  readonly quarantineId: bigint;
  /** Until when a permit holds; an hour after the newest block if left out. */
  readonly deadline: number;
  /** When the job was posted. */
  readonly postedAt: number;
  /** When the batch is claimed. */
  readonly time: number;
  /** Number of a month of 30 days, counted from 1970; see `monthOf`. */
  readonly month: bigint;
  /** When the lottery's seed was drawn. */
  readonly since: number;
}

type Fields<Needed extends keyof ActionFields, Optional extends keyof ActionFields> = Pick<ActionFields, Needed> & {
  readonly [Name in Optional]?: ActionFields[Name] | undefined;
};

/** What an action that reads takes: the fields that it needs, and those that may be left out. */
export type ReadParameters<
  Needed extends keyof ActionFields,
  Optional extends keyof ActionFields = never,
> = ReadOptions & Fields<Needed, Optional>;

/** What an action that sends a transaction takes: the fields that it needs, and those that may be left out. */
export type WriteParameters<
  Needed extends keyof ActionFields,
  Optional extends keyof ActionFields = never,
> = WriteOptions & Fields<Needed, Optional>;

/** The market's functions call the number of a batch `index` or `batchIndex`. */
export const numbered = <P extends Pick<ActionFields, "batch">>(parameters: P) => ({
  ...parameters,
  index: parameters.batch,
  batchIndex: parameters.batch,
});
