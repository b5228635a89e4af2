import { firstBlockSince } from "../../history/first-block.ts";
import type { EventName, RegistryEvent } from "../../protocol/events.ts";
import type { Address, AllotmentId, Hex, JobId } from "../../protocol/primitives.ts";
import type { Client } from "../client.ts";
import { newestBlock } from "../head.ts";
import { anyOf, topicsOf } from "./decode.ts";
import { type EventRange, eventRanges } from "./logs.ts";
import { contractEvents, type EventSource, type Topics } from "./source.ts";

/** Blocks to read. */
export interface EventSpan {
  /** The deployment's first block if left out. */
  readonly fromBlock?: number | undefined;
  /** Unix seconds: the first block is then the first one at or after this time. */
  readonly since?: number | undefined;
  /** The newest block if left out. */
  readonly toBlock?: number | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** Which events of the market. */
export interface MarketEventFilter {
  readonly jobId?: JobId | undefined;
  /** All if left out. */
  readonly names?: readonly EventName<"market">[] | undefined;
  /** Only events about work of these: owners, by whom claims and payments are found, and allotments, by which all else is. */
  readonly workers?: readonly (Address | AllotmentId)[] | undefined;
}

/**
 * Past events of the market in order, range after range.
 *
 * @example
 * for await (const { events } of getMarketEvents(client, { jobId })) for (const event of events) show(event.name);
 */
export async function* getMarketEvents(
  client: Client,
  parameters: MarketEventFilter & EventSpan = {},
): AsyncGenerator<EventRange<"market">, void, undefined> {
  const { toBlock, signal } = parameters;
  const fromBlock = await firstOf(client, parameters);
  yield* eventRanges(client, "market", { topics: marketTopics(parameters), fromBlock, toBlock, signal });
}

/** Which events of the registry. */
export interface RegistryEventFilter {
  /** All if left out. */
  readonly names?: readonly EventName<"registry">[] | undefined;
  /** Only events whose first indexed field is this owner: `Staked`, `UnbondingStarted`, `OperatorAuthorised`... */
  readonly owner?: Address | undefined;
}

/** Past events of the registry in order, range after range. */
export async function* getRegistryEvents(
  client: Client,
  parameters: RegistryEventFilter & EventSpan = {},
): AsyncGenerator<EventRange<"registry">, void, undefined> {
  const { toBlock, signal } = parameters;
  const fromBlock = await firstOf(client, parameters);
  yield* eventRanges(client, "registry", { topics: registryTopics(parameters), fromBlock, toBlock, signal });
}

/** Events of the registry, for an `EventReader`. */
export function registryEvents(client: Client, filter: RegistryEventFilter = {}): EventSource<RegistryEvent> {
  return contractEvents(client, "registry", registryTopics(filter));
}

function registryTopics({ names, owner }: RegistryEventFilter): Topics {
  return [names && topicsOf("registry", names), owner && anyOf([owner])];
}

async function firstOf(client: Client, { fromBlock, since, signal }: EventSpan): Promise<number> {
  if (since === undefined) return fromBlock ?? client.deployment.block;
  return firstBlockSince(client, since, await newestBlock(client, 0, signal), signal);
}

/** Topics of a filter: the event's, then job, batch and worker, the indexed fields of events about work. */
export function marketTopics({ names, jobId, workers }: MarketEventFilter): (readonly Hex[] | undefined)[] {
  const job = jobId === undefined ? undefined : [jobId];
  const topics = [names && topicsOf("market", names), job];
  return workers === undefined ? topics : [...topics, undefined, anyOf(workers)];
}
