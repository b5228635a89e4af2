import type { Happening } from "@conun/sdk/history";
import { keyOf } from "./event.ts";

/**
 * A list with what has come since, the newest first. Where the newest page does not reach what was known, so much came in
 * between that the list begins anew; what the chain has undone is gone.
 *
 * @returns The same list if nothing is new.
 */
export function withNewest(known: readonly Happening[], newest: readonly Happening[]): readonly Happening[] {
  const last = newest.at(-1);
  const at = last === undefined ? -1 : known.findIndex((event) => keyOf(event) === keyOf(last));
  if (at === newest.length - 1 && newest.every((event, place) => isSame(event, known[place]))) return known;
  return at === -1 ? newest : [...newest, ...known.slice(at + 1)];
}

const isSame = (one: Happening, other: Happening | undefined): boolean =>
  other !== undefined && keyOf(one) === keyOf(other) && one.block === other.block && one.job === other.job;
