// All scripts of an engine are the same program but for what they begin with, and nearly all the time of pinning goes into the code.
import { concat, type ProgramId, toBytes, toHex } from "../formats/bytes.ts";
import { idOfRoot, programId } from "../formats/program.ts";
import { codeRoot, imageRootOf } from "../machine/image.ts";
import type { Layout } from "../machine/lower/layout.ts";
import { entriesOf, layoutOf, lower, stateOf } from "../machine/lower/lower.ts";
import { orRefused, type PinnedProgram, pin, pinWithoutId } from "../pin.ts";
import { type Forms, formsToKeep } from "../run/forms.ts";
import { describe, type ProgramInfo } from "../validate.ts";
import { segmentProblems } from "../validate-module.ts";
import { WITH_VECTORS } from "../vectors/section.ts";
import { checkModule } from "../wasm/check.ts";
import { decode } from "../wasm/decode.ts";
import { dataPieces } from "../wasm/encode.ts";
import { WasmError } from "../wasm/error.ts";
import { type Initial, isVariable, withInitial, withVariables } from "../wasm/initial.ts";
import { MAX_PAGES, PINNED_SCALE } from "../wasm/limits.ts";
import { Op } from "../wasm/opcodes.ts";
import { decodePatch, encodePatch } from "../wasm/patch.ts";
import {
  bodiesOf,
  bodyPieces,
  CODE_SECTION,
  DATA_SECTION,
  GLOBAL_SECTION,
  headOf,
  lastCustomSection,
  replacedPieces,
  replaceSections,
} from "../wasm/sections.ts";
import { type Module, V128 } from "../wasm/types.ts";
import { decodeJson, encodeJson, joinParts, splitParts } from "./frames.ts";

/** What pinning makes of a program, as far as that does not depend on what it begins with. */
export interface PinnedCode {
  /** What ids are found with: a thousandth of the rest. */
  readonly outline: Uint8Array;
  /** The pinned module, with empty segments of data. */
  readonly module: Uint8Array;
  readonly forms: Forms;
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
const NOTHING = new Uint8Array(0);

/** What {@link pinCode} takes for each MB of code, roughly. */
const FOR_A_MEGABYTE = { seconds: 0.9, memory: 18, disk: 2.5 } as const;

/** What it takes to pin a program's code, and the same for people. */
export function pinningCost(program: Uint8Array): { readonly seconds: number; readonly words: string } {
  const size = headOf(program).length / 1e6;
  const [seconds, memory, disk] = Object.values(FOR_A_MEGABYTE).map((each) => Math.ceil((each * size) / 10) * 10);
  const words = `preparing ${Math.round(size)} MB of code, once for this machine: some ${seconds} s of one core, ${memory} MB of memory, ${disk} MB of disk`;
  return { seconds: FOR_A_MEGABYTE.seconds * size, words };
}

/** A program with all that its code knows of its data, and no more: where its passive segments begin. */
export const withoutData = (program: Uint8Array): Uint8Array => concat(piecesWithoutData(program));

/** As {@link withoutData}, with its code not copied. */
export function piecesWithoutData(program: Uint8Array): Uint8Array[] {
  const source = withSoundData(program);
  if (source === undefined || source.data.length === 0) return [program];
  const hasPassiveElements = source.elements.some(({ mode }) => mode === "passive");
  const last = hasPassiveElements ? -1 : source.data.findLastIndex(({ mode }) => mode === "passive");
  const data = source.data.map((one, index) =>
    one.mode === "active" || index === last ? { ...one, bytes: NOTHING } : one,
  );
  return replacedPieces(program, new Map([[DATA_SECTION, dataPieces(data)]]));
}

/**
 * A program's {@link PinnedCode}, as bytes. One with vectors among its globals has none: its forms differ in these.
 *
 * @param collectGarbage Called between its stages, each of which leaves several times the code behind.
 * @throws ProgramRefused If the program will not run.
 */
export function pinCode(program: Uint8Array, collectGarbage?: () => void): Uint8Array | undefined {
  const { module, info } = pinWithoutId(program);
  if (lastCustomSection(module, WITH_VECTORS) && decode(program).globalTypes.some(({ type }) => type === V128)) {
    return undefined;
  }
  collectGarbage?.();
  const decoded = decode(module, PINNED_SCALE);
  const lowered = orRefused(info, () => loweredOf(decoded));
  collectGarbage?.();
  const empty = Uint8Array.of(0, Op.end);
  const bodies = bodyPieces(bodiesOf(module).map(() => empty));
  const data = decoded.data.map((one) => ({ ...one, bytes: NOTHING }));
  const skeleton = withInitial(replaceSections(headOf(module), new Map([[CODE_SECTION, bodies]])), {
    ...decoded,
    data,
  });
  const { exact, speculative } = formsToKeep(module);
  collectGarbage?.();
  const kept = decoded.data.some(({ bytes }) => bytes.length > 0) ? withInitial(module, { ...decoded, data }) : module;
  return joinParts([joinParts([encodeJson(lowered), skeleton]), kept, exact, ...(speculative ? [speculative] : [])]);
}

function loweredOf(pinned: Module): Lowered {
  const { code, functions } = lower(pinned.bytes);
  return {
    root: toHex(codeRoot(code)),
    entries: [...entriesOf(pinned, functions)],
    segments: segmentsOf(layoutOf(pinned)),
  };
}

/** What {@link pinCode} gave, taken apart; nothing is copied. */
export function decodeCode(code: Uint8Array): PinnedCode {
  type Parts = [Uint8Array, Uint8Array, Uint8Array, Uint8Array?];
  const [outline, module, exact, speculative] = splitParts(code) as Parts;
  return { outline, module, forms: { exact, speculative } };
}

/**
 * What `pin` gives, byte for byte, in a fraction of its time.
 *
 * @param code Of a program that differs from this one in nothing but what it begins with.
 * @throws ProgramRefused If the program will not run.
 */
export function pinWithCode(program: Uint8Array, code: Uint8Array): PinnedProgram {
  const parts = decodeCode(code);
  const known = identify(program, parts.outline);
  if (known !== undefined) return { ...assemble(program, parts), ...known };
  const source = withSoundData(program);
  if (source === undefined) return pin(program); // which says what is wrong
  const [made, info] = [assemble(program, parts), describe(source)];
  return { ...made, info, id: orRefused(info, () => programId(made.module)) };
}

/** A program's id; undefined if something is wrong with its data, or its code expects that in other places. */
export function identify(program: Uint8Array, outline: Uint8Array): { id: ProgramId; info: ProgramInfo } | undefined {
  const source = withSoundData(program);
  if (source === undefined) return undefined;
  const [json, skeleton] = splitParts(outline) as [Uint8Array, Uint8Array];
  const { root, entries, segments } = decodeJson(json) as Lowered;
  const pinned = decode(skeleton, PINNED_SCALE);
  const globals = pinned.globals.map((global, index) => {
    const own = source.globals[index];
    return own !== undefined && isVariable(own) ? own : global;
  });
  const layout = layoutOf({ ...pinned, globals, memories: source.memories, data: source.data });
  if (segmentsOf(layout) !== segments) return undefined;
  return {
    id: idOfRoot(imageRootOf(toBytes(root), stateOf(layout, Int32Array.from(entries)))),
    info: describe(source),
  };
}

/** The pinned module of a program whose data is sound, and its forms. They hold on to nothing of `code`. */
export function assemble(program: Uint8Array, { module, forms }: PinnedCode): { module: Uint8Array; forms: Forms } {
  const initial: Initial = decode(program);
  const { sections, bodies } = decodePatch(forms.exact);
  const own = [...sections].map(([id, contents]): [number, Uint8Array] => {
    return [id, id === GLOBAL_SECTION ? withVariables(contents, initial.globals) : contents];
  });
  return {
    module: withInitial(module, initial, initial.memories[0]?.max ?? MAX_PAGES),
    forms: { exact: encodePatch({ sections: new Map(own), bodies }), speculative: forms.speculative?.slice() },
  };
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
