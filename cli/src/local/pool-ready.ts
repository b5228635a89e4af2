import { setTimeout as sleep } from "node:timers/promises";
import { type Client, getPoolWorkers } from "@conun/sdk";

const POLL_MS = 200;
const DEADLINE_MS = 120_000;

/**
 * Waits until so many workers of a pool have run their self-tests and published their profiles. Until then, the pool refuses
 * container jobs and private ones.
 *
 * @returns How many of them run containers.
 */
export async function waitForPoolWorkers(
  client: Client,
  pool: number,
  count: number,
  signal: AbortSignal,
): Promise<number> {
  const deadline = performance.now() + DEADLINE_MS;
  for (;;) {
    const workers = await getPoolWorkers(client, { pool, signal });
    if (workers.length >= count || performance.now() > deadline)
      return workers.filter(({ profile }) => profile.containers !== undefined).length;
    await sleep(POLL_MS, undefined, { signal });
  }
}
