// All scripts of an engine are the same program but for what they begin with, and nearly all the time of pinning goes into the code.
import { concat, equalBytes, toBytes, toHex } from "../formats/bytes.ts";
import { idOfRoot } from "../formats/program.ts";
import { codeRoot, imageRootOf } from "../machine/image.ts";
import type { Layout } from "../machine/lower/layout.ts";
import { entriesOf, layoutOf, lower, stateOf } from "../machine/lower/lower.ts";
import { orRefused, type PinnedProgram, pinWithoutId, type SharedProgram } from "../pin.ts";
import { remembering } from "../remember.ts";
import type { SharedCode } from "../run/forms.ts";
import { isResumable } from "../suspend/marker.ts";
import type { Piece } from "../trees/sparse.ts";
import { describe } from "../validate.ts";
import { segmentProblems } from "../validate-module.ts";
import { WITH_VECTORS } from "../vectors/section.ts";
import { checkModule } from "../wasm/check.ts";
import { decode } from "../wasm/decode.ts";
import { dataPieces } from "../wasm/encode.ts";
import { WasmError } from "../wasm/error.ts";
import { type Initial, isVariable, withInitial } from "../wasm/initial.ts";
import { MAX_PAGES, PINNED_SCALE } from "../wasm/limits.ts";
import { Op } from "../wasm/opcodes.ts";
import { encodePatch } from "../wasm/patch.ts";
import {
  bodiesOf,
  bodyPieces,
  CODE_SECTION,
  DATA_SECTION,
  headOf,
  lastCustomSection,
  replacedPieces,
  replaceSections,
} from "../wasm/sections.ts";
import { type Module, V128 } from "../wasm/types.ts";
import { decodeJson, encodeJson, joinParts, splitParts } from "./frames.ts";
import { dataModule, type SegmentUse, splitCode } from "./shared-code.ts";
import { compileCode, compileData } from "./shared-compiler.ts";

/** What pinning makes of a program, as far as that does not depend on what it begins with. */
export interface PinnedCode extends SharedCode, Lowered {
  readonly uses: readonly SegmentUse[];
  /** The pinned module with empty bodies and segments: what ids are found with. */
  readonly skeleton: Module;
  /** The pinned module with empty segments. A body that `first` has too has no bytes here. */
  readonly rest: Uint8Array;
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

/** By how much checkpoints multiply the time and memory that pinning takes. */
export const growthOf = (program: Uint8Array): number => (isResumable(program) ? 2 : 1);

/** What it takes to pin a program's code, and the same for people. */
export function pinningCost(program: Uint8Array): { readonly seconds: number; readonly words: string } {
  const size = headOf(program).length / 1e6;
  const work = growthOf(program) * size;
  const [seconds, memory, disk] = Object.values(FOR_A_MEGABYTE).map((each) => Math.ceil((each * work) / 10) * 10);
  const words = `preparing ${Math.round(size)} MB of code, once for this machine: some ${seconds} s of one core, ${memory} MB of memory, ${disk} MB of disk`;
  return { seconds: FOR_A_MEGABYTE.seconds * work, words };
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
 * A program's {@link PinnedCode}, as bytes. One with vectors among its globals has none: its forms differ in these. Nor has
 * one whose code cannot be shared.
 *
 * @param collectGarbage Called between its stages, each of which leaves several times the code behind.
 * @throws ProgramRefused If the program will not run.
 */
export function pinCode(program: Uint8Array, collectGarbage?: () => void): Uint8Array | undefined {
  const { module, info } = pinWithoutId(program);
  const { globals } = decode(program);
  if (lastCustomSection(module, WITH_VECTORS) && globals.some(({ type }) => type.type === V128)) return undefined;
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
  const split = splitCode(module, { globals });
  if (split === undefined) return undefined;
  const { first, exactBodies, uses } = split;
  const firstBodies = bodiesOf(first);
  const differs = (body: Uint8Array, index: number): boolean => !equalBytes(body, firstBodies[index] as Uint8Array);
  const changed = exactBodies && [...exactBodies.entries()].filter(([index, body]) => differs(body, index));
  const exact = changed && encodePatch({ sections: new Map(), bodies: new Map(changed) });
  const own = bodiesOf(module).map((body, index) => (differs(body, index) ? body : NOTHING));
  const rest = withInitial(replaceSections(module, new Map([[CODE_SECTION, bodyPieces(own)]])), { ...decoded, data });
  collectGarbage?.();
  return joinParts([encodeJson({ ...lowered, uses }), skeleton, rest, first, ...(exact ? [exact] : [])]);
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
export function decodeCode(key: string, code: Uint8Array): PinnedCode {
  type Parts = [Uint8Array, Uint8Array, Uint8Array, Uint8Array, Uint8Array?];
  const [json, skeleton, rest, first, exact] = splitParts(code) as Parts;
  const facts = decodeJson(json) as Lowered & Pick<PinnedCode, "uses">;
  return { ...facts, key, skeleton: decode(skeleton, PINNED_SCALE), rest, first, exact };
}

/**
 * What `pin` gives, byte for byte, in a fraction of its time.
 *
 * @param code Of a program that differs from this one in nothing but what it begins with.
 * @param rootOf Computes the root of one of the machine's regions.
 * @returns Undefined if something is wrong with its data, or the code expects that in other places.
 */
export async function pinWithCode(
  program: Uint8Array,
  code: PinnedCode,
  rootOf: (pieces: readonly Piece[]) => Promise<Uint8Array>,
): Promise<PinnedProgram | undefined> {
  const source = withSoundData(program);
  if (source === undefined) return undefined;
  // From here on only the copy is read: the caller may change its bytes.
  const data = dataModule(source, code.uses);
  const initial = { memories: source.memories, globals: source.globals, data: decode(data, PINNED_SCALE).data };
  const globals = code.skeleton.globals.map((global, index) => {
    const own = source.globals[index];
    return own !== undefined && isVariable(own) ? own : global;
  });
  const layout = layoutOf({ ...code.skeleton, ...initial, globals });
  if (segmentsOf(layout) !== code.segments) return undefined;
  const state = stateOf(layout, Int32Array.from(code.entries));
  const regions = [[{ at: 0, bytes: state.globals }], state.memory, state.tables, [{ at: 0, bytes: state.segments }]];
  const roots: Uint8Array[] = [];
  for (const pieces of regions) roots.push(await rootOf(pieces));
  const id = idOfRoot(imageRootOf(toBytes(code.root), state, roots));
  return assembledOnDemand({ id, info: describe(source) }, code, data, initial);
}

const compiledCodeOf = remembering((code: SharedCode) => compileCode(code));

function assembledOnDemand(
  { id, info }: Pick<PinnedProgram, "id" | "info">,
  code: PinnedCode,
  data: Uint8Array,
  initial: Initial,
): PinnedProgram {
  const pages = initial.memories[0]?.min ?? 0;
  const withCode = (own: SharedCode): SharedProgram => {
    return { code: own, data, pages, withCode, compile: () => compileData(id, { data, pages })(compiledCodeOf(own)) };
  };
  let module: Uint8Array | undefined;
  return {
    id,
    info,
    shared: withCode(code),
    get module(): Uint8Array {
      module ??= assemble(code, initial);
      return module;
    },
  };
}

function assemble({ rest, first }: PinnedCode, initial: Initial): Uint8Array {
  const common = bodiesOf(first);
  const bodies = bodiesOf(rest).map((body, index) => (body.length > 0 ? body : (common[index] as Uint8Array)));
  const begun = withInitial(rest, initial, initial.memories[0]?.max ?? MAX_PAGES);
  return replaceSections(begun, new Map([[CODE_SECTION, bodyPieces(bodies)]]));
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
