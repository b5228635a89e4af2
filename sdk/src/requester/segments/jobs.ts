import { getBalance } from "../../client/actions/token.ts";
import type { Client } from "../../client/client.ts";
import { anyOf, topicsOf } from "../../client/events/decode.ts";
import { type PostedJob, postedJob } from "../../client/events/jobs.ts";
import { EventReader } from "../../client/events/reader.ts";
import { contractEvents } from "../../client/events/source.ts";
import { type BlockHead, lacksBlock, newestBlock, requireBlock } from "../../client/head.ts";
import { mapAtOnce } from "../../concurrent.ts";
import { answered } from "../../errors/revert.ts";
import { sum } from "../../protocol/amounts.ts";
import type { MarketEvent } from "../../protocol/events.ts";
import type { Address, Hex, JobId } from "../../protocol/primitives.ts";
import type { JobState } from "../../protocol/state.ts";
import { isDone, isOver, progressOf } from "../track/progress.ts";
import { StakeReader, type Stakes } from "../track/stakes.ts";
import type { SegmentJob } from "../types/long-run.ts";
import { type RunRecord, readRecord } from "./record.ts";
import { answerTimeOf, StallDetector } from "./stalls.ts";
import type { Owner } from "./tally.ts";
import { unchangedStates } from "./unchanged.ts";

/** Seconds for which a run that cannot continue keeps its checkpoints. */
export const KEPT_SECONDS: number = 7 * 86_400;
const READS_AT_ONCE = 8;

/** Who has stopped sending heartbeats. */
export interface Offline {
  readonly operators: ReadonlySet<Address>;
  readonly owners: ReadonlySet<Owner>;
}

export const NOBODY_OFFLINE: Offline = { operators: new Set(), owners: new Set() };

export interface RunJob {
  readonly job: SegmentJob;
  /** It holds at the block of its view or a later one, even if it was read earlier. */
  readonly state: JobState;
  /** Whether it is settled, closed and refunded: nothing of it will change. */
  readonly isRefunded: boolean;
  /** Batches whose workers are overdue or offline. */
  readonly stalled: ReadonlySet<bigint>;
}

/** What the chain says about a run. Balances and the list of jobs are those of one block; job states may be newer. */
export interface RunView {
  readonly block: number;
  readonly blockHash: Hex;
  /** Unix seconds. */
  readonly now: number;
  readonly record: RunRecord;
  /** Undefined unless the run confirms its segments. */
  readonly stakes: Stakes | undefined;
  readonly offline: Offline;
  readonly first: RunJob;
  /** The jobs of the run's account, oldest first. */
  readonly later: readonly RunJob[];
  /** Those of them that are not refunded yet. */
  readonly open: readonly RunJob[];
  /** The same object in successive views that differ only in their block and time, and so lead to the same segments. */
  readonly revision: { readonly summary: string };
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
  readonly #stalls: StallDetector;
  readonly #stakes: StakeReader | undefined;
  #reader: EventReader<MarketEvent> | undefined;
  #later: { readonly job: SegmentJob; readonly block: number }[] = [];
  #last: RunView | undefined;

  constructor(
    client: Client,
    first: SegmentJob,
    { account, confirms }: { readonly account: Address; readonly confirms: boolean },
    jobOf: (posted: PostedJob) => SegmentJob,
  ) {
    this.client = client;
    this.first = first;
    this.account = account;
    this.#jobOf = jobOf;
    this.#stalls = new StallDetector(client);
    this.#stakes = confirms ? new StakeReader(client, first.spec) : undefined;
  }

  /** The same object until there is a new block, or other workers are offline. Throws `CHAIN_UNAVAILABLE`. */
  async read(signal?: AbortSignal, offline: Offline = NOBODY_OFFLINE): Promise<RunView> {
    const { client, account } = this;
    const head = await newestBlock(client, 0, signal);
    if (head.hash === this.#last?.blockHash && offline === this.#last.offline) return this.#last;
    const topics = [topicsOf("market", ["JobPosted"]), undefined, anyOf([account])];
    this.#reader ??= new EventReader(client, contractEvents(client, "market", topics), {
      fromBlock: (await this.first.state({ signal })).postedBlock,
    });
    for await (const { events, rewoundTo } of this.#reader.read(signal, { head })) {
      if (rewoundTo !== undefined) {
        this.#later = this.#later.filter(({ block }) => block <= rewoundTo);
        this.#refunded.clear();
        this.#last = undefined;
      }
      for (const posted of events.flatMap((event) => postedJob(client, event) ?? [])) {
        this.#later.push({ job: this.#jobOf(posted), block: posted.log.blockNumber });
      }
    }
    const { number: block, timestamp: now } = head;
    if (this.#reader.cursor?.hash !== head.hash) throw lacksBlock(block);
    const jobs = [this.first, ...this.#later.map(({ job }) => job)];
    const unread = jobs.filter(({ id }) => !this.#refunded.has(id));
    const [record, balance, gas, read] = await Promise.all([
      readRecord(this.first, { block, signal }),
      getBalance(client, { address: account, block, signal }),
      answered(client.provider.getBalance(account, block), "Reading the gas balance", signal),
      this.#readJobs(unread, head, offline, signal),
    ]);
    const byJob = new Map(read.map((one) => [one.job, one]));
    const [first, ...later] = jobs.map((job) => byJob.get(job) ?? this.#refunded.get(job.id)) as [RunJob, ...RunJob[]];
    const open = read.filter((one) => one !== first && !one.isRefunded);
    const newest = open.length === 0 && isDone(first.state, now) ? lastProgressOf(first, later) : Infinity;
    const found = {
      ...{ block, now, first, later, open, balance, gas },
      blockHash: head.hash,
      offline,
      // Wallet tools offer to revoke allowances. A run without a record returns its money.
      record: record ?? { account, maxUnconfirmed: 0, cancelled: true },
      held: sum(open.map(({ state }) => heldBy(state, block))),
      keptUntil: newest > block ? undefined : (await requireBlock(client, newest, signal)).timestamp + KEPT_SECONDS,
    };
    const summary = summaryOf(found);
    const same = this.#last?.revision.summary === summary ? this.#last : undefined;
    const stakes = same?.stakes ?? (await this.#stakes?.read(head, signal));
    const view = { ...found, stakes, revision: same?.revision ?? { summary } };
    this.#last = view;
    return view;
  }

  /** A job in which nothing has changed stays the same object, so that what follows from it can be kept. */
  async #readJobs(
    jobs: readonly SegmentJob[],
    head: BlockHead,
    offline: Offline,
    signal?: AbortSignal,
  ): Promise<RunJob[]> {
    const { number: block, timestamp: now } = head;
    const last = this.#last;
    const wereOpen = last === undefined ? [] : [last.first, ...last.open].filter(({ isRefunded }) => !isRefunded);
    const before = new Map(wereOpen.map((one) => [one.job, one]));
    const states = wereOpen.map(({ state }) => state);
    const unchanged = await unchangedStates(this.client, states, { from: last?.block ?? 0, to: block }, signal);
    return mapAtOnce(READS_AT_ONCE, jobs, async (job) => {
      const state = unchanged.get(job.id) ?? (await job.state({ signal }));
      if (state.block < block && !unchanged.has(job.id)) throw lacksBlock(block);
      const isRefunded = state.closed && isDone(state, now) && lastBlockOf(state) <= block && isPaidOut(state);
      const read = {
        job,
        state,
        isRefunded,
        stalled: await this.#stalls.stalled(state, now, offline.operators, signal),
      };
      if (isRefunded) this.#refunded.set(job.id, read);
      const known = before.get(job);
      const isSame = !isRefunded && known?.state === state && [...known.stalled].join() === [...read.stalled].join();
      return isSame ? known : read;
    });
  }
}

const lastBlockOf = ({ timeline, postedBlock }: JobState): number => timeline.at(-1)?.log.blockNumber ?? postedBlock;

/** The last block in which the run has moved. Closing the first job does not count: it is also a step of giving the run up. */
function lastProgressOf(first: RunJob, later: readonly RunJob[]): number {
  const timeline = first.state.timeline.filter(({ name }) => name !== "JobClosed" && name !== "JobRefunded");
  return later.reduce(
    (last, { state }) => Math.max(last, lastBlockOf(state)),
    lastBlockOf({ ...first.state, timeline }),
  );
}

/** Everything that can change in a view without a reorganisation, including the deadlines that have passed. */
function summaryOf({
  now,
  record,
  first,
  later,
  open,
  balance,
  held,
  gas,
  keptUntil,
  offline,
}: Omit<RunView, "revision" | "stakes">): string {
  const jobs = [first, ...open].map(({ state, stalled }) => [
    ...[state.jobId, state.timeline.length, state.timeline.at(-1)?.log.blockHash],
    ...[progressOf(state, now).waiting, isOver(state, now)],
    now >= answerTimeOf(state.spec),
    ...stalled,
  ]);
  const isExpired = now > (keptUntil ?? Infinity);
  return [
    Object.values(record),
    later.length,
    balance,
    held,
    gas,
    keptUntil,
    isExpired,
    jobs,
    ...offline.owners,
  ].join();
}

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
