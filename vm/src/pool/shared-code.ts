// An engine's code is compiled once for all its scripts. For that, a pinned module is split in two: its code, with an empty
// memory and no data, and a small module for each program that fills an instance of the code with data and initial values.
import { concat } from "../formats/bytes.ts";
import { formsOf } from "../run/forms.ts";
import { EXPORTS } from "../shim/host.ts";
import { readCode } from "../wasm/code.ts";
import { decode } from "../wasm/decode.ts";
import {
  dataPieces,
  EXTERN_KIND,
  encodeElements,
  encodeExports,
  encodeGlobals,
  encodeLimits,
  encodeTypes,
  MODULE_HEADER,
} from "../wasm/encode.ts";
import { type Initial, isVariable } from "../wasm/initial.ts";
import { PINNED_SCALE } from "../wasm/limits.ts";
import { Op } from "../wasm/opcodes.ts";
import {
  bodiesOf,
  bodyPieces,
  CODE_SECTION,
  DATA_SECTION,
  EXPORT_SECTION,
  FUNCTION_SECTION,
  GLOBAL_SECTION,
  IMPORT_SECTION,
  MEMORY_SECTION,
  type NewSection,
  replacedPieces,
  START_SECTION,
  sectionPieces,
  TYPE_SECTION,
  writeList,
} from "../wasm/sections.ts";
import { type Body, type Export, FUNCREF, type FuncType, I32, type Module } from "../wasm/types.ts";
import { type Writer, written } from "../wasm/writer.ts";

/** An instruction that names a data segment: `memory.init` or `data.drop`. */
export type SegmentUse = readonly [op: number, segment: number];

/** The module name under which a data module imports the exports of its code. */
export const CODE_IMPORTS = "code";
/** The exported table through which the code calls the data module, one entry for each {@link SegmentUse}. */
const USES_TABLE = "conun_segments";
const [CUSTOM_SECTION, TABLE_SECTION, ELEMENT_SECTION, DATA_COUNT_SECTION] = [0, 4, 9, 12];
/** The types of `data.drop` and of `memory.init`. */
const USE_TYPES: readonly FuncType[] = [
  { params: [], results: [] },
  { params: [I32, I32, I32], results: [] },
];
const typeOfUse = (op: number): number => (op === Op.dataDrop ? 0 : 1);
const PREFIX = 0xfc;
/** Each variable and each use costs every task some time. */
const MAX_LINKS = 1000;
/** The longest function body that engines accept. */
const MAX_ENGINE_BODY_BYTES = 7_654_321;

/** The forms of a pinned module (see `formsOf`) without data. */
export interface SplitCode {
  /** The form that runs first. Its only custom section is the last one: see `compileCode`. */
  readonly first: Uint8Array;
  /** The bodies of the exact form, if the first one speculates. */
  readonly exactBodies: readonly Uint8Array[] | undefined;
  readonly uses: readonly SegmentUse[];
}

/**
 * Takes the data out of a pinned module. Instructions that name a segment become calls to the data module.
 *
 * @param program The program that it was pinned from. Its globals are the first ones of the pinned module.
 * @returns Undefined if the code would exceed a limit.
 */
export function splitCode(pinned: Uint8Array, program: Pick<Module, "globals">): SplitCode | undefined {
  const forms = formsOf(pinned);
  const uses = new Map<string, { readonly use: SegmentUse; readonly slot: number }>();
  const slotOf = (...use: SegmentUse): number => {
    const entry = uses.get(`${use}`) ?? { use, slot: uses.size };
    uses.set(`${use}`, entry);
    return entry.slot;
  };
  const module = decode(forms.exact, PINNED_SCALE);
  const exact = bodiesWithoutSegments(module, slotOf);
  const speculative = forms.speculative && bodiesWithoutSegments(decode(forms.speculative, PINNED_SCALE), slotOf);
  const variables = variablesOf(program);
  const isTooLong = [...exact, ...(speculative ?? [])].some(({ length }) => length > MAX_ENGINE_BODY_BYTES);
  if (isTooLong || uses.size + variables.length > MAX_LINKS) return undefined;

  const tables = [...module.tables, { element: FUNCREF, min: uses.size, max: uses.size }];
  const exports: Export[] = [
    ...module.exports,
    { name: USES_TABLE, kind: "table", index: module.tables.length },
    ...variables.map(({ index }): Export => ({ name: `${index}`, kind: "global", index })),
  ];
  const writeTables = (out: Writer): void => {
    out.u32(tables.length);
    for (const table of tables) encodeLimits(out.op(table.element), table);
  };
  const [memory] = module.memories;
  const sections = new Map<number, NewSection>([
    [CUSTOM_SECTION, null],
    [TYPE_SECTION, (out) => encodeTypes(out, [...module.types, ...USE_TYPES])],
    [TABLE_SECTION, writeTables],
    [MEMORY_SECTION, memory ? (out) => encodeLimits(out.op(1), { min: 0, max: memory.max }) : null],
    [EXPORT_SECTION, (out) => encodeExports(out, exports)],
    [DATA_COUNT_SECTION, null],
    [CODE_SECTION, bodyPieces(speculative ?? exact)],
    [DATA_SECTION, null],
  ]);
  const mark = sectionPieces(CUSTOM_SECTION, [written((out) => out.name("conun.quick"))]);
  return {
    first: concat([...replacedPieces(forms.exact, sections), ...mark]),
    exactBodies: speculative && exact,
    uses: [...uses.values()].map(({ use }) => use),
  };
}

const variablesOf = ({ globals }: Pick<Module, "globals">) =>
  globals.flatMap((global, index) => (isVariable(global) ? [{ ...global, index }] : []));

function bodiesWithoutSegments(module: Module, slotOf: (...use: SegmentUse) => number): Uint8Array[] {
  return bodiesOf(module.bytes).map((bytes, index) => {
    if (module.dataCount === undefined || !mayUseSegments(bytes)) return bytes;
    const body = module.bodies[index] as Body;
    const { length, op, a, at } = readCode(module, body);
    return written((out) => {
      let copied = body.end - bytes.length;
      for (let next = 0; next < length; next++) {
        const code = op[next] as number;
        if (code !== Op.memoryInit && code !== Op.dataDrop) continue;
        out.raw(module.bytes.subarray(copied, at[next]));
        out.i32(slotOf(code, a[next] as number));
        out.indexed(Op.callIndirect, module.types.length + typeOfUse(code)).u32(module.tables.length);
        copied = at[next + 1] as number; // a body's last instruction is `end`
      }
      out.raw(module.bytes.subarray(copied, body.end));
    });
  });
}

/** Spares decoding nearly all bodies. The number after the prefix may be padded, so its top bit is ignored. */
function mayUseSegments(body: Uint8Array): boolean {
  for (let at = body.indexOf(PREFIX); at >= 0; at = body.indexOf(PREFIX, at + 1)) {
    const number = (body[at + 1] ?? 0) & 0x7f;
    if (number === (Op.memoryInit & 0xff) || number === (Op.dataDrop & 0xff)) return true;
  }
  return false;
}

/** The module that writes a program's data and variables into an instance of its code, and serves that code's `uses`. */
export function dataModule(program: Initial, uses: readonly SegmentUse[]): Uint8Array {
  const variables = variablesOf(program);
  const section = (id: number, fill: (out: Writer) => void): Uint8Array[] => sectionPieces(id, [written(fill)]);
  const writeImports = (out: Writer): void => {
    const item = (name: string, kind: number): Writer => {
      out.name(CODE_IMPORTS);
      out.name(name);
      return out.op(kind);
    };
    out.u32(1 + program.memories.length + variables.length);
    encodeLimits(item(USES_TABLE, EXTERN_KIND.table).op(FUNCREF), { min: uses.length, max: undefined });
    for (const { min } of program.memories) {
      encodeLimits(item(EXPORTS.memory, EXTERN_KIND.memory), { min, max: undefined });
    }
    for (const { index, type } of variables) item(`${index}`, EXTERN_KIND.global).op(type.type, 1);
  };
  // Values stay in WebAssembly: JavaScript would not keep the bits of a NaN.
  const values = variables.map(({ type, init }) => ({ type: { ...type, mutable: false }, init }));
  const start = written((out) => {
    out.locals([]);
    for (const place of variables.keys()) {
      out.indexed(Op.globalGet, variables.length + place).indexed(Op.globalSet, place);
    }
    out.op(Op.end);
  });
  const bodies = uses.map(([op, segment]) =>
    written((out) => {
      out.locals([]);
      if (op === Op.memoryInit) out.get(0).get(1).get(2);
      out.op(PREFIX).indexed(op & 0xff, segment);
      if (op === Op.memoryInit) out.op(0);
      out.op(Op.end);
    }),
  );
  const slots = {
    ...({ mode: "active", table: 0, type: FUNCREF } as const),
    offset: { kind: "const", type: I32, low: 0, high: 0 } as const,
    items: uses.map((_, index) => ({ kind: "func", index }) as const),
  };
  return concat([
    MODULE_HEADER,
    ...section(TYPE_SECTION, (out) => encodeTypes(out, USE_TYPES)),
    ...section(IMPORT_SECTION, writeImports),
    ...section(FUNCTION_SECTION, (out) => writeList(out, [...uses.map(([op]) => typeOfUse(op)), 0])),
    ...section(GLOBAL_SECTION, (out) => encodeGlobals(out, values, (func) => func)),
    ...section(START_SECTION, (out) => out.u32(uses.length)),
    ...section(ELEMENT_SECTION, (out) => encodeElements(out, [slots], (func) => func)),
    ...section(DATA_COUNT_SECTION, (out) => out.u32(program.data.length)),
    ...sectionPieces(CODE_SECTION, bodyPieces([...bodies, start])),
    ...sectionPieces(DATA_SECTION, dataPieces(program.data)),
  ]);
}
