import { type Answer, answerOutput, type Delivery } from "@conun/sdk";
import type { OutputsBundle } from "@conun/sdk/internal/storage";
import { leavesOf } from "@conun/sdk/storage";
import { resultTree } from "@conun/vm";
import { CHUNK_BYTES } from "@conun/vm/internal";

/** Chunks in one transaction: with their proofs they stay below the 128 KiB that nodes pass on. */
const SHOWN_AT_ONCE = 16;
/** What a byte of calldata and of a log costs at least. */
const GAS_PER_BYTE = 12n;

/** A chunk of an output of a batch. */
interface Chunk {
  readonly position: number;
  readonly index: number;
  readonly bytes: number;
}

/** What is left to show of a batch's outputs. An empty output is one chunk. */
export class Showing {
  readonly #bundle: OutputsBundle;
  readonly #left: readonly Chunk[];

  constructor(bundle: OutputsBundle, from: Pick<Delivery, "position" | "index">) {
    this.#bundle = bundle;
    const all = bundle.results.flatMap(({ output: { length } }, position) =>
      Array.from({ length: Math.max(1, Math.ceil(length / CHUNK_BYTES)) }, (_, index) => {
        return { position, index, bytes: Math.min(CHUNK_BYTES, length - index * CHUNK_BYTES) };
      }),
    );
    const first = Number(from.position);
    this.#left = all.filter(({ position, index }) => position > first || (position === first && index >= from.index));
  }

  /** Gas that the rest takes at least: known without any proof being made. */
  get leastGas(): bigint {
    return GAS_PER_BYTE * bytesOf(this.#left);
  }

  /** What the next transaction shows, one chunk at a time: each takes the hashing of its whole output. */
  *next(): Generator<Answer, void, undefined> {
    const leaves = leavesOf(this.#bundle);
    const tree = resultTree(leaves);
    for (const { position, index } of this.#left.slice(0, SHOWN_AT_ONCE)) {
      yield answerOutput(tree, leaves, position, this.#bundle.results[position]?.output ?? new Uint8Array(), index);
    }
  }

  /** Gas of all the rest, by that of the next transaction: it grows with the chunks and with their bytes. */
  gasOfAll(gasOfNext: bigint): bigint {
    const next = this.#left.slice(0, SHOWN_AT_ONCE);
    const byChunks = (gasOfNext * BigInt(this.#left.length)) / BigInt(next.length);
    const byBytes = (gasOfNext * (bytesOf(this.#left) + 1n)) / (bytesOf(next) + 1n);
    return byChunks > byBytes ? byChunks : byBytes;
  }
}

const bytesOf = (chunks: readonly Chunk[]): bigint => BigInt(chunks.reduce((sum, { bytes }) => sum + bytes, 0));
