import { failure } from "../errors/failure.ts";
import type { Hex } from "../protocol/primitives.ts";
import { following, follows, newest } from "./ids.ts";

/** A place in a list: any entry of it will do. */
export interface ListPlace {
  readonly id: Hex;
  /** Block in which it came to be. */
  readonly block: number;
}

/** Which part of a list, newest first. */
export interface Paging {
  /** Entries at most, up to 1,000; 100. */
  readonly first?: number | undefined;
  /** The last entry of the page before. */
  readonly after?: ListPlace | undefined;
}

const MOST = 1000;

/** Entries of a page. Throws `ARGUMENT_INVALID`. */
function sizeOf({ first = 100 }: Paging): number {
  if (Number.isInteger(first) && first >= 1 && first <= MOST) return first;
  throw failure("ARGUMENT_INVALID", `first: ${first} is not a whole number from 1 to ${MOST}.`);
}

/** One page of a list: newest first, those of one block by their ids. */
export function pageOf<T extends ListPlace>(entries: readonly T[], paging: Paging): T[] {
  const rest = entries.filter((entry) => follows(entry, paging.after));
  return newest(sizeOf(paging), rest, ({ block }) => block);
}

/** Variables of a query for one page of entities that have a `block`: their filter, and how many. */
export function pageVariables(filters: readonly object[], paging: Paging): { where: object; first: number } {
  return { where: { and: [...filters, ...following(paging.after)] }, first: sizeOf(paging) };
}
