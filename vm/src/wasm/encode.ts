import { Op } from "./opcodes.ts";
import {
  type ConstExpr,
  type DataSegment,
  type ElementSegment,
  type Export,
  type ExternKind,
  F32,
  F64,
  type FuncType,
  type Global,
  I32,
  I64,
  type Limits,
} from "./types.ts";
import { Writer } from "./writer.ts";

/** Bytes before a module's first section. */
export const MODULE_HEADER = Uint8Array.of(0, 0x61, 0x73, 0x6d, 1, 0, 0, 0);
/** What imports and exports are, as numbers. */
export const EXTERN_KIND: Readonly<Record<ExternKind, number>> = { func: 0, table: 1, memory: 2, global: 3 };
const MUTABLE = 1;

/** The new index of a function, by the one that it has in the decoded module. */
export type FunctionIndex = (func: number) => number;

/** Contents of the type section; those of others follow. */
export function encodeTypes(out: Writer, types: readonly FuncType[]): void {
  out.u32(types.length);
  for (const { params, results } of types) {
    out.byte(0x60);
    for (const list of [params, results]) {
      out.u32(list.length);
      for (const type of list) out.byte(type);
    }
  }
}

export function encodeGlobals(out: Writer, globals: readonly Global[], index: FunctionIndex): void {
  out.u32(globals.length);
  for (const { type, init } of globals) {
    out.byte(type.type);
    out.byte(type.mutable ? MUTABLE : 0);
    encodeConst(out, init, index);
  }
}

export function encodeExports(out: Writer, exports: readonly Export[]): void {
  out.u32(exports.length);
  for (const { name, kind, index } of exports) {
    out.name(name);
    out.indexed(EXTERN_KIND[kind], index);
  }
}

export function encodeElements(out: Writer, elements: readonly ElementSegment[], index: FunctionIndex): void {
  out.u32(elements.length);
  for (const { mode, table, offset, type, items } of elements) {
    // Always with expressions and an explicit table: flags 4 + (active 2 | passive 1 | declarative 3).
    out.u32(mode === "active" ? 6 : mode === "passive" ? 5 : 7);
    if (mode === "active") {
      out.u32(table);
      if (offset) encodeConst(out, offset, index);
    }
    out.byte(type);
    out.u32(items.length);
    for (const item of items) encodeConst(out, item, index);
  }
}

export function encodeLimits(out: Writer, { min, max }: Limits): void {
  out.indexed(max === undefined ? 0 : 1, min);
  if (max !== undefined) out.u32(max);
}

/** The contents of the data section. It may be most of a module, so that its bytes are not copied. */
export function dataPieces(data: readonly Pick<DataSegment, "offset" | "bytes">[]): Uint8Array[] {
  const heads = data.map(({ offset, bytes }) => {
    const head = new Writer(16);
    head.u32(offset ? 0 : 1);
    if (offset) encodeConst(head, offset, (func) => func); // offsets name no functions
    head.u32(bytes.length);
    return head.view();
  });
  const count = new Writer(8);
  count.u32(data.length);
  return [count.view(), ...data.flatMap(({ bytes }, at) => [heads[at] as Uint8Array, bytes])];
}

/** The section with the functions' names, for people who read traces. */
export function encodeNames(out: Writer, names: ReadonlyMap<number, string>): void {
  out.byte(0);
  out.sized((section) => {
    section.name("name");
    section.byte(1);
    section.sized((inner) => {
      inner.u32(names.size);
      for (const [index, name] of names) {
        inner.u32(index);
        inner.name(name);
      }
    });
  });
}

function encodeConst(out: Writer, expr: ConstExpr, index: FunctionIndex): void {
  encodeValue(out, expr, index);
  out.byte(Op.end);
}

/** The instruction that pushes a constant. */
export function encodeValue(out: Writer, expr: ConstExpr, index: FunctionIndex = (func) => func): void {
  if (expr.kind === "arithmetic") {
    throw new RangeError("a constant expression is not folded: the module imports globals");
  }
  if (expr.kind === "global") out.indexed(Op.globalGet, expr.index);
  else if (expr.kind === "null") out.op(Op.refNull, expr.type);
  else if (expr.kind === "func") out.indexed(Op.refFunc, index(expr.index));
  else if (expr.kind === "vector") {
    out.op(0xfd, 0x0c).raw(expr.bytes);
  } else if (expr.type === I32) out.i32(expr.low);
  else if (expr.type === I64) out.op(Op.i64Const).s64(expr.low, expr.high);
  else {
    out.op(expr.type === F32 ? Op.f32Const : Op.f64Const).fixed32(expr.low);
    if (expr.type === F64) out.fixed32(expr.high);
  }
}
