/** Logs of given blocks, in as many requests as a node needs. */
import { abortable } from "../../abort.ts";
import { chainError, silenceOf } from "../../errors/revert.ts";
import { type ContractAt, type ContractName, kindOf } from "../../protocol/abi/contracts.ts";
import type { ContractEvent, EventName } from "../../protocol/events.ts";
import type { Hex } from "../../protocol/primitives.ts";
import type { Client } from "../client.ts";
import type { BlockHead } from "../head.ts";
import { anyOf, topicsOf } from "./decode.ts";
import { SHALLOW } from "./depth.ts";
import { requireLogs } from "./proof.ts";
import { type ChainLog, contractEvents, eventsIn, type LogQuery, type Topics } from "./source.ts";
import { spansToSkip } from "./statement-spans.ts";

/** Which blocks. */
export interface LogSpan {
  readonly fromBlock: number;
  /** The newest block if left out. */
  readonly toBlock?: number | undefined;
  /** Whether they are among the newest ones, which no node has deleted. */
  readonly isNew?: boolean;
  readonly signal?: AbortSignal | undefined;
}

/** Events of a range of blocks, in order. */
export interface EventRange<C extends ContractName> {
  readonly events: readonly ContractEvent<C>[];
  /** Last block of the range. */
  readonly toBlock: number;
}

/** Logs of a range of blocks as they came. */
export interface LogRange {
  readonly logs: readonly ChainLog[];
  /** Last block of the range. */
  readonly toBlock: number;
}

/** Ranges that were answered before a larger one is tried again. */
const CALM = 16;
/** Addresses in one request: PublicNode takes no more. */
const ADDRESSES = 10;
/** Blocks that are read one by one where no address tells logs, at most. */
const BY_RECEIPTS = 10_000;

/**
 * Logs range after range. A range that is more than the node gives at once is halved, and slowly grows again up to the
 * client's `maxLogRange`. One that got no answer is halved too, as long as the node answers at all: it took too long, or was
 * too much to send. Whoever has not got a block yet, or not any more, is not believed.
 *
 * @throws ConunError if the node refuses even a single block, or `CHAIN_UNAVAILABLE`.
 */
export async function* logRanges(
  client: Client,
  queries: readonly LogQuery[],
  { fromBlock, toBlock, isNew = false, signal }: LogSpan,
): AsyncGenerator<LogRange, void, undefined> {
  const last = toBlock ?? (await abortable(client.provider.getBlockNumber(), signal));
  if (!isNew && fromBlock < last - SHALLOW) await requireLogs(client, fromBlock, { signal });
  let size = client.maxLogRange;
  let calm = 0;
  // A reader compares the newest blocks with what it has seen of them.
  const skipped = isNew ? [] : spansToSkip(client, queries);
  const deep = last - SHALLOW;
  for (let from = fromBlock; from <= last;) {
    const [first, end] = skipped.find((span) => from <= Math.min(span[1], deep) && span[0] <= deep) ?? [last + 1, last];
    if (first <= from) {
      from = Math.min(end, deep) + 1;
      continue;
    }
    const to = Math.min(first - 1, from + size - 1);
    let logs: readonly ChainLog[];
    try {
      logs = await ask(client, queries, { fromBlock: from, toBlock: to }, signal);
    } catch (error) {
      signal?.throwIfAborted();
      const known = chainError(error, `Reading logs of blocks ${from} to ${to}`);
      const silence = silenceOf(known);
      if (silence === "logless" && last - from < BY_RECEIPTS) {
        logs = await (await import("./receipts.ts")).logsFromReceipts(client, queries, from, to, signal);
      } else {
        const isTooMuch = silence === undefined || silence === "tooMuch";
        const isSmaller = isTooMuch || (silence === "unanswered" && (await answers(client, signal)));
        if (to === from || !isSmaller) throw known;
        size = Math.floor((to - from + 1) / 2);
        calm = 0;
        continue;
      }
    }
    yield { logs, toBlock: to };
    from = to + 1;
    if (++calm % CALM === 0) size = Math.min(client.maxLogRange, size * 2);
  }
}

/** Logs of one block. A node that has not got it says so, mostly. Throws as {@link logRanges}. */
export async function* blockLogs(
  client: Client,
  queries: readonly LogQuery[],
  { hash, number }: BlockHead,
  signal?: AbortSignal,
): AsyncGenerator<LogRange, void, undefined> {
  const logs = await ask(client, queries, { blockHash: hash }, signal).catch((error) => {
    signal?.throwIfAborted();
    // Some services know no logs by a block's hash, and none those of a block that was just undone.
    if (![undefined, "logless", "behind"].includes(silenceOf(error)))
      throw chainError(error, `Reading logs of block ${number}`);
  });
  if (logs !== undefined) yield { logs, toBlock: number };
  else yield* logRanges(client, queries, { fromBlock: number, toBlock: number, signal });
}

/** Whether one request, and therefore one node, answers all of these queries. */
export const isOneRequest = (queries: readonly LogQuery[]): boolean =>
  queries.length === 1 && queries.every(({ addresses }) => addresses.length <= ADDRESSES);

async function ask(
  { provider }: Client,
  queries: readonly LogQuery[],
  blocks: { readonly fromBlock: number; readonly toBlock: number } | { readonly blockHash: Hex },
  signal: AbortSignal | undefined,
): Promise<ChainLog[]> {
  const requests = queries.flatMap(({ addresses, topics }) =>
    Array.from({ length: Math.ceil(addresses.length / ADDRESSES) }, (_, i) => {
      const address = addresses.slice(i * ADDRESSES, (i + 1) * ADDRESSES);
      return provider.getLogs({ address, topics: topicsFor(topics), ...blocks });
    }),
  );
  return (await abortable(Promise.all(requests), signal)).flat();
}

/**
 * Topics as nodes take them. Most nodes give only logs that have at least as many topics as the filter names: so its last
 * one is one that asks for something.
 */
function topicsFor(topics: Topics = []): (string[] | null)[] {
  const asked = topics.map((values) => (values === undefined || values.length === 0 ? null : [...values]));
  return asked.slice(0, asked.findLastIndex((values) => values !== null) + 1);
}

/** Whether the logs of so many blocks can be had now: an address is believed, or they are few enough for receipts. */
export function canReadLogs({ rpc }: Client, blocks: number): boolean {
  return blocks < BY_RECEIPTS || (rpc?.health().some(({ lacksLogs }) => lacksLogs === undefined) ?? true);
}

/** Whether the node answers a question that is no work. */
async function answers(client: Client, signal: AbortSignal | undefined): Promise<boolean> {
  const block = await abortable(client.provider.getBlockNumber(), signal).catch(() => undefined);
  signal?.throwIfAborted();
  return block !== undefined;
}

/** Events of one contract, range after range. Throws as {@link logRanges}. */
export async function* eventRanges<C extends ContractName>(
  client: Client,
  contract: ContractAt<C>,
  { topics, ...span }: LogSpan & { readonly topics?: Topics | undefined },
): AsyncGenerator<EventRange<C>, void, undefined> {
  const source = contractEvents(client, contract, topics);
  for await (const { logs, toBlock } of logRanges(client, source.queries, span)) {
    yield { events: eventsIn(source, logs), toBlock };
  }
}

/**
 * Events of one contract by their names, one after the other. Throws as {@link logRanges}.
 *
 * @param fields Values that their indexed fields may have, in order; undefined: any. Where these are very many all events
 * come, and the caller has to look at each.
 */
export async function* eventsNamed<C extends ContractName, const N extends EventName<C>>(
  client: Client,
  contract: ContractAt<C>,
  names: readonly N[],
  fields: readonly (Iterable<Hex | number | bigint> | undefined)[],
  span: LogSpan,
): AsyncGenerator<ContractEvent<C, N>, void, undefined> {
  const topics = [topicsOf(kindOf(contract), names), ...fields.map((values) => values && anyOf(values))];
  const isNamed = (event: ContractEvent<C>): event is ContractEvent<C, N> =>
    (names as readonly string[]).includes(event.name);
  for await (const { events } of eventRanges(client, contract, { ...span, topics })) yield* events.filter(isNamed);
}
