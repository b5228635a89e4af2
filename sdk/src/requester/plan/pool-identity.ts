import type { Client } from "../../client/client.ts";
import { earlierClients } from "../../client/earlier.ts";
import { postedJob } from "../../client/events/jobs.ts";
import { eventsNamed } from "../../client/events/logs.ts";
import { failure } from "../../errors/failure.ts";
import { networkPoolOf } from "../../extensions/client.ts";
import { hasPools } from "../../pools/contract.ts";
import { findPool, listPools, type Pool } from "../../pools/read.ts";
import { type PoolReference, splitManager } from "../../pools/reference.ts";
import { decodeExtension } from "../../protocol/extension.ts";
import { type Address, sameAddress } from "../../protocol/primitives.ts";

/**
 * The pool that a new job is meant for. Numbers restart with each market, so one that had another manager before an upgrade is
 * refused, unless it is the network's own, the reference names the manager, or the signer manages the pool or has posted to it since.
 *
 * @throws ConunError as `findPool`.
 */
export async function intendedPool(client: Client, reference: PoolReference, signal?: AbortSignal): Promise<Pool> {
  const pool = await findPool(client, { pool: reference, signal });
  const { id, manager } = pool;
  const { address } = client;
  if (address === undefined || sameAddress(address, manager) || splitManager(reference).manager !== undefined)
    return pool;
  const other = await formerManagerOf(client, pool, signal);
  if (other === undefined || (await networkPoolOf(client, signal))?.id === id) return pool;
  if (await hasPostedTo(client, address, id, signal)) return pool;
  throw failure(
    "POOL_UNKNOWN",
    `Pool ${id} was managed by ${other} before the market was upgraded, and is now a pool of ${manager}.`,
    {
      hint: `Ask your pool's manager for its new number. If you trust the new manager, name the pool as ${id}@${manager}.`,
      details: { pool: id },
    },
  );
}

/** The latest other manager that a pool's number had on an earlier market. */
export async function formerManagerOf(
  client: Client,
  { id, manager }: Pool,
  signal?: AbortSignal,
): Promise<Address | undefined> {
  const markets = (await earlierClients(client)).filter(hasPools);
  const earlier = await Promise.all(markets.map((market) => listPools(market, { from: id, limit: 1, signal })));
  return earlier.flat().findLast((one) => !sameAddress(one.manager, manager))?.manager;
}

async function hasPostedTo(client: Client, requester: Address, pool: number, signal?: AbortSignal): Promise<boolean> {
  const span = { fromBlock: client.deployment.block, signal };
  for await (const event of eventsNamed(client, "market", ["JobPosted"], [undefined, [requester]], span)) {
    const job = postedJob(client, event);
    if (job !== undefined && decodeExtension(job.spec).pool === pool) return true;
  }
  return false;
}
