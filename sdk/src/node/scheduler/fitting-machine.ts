import type { Client } from "../../client/client.ts";
import { hasCode } from "../../errors/has-code.ts";
import { getNetworkPool } from "../../pools/network-pool.ts";
import { requireAbleWorker } from "../../requester/plan/pool-workers.ts";
import { termsOf, type Work } from "./task-terms.ts";

/** @throws ConunError `POOL_UNFIT` if no machine of the lab could run such a task, even one that is off now. */
export async function requireFittingMachine(client: Client, work: Work): Promise<void> {
  const { traits } = work.program;
  const { signal } = work.options;
  if (traits.isDeterministic && work.options.private !== true) return;
  try {
    const pool = await getNetworkPool(client, signal);
    if (pool === undefined) return;
    await requireAbleWorker(client, { pool: pool.id, traits, memoryBytes: termsOf(work).memoryBytes, signal }, true);
  } catch (error) {
    // The profiles are on chain. A scheduled job can run while the chain is unavailable, so other errors are ignored.
    if (hasCode(error, "POOL_UNFIT")) throw error;
  }
}
