import { concat } from "../../formats/bytes.ts";
import { remembering } from "../../remember.ts";
import { ChunkTree } from "../../trees/chunks.ts";
import { INSTRUCTION_BYTES } from "../encoding.ts";
import { type Image, regionRoots } from "../image.ts";

/** What proofs show of an image, computed once. */
export interface ImageParts {
  /** Roots of globals, memory, tables and segments, `entry` and `initialPages`: 136 bytes. */
  readonly header: Uint8Array;
  readonly code: ChunkTree;
}

export const partsOf = remembering(
  (image: Image): ImageParts => ({ header: headerOf(image), code: new ChunkTree(image.code) }),
);

/** A number in four bytes, big-endian. */
export function uint32(value: number): Uint8Array {
  const bytes = new Uint8Array(4);
  new DataView(bytes.buffer).setUint32(0, value);
  return bytes;
}

function headerOf(image: Image): Uint8Array {
  return concat([...regionRoots(image), uint32(image.entry), uint32(image.initialPages)]);
}

/** The leaf that holds an instruction of the code, and its siblings from the lowest on; the top alone beyond the code. */
export function codeOpening({ code }: ImageParts, codeLength: number, pc: number): Uint8Array[] {
  return INSTRUCTION_BYTES * pc >= codeLength ? [code.top] : code.leaf(pc >>> 1);
}
