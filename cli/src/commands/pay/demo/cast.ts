import type { Shop } from "@conun/pay-node";
import { type Address, type Client, con } from "@conun/sdk";
import { MemoryPayStore, Purse, tokenContract } from "@conun/sdk/pay";
import type { Check } from "../../../demo/checks.ts";
import { cliError } from "../../../errors.ts";
import type { LocalMarket } from "../../../local/market.ts";
import type { LocalPay } from "../../../local/pay.ts";

/** Which development accounts are whose. Those from 100 on have no coins for gas, and never get any. */
export const ACCOUNTS = {
  seller: 1,
  institute: 2,
  fan: 100,
  guest: 101,
  cafe: 102,
  participant: 103,
  viewer: 104,
  agent: 105,
} as const;

/** What each scene has. Scenes play at the same time, so no two of them count the money of one account. */
export interface Cast {
  readonly market: LocalMarket;
  readonly pay: LocalPay;
  readonly shop: Shop;
  /** Goes with the demonstration. */
  readonly folder: string;
  readonly signal: AbortSignal;
  clientOf(who: keyof typeof ACCOUNTS): Promise<Client>;
  /** Says what happened. */
  say(text: string): void;
}

export type Scene = (cast: Cast) => Promise<readonly Check[]>;

export const DEPOSIT = con("20");

/** What a client's account has of a token; of CON if none is named. */
export async function fundsOf(client: Client, token: Address = client.deployment.token): Promise<bigint> {
  return (await tokenContract(client, token).read("balanceOf", [client.address]))[0];
}

export async function hasNoCoins({ provider, address }: Client): Promise<boolean> {
  return (await provider.getBalance(address as Address)) === 0n;
}

/** A phone's purse at the hub, with {@link DEPOSIT} in it. */
export async function fillPurse({ pay, signal }: Cast, wallet: Client, store = new MemoryPayStore()): Promise<Purse> {
  const purse = await Purse.open({ store, client: wallet, hub: pay.hub.url, signal });
  await purse.deposit(wallet, DEPOSIT, { signal });
  return purse;
}

/** The JSON of an answer. Any other status than success ends the demonstration. */
export async function jsonOf<T>(answer: Response): Promise<T> {
  if (answer.ok) return (await answer.json()) as T;
  throw cliError("DEMO_FAILED", `${answer.url} answered ${answer.status}: ${await answer.text()}`);
}
