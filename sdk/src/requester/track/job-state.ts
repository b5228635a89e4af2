import type { Client } from "../../client/client.ts";
import { anyOf } from "../../client/events/decode.ts";
import { SHALLOW } from "../../client/events/depth.ts";
import { marketTopics } from "../../client/events/get.ts";
import { postedJob } from "../../client/events/jobs.ts";
import { EventReader } from "../../client/events/reader.ts";
import { contractEvents } from "../../client/events/source.ts";
import { failure } from "../../errors/failure.ts";
import { silenceOf } from "../../errors/revert.ts";
import { isBatchEvent, reduceBatch, untouched } from "../../protocol/batch.ts";
import type { MarketEvent } from "../../protocol/events.ts";
import type { Address, Hex, JobId } from "../../protocol/primitives.ts";
import { batchCount } from "../../protocol/spec.ts";
import type { BatchState, JobState } from "../../protocol/state.ts";
import { firstTotals, type JobTotals, reduceTotals } from "../../protocol/totals.ts";
import { pollUntilFound } from "../../rpc/poll.ts";

/** Parameters of {@link getJobState}. */
export interface GetJobStateParameters {
  readonly jobId: JobId;
  /** An older state to go on from; it is dropped if its block is not on the chain any more. */
  readonly from?: JobState | undefined;
  /** Block that it was posted in, or an earlier one: nothing before is looked through. */
  readonly fromBlock?: number | undefined;
  /** Only this batch is read: all else that is told of batches is of no other one, `spent` and `timeline` too. */
  readonly batch?: bigint | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** What is told of a job as a whole. */
const JOB_EVENTS = ["JobPosted", "JobFunded", "JobClosed", "JobRefunded"] as const;

/** Where reading stood when a state was made, and through which client. */
const readers = new WeakMap<JobState, { readonly client: Client; readonly reader: EventReader<MarketEvent> }>();

/**
 * A job's whole state, derived from its events alone, in bounded ranges of blocks.
 *
 * @throws ConunError `JOB_UNKNOWN`, `SPEC_MISMATCH`, `CHAIN_UNAVAILABLE`.
 *
 * @example
 * let state = await getJobState(client, { jobId });
 * state = await getJobState(client, { jobId, from: state }); // reads new blocks only
 */
export async function getJobState(client: Client, parameters: GetJobStateParameters): Promise<JobState> {
  const { jobId, from, fromBlock, batch, signal } = parameters;
  const kept = from && readers.get(from);
  let reader = kept?.client === client ? kept.reader.fork() : readerOf(client, parameters);
  let known = from;
  const readOn = async (source: EventReader<MarketEvent>): Promise<JobState | undefined> => {
    for await (const { events, cursor, rewoundTo } of source.read(signal)) {
      if (known !== undefined && events.length === 0 && rewoundTo === undefined) {
        known = { ...known, block: cursor.block, blockHash: cursor.hash };
        continue;
      }
      const builder = new JobBuilder(client, rewoundTo === undefined ? known : undefined);
      const stays = rewoundTo === undefined ? [] : known?.timeline.filter(({ log }) => log.blockNumber <= rewoundTo);
      for (const event of [...(stays ?? []), ...events]) builder.add(event);
      known = builder.state(cursor.block, cursor.hash);
    }
    return known;
  };
  const look = async (): Promise<JobState | undefined> => {
    if ((await readOn(reader)) !== undefined || reader.cursor === undefined) return known;
    // A node that lags may have said nothing of the newest blocks, and a reader looks back only when more have come.
    const newest = Math.max(fromBlock ?? client.deployment.block, reader.cursor.block - SHALLOW);
    const again = readerOf(client, { jobId, batch, fromBlock: newest });
    if ((await readOn(again)) !== undefined) reader = again;
    return known;
  };
  const state = await pollUntilFound(look, client.pollingMs, signal).catch((error: unknown) => {
    if (from === undefined || silenceOf(error) !== "behind") throw error;
    return undefined;
  });
  if (state !== undefined) {
    if (state !== from) readers.set(state, { client, reader });
    return state;
  }
  // What it says was undone for good, or the job was posted again in an earlier block.
  if (from !== undefined || fromBlock !== undefined) return getJobState(client, { jobId, batch, signal });
  throw failure("JOB_UNKNOWN", `No job ${jobId} was posted on chain ${client.chainId}.`);
}

function readerOf(client: Client, { jobId, from, fromBlock, batch }: GetJobStateParameters): EventReader<MarketEvent> {
  const source =
    batch === undefined
      ? contractEvents(client, "market", marketTopics({ jobId }))
      : contractEvents(client, "market", marketTopics({ jobId, names: JOB_EVENTS }), [
          undefined,
          [jobId],
          anyOf([batch]),
        ]);
  return new EventReader(client, source, {
    cursor: from && { block: from.block, hash: from.blockHash },
    fromBlock: from?.postedBlock ?? fromBlock ?? client.deployment.block,
  });
}

/** Collects events into a job's state. */
export class JobBuilder {
  readonly #client: Client;
  #base: JobState | undefined;
  readonly #batches: Map<bigint, BatchState>;
  readonly #payers: Map<Address, bigint>;
  readonly #refunded: Map<Address, bigint>;
  readonly #timeline: MarketEvent[];
  #totals: JobTotals = firstTotals({ budget: 0n });

  constructor(client: Client, from: JobState | undefined) {
    this.#client = client;
    this.#base = from;
    this.#batches = new Map(from?.batches);
    this.#payers = new Map(from?.payers);
    this.#refunded = new Map(from?.refunded);
    this.#timeline = [...(from?.timeline ?? [])];
    if (from !== undefined)
      this.#totals = { ...this.#totals, closed: from.closed, funded: from.funded, spent: from.spent };
  }

  add(event: MarketEvent): void {
    if (event.name === "JobPosted") this.#post(event);
    const base = this.#base;
    if (base === undefined) return;
    this.#timeline.push(event);
    this.#totals = reduceTotals(this.#totals, event);
    if (event.name === "JobFunded") count(this.#payers, event.payer, event.amount);
    else if (event.name === "JobRefunded") count(this.#refunded, event.payer, event.amount);
    else if (isBatchEvent(event) && event.batch < batchCount(base.spec)) {
      const before = this.#batches.get(event.batch) ?? untouched(base.spec, event.batch);
      this.#batches.set(event.batch, reduceBatch(base.spec, before, event));
    }
  }

  /** undefined if its posting was not among the events. */
  state(block: number, blockHash: Hex): JobState | undefined {
    if (this.#base === undefined) return undefined;
    const { closed, funded, spent } = this.#totals;
    return {
      ...this.#base,
      closed,
      payers: this.#payers,
      refunded: this.#refunded,
      funded,
      spent,
      batches: this.#batches,
      timeline: this.#timeline,
      block,
      blockHash,
    };
  }

  #post(event: MarketEvent<"JobPosted">): void {
    const job = postedJob(this.#client, event);
    if (job === undefined) {
      throw failure("SPEC_MISMATCH", `The specification served for ${event.jobId} is not that job's.`);
    }
    const { jobId, spec, hint, log } = job;
    this.#totals = firstTotals(spec);
    count(this.#payers, spec.requester, spec.budget);
    const empty = { closed: false, funded: 0n, spent: 0n, payers: this.#payers, refunded: this.#refunded };
    const rest = { batches: this.#batches, timeline: this.#timeline, block: 0, blockHash: "0x" as const };
    this.#base = { jobId, spec, hint, postedBlock: log.blockNumber, ...empty, ...rest };
  }
}

function count(amounts: Map<Address, bigint>, who: Address, amount: bigint): void {
  amounts.set(who, (amounts.get(who) ?? 0n) + amount);
}
