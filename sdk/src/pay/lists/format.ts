/** A list as it is stored: a head, and pages of rows (`docs/design/formats.md`). Its file has a line for each. */

import { toHex } from "@conun/vm";
import { toBytes } from "@conun/vm/internal";
import { decodeBase64, encodeBase64 } from "ethers";
import * as z from "zod/mini";
import type { Hex } from "../../protocol/primitives.ts";
import { payError } from "../errors.ts";
import type { ListTerms } from "./chain.ts";
import { depthOf, type Levels, leafOf, levelsOf, type StoredRow, type SumNode, topOf } from "./tree.ts";

export const MAX_ROWS = 100_000;
/** A page with the longest messages is still one block of storage. */
const PAGE_DEPTH = 9;
export const PAGE_ROWS: number = 2 ** PAGE_DEPTH;
const FORMAT = 1;

/** What a head says of a page. */
export interface PageEntry extends SumNode {
  readonly cid: string;
  /** The receiver of its first row. Rows are in the order of their addresses, so a receiver fetches one page. */
  readonly first: string;
}

export interface ListHead {
  readonly terms: ListTerms;
  readonly rows: number;
  /** Digest of token, addresses and amounts. */
  readonly table: Hex;
  readonly pages: readonly PageEntry[];
}

export interface ListPage {
  readonly rows: readonly StoredRow[];
  readonly levels: Levels;
}

const text = (pattern: RegExp) => z.string().check(z.regex(pattern));
const word = z.custom<Hex>((value) => typeof value === "string" && /^0x[0-9a-f]{64}$/.test(value));
const address = z.custom<Hex>((value) => typeof value === "string" && /^0x[0-9a-fA-F]{40}$/.test(value));
const amount = z.pipe(
  text(/^\d{1,39}$/),
  z.transform((digits) => BigInt(digits)),
);
const whole = (least: number, most: number) => z.int().check(z.gte(least), z.lte(most));

const headSchema = z.object({
  format: z.literal(FORMAT),
  terms: z.object({
    ...{ payer: address, key: word, token: address, root: word },
    ...{ total: amount.check(z.lt(2n ** 128n)), depth: whole(0, 32), until: whole(0, 2 ** 40 - 1) },
  }),
  rows: whole(1, MAX_ROWS),
  table: word,
  pages: z.array(z.object({ cid: text(/^[a-z2-7]{59}$/), first: address, hash: word, sum: amount })),
});
const pageSchema = z.array(z.tuple([text(/^0x[0-9a-f]{40}$/), amount, z.optional(z.base64())]));

const json = (value: unknown): string => JSON.stringify(value, (_, one) => (typeof one === "bigint" ? `${one}` : one));

function parsed<T>(schema: z.ZodMiniType<T>, line: string, what: string): T {
  try {
    return schema.parse(JSON.parse(line));
  } catch {
    // Without the cause, which quotes a stranger's text.
    throw payError("LIST_INVALID", `${what} does not have the form that this version knows.`);
  }
}

/** Levels within a page of a list of so many rows. */
const pageDepth = (rows: number): number => Math.min(PAGE_DEPTH, depthOf(rows));

/** @param all Rows of the whole list. */
export const pageLevels = (rows: readonly StoredRow[], all: number): Levels =>
  levelsOf(rows.map(leafOf), pageDepth(all));

/** The tree above the pages. */
export const headLevels = ({ pages, rows }: Pick<ListHead, "pages" | "rows">): Levels =>
  levelsOf(pages, depthOf(rows) - pageDepth(rows));

export const encodeHead = ({ pages, ...head }: ListHead): string =>
  json({ format: FORMAT, ...head, pages: pages.map((page) => ({ ...page, hash: toHex(page.hash) })) });

/** A head whose pages add up to its terms. @throws ConunError `LIST_INVALID`. */
export function decodeHead(line: string): ListHead {
  const { terms, rows, table, pages } = parsed(headSchema, line, "The list");
  const head = { terms, rows, table, pages: pages.map((page) => ({ ...page, hash: toBytes(page.hash) })) };
  const fits = pages.length === Math.ceil(rows / PAGE_ROWS) && terms.depth === depthOf(rows);
  if (fits && isSame(topOf(headLevels(head)), { hash: toBytes(terms.root), sum: terms.total })) return head;
  throw payError("LIST_INVALID", "The list's rows do not add up to what its payer has posted.");
}

export const encodePage = (rows: readonly StoredRow[]): string =>
  JSON.stringify(rows.map(({ to, amount, sealed }) => [to, `${amount}`, ...(sealed ? [encodeBase64(sealed)] : [])]));

/** The rows of a page, which are those that the head has. @throws ConunError `LIST_INVALID`. */
export function decodePage(line: string, head: ListHead, page: number): ListPage {
  const what = `Page ${page + 1} of the list`;
  const rows = parsed(pageSchema, line, what).map(([to, amount, sealed], i) => ({
    index: page * PAGE_ROWS + i,
    to: to as Hex,
    amount,
    sealed: sealed === undefined ? undefined : decodeBase64(sealed),
  }));
  const levels = pageLevels(rows, head.rows);
  const isWhole = rows.length === Math.min(PAGE_ROWS, head.rows - page * PAGE_ROWS);
  if (isWhole && isSame(topOf(levels), head.pages[page])) return { rows, levels };
  throw payError("LIST_INVALID", `${what} has other rows than its payer has posted.`);
}

const isSame = (a: SumNode, b: SumNode | undefined): boolean => a.sum === b?.sum && toHex(a.hash) === toHex(b.hash);
