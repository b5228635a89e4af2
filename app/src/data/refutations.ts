import type { Address, Client } from "@conun/sdk";
import type { Leaving } from "../core/holdings.ts";
import { either, graph } from "./graph.ts";
import { registryLog } from "./registry-log.ts";

/** Rewards that are looked at on the chain, the newest. */
const MOST = 200;

/** Rewards for objections that rest for somebody, wherever these were made. The amounts are those of the chain. */
export async function readRefutations(
  client: Client,
  owner: Address,
  signal: AbortSignal,
): Promise<readonly Leaving[]> {
  const numbers = await either(
    () => numbersOfGraph(owner.toLowerCase(), signal),
    () => numbersOfLog(client, owner.toLowerCase(), signal),
  );
  const found = await Promise.all(numbers.map((id) => restingFor(client, owner, id, signal)));
  return found.filter((one) => one !== undefined);
}

/** What rests under a number, if that is somebody's as things stand. */
export async function restingFor(
  client: Client,
  owner: Address,
  id: bigint,
  signal?: AbortSignal,
): Promise<Leaving | undefined> {
  const { fromUnits, readContract, sameAddress } = await import("@conun/sdk");
  const resting = await readContract(client, "registry", "quarantined", { quarantineId: id }, { signal });
  if (resting.releaseAt === 0 || !sameAddress(resting.beneficiary, owner)) return undefined;
  return { id, amount: fromUnits(resting.reward), readyAt: resting.releaseAt };
}

async function numbersOfGraph(owner: string, signal: AbortSignal): Promise<readonly bigint[]> {
  const { rewards } = await graph<{ readonly rewards: readonly { readonly id: string }[] }>(
    `($owner: Bytes!) {
      rewards(where: { beneficiary: $owner, paidAt: null }, first: ${MOST}, orderBy: time, orderDirection: desc) { id }
    }`,
    { owner },
    signal,
  );
  // An id is the number, the lowest byte first.
  return rewards.map(({ id }) => BigInt(`0x${id.slice(2).match(/../g)?.reverse().join("")}`));
}

async function numbersOfLog(client: Client, owner: string, signal: AbortSignal): Promise<readonly bigint[]> {
  const own = new Set<bigint>();
  for (const event of await registryLog(client, { names: ["RewardAssigned", "RewardPaid"] }, signal)) {
    if (event.name === "RewardAssigned" && event.beneficiary.toLowerCase() === owner) own.add(event.quarantineId);
    else if ("quarantineId" in event) own.delete(event.quarantineId);
  }
  return [...own].slice(-MOST);
}
