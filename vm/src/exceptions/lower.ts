import { type BodyFacts, typeKey } from "../instrument/analyse.ts";
import { openFunction, typeOf } from "../wasm/check.ts";
import type { CheckContext } from "../wasm/checker.ts";
import { importsButTags } from "../wasm/decode.ts";
import { encodeExports, encodeGlobals, encodeTypes } from "../wasm/encode.ts";
import { Op } from "../wasm/opcodes.ts";
import type { Rewritten } from "../wasm/places.ts";
import {
  bodyPieces,
  CODE_SECTION,
  EXPORT_SECTION,
  FUNCTION_SECTION,
  GLOBAL_SECTION,
  IMPORT_SECTION,
  type NewSection,
  replaceSections,
  START_SECTION,
  TAG_SECTION,
  TYPE_SECTION,
  writeList,
} from "../wasm/sections.ts";
import { EXNREF, type FuncType, type Global, type Module, VOID } from "../wasm/types.ts";
import { Writer } from "../wasm/writer.ts";
import { lowerBody } from "./body.ts";
import { type AddFunction, Flight, zeroOf } from "./flight.ts";
import { passingOf } from "./passing.ts";

/** Whether a module has anything of exceptions. */
export function hasExceptions({ tags, types, globalTypes }: Module, facts: readonly BodyFacts[]): boolean {
  return (
    tags.length > 0 ||
    types.some(({ params, results }) => params.includes(EXNREF) || results.includes(EXNREF)) ||
    globalTypes.some(({ type }) => type === EXNREF) ||
    facts.some(({ exceptions }) => exceptions)
  );
}

/**
 * Writes a valid module anew without exceptions, of the newer form (`try_table`) and the older one (`try`): see `body.ts`.
 * An exception that leaves an export, or the start function, traps. Functions and globals keep their indices.
 *
 * @param withPlaces Whether to take down where its code comes from.
 * @throws WasmError If it throws again what carries too much.
 */
export function lowerExceptions(context: CheckContext, facts: readonly BodyFacts[], withPlaces = false): Rewritten {
  const { module } = context;
  const added: { readonly type: number; readonly body: Uint8Array }[] = [];
  const add: AddFunction = (type, write) => {
    const out = new Writer(64).locals([]);
    write(out);
    return module.funcs.length + added.push({ type: typeIndex(type), body: out.op(Op.end).view() }) - 1;
  };
  const flight = new Flight(module, add);
  const plain = ({ params, results }: FuncType) => ({
    params: params.map(flight.plain),
    results: results.map(flight.plain),
  });
  const types: FuncType[] = module.types.map(plain);
  const indices = new Map(types.map((type, index) => [typeKey(type), index]));
  const typeIndex = (type: FuncType): number => {
    const key = typeKey(plain(type));
    if (!indices.has(key)) indices.set(key, types.push(plain(type)) - 1);
    return indices.get(key) as number;
  };
  const passing = passingOf(module, facts, types);
  const around = { flight, passing, typeIndex, withPlaces };
  const lowered = facts.map((_, body) => {
    const func = module.importedFuncs + body;
    return lowerBody(func, openFunction(context, func), around);
  });

  const guarded = (func: number): number => {
    if (passing.call[func] !== 1) return func;
    const type = typeOf(module, func);
    return add(type, (out) => {
      for (const local of type.params.keys()) out.get(local);
      flight.land(out.call(func).indexed(Op.globalGet, flight.flag).op(Op.if, VOID));
      out.op(Op.unreachable, Op.end);
    });
  };
  const exports = module.exports.map((item) => (item.kind === "func" ? { ...item, index: guarded(item.index) } : item));
  const start = module.start === undefined ? undefined : guarded(module.start);
  const globals = module.globals.map((global): Global => {
    if (global.type.type !== EXNREF) return global;
    return { type: { ...global.type, type: flight.caught }, init: zeroOf(flight.caught) };
  });
  const funcs = [...module.funcs.slice(module.importedFuncs), ...added.map(({ type }) => type)];
  const bodies = [...lowered.map(({ bytes }) => bytes), ...added.map(({ body }) => body)];
  const sections = new Map<number, NewSection>([
    [TYPE_SECTION, (out) => encodeTypes(out, types)],
    [IMPORT_SECTION, writeImports],
    [FUNCTION_SECTION, (out) => writeList(out, funcs)],
    [TAG_SECTION, null],
    [GLOBAL_SECTION, (out) => encodeGlobals(out, [...globals, ...flight.globals], (func) => func)],
    [EXPORT_SECTION, (out) => encodeExports(out, exports)],
    [START_SECTION, start === undefined ? null : (out) => out.u32(start)],
    [CODE_SECTION, bodyPieces(bodies)],
  ]);
  const places = lowered.map((body) => body.places);
  return { bytes: replaceSections(module.bytes, sections), places };
}

function writeImports(out: Writer, old: Uint8Array): void {
  const entries = importsButTags(old);
  out.u32(entries.length);
  for (const entry of entries) out.raw(entry);
}
