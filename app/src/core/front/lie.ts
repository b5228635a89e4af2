import type { TaskLimits } from "@conun/vm";

/** The picture that `examples/landscape` paints, in tiles row by row. */
export const COLUMNS = 6;
export const TILES = 24;
export const LIMITS: TaskLimits = { steps: 2_000_000_000n, pages: 16, outputBytes: 65_536 };

/** What the program reads to paint a tile. */
export const inputFor = (tile: number): Uint8Array => new TextEncoder().encode(String(tile + 1));

/** The tile beside another one, in the same row. */
export const neighbourOf = (tile: number): number => (tile % 2 === 0 ? tile + 1 : tile - 1);

/** Where a BMP file says that its pixels begin, and how many are in a row. */
const [PIXELS_AT, WIDTH_AT] = [10, 18];
const PIXEL_BYTES = 3;

/** A tile with left and right swapped: in the place of its neighbour it fits at their common edge, and cost no work. */
export function mirrored(tile: Uint8Array): Uint8Array {
  const header = new DataView(tile.buffer, tile.byteOffset);
  const rowBytes = header.getUint32(WIDTH_AT, true) * PIXEL_BYTES;
  const forged = Uint8Array.from(tile);
  for (let row = header.getUint32(PIXELS_AT, true); row < tile.length; row += rowBytes) {
    for (let at = 0; at < rowBytes; at += PIXEL_BYTES) {
      forged.set(tile.subarray(row + at, row + at + PIXEL_BYTES), row + rowBytes - PIXEL_BYTES - at);
    }
  }
  return forged;
}
