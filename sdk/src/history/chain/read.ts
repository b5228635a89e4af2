import type { Client } from "../../client/client.ts";
import { EventReader } from "../../client/events/reader.ts";
import type { EventSource, Placed } from "../../client/events/source.ts";
import { type BlockHead, newestBlock, requireBlock } from "../../client/head.ts";
import type { Hex } from "../../protocol/primitives.ts";
import type { Place } from "../blocks.ts";

/** How far the chain was read for a question, and what came of it. */
export interface HistoryCursor {
  /** The question: for any other one the cursor is of no use, and not used. */
  readonly question: string;
  readonly block: number;
  /** Where this is not the block's hash any more, the chain is read anew. */
  readonly hash: Hex;
  readonly state: unknown;
}

/** What is gathered from events. */
export interface Gathering<S, E extends Placed> {
  /** Names contract, filter and all else that the state depends on. */
  readonly question: string;
  /** The first block that matters; the deployment's if left out. */
  readonly first?: (head: Place) => Promise<number>;
  /** What there is before that block: plain data. */
  readonly start: (first: number) => S | Promise<S>;
  /** The events that matter to a state. Where these lead to a state that wants more, all is read once more. */
  readonly wanted: (state: S) => EventSource<E>;
  /** The state after more events. It does not change the one before. */
  readonly add: (state: S, events: readonly E[]) => S | Promise<S>;
}

/** Something that was read from the chain. */
export interface Read<T> {
  readonly value: T;
  readonly place: Place;
  readonly cursor: HistoryCursor | undefined;
}

/**
 * Gathers events up to the newest block, from where a cursor stands.
 *
 * The cursor that it gives is at a block that is not undone any more.
 *
 * @throws ConunError `CHAIN_UNAVAILABLE`.
 */
export async function gather<S, E extends Placed>(
  client: Client,
  gathering: Gathering<S, E>,
  { cursor: given, signal }: { readonly cursor?: HistoryCursor | undefined; readonly signal?: AbortSignal | undefined },
): Promise<Read<S>> {
  const { question, wanted } = gathering;
  for (let cursor = given?.question === question ? given : undefined; ; cursor = undefined) {
    const head = await newestBlock(client, 0, signal);
    const first = (await gathering.first?.(head)) ?? client.deployment.block;
    const from = cursor !== undefined && cursor.block + 1 >= first ? cursor : undefined;
    const start = from === undefined ? await gathering.start(first) : (from.state as S);
    for (let source = wanted(start); ;) {
      const read = await fold(client, gathering, { source, start, from, first, head, signal });
      if (read === undefined) break;
      const more = wanted(read.value);
      if (JSON.stringify(more.queries) === JSON.stringify(source.queries)) return read;
      source = more;
    }
  }
}

interface Folding<S, E extends Placed> {
  readonly source: EventSource<E>;
  readonly start: S;
  readonly from: HistoryCursor | undefined;
  readonly first: number;
  readonly head: BlockHead;
  readonly signal: AbortSignal | undefined;
}

/** One reading up to a block; undefined if the reader takes back what was added up already, or that block is gone. */
async function fold<S, E extends Placed>(
  client: Client,
  { question, add }: Gathering<S, E>,
  { source, start, from, first, head, signal }: Folding<S, E>,
): Promise<Read<S> | undefined> {
  if (first > head.number) return { value: start, place: head, cursor: undefined };
  const reader = new EventReader(client, source, {
    cursor: from && { block: from.block, hash: from.hash },
    fromBlock: first,
  });
  const begin = from?.block ?? first - 1;
  let [state, block] = [start, begin];
  let unsure: readonly E[] = [];
  for await (const { events, rewoundTo = Infinity } of reader.read(signal, { head })) {
    if (rewoundTo < block) return undefined;
    const all = [...unsure.filter(({ log }) => log.blockNumber <= rewoundTo), ...events];
    block = Math.max(block, reader.unsureFrom - 1);
    state = await add(
      state,
      all.filter(({ log }) => log.blockNumber <= block),
    );
    unsure = all.filter(({ log }) => log.blockNumber > block);
  }
  if (reader.cursor?.hash !== head.hash) return undefined;
  const cursor =
    block === begin ? from : { question, block, hash: (await requireBlock(client, block, signal)).hash, state };
  return { value: await add(state, unsure), place: head, cursor };
}
