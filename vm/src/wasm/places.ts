import type { Module } from "./types.ts";

/** A function's body that was written anew, locals included. */
export interface RewrittenBody {
  readonly bytes: Uint8Array;
  /** Pairs: an offset behind the locals, and the offset in the module that the code there comes from. */
  readonly places: Int32Array;
}

const NO_PLACES = new Int32Array(0);

/** Moves a body's places off the heap, which cannot hold those of all bodies of the largest programs. */
export const packPlaces = (places: readonly number[]): Int32Array =>
  places.length === 0 ? NO_PLACES : new Int32Array(places);

/** A module that was written anew. */
export interface Rewritten {
  readonly bytes: Uint8Array;
  /**
   * For each body where its code comes from, if that was asked for: pairs of an offset behind its locals and one in the old
   * module.
   */
  readonly places: readonly Int32Array[];
}

/** Finds the offset in the old module that an offset in the new one comes from; -1 if there is none. */
export function sourceOffsets({ places }: Rewritten, rewritten: Module): (offset: number) => number {
  const starts = rewritten.bodies.map(({ start }) => start);
  return (offset) => {
    const body = lastAtMost(starts.length, (index) => starts[index] as number, offset);
    const pairs = places[body];
    if (pairs === undefined) return -1;
    const at = offset - (starts[body] as number);
    return pairs[2 * lastAtMost(pairs.length / 2, (index) => pairs[2 * index] as number, at) + 1] ?? -1;
  };
}

/** Index of the last of `count` ascending values that is at most `most`; -1 if there is none. */
function lastAtMost(count: number, value: (index: number) => number, most: number): number {
  let [from, to] = [0, count];
  while (from < to) {
    const middle = (from + to) >>> 1;
    if (value(middle) <= most) from = middle + 1;
    else to = middle;
  }
  return from - 1;
}
