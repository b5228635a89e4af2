// Stake stays in the registry when a network upgrades, but its allocations name a market or a resolver.

import {
  type Address,
  type AllotmentId,
  type Client,
  getAccount,
  getAllotment,
  getAllotmentOf,
  getMarketCap,
  getRegistryEvents,
  revoke,
  sameAddress,
  setAllotment,
} from "@conun/sdk";
import { employ, raiseCap } from "@conun/sdk/internal/pools";
import type { Signer } from "ethers";

/** An operator's stake for one kind of job, on its way to the current market. */
export interface StakeMove {
  readonly name: "votes" | "proofs";
  /** The current market or resolver. */
  readonly address: Address;
  /** What the owner last allocated in the earlier market. */
  readonly units: bigint;
  /** What is allocated in the current one already. */
  readonly held: bigint;
  /** The allocation in the earlier market, unless it is revoked. */
  readonly old: AllotmentId | undefined;
}

const SCOPES = [
  ["votes", "market"],
  ["proofs", "disputeGame"],
] as const;

async function unitsIn(client: Client, operator: Address, market: Address, signal: AbortSignal) {
  const allotmentId = await getAllotmentOf(client, { operator, market, signal });
  return { allotmentId, units: allotmentId === 0 ? 0n : (await getAllotment(client, { allotmentId, signal })).units };
}

/** What remains to be moved for an operator of the client's account. It follows from the chain, so a move can be resumed. */
export async function planStakeMove(client: Client, operator: Address, signal: AbortSignal): Promise<StakeMove[]> {
  const { deployment } = client;
  const owner = client.address as Address;
  const allocations = new Map<AllotmentId, { readonly scope: Address; units: bigint }>();
  const names = ["OperatorAuthorised", "AllotmentChanged"] as const;
  for await (const { events } of getRegistryEvents(client, { names, fromBlock: deployment.block, signal })) {
    for (const event of events) {
      if (event.name !== "OperatorAuthorised" && event.name !== "AllotmentChanged") continue;
      if (!sameAddress(event.operator, operator) || !sameAddress(event.owner, owner)) continue;
      const scope = event.name === "OperatorAuthorised" ? event.market : allocations.get(event.allotmentId)?.scope;
      if (scope !== undefined) allocations.set(event.allotmentId, { scope, units: event.units });
    }
  }
  const moves = SCOPES.map(async ([name, key]): Promise<StakeMove[]> => {
    const address = deployment[key];
    const last = [...allocations].findLast(([, { scope }]) =>
      deployment.previous?.some((one) => sameAddress(one[key], scope)),
    );
    if (address === undefined || last === undefined) return [];
    const [id, { scope, units }] = last;
    const [liveId, { units: held }, { capUnits }] = await Promise.all([
      getAllotmentOf(client, { operator, market: scope, signal }),
      unitsIn(client, operator, address, signal),
      getMarketCap(client, { owner, market: address, signal }),
    ]);
    const old = liveId === id ? id : undefined;
    // A move sets the cap before it revokes. Without a cap, the owner revoked the allocation for another reason.
    return old !== undefined || (held < units && capUnits > 0n) ? [{ name, address, units, held, old }] : [];
  });
  return (await Promise.all(moves)).flat();
}

/**
 * Revokes the earlier allocations, and allocates the same amounts in the current market as far as the stake is free.
 *
 * @param signer The operator's key. Without it, only an allocation that exists is raised.
 * @returns Units that were not allocated.
 */
export async function moveStake(
  client: Client,
  { operator, signer }: { readonly operator: Address; readonly signer: Signer | undefined },
  moves: readonly StakeMove[],
  signal: AbortSignal,
): Promise<bigint> {
  const owner = client.address as Address;
  let missing = 0n;
  for (const { address: market, units, held, old } of moves) {
    const wanted = units > held ? units - held : 0n;
    await raiseCap(client, market, wanted, signal);
    if (old !== undefined) await revoke(client, { allotmentId: old, signal });
    const [{ free }, allotmentId] = await Promise.all([
      getAccount(client, { owner, signal }),
      getAllotmentOf(client, { operator, market, signal }),
    ]);
    const available = free < wanted ? free : wanted;
    const added = allotmentId === 0 && signer === undefined ? 0n : available;
    if (allotmentId !== 0 && added > 0n) await setAllotment(client, { allotmentId, units: held + added, signal });
    else if (signer !== undefined && added > 0n) await employ(client, signer, { market, units: added }, signal);
    missing += wanted - added;
  }
  return missing;
}
