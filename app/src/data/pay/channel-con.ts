import type { Address, Client } from "@conun/sdk";
import { booksOf, storeOf } from "./store.ts";

/** Wei of an account's CON in this browser's payment channels, locked or not. */
export async function readChannelCon(client: Client, owner: Address, signal: AbortSignal): Promise<bigint> {
  // A browser that refuses IndexedDB has no channels.
  const books = await booksOf("purse").catch(() => []);
  if (books.length === 0) return 0n;
  const { conInChannel } = await import("@conun/sdk/internal/pay");
  const amounts = await Promise.all(books.map((book) => conInChannel(client, storeOf(book), owner, signal)));
  return amounts.reduce((all, one) => all + one, 0n);
}
