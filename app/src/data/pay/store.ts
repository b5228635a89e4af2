import type { PayStore } from "@conun/sdk/internal/pay";
import { signal } from "@preact/signals";
import { promisifyRequest } from "idb-keyval";
import { network } from "../network.ts";

const TABLE = "books";

/** Counts what this page has written: whatever shows a purse or a till reads again. */
export const written = signal(0);

let database: Promise<IDBDatabase> | undefined;

async function table(mode: IDBTransactionMode): Promise<IDBObjectStore> {
  if (database === undefined) {
    const request = indexedDB.open("conun-pay");
    request.onupgradeneeded = () => request.result.createObjectStore(TABLE);
    database = promisifyRequest(request);
  }
  try {
    // What was signed must be on the disk before anybody sees it.
    return (await database).transaction(TABLE, mode, { durability: "strict" }).objectStore(TABLE);
  } catch (error) {
    // Safari ends the connections of pages in the background: whoever asks next opens another.
    database = undefined;
    throw error;
  }
}

/** The store of one purse or till in this browser, which its tabs share. */
export const storeOf = (book: string): PayStore => ({
  get: async (key) => promisifyRequest((await table("readonly")).get([book, key])),

  async list({ from, to, limit, reverse }) {
    if (from >= to || limit < 1) return [];
    const range = IDBKeyRange.bound([book, from], [book, to], false, true);
    const request = (await table("readonly")).openCursor(range, reverse ? "prev" : "next");
    const values: string[] = [];
    for (let at = await promisifyRequest(request); at !== null; at = await promisifyRequest(request)) {
      if (values.push(at.value) >= limit) break;
      at.continue();
    }
    return values;
  },

  async update(keys, change) {
    const books = await table("readwrite");
    const done = promisifyRequest(books.transaction);
    try {
      const values = await Promise.all(keys.map((key) => promisifyRequest(books.get([book, key]))));
      for (const [key, value] of Object.entries(change(values))) books.put(value, [book, key]);
    } catch (error) {
      done.catch(() => undefined);
      if (books.transaction.error === null) books.transaction.abort();
      throw error;
    }
    await done;
    written.value++;
  },
});

export const KINDS = ["purse", "till"] as const;
type Kind = (typeof KINDS)[number];
const shelf = storeOf("shelf");
const shelfKey = (kind: Kind): string => `${network().chainId}/${kind}`;
const namesIn = (text = "[]"): string[] => JSON.parse(text);

/** The stores of this browser's purses or tills on the network that is looked at, the oldest first. */
export const booksOf = async (kind: Kind): Promise<string[]> => namesIn(await shelf.get(shelfKey(kind)));

/** The stores on all networks, each with its kind. */
export async function allBooks(): Promise<(readonly [book: string, kind: Kind])[]> {
  const books = (await shelf.list({ from: "0", to: "~", limit: Infinity })).flatMap((names) => namesIn(names));
  return books.map((book) => [book, book.split("/")[1] as Kind]);
}

export async function eraseBooks(): Promise<void> {
  await promisifyRequest((await table("readwrite")).clear());
  written.value++;
}

/** The store for a purse or till of these terms, which is listed from now on. */
export async function shelve(kind: Kind, terms: readonly (string | number)[]): Promise<PayStore> {
  const key = shelfKey(kind);
  const book = [key, ...terms].join("/").toLowerCase();
  await shelf.update([key], ([names]) => ({ [key]: JSON.stringify([...new Set([...namesIn(names), book])]) }));
  return storeOf(book);
}
