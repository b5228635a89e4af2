import { createHash } from "node:crypto";
import { setImmediate } from "node:timers/promises";
import { concat } from "../formats/bytes.ts";
import { REGION_DEPTH } from "../machine/encoding.ts";
import { binaryRoot, zeroSubtree } from "../trees/binary.ts";
import { type Piece, sparseRoot } from "../trees/sparse.ts";

/** Returns what `make` returned for this key before, or calls it. */
export type Keep = (key: string, make: () => Uint8Array) => Promise<Uint8Array>;

/** Subtrees of 1 MiB. */
const CHUNK_DEPTH = 15;
const CHUNK_BYTES = 32 * 2 ** CHUNK_DEPTH;
/** A chunk with less content is hashed faster than it is looked up. */
const MIN_KEPT_BYTES = 64 * 1024;

/**
 * The same as `sparseRoot` of a region. The root of each chunk is kept by the SHA-256 of its content, which is about twenty
 * times faster to compute. The event loop runs between chunks.
 */
export async function regionRoot(pieces: readonly Piece[], keep: Keep, signal?: AbortSignal): Promise<Uint8Array> {
  const chunks = chunksOf(pieces);
  const roots = Array.from(chunks, () => zeroSubtree(CHUNK_DEPTH));
  for (const [index, chunk] of chunks.entries()) {
    if (chunk === undefined) continue;
    signal?.throwIfAborted();
    const make = (): Uint8Array => sparseRoot(chunk, CHUNK_DEPTH);
    const isSmall = chunk.reduce((sum, { bytes }) => sum + bytes.length, 0) < MIN_KEPT_BYTES;
    roots[index] = await (isSmall ? setImmediate().then(make) : keep(keyOf(chunk), make));
  }
  return binaryRoot(concat(roots), REGION_DEPTH - CHUNK_DEPTH, CHUNK_DEPTH);
}

/** The pieces, cut at the borders of chunks: by chunk, in their order, with addresses within the chunk. */
function chunksOf(pieces: readonly Piece[]): (Piece[] | undefined)[] {
  const chunks: (Piece[] | undefined)[] = [];
  for (const piece of pieces) {
    for (let done = 0; done < piece.bytes.length;) {
      const [index, at] = [Math.floor((piece.at + done) / CHUNK_BYTES), (piece.at + done) % CHUNK_BYTES];
      const bytes = piece.bytes.subarray(done, done + CHUNK_BYTES - at);
      const chunk = chunks[index] ?? [];
      chunk.push({ at, bytes });
      chunks[index] = chunk;
      done += bytes.length;
    }
  }
  return chunks;
}

function keyOf(chunk: readonly Piece[]): string {
  const hash = createHash("sha256");
  for (const { at, bytes } of chunk) hash.update(Uint32Array.of(at, bytes.length)).update(bytes);
  return hash.digest("hex");
}
