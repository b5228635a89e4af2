import { getBalance } from "../../client/actions/token.ts";
import type { Client } from "../../client/client.ts";
import { anyOf, topicsOf } from "../../client/events/decode.ts";
import { type PostedJob, postedJob } from "../../client/events/jobs.ts";
import { EventReader } from "../../client/events/reader.ts";
import { contractEvents } from "../../client/events/source.ts";
import { lacksBlock, newestBlock, requireBlock } from "../../client/head.ts";
import { mapAtOnce } from "../../concurrent.ts";
import { answered } from "../../errors/revert.ts";
import { sum } from "../../protocol/amounts.ts";
import type { MarketEvent } from "../../protocol/events.ts";
import type { Address, Hex, JobId } from "../../protocol/primitives.ts";
import type { JobState } from "../../protocol/state.ts";
import { isDone } from "../track/progress.ts";
import { type RunRecord, readRecord } from "./record.ts";
import type { SegmentJob } from "./types.ts";

/** Seconds for which a run that cannot continue keeps its checkpoints. */
export const KEPT_SECONDS: number = 7 * 86_400;
const READS_AT_ONCE = 8;

export interface RunJob {
  readonly job: SegmentJob;
  readonly state: JobState;
  /** Whether it is settled, closed and refunded: nothing of it will change. */
  readonly isRefunded: boolean;
}

/** What the chain says about a run. Balances and the list of jobs are those of one block; job states may be newer. */
export interface RunView {
  readonly block: number;
  /** Unix seconds. */
  readonly now: number;
  readonly record: RunRecord;
  readonly first: RunJob;
  /** The jobs of the run's account, oldest first. */
  readonly later: readonly RunJob[];
  /** Wei of CON in the account, and in its jobs. */
  readonly balance: bigint;
  readonly held: bigint;
  /** Wei of the native token. */
  readonly gas: bigint;
  /** Unix seconds until which the checkpoints are kept; undefined while a job is still open. */
  readonly keptUntil: number | undefined;
}

/** Reads the jobs and the money of a run from the chain alone. One reading at a time. */
export class RunJobs {
  readonly client: Client;
  readonly first: SegmentJob;
  readonly account: Address;
  readonly #jobOf: (posted: PostedJob) => SegmentJob;
  readonly #refunded = new Map<JobId, RunJob>();
  #reader: EventReader<MarketEvent> | undefined;
  #later: { readonly job: SegmentJob; readonly block: number }[] = [];
  #last: { readonly hash: Hex; readonly view: RunView } | undefined;

  constructor(client: Client, first: SegmentJob, account: Address, jobOf: (posted: PostedJob) => SegmentJob) {
    this.client = client;
    this.first = first;
    this.account = account;
    this.#jobOf = jobOf;
  }

  /** The same object until there is a new block. Throws `CHAIN_UNAVAILABLE`. */
  async read(signal?: AbortSignal): Promise<RunView> {
    const { client, account } = this;
    const head = await newestBlock(client, 0, signal);
    if (head.hash === this.#last?.hash) return this.#last.view;
    const topics = [topicsOf("market", ["JobPosted"]), undefined, anyOf([account])];
    this.#reader ??= new EventReader(client, contractEvents(client, "market", topics), {
      fromBlock: (await this.first.state({ signal })).postedBlock,
    });
    for await (const { events, rewoundTo } of this.#reader.read(signal, { head })) {
      if (rewoundTo !== undefined) {
        this.#later = this.#later.filter(({ block }) => block <= rewoundTo);
        this.#refunded.clear();
      }
      for (const posted of events.flatMap((event) => postedJob(client, event) ?? [])) {
        this.#later.push({ job: this.#jobOf(posted), block: posted.log.blockNumber });
      }
    }
    const { number: block, timestamp: now } = head;
    if (this.#reader.cursor?.hash !== head.hash) throw lacksBlock(block);
    const [record, balance, gas, first, later] = await Promise.all([
      readRecord(this.first, { block, signal }),
      getBalance(client, { address: account, block, signal }),
      answered(client.provider.getBalance(account, block), "Reading the gas balance", signal),
      this.#readJob(this.first, block, now, signal),
      mapAtOnce(READS_AT_ONCE, this.#later, ({ job }) => this.#readJob(job, block, now, signal)),
    ]);
    const isIdle = isDone(first.state, now) && later.every(({ isRefunded }) => isRefunded);
    // Closing the first job is no progress: it is also a step of giving the run up.
    const worked = first.state.timeline.filter(({ name }) => name !== "JobClosed" && name !== "JobRefunded");
    const states = [{ ...first.state, timeline: worked }, ...later.map(({ state }) => state)];
    const newest = isIdle ? Math.max(...states.map(lastBlockOf)) : Infinity;
    const view = {
      ...{ block, now, first, later, balance, gas },
      // Wallet tools offer to revoke allowances. A run without a record returns its money.
      record: record ?? { account, maxUnconfirmed: 0, cancelled: true },
      held: sum(later.map(({ state, isRefunded }) => (isRefunded ? 0n : heldBy(state, block)))),
      keptUntil: newest > block ? undefined : (await requireBlock(client, newest, signal)).timestamp + KEPT_SECONDS,
    };
    this.#last = { hash: head.hash, view };
    return view;
  }

  async #readJob(job: SegmentJob, block: number, now: number, signal: AbortSignal | undefined): Promise<RunJob> {
    const known = this.#refunded.get(job.id);
    if (known !== undefined) return known;
    const state = await job.state({ signal });
    if (state.block < block) throw lacksBlock(block);
    const isRefunded = state.closed && isDone(state, now) && lastBlockOf(state) <= block && isPaidOut(state);
    const read = { job, state, isRefunded };
    if (isRefunded) this.#refunded.set(job.id, read);
    return read;
  }
}

const lastBlockOf = ({ timeline, postedBlock }: JobState): number => timeline.at(-1)?.log.blockNumber ?? postedBlock;

/** Whether the requester has got back all of its own budget that was not spent. It is spent before what others add. */
const isPaidOut = ({ spec, spent, refunded }: JobState): boolean =>
  spent + (refunded.get(spec.requester) ?? 0n) >= spec.budget;

/** Wei of a job's own budget that are neither spent, nor refunded up to a block. */
function heldBy({ spec, spent, timeline }: JobState, block: number): bigint {
  const refunds = timeline.map((event) =>
    event.name === "JobRefunded" && event.payer === spec.requester && event.log.blockNumber <= block
      ? event.amount
      : 0n,
  );
  const held = spec.budget - spent - sum(refunds);
  return held > 0n ? held : 0n;
}
