// Checkpoints of resumable programs, and the input that resumes one (docs/design/formats.md, section 14).
import { FormatError } from "../errors.ts";
import { binaryRoot, treeDepth } from "../trees/binary.ts";
import { regionDepth, regionRootOfTree } from "../trees/region.ts";
import { concat, equalBytes } from "./bytes.ts";
import { INPUT_HEADER_BYTES, inputHeader } from "./input.ts";
import { TAGS, tag } from "./tags.ts";

/** Exit codes that only the runtime of a resumable program gives. */
export const SegmentExit = {
  /** The output is a checkpoint. */
  suspended: 0x5355_5300,
  /** The checkpoint exceeds the output limit or {@link MAX_CHECKPOINT_BYTES}. The output is not usable. */
  stateTooLarge: 0x5355_5301,
  /** The input has the seed {@link RESUME_SEED}, but holds no checkpoint of this program that fits the page limit. */
  badCheckpoint: 0x5355_5302,
  /** The program itself exited with one of these four codes. */
  reservedCode: 0x5355_5303,
} as const;

/** The seed of an input that resumes a checkpoint. The task's own seed is inside the checkpoint. */
export const RESUME_SEED: Uint8Array = tag("resume");

/** The largest checkpoint. With its prefix it still fits an inputs chunk of 256 MiB. */
export const MAX_CHECKPOINT_BYTES: number = 254 * 2 ** 20;

/** The words (u64, little-endian) that end a checkpoint, in order. */
export const TRAILER = ["printed", "input", "pages", "segment", "steps", "length", "program", "magic"] as const;
export const CHECKPOINT_TRAILER_BYTES: number = 8 * TRAILER.length;
/** `CONUNCK1`, read as a word. */
export const CHECKPOINT_MAGIC = 0x314b_434e_554e_4f43n;

/** What the trailer of a checkpoint says. */
export interface Checkpoint {
  /** Bytes of the whole checkpoint. */
  readonly length: number;
  /** Bytes that the program has printed. The checkpoint starts with them. */
  readonly printedBytes: number;
  /** Bytes of the task's own input region. */
  readonly inputBytes: number;
  /** Pages (64 KiB) of the program's memory. */
  readonly pages: number;
  /** Number of the segment that wrote it, from 0. */
  readonly segment: number;
  /** Steps of all segments so far, without the few hundred that each spent on its trailer. */
  readonly steps: bigint;
}

/** Whether a result is that of a suspended segment. Only meaningful for a program that `isResumable`. */
export function isSuspended({ kind, code }: { readonly kind: string; readonly code: number }): boolean {
  return kind === "halted" && code === SegmentExit.suspended;
}

/**
 * Reads the trailer of a checkpoint.
 *
 * @param tail The output of a suspended segment, or at least its last {@link CHECKPOINT_TRAILER_BYTES}.
 * @param length Bytes of the whole output.
 * @throws FormatError `BAD_CHECKPOINT` if it is not a checkpoint of that length.
 */
export function readCheckpoint(tail: Uint8Array, length: number = tail.length): Checkpoint {
  const at = tail.length - CHECKPOINT_TRAILER_BYTES;
  if (at < 0) throw malformed("it is shorter than a trailer");
  const view = new DataView(tail.buffer, tail.byteOffset + at, CHECKPOINT_TRAILER_BYTES);
  const word = (name: (typeof TRAILER)[number]): bigint => view.getBigUint64(8 * TRAILER.indexOf(name), true);
  if (word("magic") !== CHECKPOINT_MAGIC) throw malformed("it does not end with a trailer");
  const used = word("printed") + word("input") + BigInt(CHECKPOINT_TRAILER_BYTES);
  if (word("length") !== BigInt(length) || used > length) throw malformed("its lengths do not add up");
  if (length > MAX_CHECKPOINT_BYTES) throw malformed(`it is longer than ${MAX_CHECKPOINT_BYTES} bytes`);
  return {
    length,
    printedBytes: Number(word("printed")),
    inputBytes: Number(word("input")),
    pages: Number(word("pages")),
    segment: Number(word("segment")),
    steps: word("steps"),
  };
}

/** What the program has printed up to a checkpoint, as a view into it. */
export function printedSoFar(checkpoint: Uint8Array): Uint8Array {
  return checkpoint.subarray(0, readCheckpoint(checkpoint).printedBytes);
}

const MIN_PART_BYTES = 4096;
const MAX_PARTS = 256;

/** Where a checkpoint of this length starts in the next input: a power of two, at least 4 KiB and 1/256 of the length. */
function resumeOffset(length: number): number {
  return MIN_PART_BYTES * 2 ** treeDepth(Math.ceil(length / (MIN_PART_BYTES * MAX_PARTS)));
}

/** The bytes of the next input region that come before a checkpoint of this length. */
export function resumePrefix(length: number): Uint8Array {
  const prefix = new Uint8Array(resumeOffset(length));
  prefix.set(inputHeader(RESUME_SEED, 0, prefix.length - INPUT_HEADER_BYTES + length));
  return prefix;
}

/**
 * The input region of the segment that continues from a checkpoint.
 *
 * @throws FormatError `BAD_CHECKPOINT` if the output is not a checkpoint.
 */
export function resumeInput(checkpoint: Uint8Array): Uint8Array {
  return concat([resumePrefix(readCheckpoint(checkpoint).length), checkpoint]);
}

/** Whether a seed, or the input region that starts with it, asks a resumable program to resume. */
export function hasResumeSeed(region: Uint8Array): boolean {
  return equalBytes(region.subarray(0, RESUME_SEED.length), RESUME_SEED);
}

const partDepth = (length: number): number => regionDepth(resumeOffset(length));

/** Subtree roots (32 bytes each, at most 256) of the parts of a checkpoint: what {@link linkRoots} needs of it. */
export function checkpointParts(checkpoint: Uint8Array): Uint8Array {
  const { length } = readCheckpoint(checkpoint);
  const size = resumeOffset(length);
  const parts = Array.from({ length: Math.ceil(length / size) }, (_, index) =>
    checkpointPart(checkpoint.subarray(index * size, (index + 1) * size), length),
  );
  return concat(parts);
}

/** The subtree root of one part of a checkpoint of this length. A part has {@link resumeOffset} bytes, except the last. */
export function checkpointPart(part: Uint8Array, length: number): Uint8Array {
  const depth = Math.min(partDepth(length), regionDepth(length));
  return binaryRoot(part.length % 32 === 0 ? part : concat([part, new Uint8Array(-part.length & 31)]), depth);
}

/**
 * The output root of a checkpoint, and the root of the input that resumes it. If the first is a segment's result and the
 * second is a task of the next job, that task continues that segment.
 *
 * @param parts What {@link checkpointParts} gave.
 * @throws FormatError `BAD_CHECKPOINT` if the number of parts does not fit the length.
 */
export function linkRoots(length: number, parts: Uint8Array): { outputRoot: Uint8Array; inputRoot: Uint8Array } {
  const isPossible = Number.isInteger(length) && length >= CHECKPOINT_TRAILER_BYTES && length <= MAX_CHECKPOINT_BYTES;
  if (!isPossible || parts.length !== 32 * Math.ceil(length / resumeOffset(length))) {
    throw malformed("its parts do not fit its length");
  }
  const prefix = resumePrefix(length);
  const depth = partDepth(length);
  const own = Math.min(depth, regionDepth(length));
  const nodes = concat([binaryRoot(prefix, depth), own < depth ? binaryRoot(parts, depth - own, own) : parts]);
  const total = prefix.length + length;
  return {
    outputRoot: regionRootOfTree(TAGS.output, length, binaryRoot(parts, regionDepth(length) - own, own)),
    inputRoot: regionRootOfTree(TAGS.input, total, binaryRoot(nodes, regionDepth(total) - depth, depth)),
  };
}

/**
 * Steps that a segment keeps back: for its call stack, which may be a deep one, and for each byte of memory and input. Saving
 * takes less than half of them. The rest covers what runs between two polls, such as a WASI call that fills all memory.
 */
export const RESERVE = { base: 2 ** 23, deepStack: 2 ** 26, perByte: 8 } as const;

/**
 * The least step limit with which a segment loads its checkpoint, makes progress and saves the next one. With a lower
 * limit a segment may run on without suspending, and end with the trap `outOfSteps`.
 *
 * @param bytes The program's memory, its input region and what it has printed, together.
 */
export function leastSegmentSteps(bytes: number): bigint {
  return BigInt(RESERVE.deepStack + RESERVE.base + 2 * RESERVE.perByte * Math.ceil(bytes));
}

function malformed(why: string): FormatError {
  return new FormatError("BAD_CHECKPOINT", `Not a checkpoint: ${why}.`, "Pass the output of a suspended segment.");
}
