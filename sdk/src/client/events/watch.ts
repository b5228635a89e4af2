import { abortable, sleep } from "../../abort.ts";
import { ConunError } from "../../errors/error.ts";
import { chainError } from "../../errors/revert.ts";
import type { ContractAt, ContractName } from "../../protocol/abi/contracts.ts";
import type { ContractEvent } from "../../protocol/events.ts";
import { TOGETHER_MS } from "../../rpc/poll.ts";
import type { Client } from "../client.ts";
import type { Cursor } from "./cursor.ts";
import { type MarketEventFilter, marketTopics } from "./get.ts";
import { EventReader, type Page } from "./reader.ts";
import { contractEvents, type Topics } from "./source.ts";

/** How to follow the chain. */
export interface WatchOptions {
  /** Where to go on; the deployment's first block if left out. */
  readonly cursor?: Cursor | undefined;
  /** Blocks that have to be on top of an event before it is told; 0. */
  readonly confirmations?: number | undefined;
  /** Resolves when it is time for the next look at the chain; after the client's `pollingMs` if left out. */
  readonly pause?: (() => Promise<void>) | undefined;
  /** Hears why a look failed, `CHAIN_UNAVAILABLE`, and undefined after one that did not. The next one follows anyway. */
  readonly onLook?: ((error: ConunError | undefined) => void) | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** What is new of a contract's events. */
export interface EventPage<C extends ContractName = "market"> extends Page<ContractEvent<C>> {}

/**
 * Follows the market's events: first the past, then each new block, and back where a reorganisation undid blocks, or
 * where events are found that a node had not told. A node that does not answer is asked again; ends by its signal, or when
 * the caller stops iterating.
 *
 * @throws the signal's reason.
 *
 * @example
 * for await (const { events, cursor } of watchMarketEvents(client, { cursor: saved, signal })) {
 *   for (const event of events) if (event.name === "JobPosted") consider(event.spec);
 *   save(cursor);
 * }
 */
export function watchMarketEvents(
  client: Client,
  parameters: MarketEventFilter & WatchOptions = {},
): AsyncGenerator<EventPage, void, undefined> {
  return watchEvents(client, "market", marketTopics(parameters), parameters);
}

/** As {@link watchMarketEvents} for any contract. */
export async function* watchEvents<C extends ContractName>(
  client: Client,
  contract: ContractAt<C>,
  topics: Topics | undefined,
  { cursor, confirmations, onLook, signal, pause = () => sleep(client.pollingMs, signal) }: WatchOptions,
): AsyncGenerator<EventPage<C>, void, undefined> {
  const reader = new EventReader(client, contractEvents(client, contract, topics), { cursor, confirmations });
  for (; ; await abortable(pause(), signal)) {
    try {
      yield* reader.read(signal, { maxAgeMs: TOGETHER_MS });
      onLook?.(undefined);
    } catch (error) {
      signal?.throwIfAborted();
      const known = chainError(error, "Following the chain");
      if (!(known instanceof ConunError) || known.code !== "CHAIN_UNAVAILABLE") throw known;
      onLook?.(known);
    }
  }
}
