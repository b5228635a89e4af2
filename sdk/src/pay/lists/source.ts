/** The rows of a list, from its file or from storage. Whatever either says is checked against the list's id. */
import { toHex } from "@conun/vm";
import type { Hex } from "../../protocol/primitives.ts";
import { LEAF_BYTES } from "../../storage/cid.ts";
import { StorageError } from "../../storage/errors.ts";
import { httpStorage } from "../../storage/http/http-storage.ts";
import { isHttpAddress, parseManifestUri } from "../../storage/manifest-uri.ts";
import type { Storages } from "../../storage/storages.ts";
import { payError } from "../errors.ts";
import { type ListTerms, listIdOf, type PostedList } from "./chain.ts";
import { decodeHead, decodePage, headLevels, type ListHead, type ListPage, PAGE_ROWS } from "./format.ts";
import { type Levels, messageHash, type StoredRow, siblingsOf } from "./tree.ts";

/** What `PayLists.claim` takes. */
export interface ListClaim {
  readonly terms: ListTerms;
  readonly row: { readonly index: number; readonly to: Hex; readonly amount: bigint; readonly message: Hex };
  readonly siblings: readonly { readonly hash: Hex; readonly sum: bigint }[];
}

type PageLine = (page: number, signal: AbortSignal | undefined) => Promise<string>;

export class ListSource {
  readonly id: Hex;
  readonly head: ListHead;
  readonly headLine: string;
  readonly pageLine: PageLine;
  readonly #levels: Levels;
  /** Rows are mostly asked for in their order. */
  #last: (ListPage & { readonly page: number }) | undefined;

  /** @throws ConunError `LIST_INVALID`. */
  constructor(headLine: string, pageLine: PageLine) {
    this.head = decodeHead(headLine);
    this.id = listIdOf(this.head.terms);
    this.headLine = headLine;
    this.pageLine = pageLine;
    this.#levels = headLevels(this.head);
  }

  async page(page: number, signal?: AbortSignal): Promise<ListPage> {
    if (this.#last?.page !== page)
      this.#last = { page, ...decodePage(await this.pageLine(page, signal), this.head, page) };
    return this.#last;
  }

  /** @throws ConunError `LIST_UNKNOWN` if it has no such row. */
  async row(index: number, signal?: AbortSignal): Promise<StoredRow> {
    const isThere = index >= 0 && index < this.head.rows;
    const row = isThere ? (await this.page(Math.floor(index / PAGE_ROWS), signal)).rows[index % PAGE_ROWS] : undefined;
    if (row === undefined) throw payError("LIST_UNKNOWN", `List ${this.id} has no row ${index}.`);
    return row;
  }

  async rowsOf(address: string, signal?: AbortSignal): Promise<StoredRow[]> {
    const [wanted, { pages }] = [address.toLowerCase(), this.head];
    const found: StoredRow[] = [];
    for (const [page, { first }] of pages.entries()) {
      if (first > wanted || (pages[page + 1]?.first ?? wanted) < wanted) continue;
      found.push(...(await this.page(page, signal)).rows.filter(({ to }) => to === wanted));
    }
    return found;
  }

  async claimOf(index: number, signal?: AbortSignal): Promise<ListClaim> {
    const [row, page] = [await this.row(index, signal), Math.floor(index / PAGE_ROWS)];
    const { levels } = await this.page(page, signal);
    const siblings = [...siblingsOf(levels, index % PAGE_ROWS), ...siblingsOf(this.#levels, page)];
    return {
      terms: this.head.terms,
      row: { index, to: row.to, amount: row.amount, message: toHex(messageHash(row)) },
      siblings: siblings.map(({ hash, sum }) => ({ hash: toHex(hash), sum })),
    };
  }
}

/** @throws ConunError `LIST_INVALID`. */
export function fileSource(file: string): ListSource {
  const [head = "", ...pages] = file.trim().split(/\r?\n/);
  return new ListSource(head, async (page) => pages[page] ?? "");
}

/** Asks the reader's own storages, then those that the payer named. @throws ConunError `LIST_UNAVAILABLE`, `LIST_INVALID`. */
export async function storedSource(
  { id, locator }: PostedList,
  storages: Storages | undefined,
  signal?: AbortSignal,
): Promise<ListSource> {
  const get = async (cid: string | undefined, signal: AbortSignal | undefined): Promise<string> => {
    try {
      const named = parseManifestUri(locator.replace(/[^ -~]/g, ""));
      // Never peers: the reader's service would connect to whatever a stranger names.
      const providers = [...new Set([...(storages?.providers ?? []), ...named.providers.filter(isHttpAddress)])];
      const storage = storages?.storage ?? httpStorage({ url: providers[0] ?? "" });
      return new TextDecoder().decode(await storage.get(cid ?? named.cid, { providers, maxBytes: LEAF_BYTES, signal }));
    } catch (cause) {
      if (!(cause instanceof StorageError)) throw cause;
      throw payError("LIST_UNAVAILABLE", `List ${id} was paid, and no storage has its rows now.`, { cause });
    }
  };
  const source: ListSource = new ListSource(await get(undefined, signal), (page, signal) =>
    get(source.head.pages[page]?.cid, signal),
  );
  if (source.id !== id) throw payError("LIST_INVALID", `What list ${id} names as its rows is another list.`);
  return source;
}
