// Customers and merchants as the crowd has them: whatever fails, they ask again.
import { equal } from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { type Address, type Client, ConunError, type Hex } from "@conun/sdk";
import { MemoryPayStore, type Order, Purse, Till } from "@conun/sdk/pay";
import type { PayChain } from "../../../test/lib/pay-chain.ts";
import { HUB_URL, type HubProcess } from "./hub.ts";

/** What passes by itself. Anything else ends the test. */
const PASSING = ["PAY_HUB_UNREACHABLE", "PAY_HUB_BUSY", "PAY_COVER_SHORT"];
const PATIENCE_MS = 300_000;

export interface Town {
  readonly chain: PayChain;
  readonly hub: HubProcess;
  readonly signal: AbortSignal;
  /** How often each error was met. */
  readonly met: Map<string, number>;
}

export interface Customer {
  readonly address: Address;
  readonly wallet: Client;
  readonly purse: Purse;
  /** What it has bought, by the test's own count. */
  readonly bought: Map<Hex, bigint>;
  refunded: bigint;
}

export interface Shop {
  readonly address: Address;
  readonly wallet: Client;
  readonly till: Till;
  /** The same till with neither hub nor chain. */
  readonly cutOff: Till;
  isOnline: boolean;
  /** Its last refund. */
  counter: Promise<unknown>;
  readonly sold: Map<Hex, bigint>;
  refunded: bigint;
}

export async function insist<T>({ signal, met }: Town, act: () => Promise<T>, passing = PASSING): Promise<T> {
  const end = performance.now() + PATIENCE_MS;
  for (let pause = 100; ; pause = Math.min(2 * pause, 800)) {
    try {
      return await act();
    } catch (error) {
      if (!(error instanceof ConunError && passing.includes(error.code)) || performance.now() > end) throw error;
      met.set(error.code, (met.get(error.code) ?? 0) + 1);
      await sleep(pause, undefined, { signal });
    }
  }
}

export async function openCustomer(town: Town, means: bigint): Promise<Customer> {
  const { address, client: wallet } = await town.chain.account({ con: means });
  const options = { store: new MemoryPayStore(), client: wallet, hub: HUB_URL, fetch: town.hub.fetch };
  const purse = await insist(town, () => Purse.open(options));
  return { address, wallet, purse, bought: new Map(), refunded: 0n };
}

export async function openShop(town: Town, means: bigint): Promise<Shop> {
  const { address, client: wallet } = await town.chain.account({ con: means });
  const [store, { signal, hub }] = [new MemoryPayStore(), town];
  const options = { store, client: wallet, merchant: wallet, hub: HUB_URL, fetch: hub.fetch, signal };
  const till = await insist(town, () => Till.open(options));
  const away = () => Promise.reject(new Error("There is no connection."));
  const cutOff = (await Till.load({ store, client: away, fetch: away })) as Till;
  return { address, wallet, till, cutOff, isOnline: true, counter: Promise.resolve(), sold: new Map(), refunded: 0n };
}

const tillOf = (shop: Shop): Till => (shop.isOnline ? shop.till : shop.cutOff);

/** One purchase, until both ends say "paid". @returns The payment's id. */
export async function buy(town: Town, customer: Customer, shop: Shop, amount: bigint, isOnline: boolean): Promise<Hex> {
  const { signal } = town;
  const order = await insist(town, () => tillOf(shop).order({ amount, signal }));
  const [payment, sale] = await insist(town, () => exchange(customer.purse, shop, order, isOnline, signal));
  equal(payment.state, "paid");
  equal(payment.id, sale.id);
  customer.bought.set(sale.id, amount);
  shop.sold.set(sale.id, amount);
  return sale.id;
}

/** Refunds of a shop go one after the other, as at a counter: its wallet has one permit at a time. */
export async function refund(town: Town, customer: Customer, shop: Shop, sale: Hex, amount: bigint): Promise<void> {
  const ask = () => shop.till.refund(sale, { amount, wallet: shop.wallet, signal: town.signal });
  // This hub pays takings out every few seconds, and may do so under one try after the other.
  shop.counter = shop.counter.then(() => insist(town, ask, [...PASSING, "PAY_HUB_REFUSED"]));
  await shop.counter;
  customer.refunded += amount;
  shop.refunded += amount;
}

/** By the way that is open now, which may be another than at the last try. */
async function exchange(purse: Purse, shop: Shop, order: Order, isOnline: boolean, signal: AbortSignal) {
  if (shop.isOnline && !isOnline) {
    const sale = await shop.till.take((await purse.sign(order)).code, { order, signal });
    return [await purse.confirm(sale.guarantee), sale] as const;
  }
  const payment = await purse.pay(order, { signal });
  if (shop.isOnline) return [payment, await shop.till.wait(order, { signal })] as const;
  return [payment, await shop.cutOff.take(payment.guarantee ?? "", { order, signal })] as const;
}
