import { type Feature, WasmError } from "./error.ts";
import { MAX_BR_TABLE } from "./limits.ts";
import { isLoad, isPlain, isStore, Op } from "./opcodes.ts";
import { Reader } from "./reader.ts";
import type { Body, Module } from "./types.ts";
import { readHeapType, readValType } from "./value-types.ts";
import { isVector, RELAXED, VECTOR, type VectorOp, vectorOp } from "./vectors.ts";

/**
 * Instructions of one function body as parallel arrays, in the order of the binary. Meaning of `a` and `b`:
 *
 * | instruction | a | b |
 * |---|---|---|
 * | block, loop, if, try | block type (s33: type index, or a value type minus 128, or EMPTY_BLOCK) | |
 * | try_table | block type | index into `tables`: kind, tag and label depth of each clause |
 * | br, br_if, rethrow, delegate | label depth | |
 * | throw, catch | tag index | |
 * | br_table | index into `tables`: label depths, the default last | |
 * | call, ref.func | function index | |
 * | call_indirect | type index | table index |
 * | local.*, global.* | index | |
 * | table.get/set/size/grow/fill | table index | |
 * | loads, stores | offset (u32) | log2 of the alignment |
 * | i32.const, f32.const | value or bits | |
 * | i64.const, f64.const | low 32 bits | high 32 bits |
 * | select with type, ref.null | value type | |
 * | memory.init, table.init | segment index | table index |
 * | data.drop, elem.drop | segment index | |
 * | table.copy | destination table | source table |
 * | vectors: access | offset (u32) | log2 of the alignment, and the lane from bit 8 on |
 * | vectors: of a lane | lane | |
 * | v128.const, i8x16.shuffle | byte offset in the module of their 16 bytes | |
 */
export interface Code {
  readonly length: number;
  readonly op: Uint16Array;
  readonly a: Int32Array;
  readonly b: Int32Array;
  /** Byte offset of each instruction in the module. */
  readonly at: Int32Array;
  readonly tables: readonly Int32Array[];
}

/** Instructions that are known but not supported, by their first byte. */
const UNSUPPORTED: readonly (readonly [what: string, feature: Feature, bytes: readonly number[]])[] = [
  ["tail call", "tail-calls", [0x12, 0x13, 0x15]],
  ["typed function reference instruction", "typed-references", [0x14, 0xd4, 0xd5, 0xd6]],
  ["garbage-collection instruction", "gc", [0xd3, 0xfb]],
  ["atomic instruction", "threads", [0xfe]],
];

function unsupported(op: number, at: number): never {
  const found = UNSUPPORTED.find(([, , bytes]) => bytes.includes(op));
  if (found) throw new WasmError("unsupported", found[0], at, found[1]);
  throw new WasmError("malformed", `illegal opcode 0x${op.toString(16)}`, at);
}

function readPrefixed(reader: Reader, at: number): number {
  const sub = reader.u32();
  if (sub <= 0x11) return 0xfc00 | sub;
  if (sub >= 0x13 && sub <= 0x16) {
    throw new WasmError("unsupported", "128-bit arithmetic instruction", at, "wide-arithmetic");
  }
  throw new WasmError("malformed", `illegal opcode 0xfc ${sub}`, at);
}

function readVector(reader: Reader, at: number): number {
  const number = reader.u32();
  if (number >= RELAXED) throw new WasmError("unsupported", "relaxed SIMD instruction", at, "relaxed-simd");
  if (vectorOp(VECTOR + number) === undefined) throw new WasmError("malformed", `illegal opcode 0xfd ${number}`, at);
  return VECTOR + number;
}

function zeroByte(reader: Reader): void {
  const at = reader.pos;
  if (reader.byte() !== 0) throw new WasmError("malformed", "zero byte expected", at);
}

type Columns = Pick<Code, "op" | "a" | "b" | "at">;

/** All four share a buffer: allocating one takes longer than decoding a short function. */
function columns(length: number): Columns {
  const buffer = new ArrayBuffer(14 * length);
  return {
    op: new Uint16Array(buffer, 12 * length, length),
    a: new Int32Array(buffer, 0, length),
    b: new Int32Array(buffer, 4 * length, length),
    at: new Int32Array(buffer, 8 * length, length),
  };
}

/** Where bodies of at most so many bytes are decoded, one after another: only then it is known how long their code is. */
const SPACE = 65_536;
const space = columns(SPACE);

/**
 * Decodes one function body.
 *
 * @returns Its instructions; the last one is the `end` of the function if the body is well formed (see `Checker`).
 * @throws WasmError Malformed or using an unsupported feature.
 */
export function readCode(module: Module, body: Body): Code {
  const reader = new Reader(module.bytes, body.start, body.end);
  // Every instruction has at least one byte.
  const most = body.end - body.start;
  const { op, a, b, at } = most <= SPACE ? space : columns(most);
  const tables: Int32Array[] = [];
  let length = 0;
  while (reader.pos < reader.end) {
    const start = reader.pos;
    let code = reader.byte();
    if (code === 0xfc) code = readPrefixed(reader, start);
    else if (code === 0xfd) code = readVector(reader, start);
    op[length] = code;
    a[length] = 0;
    b[length] = 0;
    at[length] = start;
    // The frequent instructions come first: the cases of the switch below are tried one after another.
    if (code >= Op.localGet && code <= Op.globalSet) {
      a[length++] = reader.u32();
      continue;
    }
    if (code === Op.i32Const) {
      a[length++] = reader.s32();
      continue;
    }
    if (isPlain(code) || code === Op.end) {
      length++;
      continue;
    }
    if (isLoad(code) || isStore(code)) {
      b[length] = alignment(reader);
      a[length++] = reader.u32();
      continue;
    }
    if (isVector(code)) {
      const { immediate } = vectorOp(code) as VectorOp;
      if (immediate === "memory" || immediate === "memory-lane") {
        b[length] = alignment(reader);
        a[length] = reader.u32();
      }
      if (immediate === "lane") a[length] = reader.byte();
      if (immediate === "memory-lane") b[length] = (b[length] as number) | (reader.byte() << 8);
      if (immediate === "bytes") {
        a[length] = reader.pos;
        reader.take(16);
      }
      length++;
      continue;
    }
    switch (code) {
      case Op.br:
      case Op.brIf:
      case Op.call:
      case Op.refFunc:
      case Op.tableGet:
      case Op.tableSet:
      case Op.elemDrop:
      case Op.tableGrow:
      case Op.tableSize:
      case Op.tableFill:
      case Op.throw:
      case Op.catch:
      case Op.rethrow:
      case Op.delegate:
        a[length] = reader.u32();
        break;
      case Op.i64Const:
        a[length] = reader.s64();
        b[length] = reader.high;
        break;
      case Op.f32Const:
        a[length] = reader.fixed32();
        break;
      case Op.f64Const:
        a[length] = reader.fixed32();
        b[length] = reader.fixed32();
        break;
      case Op.block:
      case Op.loop:
      case Op.if:
      case Op.try:
      case Op.tryTable: {
        const type = reader.s33();
        if (type < 0 && type !== -64) {
          reader.pos = start + 1;
          a[length] = readValType(reader) - 128;
        } else {
          a[length] = type;
        }
        if (code === Op.tryTable) b[length] = tables.push(readClauses(reader)) - 1;
        break;
      }
      case Op.brTable: {
        const count = reader.count("br_table labels", MAX_BR_TABLE);
        const labels = new Int32Array(count + 1);
        for (let index = 0; index <= count; index++) labels[index] = reader.u32();
        a[length] = tables.push(labels) - 1;
        break;
      }
      case Op.callIndirect:
      case Op.tableCopy:
      case Op.tableInit:
        a[length] = reader.u32();
        b[length] = reader.u32();
        break;
      case Op.selectTyped: {
        const countAt = reader.pos;
        const count = reader.u32();
        if (count !== 1) throw new WasmError("invalid", "invalid result arity of select", countAt);
        a[length] = readValType(reader);
        break;
      }
      case Op.refNull:
        a[length] = readHeapType(reader);
        break;
      case Op.memorySize:
      case Op.memoryGrow:
      case Op.memoryFill:
        zeroByte(reader);
        break;
      case Op.memoryCopy:
        zeroByte(reader);
        zeroByte(reader);
        break;
      case Op.memoryInit:
        a[length] = reader.u32();
        zeroByte(reader);
        break;
      case Op.dataDrop:
        a[length] = reader.u32();
        break;
      case Op.unreachable:
      case Op.nop:
      case Op.else:
      case Op.return:
      case Op.drop:
      case Op.select:
      case Op.refIsNull:
      case Op.throwRef:
      case Op.catchAll:
        break;
      default:
        unsupported(code, start);
    }
    length++;
  }
  const own = columns(length);
  own.op.set(op.subarray(0, length));
  own.a.set(a.subarray(0, length));
  own.b.set(b.subarray(0, length));
  own.at.set(at.subarray(0, length));
  return { length, op: own.op, a: own.a, b: own.b, at: own.at, tables };
}

/** Bits of the kind of a clause of `try_table`: it hands on the exception itself; it catches whatever comes. */
export const CLAUSE = { ref: 1, all: 2 } as const;

function readClauses(reader: Reader): Int32Array {
  const clauses = new Int32Array(3 * reader.count("catch clauses", MAX_BR_TABLE));
  for (let at = 0; at < clauses.length; at += 3) {
    const kind = reader.byte();
    if (kind > (CLAUSE.ref | CLAUSE.all)) reader.fail("malformed catch clause", reader.pos - 1);
    clauses.set([kind, kind & CLAUSE.all ? 0 : reader.u32(), reader.u32()], at);
  }
  return clauses;
}

function alignment(reader: Reader): number {
  const at = reader.pos;
  const align = reader.u32();
  if (align >= 64 && align < 128) throw new WasmError("unsupported", "memory index in access", at, "multi-memory");
  if (align >= 32) throw new WasmError("malformed", "malformed memop flags", at);
  return align;
}
