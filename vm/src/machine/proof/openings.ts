import { VmError } from "../../errors.ts";
import { concat } from "../../formats/bytes.ts";
import type { RegionChunk } from "../../trees/chunks.ts";
import { regionDepth, regionTree } from "../../trees/region.ts";
import { MEMORY_DEPTH, REGION_DEPTH } from "../encoding.ts";
import { codeRoot, type Image } from "../image.ts";
import { registersWord } from "../registers.ts";
import { Region } from "../table.ts";
import type { ProvableMachine } from "../task.ts";
import { accessedLeaves } from "./access.ts";
import { codeOpening, partsOf, uint32 } from "./parts.ts";
import { Siblings, siblingsOf } from "./siblings.ts";

/** Shows the root of a program's code (docs/design/machine.md, section 6). */
function programOpening(image: Image): Uint8Array {
  const { header, code } = partsOf(image);
  return concat([header, codeRoot(image.code, code.top)]);
}

/** A chunk of a program's code, with the opening that shows whose it is. */
export interface CodeChunk extends RegionChunk {
  readonly program: Uint8Array;
}

/** Chunk number `index` of a program's code. Only the first of an image takes time. */
export function codeChunk(image: Image, index: number): CodeChunk {
  return { program: programOpening(image), ...partsOf(image).code.chunk(index) };
}

/**
 * Shows the state in which a task starts (docs/design/machine.md, section 6).
 *
 * @param input The task's input region.
 */
export function initialOpening(image: Image, input: Uint8Array): Uint8Array {
  return concat([programOpening(image), uint32(input.length), regionTree(input)]);
}

/**
 * Shows what a machine that has ended says of its task (docs/design/machine.md, section 6).
 *
 * @throws VmError `not-ended` if it has not.
 */
export function outcomeOpening(machine: ProvableMachine): Uint8Array {
  const { registers } = machine;
  if (registers.status === 0) {
    throw new VmError("not-ended", "The machine has not ended yet.", "Run it to its end.");
  }
  const siblings = new Siblings();
  for (let level = 0; level < REGION_DEPTH; level++) siblings.add(machine.node(level, 1), level);
  const root = (region: number): Uint8Array => machine.node(REGION_DEPTH, region);
  const outputDepth = regionDepth(registers.outputLength);
  return concat([
    registersWord(registers),
    machine.leaf(0),
    ...siblings.parts,
    ...[Region.stack, Region.input, Region.memory, Region.tables, Region.segments].map(root),
    machine.node(outputDepth, Region.output * 2 ** (REGION_DEPTH - outputDepth)),
  ]);
}

/**
 * The proof of a machine's next step: what a verifier has to see of the state in order to carry it out
 * (docs/design/machine.md, section 6). The machine stays where it is.
 */
export function proveStep(machine: ProvableMachine): Uint8Array {
  const { image, registers } = machine;
  const memoryRoot = (): Uint8Array => machine.node(MEMORY_DEPTH, 0);
  if (registers.status !== 0) return concat([registersWord(registers), memoryRoot()]);
  const parts = partsOf(image);
  const leaves = accessedLeaves(machine);
  return concat([
    registersWord(registers),
    parts.header,
    uint32(image.code.length),
    ...codeOpening(parts, image.code.length, registers.pc),
    Uint8Array.of(leaves.length),
    ...leaves.flatMap((index) => [uint32(index), machine.leaf(index)]),
    ...(leaves.length === 0 ? [memoryRoot()] : siblingsOf(machine, leaves).parts),
  ]);
}
