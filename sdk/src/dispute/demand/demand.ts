import { type Image, type ResultLeaf, type ResultTree, toHex } from "@conun/vm";
import { type ChunkTree, type CodeChunk, codeChunk, type RegionChunk, regionChunk } from "@conun/vm/internal";
import { AbiCoder, id, keccak256, randomBytes, toNumber } from "ethers";
import {
  type AssignmentRef,
  DEMAND_KINDS,
  type DemandKind,
  type LeafFields,
  type PathNode,
} from "../../protocol/dispute.ts";
import type { Address, Hex } from "../../protocol/primitives.ts";
import { leafFields, NO_LEAF } from "../game/opening.ts";

/** What a data request asks for; mirrors `IDemands.Demand`. */
export interface Demand extends AssignmentRef {
  readonly kind: DemandKind;
  /** Position in the batch; 0 for code. */
  readonly position: bigint;
  /** Number of the chunk: bytes `4096 * index` on. */
  readonly index: number;
}

/** What an answer shows; mirrors `IDemands.Answer`. */
export interface Answer {
  readonly leaf: LeafFields;
  readonly path: readonly PathNode[];
  readonly taskPath: readonly Hex[];
  readonly program: Hex;
  /** Bytes of the region. */
  readonly length: bigint;
  readonly data: Hex;
  readonly siblings: readonly Hex[];
}

const DEMAND_TAG = id("conun/v1/demand");
const NOTHING: Answer = { leaf: NO_LEAF, path: [], taskPath: [], program: "0x", length: 0n, data: "0x", siblings: [] };

/** Id of a data request: `keccak(TAG_DEMAND, chainId, resolver, jobId, batch, slot, turn, kind, position, index)`. */
export function demandId(chainId: number | bigint, resolver: Address, demand: Demand): Hex {
  const { jobId, batch, slot, turn, kind, position, index } = demand;
  const types = ["bytes32", "uint256", "address", "bytes32"].concat(Array(6).fill("uint256"));
  const values = [DEMAND_TAG, chainId, resolver, jobId, batch, slot, turn, DEMAND_KINDS.indexOf(kind), position, index];
  return keccak256(AbiCoder.defaultAbiCoder().encode(types, values)) as Hex;
}

/** A chunk beyond any output that nobody can have foreseen: its answer shows leaf, path and length all the same. */
export const spareIndex = (): number => 2 ** 30 + (toNumber(randomBytes(4)) % 2 ** 30);

/**
 * Answers a data request for a chunk of an output.
 *
 * @param tree Of the batch's leaves, as it was revealed.
 * @param leaves In the order of their tasks.
 * @param position A position beyond the leaves is answered by its path alone.
 * @param output The task's output, or its tree where many chunks are shown; not looked at beyond the leaves.
 */
export function answerOutput(
  tree: ResultTree,
  leaves: readonly ResultLeaf[],
  position: number,
  output: Uint8Array | ChunkTree,
  index: number,
): Answer {
  const path = tree.path(position).map(({ hash, sum }) => ({ hash: toHex(hash), sum }));
  const leaf = leaves[position];
  if (leaf === undefined) return { ...NOTHING, path };
  return { ...NOTHING, leaf: leafFields(leaf), path, ...shown(chunkOf(output, index)) };
}

/**
 * Answers a data request for a chunk of an input.
 *
 * @param region The task's input region, or its tree.
 * @param taskPath Its root's path in the tasks tree (`taskPath`).
 */
export function answerInput(region: Uint8Array | ChunkTree, taskPath: readonly Uint8Array[], index: number): Answer {
  return { ...NOTHING, taskPath: taskPath.map(toHex), ...shown(chunkOf(region, index)) };
}

/** Answers a data request for a chunk of a program's code. */
export const answerCode = (image: Image, index: number): Answer => answerCodeChunk(codeChunk(image, index));

/** As {@link answerCode}, where another process has the code. */
export function answerCodeChunk(chunk: CodeChunk): Answer {
  return { ...NOTHING, program: toHex(chunk.program), ...shown(chunk) };
}

const chunkOf = (region: Uint8Array | ChunkTree, index: number): RegionChunk =>
  "chunk" in region ? region.chunk(index) : regionChunk(region, index);

function shown({ length, data, siblings }: RegionChunk): Pick<Answer, "length" | "data" | "siblings"> {
  return { length: BigInt(length), data: toHex(data), siblings: siblings.map(toHex) };
}
