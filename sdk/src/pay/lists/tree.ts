/** The Merkle sum tree of a list, as `PayLists.sol` climbs it. */
import { keccak } from "@conun/vm/internal";
import { hexToBytes } from "@noble/hashes/utils.js";
import type { Address } from "../../protocol/primitives.ts";

export interface SumNode {
  readonly hash: Uint8Array;
  readonly sum: bigint;
}

/** A row as it is stored. */
export interface StoredRow {
  readonly index: number;
  /** In lower case. */
  readonly to: Address;
  readonly amount: bigint;
  /** Its message, encrypted. */
  readonly sealed?: Uint8Array | undefined;
}

/** The leaves first, the top last. */
export type Levels = readonly (readonly SumNode[])[];

const NO_ROW: SumNode = { hash: new Uint8Array(32), sum: 0n };

export const depthOf = (rows: number): number => (rows <= 1 ? 0 : 32 - Math.clz32(rows - 1));

export const messageHash = ({ sealed }: StoredRow): Uint8Array => (sealed === undefined ? NO_ROW.hash : keccak(sealed));

/** The first three words of a leaf: index, receiver, amount. The fourth is zero. */
export function rowWords({ index, to, amount }: StoredRow): Uint8Array {
  const words = new Uint8Array(128);
  setWord(words, 0, BigInt(index));
  words.set(hexToBytes(to.slice(2)), 44);
  setWord(words, 2, amount);
  return words;
}

export function leafOf(row: StoredRow): SumNode {
  const words = rowWords(row);
  words.set(messageHash(row), 96);
  return { hash: keccak(words), sum: row.amount };
}

export function levelsOf(leaves: readonly SumNode[], depth: number): Levels {
  const levels = [leaves];
  for (let below = leaves; levels.length <= depth; levels.push(below)) {
    const pairs = below;
    below = Array.from({ length: Math.ceil(pairs.length / 2) }, (_, i) => parentOf(pairs[2 * i], pairs[2 * i + 1]));
  }
  return levels;
}

export const topOf = (levels: Levels): SumNode => levels.at(-1)?.[0] ?? NO_ROW;

/** From a leaf upwards. */
export const siblingsOf = (levels: Levels, leaf: number): SumNode[] =>
  levels.slice(0, -1).map((nodes, level) => nodes[(leaf >> level) ^ 1] ?? NO_ROW);

function parentOf(left = NO_ROW, right = NO_ROW): SumNode {
  const words = new Uint8Array(128);
  words.set(left.hash, 0);
  setWord(words, 1, left.sum);
  words.set(right.hash, 64);
  setWord(words, 3, right.sum);
  return { hash: keccak(words), sum: left.sum + right.sum };
}

/** 128 bits of it. No part of a total has more, and each tree's sum is compared with its total. */
function setWord(words: Uint8Array, word: number, value: bigint): void {
  const view = new DataView(words.buffer);
  view.setBigUint64(32 * word + 16, value >> 64n);
  view.setBigUint64(32 * word + 24, value);
}
