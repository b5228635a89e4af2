import type { Client } from "@conun/sdk";
import { type Order, type Payment, Purse, type PurseStatus } from "@conun/sdk/pay";
import { chainClient } from "../client.ts";
import { askForPersistence } from "../persistence.ts";
import type { HubChoice } from "./hub.ts";
import { withEncryptedKey } from "./keys.ts";
import { booksOf, shelve, storeOf } from "./store.ts";

/** A purse of this browser, with what it knows. */
export interface Held {
  readonly purse: Purse;
  readonly status: PurseStatus;
  /** The newest first. */
  readonly payments: readonly Payment[];
}

/** One for each hub, token and wallet; with so many payments of each. */
export async function readPurses(limit: number): Promise<Held[]> {
  const purses = await Promise.all(
    (await booksOf("purse")).map((book) => Purse.load({ store: withEncryptedKey(storeOf(book)), client: chainClient })),
  );
  return Promise.all(
    purses
      .filter((purse) => purse !== undefined)
      .map(async (purse) => ({ purse, status: await purse.status(), payments: await purse.history({ limit }) })),
  );
}

export async function openPurse(wallet: Client, payer: string, { url, address, token }: HubChoice): Promise<Purse> {
  askForPersistence();
  const store = withEncryptedKey(await shelve("purse", [address, token.address, payer]));
  return Purse.open({ store, client: wallet, hub: url, token: token.address });
}

/** The purse for an order: the one that has signed for it, so that no other pays it again, else the fullest that can. */
export function purseFor(all: readonly Held[], order: Order): Held | undefined {
  const signed = all.find(({ payments, status }) =>
    // A reusable order can be paid anew after the purse of an earlier payment has closed.
    payments.some((one) => isFor(one, order) && (!order.standing || status.state === "open" || one.state === "open")),
  );
  const fitting = all.filter(
    ({ purse: { channel }, status }) =>
      status.state === "open" && channel.receiver === order.hub && channel.token === order.token,
  );
  return signed ?? fitting.sort((a, b) => Number(b.status.balance - a.status.balance))[0];
}

/** Whether a payment has paid an order, or still may. */
export const isFor = (payment: Payment, { id }: Order): boolean =>
  payment.order.id === id && payment.state !== "cancelled";
