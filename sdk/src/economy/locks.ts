import type { Client } from "../client/client.ts";
import { type ReadOptions, readContract } from "../client/read.ts";
import { type WriteOptions, writeContract } from "../client/write.ts";
import type { Address } from "../protocol/primitives.ts";
import type { Vault } from "./vesting.ts";

/** CON that was locked on the chain whose token a network took over, with the dates that it had there. */
export type Lock = Omit<Vault, "name" | "address" | "beneficiary">;

/**
 * What is locked for an account, on a network that took over a token.
 * @throws ConunError `DEPLOYMENT_UNKNOWN` on any other.
 */
export async function getLocks(
  client: Client,
  { holder, ...options }: ReadOptions & { readonly holder: Address },
): Promise<readonly Lock[]> {
  const { locks, due } = await readContract(client, "takeover", "locksOf", { holder }, options);
  return locks.map(({ total, released, start, duration, steps }, index) => {
    const first = steps === 0n ? start : start + duration / steps;
    const times = { start: Number(start), end: Number(start + duration), first: Number(first), steps: Number(steps) };
    return { total, released, releasable: due[index] ?? 0n, ...times };
  });
}

/** Sends an account what of its locks is due; anyone may call. @returns The wei. */
export async function releaseLocks(
  client: Client,
  { holder, ...options }: WriteOptions & { readonly holder: Address },
): Promise<bigint> {
  const { events } = await writeContract(client, "takeover", "release", { holder }, options);
  return events.find((event) => event.name === "Released")?.amount ?? 0n;
}
