import type { Address } from "@conun/sdk";
import type { Purchase, Sale, Vault } from "@conun/sdk/economy";
import type { Votes } from "@conun/sdk/internal/economy";
import { reader } from "../conun.ts";

export interface Voting extends Votes {
  /** Wei of CON in the account: it votes where it was delegated. */
  readonly held: bigint;
}

/** What an account can vote with. */
export async function readVoting(address: Address, signal: AbortSignal): Promise<Voting> {
  const [{ client }, { getBalance }, { getVotes }] = await Promise.all([
    reader(),
    import("@conun/sdk"),
    import("@conun/sdk/economy"),
  ]);
  const [votes, held] = await Promise.all([
    getVotes(client, { address, signal }),
    getBalance(client, { address, signal }),
  ]);
  return { ...votes, held };
}

export interface Unlocking {
  /** Locked allocations that are released to the account. */
  readonly vaults: readonly Vault[];
  readonly sale: Sale | undefined;
  readonly purchase: Purchase | undefined;
  readonly vestedAt: (vault: Vault, time: number) => bigint;
  /** Whether their calendars have no dates yet, because the sale has failed. */
  readonly awaitsSale: boolean;
  /** The chain's time, in Unix seconds. */
  readonly now: number;
}

/** What unlocks for an account: locked allocations, and what it bought. */
export async function readUnlocking(buyer: Address, signal: AbortSignal): Promise<Unlocking> {
  const [{ client }, { sameAddress }, economy] = await Promise.all([
    reader(),
    import("@conun/sdk"),
    import("@conun/sdk/economy"),
  ]);
  const { deployment } = client;
  const hasSale = deployment.sale !== undefined;
  const [vaults, sale, purchase, head] = await Promise.all([
    deployment.vaults === undefined ? [] : economy.getVaults(client, { signal }),
    hasSale ? economy.getSale(client, { signal }) : undefined,
    hasSale ? economy.getPurchase(client, { buyer, signal }) : undefined,
    client.provider.getBlock("latest"),
  ]);
  const own = vaults.filter(({ beneficiary }) => sameAddress(beneficiary, buyer));
  const awaitsSale = own.some(economy.awaitsSale);
  return { vaults: own, sale, purchase, vestedAt: economy.vestedAt, awaitsSale, now: head?.timestamp ?? 0 };
}
