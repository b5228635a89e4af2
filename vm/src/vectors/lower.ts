import { type Hex, toBytes } from "../formats/bytes.ts";
import { typeKey } from "../instrument/analyse.ts";
import { checkModule, codeOf, openFunction } from "../wasm/check.ts";
import type { CheckContext } from "../wasm/checker.ts";
import { readCode } from "../wasm/code.ts";
import { decode } from "../wasm/decode.ts";
import { encodeGlobals, encodeTypes } from "../wasm/encode.ts";
import { WasmError } from "../wasm/error.ts";
import { Op } from "../wasm/opcodes.ts";
import type { Rewritten } from "../wasm/places.ts";
import {
  bodyPieces,
  CODE_SECTION,
  FUNCTION_SECTION,
  GLOBAL_SECTION,
  type NewSection,
  replaceSections,
  TYPE_SECTION,
  writeList,
} from "../wasm/sections.ts";
import { type Body, type ConstExpr, type FuncType, type Global, I64, type Module, V128 } from "../wasm/types.ts";
import { isVector } from "../wasm/vectors.ts";
import { Writer } from "../wasm/writer.ts";
import { lowerBody } from "./body.ts";
import { halvedType, takesVectors } from "./halves.ts";
import { vectorHelpersWasm } from "./helpers-wasm.ts";

/** Whether a module has vectors at all. */
export function hasVectors(context: CheckContext): boolean {
  const { module } = context;
  return (
    module.types.some(takesVectors) ||
    module.globalTypes.some(({ type }) => type === V128) ||
    module.bodies.some((body) => {
      if (body.locals.some(({ type }) => type === V128)) return true;
      // 0xfd begins every instruction of vectors: without the byte none is there.
      if (!module.bytes.subarray(body.start, body.end).includes(0xfd)) return false;
      return codeOf(context, body).op.some(isVector);
    })
  );
}

/** A module without vectors. */
export interface LoweredVectors extends Rewritten {
  /** Indices of the bodies that had something of vectors. */
  readonly changed: readonly number[];
}

/**
 * Writes a module anew without vectors: each one becomes two 64-bit integers, each instruction the arithmetic that it
 * stands for, most of it in functions behind the module's own. Control and calls stay as they were, so that both modules
 * can be metered alike.
 *
 * @param withPlaces Whether to take down where its code comes from.
 * @throws WasmError If two function types cannot be told apart any more.
 */
export function lowerVectors(context: CheckContext, withPlaces = false): LoweredVectors {
  const { module } = context;
  requireDistinct(context);
  const helpers = new Helpers(module);
  const pair = module.types.length;
  // The high halves of global vectors stand behind all globals.
  const vectors = module.globalTypes.flatMap(({ type }, index) => (type === V128 ? [index] : []));
  const highGlobals = new Map(vectors.map((global, place) => [global, module.globalTypes.length + place]));
  const around = { pair, withPlaces, highGlobals, helper: (name: string) => helpers.indexOf(name) };
  const lowered = module.bodies.map((_, index) => {
    const func = module.importedFuncs + index;
    return lowerBody(module, func, openFunction(context, func), around);
  });
  const bodies = lowered.map(({ bytes }) => bytes);
  const { types, funcs, code } = helpers.placed(pair + 1);
  const pairType: FuncType = { params: [], results: [I64, I64] };
  const bytes = replaceSections(
    module.bytes,
    new Map<number, NewSection>([
      [TYPE_SECTION, (out: Writer) => encodeTypes(out, [...module.types.map(halvedType), pairType, ...types])],
      [FUNCTION_SECTION, (out: Writer) => writeList(out, [...module.funcs.slice(module.importedFuncs), ...funcs])],
      [GLOBAL_SECTION, (out: Writer) => encodeGlobals(out, halvedGlobals(module), (func) => func)],
      [CODE_SECTION, bodyPieces([...bodies, ...code])],
    ]),
  );
  const changed = lowered.flatMap(({ hasVectors }, index) => (hasVectors ? [index] : []));
  return { bytes, changed, places: lowered.map(({ places }) => places) };
}

/** Vectors' low halves in their place, the high ones behind all globals, in their order. */
function halvedGlobals({ globals }: Module): Global[] {
  const half = ({ type, init }: Global, at: number): Global =>
    type.type === V128 ? { type: { ...type, type: I64 }, init: halfOf(init, at) } : { type, init };
  const vectors = globals.filter(({ type }) => type.type === V128);
  return [...globals.map((global) => half(global, 0)), ...vectors.map((global) => half(global, 8))];
}

function halfOf(init: ConstExpr, at: number): ConstExpr {
  if (init.kind !== "vector")
    throw new WasmError("unsupported", "a vector that is copied from another global", 0, "simd");
  const view = new DataView(init.bytes.buffer, init.bytes.byteOffset + at, 8);
  return { kind: "const", type: I64, low: view.getInt32(0, true), high: view.getInt32(4, true) };
}

/** Types that calls tell apart must differ without vectors, too. */
function requireDistinct({ module }: CheckContext): void {
  const known = new Map<string, string>();
  for (const index of new Set(module.funcs)) {
    const type = module.types[index] as FuncType;
    const [key, before] = [typeKey(halvedType(type)), typeKey(type)];
    if ((known.get(key) ?? before) !== before) {
      throw new WasmError("limit", "functions that differ only in v128 and pairs of i64 among their parameters", 0);
    }
    known.set(key, before);
  }
}

let helperModule: CheckContext | undefined;

/** The functions that a module needs, in the order in which it first does. */
class Helpers {
  private readonly first: number;
  private readonly source: CheckContext;
  private readonly needed: number[] = [];

  constructor(module: Module) {
    helperModule ??= checkModule(decode(toBytes(vectorHelpersWasm as Hex)));
    this.source = helperModule;
    this.first = module.funcs.length;
  }

  indexOf(name: string): number {
    const found = this.source.module.exports.find((item) => item.name === name);
    if (found === undefined) throw new RangeError(`no function ${name}`);
    return this.placeOf(found.index);
  }

  private placeOf(func: number): number {
    const known = this.needed.indexOf(func);
    return this.first + (known >= 0 ? known : this.needed.push(func) - 1);
  }

  /** Types, type of each function, and bodies; the types stand from `firstType` on. */
  placed(firstType: number): { types: readonly FuncType[]; funcs: number[]; code: Uint8Array[] } {
    const { module } = this.source;
    const code: Uint8Array[] = [];
    // Bodies may need further functions, which are appended while this goes on.
    for (let at = 0; at < this.needed.length; at++) {
      const body = module.bodies[(this.needed[at] as number) - module.importedFuncs] as Body;
      code.push(this.moved(module, body));
    }
    return { types: module.types, funcs: this.needed.map((func) => firstType + (module.funcs[func] as number)), code };
  }

  private moved(module: Module, body: Body): Uint8Array {
    const { op, a, at, length } = readCode(module, body);
    const out = new Writer(body.end - body.start + 64).locals(body.locals);
    for (let index = 0; index < length; index++) {
      const end = index + 1 < length ? (at[index + 1] as number) : body.end;
      if (op[index] === Op.call) out.call(this.placeOf(a[index] as number));
      else out.raw(module.bytes.subarray(at[index] as number, end));
    }
    return out.bytes();
  }
}
