import { type Address, getPoolMembers, getPoolWorkers, hasPools, listPools } from "@conun/sdk";
import type { Pool, PoolWorker } from "@conun/sdk/internal";
import { chainClient } from "./client.ts";

/** Pools that one page lists. */
export const POOLS_PER_PAGE = 100;

/** One page of pools, starting with a number; null if the market has no pools. */
export async function readPools(from: number, signal: AbortSignal): Promise<readonly Pool[] | null> {
  const client = await chainClient();
  return hasPools(client) ? listPools(client, { from, limit: POOLS_PER_PAGE, signal }) : null;
}

export interface PoolDetails extends Pool {
  readonly members: readonly Address[];
  readonly workers: readonly PoolWorker[];
}

/** A pool with its members and their workers; null if there is none with this number. */
export async function readPool(id: number, signal: AbortSignal): Promise<PoolDetails | null> {
  const client = await chainClient();
  const [pool] = hasPools(client) ? await listPools(client, { from: id, limit: 1, signal }) : [];
  if (pool === undefined) return null;
  const asked = { pool: id, signal };
  const [members, workers] = await Promise.all([getPoolMembers(client, asked), getPoolWorkers(client, asked)]);
  return { ...pool, members, workers };
}

/** The pool number in a link; undefined if the text is none. */
export const poolNumber = (text: string | null | undefined): number | undefined =>
  /^[1-9]\d{0,8}$/.test(text ?? "") ? Number(text) : undefined;
