// All scripts of a language are the same program but for its data, and nearly all the time of pinning goes into the code.
import { concat, toBytes, toHex } from "../formats/bytes.ts";
import { idOfRoot, programId } from "../formats/program.ts";
import { codeRoot, imageRootOf } from "../machine/image.ts";
import type { Layout } from "../machine/lower/layout.ts";
import { entriesOf, layoutOf, lower, stateOf } from "../machine/lower/lower.ts";
import { orRefused, type PinnedProgram, pin, pinWithoutId } from "../pin.ts";
import { type Forms, formsOf } from "../run/forms.ts";
import { describe } from "../validate.ts";
import { segmentProblems } from "../validate-module.ts";
import { WITH_VECTORS } from "../vectors/section.ts";
import { checkModule } from "../wasm/check.ts";
import { decode } from "../wasm/decode.ts";
import { writeDataSection } from "../wasm/encode.ts";
import { WasmError } from "../wasm/error.ts";
import { PINNED_SCALE } from "../wasm/limits.ts";
import { headOf, lastCustomSection, sectionsOf } from "../wasm/sections.ts";
import { dataBytes, type Module } from "../wasm/types.ts";
import { Writer } from "../wasm/writer.ts";
import { decodeJson, encodeJson, joinParts, splitParts } from "./frames.ts";

/** What pinning makes of a program, as far as that does not depend on its data. */
export interface PinnedCode {
  /** The pinned module before its data, and behind. */
  readonly head: Uint8Array;
  readonly tail: Uint8Array;
  readonly forms: Forms;
  readonly lowered: Lowered;
}

/** What a program's id needs of its code in the machine. */
interface Lowered {
  readonly root: `0x${string}`;
  /** The first instruction of each function. */
  readonly entries: readonly number[];
  /** Where the code expects segments: all that it knows of data. */
  readonly segments: string;
}

const segmentsOf = ({ dataLeaves, elementLeaves }: Layout): string => `${dataLeaves.join()} ${elementLeaves.join()}`;

/**
 * A program's {@link PinnedCode}, as bytes. One with vectors has none: its pinned module holds the data twice.
 *
 * @throws ProgramRefused If the program will not run.
 */
export function pinCode(program: Uint8Array): Uint8Array | undefined {
  const { module, info } = pinWithoutId(program);
  if (lastCustomSection(module, WITH_VECTORS) !== undefined) return undefined;
  const { code, functions } = orRefused(info, () => lower(module));
  const decoded = decode(module, PINNED_SCALE);
  const lowered: Lowered = {
    root: toHex(codeRoot(code)),
    entries: [...entriesOf(decoded, functions)],
    segments: segmentsOf(layoutOf(decoded)),
  };
  const tail = module.subarray([...sectionsOf(module)].find(({ id }) => id === 0)?.start ?? module.length);
  const { exact, speculative } = formsOf(module);
  const heads = [module, exact, ...(speculative === undefined ? [] : [speculative])].map(headOf);
  return joinParts([encodeJson(lowered), tail, ...heads]);
}

/** What {@link pinCode} gave, taken apart; nothing large is copied. */
export function decodeCode(code: Uint8Array): PinnedCode {
  type Parts = [Uint8Array, Uint8Array, Uint8Array, Uint8Array, Uint8Array?];
  const [lowered, tail, head, exact, speculative] = splitParts(code) as Parts;
  return { head, tail, forms: { exact, speculative }, lowered: decodeJson(lowered) as Lowered };
}

/**
 * What `pin` gives, byte for byte, in a fraction of its time.
 *
 * @param code Of a program that differs from this one in nothing but its data.
 * @throws ProgramRefused If the program will not run.
 */
export function pinWithCode(program: Uint8Array, code: Uint8Array): PinnedProgram {
  const source = withSoundData(program);
  if (source === undefined) return pin(program); // which says what is wrong
  const { head, tail, forms, lowered } = decodeCode(code);
  const data = new Writer(dataBytes(source) + 1024);
  // Offsets of segments name no functions.
  if (source.data.length > 0) writeDataSection(data, source.data, (func) => func);
  const module = concat([head, data.view(), tail]);
  const info = describe(source);
  const id = orRefused(info, () => {
    const layout = layoutOf(decode(module, PINNED_SCALE));
    if (segmentsOf(layout) !== lowered.segments) return programId(module);
    return idOfRoot(imageRootOf(toBytes(lowered.root), stateOf(layout, Int32Array.from(lowered.entries))));
  });
  return { module, id, info, forms };
}

/** The program, if validation finds nothing wrong with what depends on its data. */
function withSoundData(program: Uint8Array): Module | undefined {
  try {
    const { module } = checkModule(decode(program));
    return segmentProblems(module).length === 0 ? module : undefined;
  } catch (error) {
    if (error instanceof WasmError) return undefined;
    throw error;
  }
}
