import { concat } from "../formats/bytes.ts";
import { reduceLevels } from "../hash/bulk.ts";
import { keccak } from "../hash/keccak.ts";

/** Least depth of a binary tree with `count` leaves, `ceil(log2(count))`; 0 for one leaf or none. */
export function treeDepth(count: number): number {
  let depth = 0;
  for (let capacity = 1; capacity < count; capacity *= 2) depth++;
  return depth;
}

const zeros: Uint8Array[] = [new Uint8Array(32)];

/** Top of a tree of `depth` levels over zero words. */
export function zeroSubtree(depth: number): Uint8Array {
  for (let k = zeros.length; k <= depth; k++) {
    const below = zeros[k - 1] as Uint8Array;
    zeros.push(keccak(concat([below, below])));
  }
  return zeros[depth] as Uint8Array;
}

/** Nodes of one chunk of work: bounds the copies that padding makes. */
const CHUNK_LEVELS = 15;

/**
 * Top of the binary tree of `keccak(left ‖ right)` over packed 32-byte nodes, missing ones zero subtrees.
 *
 * @param nodes Nodes of one level, packed.
 * @param depth Levels above them; `2 ** depth` holds them all.
 * @param level Height of the nodes above the leaves, so that what is missing is `zeroSubtree(level)`.
 */
export function binaryRoot(nodes: Uint8Array, depth: number, level = 0): Uint8Array {
  if (nodes.length / 32 > 2 ** depth) throw new RangeError("more nodes than the tree holds");
  let current = nodes;
  let height = level;
  for (let left = depth; left > 0;) {
    if (current.length === 0) return zeroSubtree(level + depth);
    const step = Math.min(left, CHUNK_LEVELS);
    current = climb(current, step, height);
    height += step;
    left -= step;
  }
  return current.length === 0 ? zeroSubtree(level + depth) : current.slice(0, 32);
}

/** Tops of the subtrees of `levels` levels over packed nodes; only the last one is padded. */
function climb(nodes: Uint8Array, levels: number, height: number): Uint8Array {
  const span = 32 * 2 ** levels;
  const whole = nodes.length - (nodes.length % span);
  const tops = reduceLevels(nodes.subarray(0, whole), levels);
  if (whole === nodes.length) return tops;
  return concat([tops, treeLevels(nodes.subarray(whole), levels, height)[levels] as Uint8Array]);
}

/**
 * The levels of a binary tree over packed nodes, from these to its top, each packed; what is missing at its end are zero
 * subtrees.
 *
 * @param depth Levels above the nodes.
 * @param height That of the nodes above the leaves.
 */
export function treeLevels(nodes: Uint8Array, depth: number, height = 0): Uint8Array[] {
  const levels = [nodes];
  for (let k = 0; k < depth; k++) {
    const below = levels[k] as Uint8Array;
    const whole = below.length % 64 === 0 ? below : concat([below, zeroSubtree(height + k)]);
    levels.push(reduceLevels(whole, 1));
  }
  return levels;
}

/** A node of a level that is packed up to its last node that is not zero, `height` levels above the leaves. */
export function nodeOf(level: Uint8Array, index: number, height: number): Uint8Array {
  return 32 * index < level.length ? level.slice(32 * index, 32 * index + 32) : zeroSubtree(height);
}

/**
 * Siblings from the node at `index` to the top, lowest first.
 *
 * @param nodes Nodes of one level, packed.
 * @param depth Levels above them.
 * @param height That of the nodes above the leaves.
 */
export function binaryPath(nodes: Uint8Array, depth: number, index: number, height = 0): Uint8Array[] {
  return pathIn(treeLevels(nodes, depth, height), index, height);
}

/** As {@link binaryPath}, in what {@link treeLevels} gave. */
export function pathIn(levels: readonly Uint8Array[], index: number, height: number): Uint8Array[] {
  return levels.slice(0, -1).map((level, k) => {
    const at = Math.floor(index / 2 ** k);
    return nodeOf(level, at % 2 === 0 ? at + 1 : at - 1, height + k);
  });
}

/** Top of the tree that holds `node` at `index` below the siblings of `path`. */
export function foldPath(node: Uint8Array, index: number, path: readonly Uint8Array[]): Uint8Array {
  let current = node;
  let at = index;
  for (const sibling of path) {
    current = keccak(concat(at % 2 === 0 ? [current, sibling] : [sibling, current]));
    at = Math.floor(at / 2);
  }
  return current;
}
