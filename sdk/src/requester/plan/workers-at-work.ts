import { abortable } from "../../abort.ts";
import type { Client } from "../../client/client.ts";
import { eventsNamed } from "../../client/events/logs.ts";
import { requireBlock } from "../../client/head.ts";
import { ConunError } from "../../errors/error.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { StakeReader } from "../track/stakes.ts";

/** Newest blocks in which a worker has claimed a batch to count. */
const RECENT_BLOCKS = 300;

/**
 * How many workers have claimed batches of late, rounded down to a power of two: two plans of the same job a moment apart
 * should be the same. Undefined if none has, or the node does not tell.
 */
export async function workersAtWork(client: Client, signal: AbortSignal | undefined): Promise<number | undefined> {
  const operators = new Set<string>();
  try {
    const toBlock = await abortable(client.provider.getBlockNumber(), signal);
    const span = {
      fromBlock: Math.max(client.deployment.block, toBlock - RECENT_BLOCKS),
      toBlock,
      isNew: true,
      signal,
    };
    for await (const { operator } of eventsNamed(client, "market", ["BatchClaimed"], [], span)) operators.add(operator);
  } catch (error) {
    signal?.throwIfAborted();
    if (!(error instanceof ConunError)) throw error;
  }
  return operators.size === 0 ? undefined : 2 ** Math.floor(Math.log2(operators.size));
}

/** How many owners have stake that covers a job's bond, whether or not they are online. Undefined if the node does not tell. */
export async function stakedOwners(
  client: Client,
  spec: Pick<JobSpec, "resolver" | "bond">,
  signal: AbortSignal | undefined,
): Promise<number | undefined> {
  try {
    const head = await requireBlock(client, await abortable(client.provider.getBlockNumber(), signal), signal);
    const { allocations } = await new StakeReader(client, spec).read(head, signal);
    return new Set(allocations.map(({ owner }) => owner)).size;
  } catch (error) {
    signal?.throwIfAborted();
    if (!(error instanceof ConunError)) throw error;
    return undefined;
  }
}
