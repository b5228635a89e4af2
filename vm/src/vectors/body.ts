import { type Shape, shapeOf } from "../instrument/live.ts";
import { typeOf } from "../wasm/check.ts";
import type { Checker } from "../wasm/checker.ts";
import type { Code } from "../wasm/code.ts";
import { Op } from "../wasm/opcodes.ts";
import { packPlaces, type RewrittenBody } from "../wasm/places.ts";
import { F32, F64, type FuncType, I32, I64, type Module, V128, type ValType, VECTOR_BLOCK } from "../wasm/types.ts";
import { isVector, type VectorOp, vectorOp } from "../wasm/vectors.ts";
import { Writer } from "../wasm/writer.ts";
import { formOf, helperName } from "./forms.ts";
import { type HalvedLocals, halved, halvedLocals, takesVectors } from "./halves.ts";

/** What bodies share. */
export interface Surroundings {
  /** Index of the type of a block that gives a vector. */
  readonly pair: number;
  /** Index of the function of an instruction. */
  readonly helper: (name: string) => number;
  /** For each global vector the global that holds its high half. */
  readonly highGlobals: ReadonlyMap<number, number>;
  readonly withPlaces: boolean;
}

/** i64 instructions that no other pass writes. */
const I64_NE = 0x52;
const I64_AND = 0x83;
const I64_XOR = 0x85;
const I64_ROTL = 0x89;
const I32_EXTEND8 = 0xc0;
const I32_EXTEND16 = 0xc1;
const I64_LOAD = 0x29;
/** Unsigned loads into 64 bits, and stores of as many bits. */
const LOADS: Readonly<Record<number, number>> = { 8: 0x31, 16: 0x33, 32: 0x35, 64: I64_LOAD };
const STORES: Readonly<Record<number, number>> = { 8: 0x3c, 16: 0x3d, 32: 0x3e, 64: 0x37 };
/** An offset at which every access of eight bytes is out of bounds. */
const BEYOND = 0xffff_ffff;
const WORDS = 6;

export interface LoweredBody extends RewrittenBody {
  /** Whether it had a vector anywhere, or calls what takes or gives one. */
  readonly hasVectors: boolean;
}

/** Writes a function's body, locals included, without vectors. Dead code is left out. */
export function lowerBody(module: Module, func: number, checker: Checker, around: Surroundings): LoweredBody {
  return new BodyLowering(module, func, checker, around).run();
}

class BodyLowering {
  private readonly module: Module;
  private readonly type: FuncType;
  private readonly checker: Checker;
  private readonly code: Code;
  private readonly shape: Shape;
  /** Where the body ends in the module. */
  private readonly end: number;
  private readonly around: Surroundings;
  private readonly out: Writer;
  private readonly locals: HalvedLocals;
  /** How many of them are parameters. */
  private readonly params: number;

  constructor(module: Module, func: number, checker: Checker, around: Surroundings) {
    this.module = module;
    this.checker = checker;
    this.code = checker.code;
    this.shape = shapeOf(checker.code);
    this.end = module.bodies[func - module.importedFuncs]?.end ?? 0;
    this.around = around;
    this.locals = halvedLocals(checker.locals);
    this.type = typeOf(module, func);
    this.params = halved(this.type.params).length;
    this.out = new Writer(this.end - (this.code.at[0] as number) + 16);
  }

  run(): LoweredBody {
    const { code, checker, shape } = this;
    const places: number[] = [];
    const hasVectors = checker.locals.includes(V128) || takesVectors(this.type) || this.meetsVectors();
    for (let index = 0; index < code.length; index++) {
      if (shape.live[index] !== 0) {
        if (this.around.withPlaces) places.push(this.out.length, code.at[index] as number);
        const op = code.op[index] as number;
        if (hasVectors || (op >= Op.localGet && op <= Op.localTee))
          this.instruction(index, op, code.a[index] as number);
        else this.copy(index);
      }
      if (hasVectors) checker.step(index);
    }
    const own = this.locals.types.slice(this.params);
    const body = new Writer(this.out.length + own.length * 2 + 16);
    const temporaries = [...Array.from({ length: WORDS }, () => I64), I32];
    body.locals([...own, ...temporaries].map((type) => ({ count: 1, type })));
    body.raw(this.out.view());
    return { bytes: body.view(), places: packPlaces(places), hasVectors };
  }

  private meetsVectors(): boolean {
    const { op, a, length } = this.code;
    for (let index = 0; index < length; index++) {
      if (this.shape.live[index] !== 0 && this.meetsVector(op[index] as number, a[index] as number)) return true;
    }
    return false;
  }

  private meetsVector(op: number, a: number): boolean {
    const { module } = this;
    switch (op) {
      case Op.call:
        return takesVectors(typeOf(module, a));
      case Op.callIndirect:
      case Op.block:
      case Op.loop:
      case Op.if:
        return a === VECTOR_BLOCK || (a >= 0 && takesVectors(module.types[a] as FuncType));
      case Op.globalGet:
      case Op.globalSet:
        return this.around.highGlobals.has(a);
      default:
        return isVector(op);
    }
  }

  /** A temporary local: 64 bits each, but for the last, which holds an address or a condition. */
  private word(number: number): number {
    return this.locals.types.length + number;
  }
  private get small(): number {
    return this.word(WORDS);
  }

  private copy(index: number): void {
    const { code, module } = this;
    const end = index + 1 < code.length ? (code.at[index + 1] as number) : this.end;
    this.out.copy(module.bytes, code.at[index] as number, end);
  }

  private instruction(index: number, op: number, a: number): void {
    const { out, checker, locals } = this;
    if (isVector(op)) {
      this.vector(vectorOp(op) as VectorOp, index);
      return;
    }
    switch (op) {
      case Op.localGet:
      case Op.localSet:
      case Op.localTee: {
        const low = locals.low[a] as number;
        if (checker.locals[a] !== V128) out.indexed(op, low);
        else if (op === Op.localGet) out.get(low).get(low + 1);
        else if (op === Op.localSet) out.set(low + 1).set(low);
        else
          out
            .set(low + 1)
            .tee(low)
            .get(low + 1);
        return;
      }
      case Op.globalGet:
      case Op.globalSet: {
        const high = this.around.highGlobals.get(a);
        if (high === undefined) this.copy(index);
        else if (op === Op.globalGet) out.indexed(op, a).indexed(op, high);
        else out.indexed(op, high).indexed(op, a);
        return;
      }
      case Op.block:
      case Op.loop:
      case Op.if:
        if (a === VECTOR_BLOCK) out.op(op).s32(this.around.pair);
        else this.copy(index);
        return;
      case Op.drop:
        out.op(...(checker.stack[checker.height - 1] === V128 ? [op, op] : [op]));
        return;
      case Op.select:
      case Op.selectTyped:
        if (checker.stack[checker.height - 2] === V128) this.select();
        else this.copy(index);
        return;
      default:
        this.copy(index);
    }
  }

  /** Takes so many words from the stack into temporaries, the topmost first into number 0. */
  private take(count: number): void {
    for (let number = 0; number < count; number++) this.out.set(this.word(number));
  }

  private select(): void {
    const { out } = this;
    out.set(this.small);
    this.take(3);
    out.get(this.word(1)).get(this.small).op(Op.select);
    out.get(this.word(2)).get(this.word(0)).get(this.small).op(Op.select);
  }

  private call(name: string): void {
    this.out.call(this.around.helper(helperName(name)));
  }

  private vector(op: VectorOp, index: number): void {
    const { out } = this;
    const { name } = op;
    const isBinary = op.pops.length === 2;
    switch (formOf(name)) {
      case "halves":
        if (!isBinary) {
          this.take(1);
          this.call(name);
          out.get(this.word(0));
        } else {
          this.take(3);
          out.get(this.word(1));
          this.call(name);
          out.get(this.word(2)).get(this.word(0));
        }
        this.call(name);
        return;
      case "shift":
        out.op(Op.i64ExtendI32U);
        this.take(2);
        out.get(this.word(0));
        this.call(name);
        out.get(this.word(1)).get(this.word(0));
        this.call(name);
        return;
      case "narrow":
        this.take(2);
        this.call(name);
        out.get(this.word(1)).get(this.word(0));
        this.call(name);
        return;
      case "narrowZero":
        this.call(name);
        out.i64(0);
        return;
      case "extendLow":
      case "extendHigh": {
        const high = formOf(name) === "extendHigh" ? 0 : 1;
        this.take(isBinary ? 4 : 2);
        this.extend(name, isBinary ? [high + 2, high] : [high]);
        return;
      }
      case "swizzle":
        this.take(4);
        for (const half of [1, 0]) {
          out.get(this.word(3)).get(this.word(2)).get(this.word(half));
          this.call(name);
        }
        return;
      case "mask":
        this.take(1);
        this.call(name);
        out.get(this.word(0));
        this.call(name);
        out.i64(Number(/x(\d+)/.exec(name)?.[1]) / 2).op(Op.i64Shl, Op.i64Or, Op.i32WrapI64);
        return;
      case "test":
        this.take(1);
        this.call(name);
        out.get(this.word(0));
        this.call(name);
        out.op(I64_AND, Op.i32WrapI64);
        return;
      case "inline":
        this.inline(op, index);
    }
  }

  /** Calls a function for the low and the high 32 bits of words. */
  private extend(name: string, words: readonly number[]): void {
    const { out } = this;
    for (const word of words) out.get(this.word(word));
    this.call(name);
    for (const word of words) out.get(this.word(word)).i64(32).op(Op.i64ShrU);
    this.call(name);
  }

  private inline({ name, immediate }: VectorOp, index: number): void {
    const { out, code } = this;
    const a = code.a[index] as number;
    if (immediate === "memory" || immediate === "memory-lane")
      this.memory(name, a >>> 0, (code.b[index] as number) >> 8);
    else if (name.endsWith(".splat")) this.splat(name);
    else if (name.includes("extract_lane")) this.extract(name, a);
    else if (name.includes("replace_lane")) this.replace(name, a);
    else if (name === "i8x16.shuffle") this.shuffle(this.module.bytes.subarray(a, a + 16));
    else if (name === "v128.const") {
      const view = new DataView(this.module.bytes.buffer, this.module.bytes.byteOffset + a, 16);
      for (const half of [0, 8]) out.op(Op.i64Const).s64(view.getInt32(half, true), view.getInt32(half + 4, true));
    } else this.bits(name);
  }

  private bits(name: string): void {
    const { out } = this;
    const not = (): Writer => out.i64(-1).op(I64_XOR);
    if (name === "v128.any_true") {
      out.op(Op.i64Or).i64(0).op(I64_NE);
    } else if (name === "v128.not") {
      this.take(1);
      not().get(this.word(0));
      not();
    } else if (name === "v128.bitselect") {
      // b ^ ((a ^ b) & c), half by half.
      this.take(5);
      out.get(this.word(3)).op(I64_XOR).get(this.word(1)).op(I64_AND).get(this.word(3)).op(I64_XOR);
      out.get(this.word(4)).get(this.word(2)).op(I64_XOR).get(this.word(0)).op(I64_AND).get(this.word(2)).op(I64_XOR);
    } else {
      const by: Readonly<Record<string, number>> = { "v128.or": Op.i64Or, "v128.xor": I64_XOR };
      this.take(3);
      for (const [before, other] of [
        [undefined, 1],
        [2, 0],
      ] as const) {
        if (before !== undefined) out.get(this.word(before));
        out.get(this.word(other));
        if (name === "v128.andnot") not();
        out.op(by[name] ?? I64_AND);
      }
    }
  }

  /** The number on top, of a lane's type, as an unsigned word of so many bits. */
  private unsigned(type: ValType, bits: number): void {
    const { out } = this;
    if (type === F64) out.op(Op.i64ReinterpretF64);
    else if (type !== I64) {
      if (type === F32) out.op(Op.i32ReinterpretF32);
      if (bits < 32) out.i32(2 ** bits - 1).op(Op.i32And);
      out.op(Op.i64ExtendI32U);
    }
  }

  /** A word of so many bits on top, in all lanes of a vector. */
  private spread(bits: number): void {
    const { out } = this;
    if (bits < 64) {
      const ones = bits === 8 ? 0x0101_0101 : bits === 16 ? 0x0001_0001 : 1;
      out.op(Op.i64Const).s64(ones, ones);
      out.op(Op.i64Mul);
    }
    out.tee(this.word(0)).get(this.word(0));
  }

  private splat(name: string): void {
    const { type, bits } = laneOf(name);
    this.unsigned(type, bits);
    this.spread(bits);
  }

  private extract(name: string, lane: number): void {
    const { out } = this;
    const { type, bits } = laneOf(name);
    const at = lane * bits;
    this.take(2);
    out.get(this.word(at < 64 ? 1 : 0));
    if (at % 64 !== 0) out.i64(at % 64).op(Op.i64ShrU);
    if (type === F64) out.op(Op.f64ReinterpretI64);
    if (type === F64 || type === I64) return;
    out.op(Op.i32WrapI64);
    if (type === F32) out.op(Op.f32ReinterpretI32);
    else if (name.endsWith("_s")) out.op(bits === 8 ? I32_EXTEND8 : I32_EXTEND16);
    else if (name.endsWith("_u")) out.i32(2 ** bits - 1).op(Op.i32And);
  }

  private replace(name: string, lane: number): void {
    const { type, bits } = laneOf(name);
    this.unsigned(type, bits);
    this.take(3);
    this.insert(bits, lane);
  }

  /** A vector (words 2 and 1) whose lane becomes word 0. */
  private insert(bits: number, lane: number): void {
    const { out } = this;
    const at = (lane * bits) % 64;
    const isLow = lane * bits < 64;
    const half = (word: number, changes: boolean): void => {
      if (!changes) {
        out.get(this.word(word));
        return;
      }
      if (bits < 64) {
        out.get(this.word(word));
        const mask = ~(((1n << BigInt(bits)) - 1n) << BigInt(at));
        out.op(Op.i64Const).s64(Number(BigInt.asIntN(32, mask)), Number(BigInt.asIntN(32, mask >> 32n)));
        out.op(I64_AND);
      }
      out.get(this.word(0));
      if (at > 0) out.i64(at).op(Op.i64Shl);
      if (bits < 64) out.op(Op.i64Or);
    };
    half(2, isLow);
    half(1, !isLow);
  }

  /** Bytes that move by the same distance are taken together: a turn of their word, and a mask. */
  private shuffle(indices: Uint8Array): void {
    const { out } = this;
    this.take(4);
    for (const half of [0, 8]) {
      const groups = new Map<string, { readonly word: number; readonly turn: number; mask: bigint }>();
      for (let at = 0; at < 8; at++) {
        const from = indices[half + at] as number;
        const word = 3 - (from >> 3);
        const turn = (at - (from & 7) + 8) % 8;
        const group = groups.get(`${word} ${turn}`) ?? { word, turn, mask: 0n };
        group.mask |= 0xffn << BigInt(8 * at);
        groups.set(`${word} ${turn}`, group);
      }
      [...groups.values()].forEach(({ word, turn, mask }, number) => {
        out.get(this.word(word));
        if (turn > 0) out.i64(8 * turn).op(I64_ROTL);
        if (groups.size > 1) {
          out.op(Op.i64Const).s64(Number(BigInt.asIntN(32, mask)), Number(BigInt.asIntN(32, mask >> 32n)));
          out.op(I64_AND);
        }
        if (number > 0) out.op(Op.i64Or);
      });
    }
  }

  private access(op: number, offset: number): Writer {
    this.out.op(op, 0);
    this.out.u32(offset);
    return this.out;
  }

  private memory(name: string, offset: number, lane: number): void {
    const { out } = this;
    const high = offset > BEYOND - 8 ? BEYOND : offset + 8;
    const bits = Number(/(?:load|store)(\d+)/.exec(name)?.[1] ?? 128);
    const extended = /load(\d+)x(\d)_([su])/.exec(name);
    if (extended) {
      const shape = `${2 * bits}x${64 / bits}`;
      this.access(I64_LOAD, offset).set(this.word(0));
      this.extend(`i${shape}.extend_low_i${bits}x${128 / bits}_${extended[3]}`, [0]);
    } else if (name === "v128.load") {
      out.tee(this.small);
      this.access(I64_LOAD, offset).get(this.small);
      this.access(I64_LOAD, high);
    } else if (name === "v128.store") {
      this.take(2);
      out.tee(this.small).get(this.word(1));
      this.access(STORES[64] as number, offset)
        .get(this.small)
        .get(this.word(0));
      this.access(STORES[64] as number, high);
    } else if (name.endsWith("_splat")) {
      this.access(LOADS[bits] as number, offset);
      this.spread(bits);
    } else if (name.endsWith("_zero")) {
      this.access(LOADS[bits] as number, offset).i64(0);
    } else if (name.startsWith("v128.load")) {
      // The vector's halves make room for the address below them.
      out.set(this.word(1)).set(this.word(2));
      this.access(LOADS[bits] as number, offset).set(this.word(0));
      this.insert(bits, lane);
    } else {
      const at = lane * bits;
      this.take(2);
      out.get(this.word(at < 64 ? 1 : 0));
      if (at % 64 !== 0) out.i64(at % 64).op(Op.i64ShrU);
      this.access(STORES[bits] as number, offset);
    }
  }
}

/** Type and size of the lanes of an instruction's shape. */
function laneOf(name: string): { readonly type: ValType; readonly bits: number } {
  const bits = Number(/^[if](\d+)/.exec(name)?.[1]);
  if (name.startsWith("f")) return { type: bits === 32 ? F32 : F64, bits };
  return { type: bits === 64 ? I64 : I32, bits };
}
