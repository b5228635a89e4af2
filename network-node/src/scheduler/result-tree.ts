// A job's results are the leaves of an append-only Merkle tree with SHA-256, as in RFC 9162, section 2.1.
import { hash } from "node:crypto";

const HASH_BYTES = 32;

export const sha256 = (bytes: Uint8Array): Buffer => hash("sha256", bytes, "buffer");

const parentOf = (left: Uint8Array, right: Uint8Array): Buffer => sha256(Buffer.concat([Buffer.of(1), left, right]));

/** What a statement attests of one task. */
export interface ResultLeaf {
  readonly index: number;
  readonly code: number;
  readonly micros: number;
  readonly machine: string;
  readonly inputHash: Uint8Array;
  readonly outputHash: Uint8Array;
}

function hashOf({ index, code, micros, machine, inputHash, outputHash }: ResultLeaf): Buffer {
  const facts = Buffer.from(JSON.stringify([index, code, micros, machine]));
  return sha256(Buffer.concat([Buffer.of(0), inputHash, outputHash, facts]));
}

/**
 * The peaks of a tree after one more leaf.
 *
 * @param peaks The roots of the tree's complete subtrees, smallest first.
 * @param size The tree's number of leaves.
 */
export function appendLeaf(peaks: Uint8Array, size: number, leaf: ResultLeaf): Uint8Array {
  let node = hashOf(leaf);
  let offset = 0;
  for (let rest = size; rest % 2 === 1; rest = (rest - 1) / 2, offset += HASH_BYTES) {
    node = parentOf(peaks.subarray(offset, offset + HASH_BYTES), node);
  }
  return Buffer.concat([node, peaks.subarray(offset)]);
}

/** The root of a tree that has at least one leaf. */
export function rootOf(peaks: Uint8Array): Uint8Array {
  let root = peaks.subarray(0, HASH_BYTES);
  for (let offset = HASH_BYTES; offset < peaks.length; offset += HASH_BYTES) {
    root = parentOf(peaks.subarray(offset, offset + HASH_BYTES), root);
  }
  return root;
}
