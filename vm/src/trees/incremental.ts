// Roots of outputs and batches that are too large to hold in memory, or to hash without letting other work run.
import { concat, uintWord } from "../formats/bytes.ts";
import { TAGS } from "../formats/tags.ts";
import { keccak } from "../hash/keccak.ts";
import { binaryRoot, treeDepth } from "./binary.ts";
import { outputRoot, regionDepth } from "./region.ts";
import { EMPTY, nodeAbove, type ResultLeaf, resultRoot, resultTree, type SumNode } from "./results.ts";

const PART_LEVELS = 15;
const PART_BYTES = 32 * 2 ** PART_LEVELS;
const GROUP_LEVELS = 10;
/** Leaves in each group that {@link resultRootOfGroups} takes, except the last. */
export const RESULT_GROUP: number = 2 ** GROUP_LEVELS;

/** The same as `outputRoot`, for an output that is read 1 MiB at a time. */
export async function outputRootOfParts(
  length: number,
  read: (offset: number, length: number) => Promise<Uint8Array>,
): Promise<Uint8Array> {
  if (length <= PART_BYTES) return outputRoot(await read(0, length));
  const tops: Uint8Array[] = [];
  for (let at = 0; at < length; at += PART_BYTES) {
    const part = await read(at, Math.min(PART_BYTES, length - at));
    const padding = -part.length & 31;
    tops.push(binaryRoot(padding === 0 ? part : concat([part, new Uint8Array(padding)]), PART_LEVELS));
  }
  const top = binaryRoot(concat(tops), regionDepth(length) - PART_LEVELS, PART_LEVELS);
  return keccak(concat([TAGS.output, uintWord(length), top]));
}

/** The root of `resultTree`, for leaves that arrive in groups of {@link RESULT_GROUP}. There must be at least one. */
export async function resultRootOfGroups(groups: AsyncIterable<readonly ResultLeaf[]>): Promise<Uint8Array> {
  let level: SumNode[] = [];
  let [count, lastDepth] = [0, 0];
  for await (const leaves of groups) {
    level.push(resultTree(leaves).top);
    [count, lastDepth] = [count + leaves.length, treeDepth(leaves.length)];
  }
  let empty = EMPTY;
  for (let height = 0; height < treeDepth(count); height++, empty = nodeAbove(empty, empty)) {
    const [nodes, padding] = [level, empty];
    if (height >= GROUP_LEVELS) {
      level = nodes.flatMap((node, i) => (i % 2 === 0 ? [nodeAbove(node, nodes[i + 1] ?? padding)] : []));
    } else if (height >= lastDepth) level.push(nodeAbove(level.pop() as SumNode, padding));
  }
  return resultRoot(count, level[0] as SumNode);
}
