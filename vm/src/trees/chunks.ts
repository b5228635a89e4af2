import { concat, uintWord } from "../formats/bytes.ts";
import { TAGS } from "../formats/tags.ts";
import { reduceLevels } from "../hash/bulk.ts";
import { keccak } from "../hash/keccak.ts";
import { binaryPath, binaryRoot, foldPath, nodeOf, pathIn, treeLevels } from "./binary.ts";
import { regionDepth } from "./region.ts";

/** Levels of the tree over a chunk: 128 leaves. */
const CHUNK_LEVELS = 7;
/** Bytes of a region that are shown at a time (docs/design/disputes.md, section 8). */
export const CHUNK_BYTES = 4096;

/** What regions of bytes are of. */
export type RegionKind = "input" | "output" | "code";

/** A chunk of a region, and how it hashes to the region's root. */
export interface RegionChunk {
  /** Bytes of the whole region. */
  readonly length: number;
  /** 4096 bytes, less at the end of the region, none beyond it. */
  readonly data: Uint8Array;
  /** Siblings from the chunk to the top of the region's tree, the lowest first; beyond the region the top alone. */
  readonly siblings: readonly Uint8Array[];
}

/** Chunks of a region of `length` bytes; an empty one has none. */
export function chunkCount(length: number): number {
  return Math.ceil(length / CHUNK_BYTES);
}

/** Chunk number `index` of a region. */
export const regionChunk = (region: Uint8Array, index: number): RegionChunk => new ChunkTree(region).chunk(index);

/** The tree of a region from its chunks on, a 64th of its size: it is hashed once, however much of it is shown. */
export class ChunkTree {
  readonly #region: Uint8Array;
  /** Levels within a chunk, and the nodes of those above. */
  readonly #below: number;
  readonly #levels: readonly Uint8Array[];

  /** @param region Must not be changed afterwards. */
  constructor(region: Uint8Array) {
    const depth = regionDepth(region.length);
    this.#region = region;
    this.#below = Math.min(depth, CHUNK_LEVELS);
    const last = CHUNK_BYTES * Math.max(0, chunkCount(region.length) - 1);
    const tops = [reduceLevels(region.subarray(0, last), CHUNK_LEVELS), chunkTop(region.subarray(last), this.#below)];
    this.#levels = treeLevels(concat(tops), depth - this.#below, this.#below);
  }

  /** As `regionTree` gives it. */
  get top(): Uint8Array {
    return this.#levels.at(-1) as Uint8Array;
  }

  chunk(index: number): RegionChunk {
    const { length } = this.#region;
    const data = this.#region.slice(index * CHUNK_BYTES, (index + 1) * CHUNK_BYTES);
    return { length, data, siblings: data.length === 0 ? [this.top] : pathIn(this.#levels, index, this.#below) };
  }

  /** A leaf of the region, then its siblings from the lowest on. */
  leaf(index: number): Uint8Array[] {
    const { data, siblings } = this.chunk(index >>> CHUNK_LEVELS);
    const [leaves, inner] = [leavesOf(data), index % 2 ** CHUNK_LEVELS];
    return [nodeOf(leaves, inner, 0), ...binaryPath(leaves, this.#below, inner), ...siblings];
  }
}

/** The root of a region with this chunk; `null` if size or path do not fit its length. Never throws on bad chunks. */
export function rootOfChunk(kind: RegionKind, chunk: RegionChunk, index: number): Uint8Array | null {
  const { length, data, siblings } = chunk;
  if (!Number.isSafeInteger(length) || length < 0 || !Number.isSafeInteger(index) || index < 0) return null;
  if (siblings.some((sibling) => sibling.length !== 32)) return null;
  const size = Math.max(0, Math.min(CHUNK_BYTES, length - index * CHUNK_BYTES));
  if (data.length !== size) return null;
  const depth = regionDepth(length);
  const levels = Math.min(depth, CHUNK_LEVELS);
  if (siblings.length !== (size === 0 ? 1 : depth - levels)) return null;
  const top = size === 0 ? (siblings[0] as Uint8Array) : foldPath(chunkTop(data, levels), index, siblings);
  return keccak(concat([TAGS[kind], uintWord(length), top]));
}

const chunkTop = (bytes: Uint8Array, levels: number): Uint8Array => binaryRoot(leavesOf(bytes), levels);

/** The leaves of a chunk, the last one padded with zeros. */
function leavesOf(bytes: Uint8Array): Uint8Array {
  const leaves = new Uint8Array(32 * Math.max(1, Math.ceil(bytes.length / 32)));
  leaves.set(bytes);
  return leaves;
}
