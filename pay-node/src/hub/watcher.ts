import { X402_ADDRESSES } from "@conun/contracts";
import { type Client, chainError, type Hex, logRanges } from "@conun/sdk";
import { abortable, sleep } from "@conun/sdk/internal";
import { channelsContract, type Heights, heightsOf, readChannels, readLines, venueOf } from "@conun/sdk/internal/pay";
import type { Journal } from "./journal.ts";
import type { PurseRow, TillRow } from "./rows.ts";
import type { Settings } from "./settings.ts";

export type Row = PurseRow | TillRow;

/** Rows of one request. Decoding more at once would keep payments waiting. */
const AT_ONCE = 50;
/** Milliseconds after which the next rows in turn are read although no log has named them: nodes leave logs out. */
const TURN_MS = 5_000;
/** Beyond so many blocks or seconds since the last look, all is read. */
const GAP = { blocks: 1_000, seconds: 3_600 };
/** Looks that find fewer blocks than there were, before that is believed. */
const LOOKS = 10;
const CHANNEL_EVENTS = ["Deposited", "WithdrawInitiated", "WithdrawFinalized"];

export const isPurse = (row: Row): row is PurseRow => "channel" in row;

const isUnsettled = (row: Row): boolean =>
  isPurse(row) ? row.seen?.safeBalance !== row.seen?.balance : row.seen?.safeCovered !== row.seen?.covered;

/** Keeps beside each row what the chain says of it. Logs only tell where to look: all that counts is read as state. */
export class Watcher {
  /** Of the last look. */
  at: Heights | undefined;
  readonly #client: Client;
  readonly #journal: Journal;
  readonly #settings: Settings;
  readonly #signal: AbortSignal;
  #looking: Promise<unknown> = Promise.resolve();
  #sentIn = 0;
  #turn = { next: 0, at: performance.now() };

  constructor(client: Client, journal: Journal, settings: Settings, signal: AbortSignal) {
    this.#client = client;
    this.#journal = journal;
    this.#settings = settings;
    this.#signal = signal;
  }

  all(): Row[] {
    return [...this.#journal.purses.values(), ...this.#journal.tills.values()];
  }

  /** Takes in that the hub has a transaction in this block. */
  expect(block: number): void {
    this.#sentIn = block;
  }

  /** Reads these rows, and all that may have changed. One look after the other, so that none writes over a newer one. */
  look(rows: readonly Row[] = []): Promise<Heights> {
    const looked = this.#looking.then(() => this.#look(rows));
    this.#looking = looked.catch(() => undefined);
    return looked;
  }

  async #look(asked: readonly Row[]): Promise<Heights> {
    const [client, signal] = [this.#client, this.#signal];
    const at = await this.#heights();
    const rows = [...new Set([...asked, ...this.#inTurn(), ...(await this.#changed(at))])];
    const seenAt = Math.min(this.#settings.now() / 1000, at.head.timestamp);
    const read = async <R extends Row>(some: R[], views: (ids: Hex[]) => Promise<NonNullable<R["seen"]>[]>) => {
      for (let from = 0; from < some.length; from += AT_ONCE) {
        const part = some.slice(from, from + AT_ONCE);
        const found = await views(part.map(({ id }) => id));
        for (const [i, row] of part.entries()) Object.assign(row, { seen: found[i], seenAt });
      }
    };
    const tills = rows.filter((row): row is TillRow => !isPurse(row));
    await read(rows.filter(isPurse), (ids) => readChannels(client, ids, at, signal));
    await read(tills, (ids) => readLines(client, ids, at, signal));
    this.at = at;
    return at;
  }

  /** A chain that seems shorter than it was is mostly a node that lags, by whose state cover would be sent twice. */
  async #heights(): Promise<Heights> {
    const least = Math.max(this.at?.head.number ?? 0, this.#sentIn);
    this.#sentIn = 0;
    for (let asked = 1; ; asked++) {
      const at = await heightsOf(this.#client, this.#settings.confirmations, this.#signal);
      if (at.head.number >= least || asked === LOOKS) return at;
      await sleep(this.#client.pollingMs, this.#signal);
    }
  }

  #inTurn(): Row[] {
    if (performance.now() - this.#turn.at < TURN_MS) return [];
    const all = this.all();
    const from = this.#turn.next < all.length ? this.#turn.next : 0;
    this.#turn = { next: from + AT_ONCE, at: performance.now() };
    return all.slice(from, from + AT_ONCE);
  }

  async #changed({ head }: Heights): Promise<Row[]> {
    const last = this.at?.head;
    if (last?.hash === head.hash) return [];
    if (last === undefined || head.number <= last.number) return this.all();
    if (head.number - last.number > GAP.blocks || head.timestamp - last.timestamp > GAP.seconds) return this.all();
    const before = head.number === last.number + 1 ? head.parentHash : await this.#hashOf(last.number);
    if (before !== last.hash) return this.all();
    // Where a node tells no logs, the turns find it.
    const named = await this.#named(last.number + 1, head.number).catch(() => new Set<string>());
    return this.all().filter((row) => row.seen === undefined || isUnsettled(row) || named.has(row.id));
  }

  async #hashOf(block: number): Promise<string | null | undefined> {
    const asked = this.#client.provider.getBlock(block).catch((error: unknown) => {
      throw chainError(error, `Reading block ${block}`);
    });
    return (await abortable(asked, this.#signal))?.hash;
  }

  /** Ids of channels and lines of which these blocks have logs. */
  async #named(fromBlock: number, toBlock: number): Promise<Set<string>> {
    const { codec } = channelsContract(this.#client);
    const topics = [CHANNEL_EVENTS.map((name) => codec.getEvent(name)?.topicHash as Hex)];
    const queries = [{ addresses: [X402_ADDRESSES.channels], topics }, { addresses: [venueOf(this.#client).lines] }];
    const span = { fromBlock, toBlock, isNew: true, signal: this.#signal };
    const named = new Set<string>();
    for await (const { logs } of logRanges(this.#client, queries, span)) {
      for (const log of logs) named.add(log.topics[1] ?? "");
    }
    return named;
  }
}
