/** The sizes of a pool's machines, to which the Snakemake plugin reduces a rule's threads. */
import { type Client, findPool, getPoolWorkers } from "@conun/sdk";
import { getNetworkPool } from "@conun/sdk/internal/pools";
import type { MachineSize } from "./protocol.ts";

/** @param name Of the pool; by default the network's. */
export const poolOf = (client: Client, name: string | number | undefined, signal: AbortSignal) =>
  name === undefined ? getNetworkPool(client, signal) : findPool(client, { pool: name, signal });

export async function machineSizes(
  client: Client,
  poolName: string | undefined,
  signal: AbortSignal,
): Promise<MachineSize[]> {
  const pool = await poolOf(client, poolName, signal);
  const workers = pool === undefined ? [] : await getPoolWorkers(client, { pool: pool.id, signal });
  return workers
    .flatMap(({ profile }) => profile.containers ?? [])
    .map(({ threads, memory, gpus }) => ({ threads, memory, gpus: gpus.length }));
}
