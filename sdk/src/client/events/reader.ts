import { sleep } from "../../abort.ts";
import { hasSoleValidator } from "../../extensions/rpc.ts";
import { forgetBlocks } from "../../rpc/newest.ts";
import { MAX_POLLS } from "../../rpc/poll.ts";
import { steadyNow } from "../../steady-time.ts";
import { type Client, LOCAL_CHAIN_ID } from "../client.ts";
import { type BlockHead, blockAt, hasLogs, lacksBlock, newestBlock, requireBlock } from "../head.ts";
import { isSparse, mayHold } from "./bloom.ts";
import { type Cursor, extended, lastStanding, type Trail } from "./cursor.ts";
import { DEEP_SECONDS, deepBlock, mayLag, SHALLOW } from "./depth.ts";
import { doubtsOf } from "./doubts.ts";
import { blockLogs, isOneRequest, type LogRange, logRanges } from "./logs.ts";
import { distrustLogs, provedLogs, requireNewLogs, sawLogs } from "./proof.ts";
import { type Difference, Recent } from "./recent.ts";
import { type EventSource, eventsIn, fitting, type Placed } from "./source.ts";

/** Where reading begins. */
export interface ReaderOptions {
  /** Where to go on. */
  readonly cursor?: Cursor | undefined;
  /** The first block that matters; the deployment's if left out. */
  readonly fromBlock?: number | undefined;
  /** Blocks that have to be on top of an event before it is told; 0. */
  readonly confirmations?: number | undefined;
}

/** Which block counts as the newest one. */
export interface LookOptions {
  /** One that the caller has just seen, and believes. */
  readonly head?: BlockHead;
  /** How old a look of somebody else may be that is used instead of another one; 0. */
  readonly maxAgeMs?: number;
}

/** What is new on the chain. */
export interface Page<E> {
  readonly events: readonly E[];
  /** Everything up to here was told. */
  readonly cursor: Cursor;
  /** Unix seconds of the cursor's block; only where that is the newest one. */
  readonly time?: number;
  /** Forget what was told of blocks above this one; what stands there follows. */
  readonly rewoundTo?: number;
  /** With `rewoundTo`: whether these blocks were undone. Otherwise a node had left events out. */
  readonly reorganised?: boolean;
}

/** Blocks after which the newest ones are read once more. */
const AGAIN_AFTER = 8;
/** Seconds of the chain after which all that are not deep are. */
const ALL_AFTER = DEEP_SECONDS / 8;

/** Seconds for which every node keeps logs. */
const KEPT_SECONDS = 3_600;

/** Why a look did not reach the newest block: the chain changed meanwhile, or a node knew fewer blocks or logs than were read. */
type Setback = "changed" | "short" | "less";

/**
 * Reads events from a cursor on, and says what was undone: the one answer to reorganisations, to nodes that lag, and to
 * nodes that lack logs. Whoever folds over its pages has what the chain says. One reading at a time.
 *
 * @example
 * const reader = new EventReader(client, contractEvents(client, "market"), { cursor: saved });
 * for await (const { events, rewoundTo } of reader.read()) {
 *   if (rewoundTo !== undefined) known = known.filter(({ log }) => log.blockNumber <= rewoundTo);
 *   known.push(...events);
 * }
 */
export class EventReader<E extends Placed> {
  readonly #client: Client;
  readonly #source: EventSource<E>;
  readonly #options: ReaderOptions;
  readonly #recent: Recent;
  #cursor: Cursor | undefined;
  #trail: Trail;
  /** The first block of which nothing was told. */
  #next: number;
  /** What the next page has to say of blocks that were told. */
  #rewound: Pick<Page<E>, "rewoundTo" | "reorganised"> | undefined;
  /** The block at which the newest ones were last read again; the chain's time when all were that are not deep. */
  #again = { block: 0, time: -Infinity };
  /** Doubts that were taken in, and whether the reading that they ask for is still to come. */
  #doubts: { readonly taken: number; readonly open: boolean };
  /** Since when the node knows fewer blocks than were read, in steady time. */
  #shortSince: number | undefined;
  /** The chain's time at the last block with many logs, whether they were for this reader or not. */
  #busyAt = -Infinity;

  constructor(client: Client, source: EventSource<E>, options: ReaderOptions = {}) {
    const { cursor, fromBlock = client.deployment.block } = options;
    this.#client = client;
    this.#source = source;
    this.#options = options;
    this.#cursor = cursor;
    this.#trail = cursor === undefined ? [] : [cursor];
    this.#next = cursor === undefined ? fromBlock : cursor.block + 1;
    this.#recent = new Recent(cursor?.told, this.#next);
    this.#doubts = { taken: doubtsOf(client).length, open: false };
  }

  /** That of the last page. */
  get cursor(): Cursor | undefined {
    return this.#cursor;
  }

  /** The first block that is still read again: what was told of those before it stays. */
  get unsureFrom(): number {
    return this.#recent.from;
  }

  /** A reader that goes on from where this one stands after a reading, and leaves it there. */
  fork(): EventReader<E> {
    const other = new EventReader(this.#client, this.#source, { ...this.#options, cursor: this.#cursor });
    other.#trail = this.#trail;
    other.#again = this.#again;
    other.#doubts = this.#doubts;
    other.#busyAt = this.#busyAt;
    return other;
  }

  /**
   * What is new, page by page, up to the newest block; no page where nothing is.
   *
   * @throws ConunError `CHAIN_UNAVAILABLE`, which names what a node lacks. Reading again goes on after the last page.
   */
  async *read(
    signal?: AbortSignal,
    { head, maxAgeMs = 0 }: LookOptions = {},
  ): AsyncGenerator<Page<E>, void, undefined> {
    const client = this.#client;
    const met = { short: 0, changed: 0, less: 0 };
    for (let age = maxAgeMs; ; age = 0) {
      const newest = head ?? (await this.#newest(age, signal));
      const isShort = head === undefined && (await this.#isBehind(newest, met.short + 1 >= MAX_POLLS));
      const setback = isShort ? "short" : yield* this.#look(newest, met.less + 1 >= MAX_POLLS, signal);
      if (setback === undefined || (setback !== "less" && head !== undefined)) return;
      if (++met[setback] > MAX_POLLS) throw lacksBlock(Math.max(this.#next - 1, newest.number));
      await sleep(setback === "short" ? client.pollingMs : client.pollingMs / MAX_POLLS, signal);
    }
  }

  async #newest(maxAgeMs: number, signal: AbortSignal | undefined): Promise<BlockHead> {
    const { confirmations = 0 } = this.#options;
    const newest = await newestBlock(this.#client, maxAgeMs, signal);
    return confirmations === 0
      ? newest
      : requireBlock(this.#client, Math.max(0, newest.number - confirmations), signal);
  }

  /** Whether a node that knows fewer blocks than were read lags. Only a development chain, or a restored lab's, gets shorter. */
  async #isBehind({ number }: BlockHead, isLast: boolean): Promise<boolean> {
    const { chainId, provider } = this.#client;
    if (number < (this.#trail.at(-1)?.block ?? 0)) {
      this.#shortSince ??= steadyNow();
      const isLong = steadyNow() > this.#shortSince + DEEP_SECONDS * 1000;
      const isBelieved =
        chainId === LOCAL_CHAIN_ID ? isLast : isLong || (isLast && (await hasSoleValidator(this.#client)));
      if (!isBelieved) return true;
      forgetBlocks(provider, number);
    }
    this.#shortSince = undefined;
    return false;
  }

  /** @param isLast Whether a node that says less than was told has done so too often for one that lags. */
  async *#look(
    head: BlockHead,
    isLast: boolean,
    signal: AbortSignal | undefined,
  ): AsyncGenerator<Page<E>, Setback | undefined, undefined> {
    const client = this.#client;
    const { queries } = this.#source;
    const last = this.#trail.at(-1);
    const onTop = head.parentHash === last?.hash;
    if (last !== undefined && !onTop && head.hash !== last.hash) await this.#findFork(head, signal);
    if (head.number < (this.#trail.at(-1)?.block ?? 0)) return "short";
    this.#takeDoubts();
    if (head.number + 1 < this.#next) {
      if (this.#cursor === undefined) return undefined;
      this.#goBack(head.number, false);
    }
    if (this.#next > head.number && this.#rewound === undefined && !this.#doubts.open) return undefined;
    if (hasLogs(head.bloom)) sawLogs(client, head.number);
    const isAll = this.#doubts.open || Math.abs(head.timestamp - this.#again.time) >= ALL_AFTER;
    if (hasLogs(head.bloom) && !isSparse(head.bloom)) this.#busyAt = head.timestamp;
    // Searching a busy chain again costs its node much, even where nothing is found.
    const isFinal = !mayLag(client) && !this.#doubts.open && head.timestamp - this.#busyAt < DEEP_SECONDS;
    if (isAll && !isFinal) await requireNewLogs(client, head, signal);
    const deep = isAll ? await deepBlock(client, head, signal) : -1;
    // Many logs are read once. A reorganisation shows in the head's hash, and a node that omits logs fails its proof.
    const isOnce = isFinal || (this.#recent.hasManyLogs && !this.#doubts.open && isOneRequest(queries));
    const isNext = onTop && this.#next === head.number;
    const isOne = !isOnce && !isAll && isNext && head.number < this.#again.block + AGAIN_AFTER;
    const reread = isAll ? this.#recent.from : Math.max(this.#recent.from, this.#next - SHALLOW);
    const oldest = isOnce ? this.#recent.unconfirmed : reread;
    let from = isOne ? head.number : Math.min(oldest, head.number);
    // Where a block has few logs all are read: its header proves that none is missing.
    const holds = mayHold(head.bloom, queries);
    const proved = holds && !isOnce && isSparse(head.bloom) ? await provedLogs(client, head, signal) : undefined;
    const newest = holds ? proved && fitting(queries, proved) : [];
    const isNew = from >= (this.#cursor?.told?.from ?? Infinity) && head.timestamp - this.#again.time < KEPT_SECONDS;
    const ranges: Iterable<LogRange> | AsyncIterable<LogRange> = !isOne
      ? logRanges(client, queries, { fromBlock: from, toBlock: head.number, isNew, signal })
      : newest === undefined
        ? blockLogs(client, queries, head, signal)
        : [{ logs: newest, toBlock: head.number }];
    for await (const { logs, toBlock } of ranges) {
      const isEnd = toBlock === head.number;
      const atEnd = logs.filter(({ blockNumber }) => blockNumber === toBlock);
      const differs = this.#recent.compare(logs, from, Math.min(toBlock, this.#next - 1));
      const told = isEnd ? (newest?.length ?? 0) : 0;
      const less = differs?.less ?? (atEnd.length < told ? { block: toBlock, told } : undefined);
      const truth = less && (isLast ? await this.#truthOf(less, signal) : "untrue");
      if (truth === "untrue") return "less";
      if (differs !== undefined) this.#goBack(differs.block - 1, differs.less !== undefined && truth === "proved");
      // A node that has a log has every block before it.
      const sure = { from, to: isFinal ? toBlock : logs.reduce((last, log) => Math.max(last, log.blockNumber), -1) };
      from = toBlock + 1;
      if (toBlock < this.#next && !isEnd) {
        this.#recent.confirm(sure.from, sure.to);
        continue;
      }
      const hash = isEnd ? head.hash : (await blockAt(client, toBlock, signal))?.hash;
      // Logs and hash come from two requests.
      if (hash === undefined || atEnd.some(({ blockHash }) => blockHash !== hash)) return "changed";
      const fresh = logs.filter(({ blockNumber }) => blockNumber >= this.#next);
      for (const { blockNumber } of fresh.slice(-1)) sawLogs(client, blockNumber);
      this.#recent.confirm(sure.from, sure.to);
      this.#recent.add(fresh, Math.min(deep, toBlock));
      const cursor = { block: toBlock, hash, told: this.#recent.told };
      const page = { events: eventsIn(this.#source, fresh), cursor, ...this.#rewound };
      this.#cursor = cursor;
      this.#trail = extended(this.#trail, cursor);
      this.#next = toBlock + 1;
      this.#rewound = undefined;
      if (isEnd && !isOne) this.#again = { block: toBlock, time: isAll ? head.timestamp : this.#again.time };
      if (isEnd) this.#doubts = { ...this.#doubts, open: false };
      yield isEnd ? { ...page, time: head.timestamp } : page;
    }
    return undefined;
  }

  /**
   * Whether a block really has fewer logs than were told: these were of another chain then. Else the node is to blame, and
   * where neither header nor receipts tell, it has to be believed.
   */
  async #truthOf(
    { block, told }: NonNullable<Difference["less"]>,
    signal: AbortSignal | undefined,
  ): Promise<"proved" | "believed" | "untrue"> {
    const client = this.#client;
    const doubts = doubtsOf(client).length;
    const header = await requireBlock(client, block, signal);
    const { queries } = this.#source;
    const proved = mayHold(header.bloom, queries) ? await provedLogs(client, header, signal) : [];
    if (doubtsOf(client).length !== doubts) return "untrue";
    const all = proved ?? (await (await import("./receipts.ts")).receiptLogs(client, header).catch(() => undefined));
    if (all === undefined) return "believed";
    if (fitting(queries, all).length < told) return "proved";
    distrustLogs(client, `left out logs of block ${block}`, { hash: header.hash, logs: all.length });
    return "untrue";
  }

  /** Goes back to the last place that is still on the chain; where none is known, to where nothing can have changed. */
  async #findFork(head: BlockHead, signal: AbortSignal | undefined): Promise<void> {
    const client = this.#client;
    const standing = await lastStanding(client, this.#trail, head.number, signal);
    if (standing === this.#trail.at(-1)?.block) return;
    const { fromBlock } = this.#options;
    const blind = async (): Promise<number> => {
      const oldest = await requireBlock(client, Math.min(this.#trail[0]?.block ?? 0, head.number), signal);
      return Math.min(oldest.number - 2 * SHALLOW, this.#recent.from - 1, await deepBlock(client, oldest, signal));
    };
    this.#goBack(standing ?? (fromBlock === undefined ? await blind() : Math.min(fromBlock, head.number) - 1), true);
  }

  #takeDoubts(): void {
    const doubts = doubtsOf(this.#client);
    if (doubts.length === this.#doubts.taken) return;
    const from = Math.min(...doubts.slice(this.#doubts.taken));
    if (from < this.#next) this.#goBack(from - 1, false);
    this.#doubts = { taken: doubts.length, open: true };
  }

  #goBack(block: number, reorganised: boolean): void {
    const to = Math.max(block, this.#client.deployment.block - 1);
    const rewoundTo = Math.min(to, this.#rewound?.rewoundTo ?? to);
    this.#rewound = { rewoundTo, reorganised: reorganised || this.#rewound?.reorganised === true };
    this.#next = Math.min(this.#next, to + 1);
    this.#recent.undo(to);
    this.#trail = this.#trail.filter((place) => place.block <= to);
  }
}
