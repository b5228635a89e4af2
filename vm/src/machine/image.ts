import { concat, uintWord } from "../formats/bytes.ts";
import { TAGS } from "../formats/tags.ts";
import { keccak } from "../hash/keccak.ts";
import { remembering } from "../remember.ts";
import { regionTree } from "../trees/region.ts";
import { type Piece, sparseRoot } from "../trees/sparse.ts";
import { REGION_DEPTH } from "./encoding.ts";
import { segmentTree } from "./segment-tree.ts";

/** A function of the pinned module in the machine's code; for traces and tests, no part of the image's root. */
export interface LoweredFunction {
  /** Index in the pinned module. */
  readonly index: number;
  readonly name: string | undefined;
  /** Its first instruction, and the one behind its last. */
  readonly entry: number;
  readonly end: number;
  readonly params: number;
  readonly results: number;
  /** Slots of its frame. */
  readonly frame: number;
  readonly typeId: number;
}

/** What a pinned module becomes in the machine: code, and regions at the start (docs/design/machine.md, section 2). */
export interface Image {
  /** 16 bytes an instruction. */
  readonly code: Uint8Array;
  /** Regions from their first byte on; the rest is zero. */
  readonly globals: Uint8Array;
  readonly segments: Uint8Array;
  /** Active segments by their place in the region, in the order in which they are written: later ones win. */
  readonly memory: readonly Piece[];
  readonly tables: readonly Piece[];
  /** First instruction of `conun_run`; 0 if the module has none. */
  readonly entry: number;
  readonly initialPages: number;
  readonly maxPages: number;
  /** All functions, imported ones that are no host words included: these are a single `stop`. */
  readonly functions: readonly LoweredFunction[];
  /** For each instruction the byte offset in the pinned module that it comes from; -1 for none. */
  readonly sources: Int32Array;
}

/** The part of an image that its root is made of. */
export type ImageStart = Omit<Image, "maxPages" | "functions" | "sources">;

/** The same without the code. */
export type ImageState = Omit<ImageStart, "code">;

/**
 * What a program id is made of: `keccak(TAG_IMAGE, codeRoot, globals, memory, tables, segments, entry, initialPages)`.
 * Regions are as deep as in the machine.
 */
export function imageRoot(image: ImageStart): Uint8Array {
  return imageRootOf(codeRoot(image.code), image);
}

/** As {@link imageRoot}, where the root of the code is known, and perhaps the {@link regionRoots}. */
export function imageRootOf(
  code: Uint8Array,
  image: ImageState,
  roots: readonly Uint8Array[] = regionRoots(image),
): Uint8Array {
  const { entry, initialPages } = image;
  const start = [uintWord(entry), uintWord(initialPages)];
  return keccak(concat([TAGS.image, code, ...roots, ...start]));
}

/** Roots of the regions that an image fills: globals, memory, tables, segments. */
export const regionRoots = remembering((image: ImageState): readonly Uint8Array[] => {
  const { globals, memory, tables } = image;
  const roots = [[{ at: 0, bytes: globals }], memory, tables].map((pieces) => sparseRoot(pieces, REGION_DEPTH));
  return [...roots, segmentTree(image).node(REGION_DEPTH, 0)];
});

/** Root of the code: `keccak(TAG_CODE, n, tree)` over its n bytes. @param tree Its top, if that is known. */
export function codeRoot(code: Uint8Array, tree: Uint8Array = regionTree(code)): Uint8Array {
  return keccak(concat([TAGS.code, uintWord(code.length), tree]));
}
