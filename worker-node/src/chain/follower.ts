import { setTimeout as sleep } from "node:timers/promises";
import {
  type Client,
  type Cursor,
  canReadLogs,
  describeError,
  eventsOf,
  type Hex,
  readAgain,
  requireLogs,
  type TxReceipt,
  watchMarketEvents,
} from "@conun/sdk";
import type { MarketEvent } from "@conun/sdk/internal";
import { steadyNow, throughOutage } from "@conun/sdk/internal";
import { isInvitationRefused } from "@conun/sdk/internal/pools";
import { BlockPace, hasMembers, isBatchEvent } from "@conun/sdk/protocol";
import type { Logger } from "pino";
import { Component } from "../component.ts";
import type { BatchReader } from "./batch-reader.ts";
import type { Clock } from "./clock.ts";
import { EndpointLog } from "./endpoint-log.ts";
import type { Head } from "./head-line.ts";
import type { MarketView } from "./market-view.ts";
import { withoutLimit } from "./outages.ts";
import type { PollingSchedule } from "./polling-schedule.ts";

export interface ChainState {
  readonly block: number;
  /** Unix seconds of that block. */
  readonly blockTime: number;
  /** Unix milliseconds of the last answer. */
  readonly seenAt: number;
  readonly error: string | undefined;
}

export interface FollowerOptions {
  readonly client: Client;
  readonly view: MarketView;
  readonly batchReader: Pick<BatchReader, "isActive" | "readTo">;
  readonly clock: Clock;
  readonly log: Logger;
  readonly polling: PollingSchedule;
  readonly onPage: (cursor: Cursor, events: readonly MarketEvent[]) => void;
  /** Called when the view is whole again after blocks were undone or events were missed, before the page's `onPage`. */
  readonly onRewound: (reorganised: boolean) => void;
  /** Called when the view may lack events of a transaction of ours, and reading the newest blocks again does not help. */
  readonly onDoubt: () => void;
  /** Called when a closed network does not admit the worker. */
  readonly onRefused?: ((error: Error) => void) | undefined;
}

const RETRY_MS = 1_000;
const REWOUND = "This is normal; reverted transactions are sent again. If it happens often, check the endpoints.";
const SHORTER =
  "It lags far behind, or a development chain was reset. Missing transactions are sent again. Check the endpoints.";
const MISSED = "A node lagged, or left logs out. If it happens often, check the endpoints.";
/** Times that the newest blocks are read again for the events of a transaction: it may have been undone. */
const LOOKS = 3;
/** Seconds by which the time of a block that is not read may differ from what has passed since one was. */
const DRIFT = 25;
/** What is read of all jobs while the batch reader is active. */
const JOB_EVENTS = [
  "JobPosted",
  "JobFunded",
  "JobClosed",
  "JobRefunded",
  "ResolverClosed",
  "ResolverVoided",
  "ClaimsStopped",
] as const;

/** Keeps the market view up with the chain; reads it anew where what has to be taken back is deep. */
export class Follower extends Component<FollowerOptions> {
  readonly pace = new BlockPace(hasMembers(this.parts.client.deployment));
  readonly #stopping = new AbortController();
  readonly #waiting = new Set<() => void>();
  #loop: Promise<void> | undefined;
  #state: ChainState = { block: 0, blockTime: 0, seenAt: 0, error: undefined };
  #from: Cursor | undefined;
  #head = 0;
  #ready = false;
  /** Whether the events of batches are left to the batch reader. */
  #isPartial = false;
  /** Set while it is read anew. */
  #rewound: { readonly reorganised: boolean } | undefined;
  /** How many events of each transaction the view has, as long as their block is not deep. */
  readonly #told = new Map<string, { readonly block: number; readonly events: number }>();
  /** Times that the view has become whole. */
  #wholeAgain = 0;
  /** Seconds from steady time to that of the last block that was read. */
  #offset = Number.NaN;
  /** The newest block that was not read, as it has no transactions. */
  #passed = 0;
  readonly #endpoints: EndpointLog;

  constructor(options: FollowerOptions) {
    super(options);
    this.#endpoints = new EndpointLog({ pool: options.client.rpc, log: options.log });
  }

  get state(): ChainState {
    return this.#state;
  }

  /** The newest block of which it is known what happened in it, for people. */
  get newest(): number {
    return Math.max(this.#state.block, this.#passed);
  }

  /** Whether the view is whole: false while it is read anew. */
  get ready(): boolean {
    return this.#ready;
  }

  get awaited(): boolean {
    return this.#waiting.size > 0;
  }

  /**
   * Resolves when the view has caught up with the chain as it is now. Waits for an endpoint that does not answer.
   *
   * @param from Where to begin; by default at the deployment.
   */
  async start(signal: AbortSignal, from?: Cursor): Promise<void> {
    const { client, log } = this.parts;
    this.#from = from;
    this.#head = await throughOutage(() => client.provider.getBlockNumber(), signal, withoutLimit(log));
    this.#loop = this.#run();
    await this.reached(this.#head, signal);
  }

  async stop(): Promise<void> {
    this.#stopping.abort();
    await this.#loop;
  }

  /** Takes the time of a block without transactions, which a node has told of; false where that is not to be believed unread. */
  passes({ block, time }: Head): boolean {
    if (!(Math.abs(time - steadyNow() / 1000 - this.#offset) <= DRIFT)) return false;
    if (time < this.#state.blockTime || block <= this.#state.block) return true;
    this.#passed = block;
    this.parts.clock.see(time);
    this.pace.see({ block, time });
    this.#state = { ...this.#state, blockTime: time, seenAt: Date.now() };
    return true;
  }

  async reached(block: number, signal: AbortSignal): Promise<void> {
    if (this.#state.block < block) this.parts.polling.hurry();
    while (this.#state.block < block) await this.#nextPage(signal);
  }

  /** Resolves when the view has the block of a transaction. Events of it that the view lacks then are asked for at once. */
  async caughtUpWith(receipt: TxReceipt, signal: AbortSignal): Promise<void> {
    const { client, onDoubt, view } = this.parts;
    const { hash, blockNumber } = receipt;
    const events = eventsOf(client, "market", receipt);
    for (let looks = 0; ; looks++) {
      await this.reached(blockNumber, signal);
      const { length } = this.#isPartial ? events.filter(isBatchEvent) : events;
      if ((this.#told.get(hash)?.events ?? 0) >= length) return;
      if (looks === LOOKS || view.isDeep(blockNumber)) return onDoubt();
      await requireLogs(client, blockNumber, { again: true, signal }).catch(() => undefined); // only to name who lacks them
      await this.readAgain(undefined, signal);
    }
  }

  /**
   * Has all who follow the chain read it again, and resolves when the view is whole after that.
   *
   * @param fromBlock Where reading begins. Undefined, or while the past is out of reach: at the blocks that are not deep.
   */
  async readAgain(fromBlock: number | undefined, signal: AbortSignal): Promise<void> {
    const { client, polling, view } = this.parts;
    const { block } = this.#state;
    const oldest = view.resumeFrom({ block: fromBlock ?? block, hash: "0x" })?.block ?? client.deployment.block;
    const rewinds = fromBlock !== undefined && fromBlock <= block && canReadLogs(client, block - oldest);
    const before = this.#wholeAgain;
    readAgain(client, rewinds ? fromBlock : undefined);
    polling.hurry();
    do await this.#nextPage(signal);
    while (!this.#ready || (rewinds && this.#wholeAgain === before));
  }

  async #nextPage(signal: AbortSignal): Promise<void> {
    signal.throwIfAborted();
    const { promise, resolve } = Promise.withResolvers<void>();
    const end = (): void => resolve();
    this.#waiting.add(resolve);
    signal.addEventListener("abort", end, { once: true });
    await promise;
    signal.removeEventListener("abort", end);
    this.#waiting.delete(resolve);
  }

  async #run(): Promise<void> {
    const { view, log } = this.parts;
    while (!this.#stopping.signal.aborted) {
      try {
        await this.#follow(this.#from);
      } catch (error) {
        if (this.#stopping.signal.aborted) return;
        if (isInvitationRefused(error)) this.parts.onRefused?.(error);
        this.#state = { ...this.#state, error: describeError(error).message };
        log.warn({ error: describeError(error) }, "the chain cannot be read; trying again");
        await sleep(RETRY_MS, undefined, { signal: this.#stopping.signal }).catch(() => undefined);
      }
      this.#ready = false;
      this.#head = Math.max(this.#head, this.#state.block);
      this.#told.clear();
      view.clear();
    }
  }

  /** Returns when deep blocks are taken back: everything has to be read again. */
  async #follow(from: Cursor | undefined): Promise<void> {
    const { view } = this.parts;
    // Where there is no block after it, no page comes.
    if (from !== undefined && from.block >= this.#head && (await this.#cursorAt(from.block))?.hash === from.hash) {
      await this.#arrived(from, []);
    }
    for (let next = await this.#read(from); next !== undefined; next = await this.#read(next)) {
      // Blocks that were read through another filter cannot be compared or taken back one by one: they count as deep.
      view.apply([], next.block, next, next.block + 1);
    }
  }

  /** Reads through one filter. Returns where to go on with the other, or undefined when deep blocks are taken back. */
  async #read(from: Cursor | undefined): Promise<Cursor | undefined> {
    const { batchReader, client, view, log, polling } = this.parts;
    const { signal } = this.#stopping;
    let before = from;
    const onLook = (error: Error | undefined): void => {
      this.#endpoints.look();
      this.#state = { ...this.#state, error: error?.message };
    };
    this.#isPartial = batchReader.isActive;
    const names = this.#isPartial ? JOB_EVENTS : undefined;
    const pages = watchMarketEvents(client, { names, cursor: from, pause: polling.pause, onLook, signal });
    for await (const { events, cursor, rewoundTo, reorganised = false, time } of pages) {
      if (rewoundTo !== undefined) {
        // No chain that people use gets shorter.
        const isShorter = reorganised && time !== undefined && cursor.block < this.#state.block;
        if (isShorter)
          log.warn({ rewoundTo, hint: SHORTER }, "the endpoint has fewer blocks than it had; reading again");
        else if (reorganised) log.warn({ rewoundTo, hint: REWOUND }, "blocks were reorganised; reading again");
        else log.warn({ rewoundTo, hint: MISSED }, "events were missed; reading again");
        this.#rewound = { reorganised: (reorganised && !isShorter) || this.#rewound?.reorganised === true };
        this.#ready = false;
        this.#head = reorganised ? Math.min(this.#head, rewoundTo) : Math.max(this.#head, view.block);
        this.#state = { ...this.#state, block: rewoundTo };
        // Jobs that are over stay so, unless blocks were undone.
        const start = (!reorganised && before && view.resumeFrom(before)) || this.#from;
        before = await this.#cursorAt(rewoundTo);
        this.#from = start === undefined || rewoundTo > start.block ? start : before;
        if (!view.rewind(rewoundTo)) return undefined;
        for (const [hash, { block }] of this.#told) if (block > rewoundTo) this.#told.delete(hash);
      }
      view.apply(events, this.#isPartial ? view.block : cursor.block, before, cursor.told?.from);
      const all = this.#isPartial ? [...events, ...(await this.#batchEvents(cursor, rewoundTo))] : events;
      this.#count(all);
      // The counts of events in a cursor hold for its own filter only, and a restart reads without one.
      const place = { block: cursor.block, hash: cursor.hash };
      before = this.#isPartial ? place : cursor;
      await this.#arrived(before, all, time);
      if (this.#ready && batchReader.isActive !== this.#isPartial) return place;
    }
    return undefined;
  }

  /** Brings the batches up to a page, and returns their events that belong to it. */
  async #batchEvents({ block }: Cursor, rewoundTo: number | undefined): Promise<readonly MarketEvent[]> {
    const { batchReader, log } = this.parts;
    const { signal } = this.#stopping;
    const events = await throughOutage(
      () => batchReader.readTo(block, rewoundTo !== undefined, signal),
      signal,
      withoutLimit(log),
    );
    return events.filter((event) => event.log.blockNumber > (rewoundTo ?? -1));
  }

  #count(events: readonly MarketEvent[]): void {
    const { view } = this.parts;
    for (const { transactionHash, blockNumber: block } of events.map(({ log }) => log)) {
      this.#told.set(transactionHash, { block, events: (this.#told.get(transactionHash)?.events ?? 0) + 1 });
    }
    for (const [hash, { block }] of this.#told) if (view.isDeep(block)) this.#told.delete(hash);
  }

  /** The view holds everything up to here. */
  async #arrived(cursor: Cursor, events: readonly MarketEvent[], told?: number): Promise<void> {
    const { client, view, clock, onPage, onRewound } = this.parts;
    const time = told ?? (await client.provider.getBlock(cursor.block))?.timestamp;
    if (time !== undefined) {
      clock.see(time);
      this.pace.see({ block: cursor.block, time });
      this.#offset = time - steadyNow() / 1000;
    }
    this.#passed = 0;
    this.#state = {
      block: cursor.block,
      blockTime: time ?? this.#state.blockTime,
      seenAt: Date.now(),
      error: undefined,
    };
    if (cursor.block >= this.#head) {
      if (!this.#ready) this.#wholeAgain++;
      this.#ready = true;
      view.settle();
      if (this.#rewound !== undefined) onRewound(this.#rewound.reorganised);
      this.#rewound = undefined;
      onPage(cursor, events);
    }
    for (const resolve of this.#waiting) resolve();
  }

  /** A place to begin at that is on the chain now; undefined: at the deployment. That before, where a node lacks the block. */
  async #cursorAt(block: number): Promise<Cursor | undefined> {
    if (block < this.parts.client.deployment.block) return undefined;
    const hash = (await this.parts.client.provider.getBlock(block))?.hash as Hex | null | undefined;
    return hash === undefined || hash === null ? this.#from : { block, hash };
  }
}
