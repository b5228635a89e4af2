import type { Checker } from "../wasm/checker.ts";
import type { Code } from "../wasm/code.ts";
import { Op } from "../wasm/opcodes.ts";
import { NAN_32, NAN_64_HIGH, V128 } from "../wasm/types.ts";
import { isVector, type VectorOp, vectorNumber, vectorOp } from "../wasm/vectors.ts";
import type { Writer } from "../wasm/writer.ts";
import type { Shape } from "./live.ts";

/** Lanes of floats; as bits, so that a vector can be fit for both. */
export const F32X4 = 1;
const F64X2 = 2;

/** What gives NaNs whose bits an engine chooses, and takes any. */
const ARITHMETIC = ["ceil", "floor", "trunc", "nearest", "sqrt", "add", "sub", "mul", "div", "min", "max"];
/** What does not look at the bits of a NaN. */
const COMPARISONS = ["eq", "ne", "lt", "gt", "le", "ge"];

const all = (shape: string, names: readonly string[]): number[] =>
  names.map((name) => vectorNumber(`${shape}.${name}`));

/** By instruction: the lanes whose NaNs it may make. */
const MAKES = new Map([
  ...[...all("f32x4", ARITHMETIC), vectorNumber("f32x4.demote_f64x2_zero")].map((op) => [op, F32X4] as const),
  ...[...all("f64x2", ARITHMETIC), vectorNumber("f64x2.promote_low_f32x4")].map((op) => [op, F64X2] as const),
]);
/** The lanes whose NaNs it takes as they are. */
const TAKES = new Map([
  ...all("f32x4", [...ARITHMETIC, ...COMPARISONS]).map((op) => [op, F32X4] as const),
  ...all("f64x2", [...ARITHMETIC, ...COMPARISONS]).map((op) => [op, F64X2] as const),
]);
/** The lanes of which an instruction gives a NaN where an operand with these lanes has one; undefined if it need not. */
export const lanesOfNans = (op: number): number | undefined => MAKES.get(op);

const CONST = vectorNumber("v128.const");
const BITSELECT = vectorNumber("v128.bitselect");
const EQUAL = { [F32X4]: vectorNumber("f32x4.eq"), [F64X2]: vectorNumber("f64x2.eq") } as const;

/** Rounds after which all locals count as bits. */
const ROUNDS = 8;

/**
 * Finds where NaNs in vectors must be made canonical: behind the instruction that gave the vector, if something can see
 * its bits later. Locals that only ever hold floats of one kind carry them as they are, so that loops of arithmetic do
 * not pay for it.
 *
 * @returns For each instruction 0, or the lanes of the vector on top after it to make canonical.
 */
export function findVectorSinks(checker: Checker, shape: Shape, params: number): Uint8Array | undefined {
  const { locals, code } = checker;
  if (!hasVectorArithmetic(code)) return undefined;
  let kinds: Uint8Array = new Uint8Array(locals.length);
  locals.forEach((type, index) => {
    if (type === V128 && index >= params) kinds[index] = F32X4 | F64X2;
  });
  for (let round = 0; ; round++) {
    const pass = new VectorPass(checker.again(), shape, kinds);
    const sinks = pass.run();
    if (pass.kinds.every((kind, index) => kind === kinds[index])) return sinks;
    kinds = round < ROUNDS ? pass.kinds : new Uint8Array(locals.length);
  }
}

function hasVectorArithmetic({ op, length }: Code): boolean {
  for (let index = 0; index < length; index++) {
    const current = op[index] as number;
    if (isVector(current) && MAKES.has(current)) return true;
  }
  return false;
}

class VectorPass {
  /** Of each local the lanes as which it may be made canonical, narrowed by what is assigned to it. */
  readonly kinds: Uint8Array;
  private readonly checker: Checker;
  private readonly shape: Shape;
  private readonly before: Uint8Array;
  private readonly sinks: Uint8Array;
  /** Of each operand: the lanes as which it may be made canonical without harm, those that may need it, and who gave it. */
  private readonly fit: number[] = [];
  private readonly dirty: number[] = [];
  private readonly producer: number[] = [];

  constructor(checker: Checker, shape: Shape, kinds: Uint8Array) {
    this.checker = checker;
    this.shape = shape;
    this.before = kinds;
    this.kinds = kinds.slice();
    this.sinks = new Uint8Array(checker.code.length);
  }

  run(): Uint8Array {
    const { checker, shape } = this;
    const { code } = checker;
    for (let index = 0; index < code.length; index++) {
      if (shape.live[index] === 0) checker.step(index);
      else this.visit(index, code.op[index] as number, code.a[index] as number);
    }
    return this.sinks;
  }

  private sink(at: number): void {
    const lanes = this.dirty[at] ?? 0;
    if (lanes === 0) return;
    this.sinks[this.producer[at] as number] = lanes;
    this.dirty[at] = 0;
  }

  private sinkAll(): void {
    for (let at = 0; at < this.checker.height; at++) this.sink(at);
  }

  /** Advances the checker, and says what the vector on top is. */
  private give(index: number, fit: number, dirty: number): void {
    this.checker.step(index);
    const top = this.checker.height - 1;
    this.fit[top] = fit;
    this.dirty[top] = dirty;
    this.producer[top] = index;
  }

  private visit(index: number, op: number, a: number): void {
    const { checker } = this;
    const top = checker.height - 1;
    if (isVector(op)) {
      this.vector(index, op);
      return;
    }
    switch (op) {
      case Op.localGet: {
        const kind = checker.locals[a] === V128 ? (this.before[a] as number) : 0;
        // One that may be either has only been given constants so far.
        this.give(index, kind, kind === (F32X4 | F64X2) ? 0 : kind);
        return;
      }
      case Op.localSet:
      case Op.localTee:
        this.assign(index, op, a, top);
        return;
      case Op.select:
      case Op.selectTyped: {
        const [left, right] = [top - 2, top - 1];
        const fit = (this.fit[left] ?? 0) & (this.fit[right] ?? 0);
        const dirty = (this.dirty[left] ?? 0) | (this.dirty[right] ?? 0);
        if ((fit & dirty) === dirty && dirty !== (F32X4 | F64X2)) this.give(index, fit, dirty);
        else {
          this.sink(left);
          this.sink(right);
          this.give(index, 0, 0);
        }
        return;
      }
      case Op.globalGet:
        this.give(index, 0, 0);
        return;
      case Op.drop:
        checker.step(index);
        return;
      case Op.call:
      case Op.callIndirect:
      case Op.globalSet:
      case Op.block:
      case Op.loop:
      case Op.if:
      case Op.else:
      case Op.end:
      case Op.br:
      case Op.brIf:
      case Op.brTable:
      case Op.return:
        this.sinkAll();
        checker.step(index);
        for (let at = 0; at < checker.height; at++) [this.fit[at], this.dirty[at]] = [0, 0];
        return;
      default:
        // Numbers, references and memory: no vector comes or goes.
        checker.step(index);
        if (checker.height > 0)
          this.dirty[checker.height - 1] =
            checker.stack[checker.height - 1] === V128 ? (this.dirty[checker.height - 1] ?? 0) : 0;
    }
  }

  private assign(index: number, op: number, local: number, top: number): void {
    const { checker } = this;
    if (checker.locals[local] !== V128) {
      if (op === Op.localTee) this.give(index, 0, 0);
      else checker.step(index);
      return;
    }
    const [fit, dirty] = [this.fit[top] ?? 0, this.dirty[top] ?? 0];
    const kind = (this.kinds[local] as number) & fit & (dirty === 0 ? F32X4 | F64X2 : dirty);
    this.kinds[local] = kind;
    if (this.before[local] === 0) this.sink(top);
    if (op === Op.localTee) this.give(index, this.before[local] === 0 ? 0 : fit, this.dirty[top] ?? 0);
    else checker.step(index);
  }

  private vector(index: number, op: number): void {
    const { checker } = this;
    const { pops, push } = vectorOp(op) as VectorOp;
    const takes = TAKES.get(op) ?? 0;
    for (let at = checker.height - pops.length; at < checker.height; at++) {
      if (this.dirty[at] !== takes) this.sink(at);
    }
    const makes = MAKES.get(op) ?? 0;
    if (push === undefined) checker.step(index);
    else if (op === CONST) this.give(index, this.constant(index), 0);
    else this.give(index, makes, makes);
  }

  /** The lanes as which a constant has no NaN. */
  private constant(index: number): number {
    const { module } = this.checker;
    const at = module.bytes.byteOffset + (this.checker.code.a[index] as number);
    const view = new DataView(module.bytes.buffer, at, 16);
    const singles = [0, 4, 8, 12].some((place) => Number.isNaN(view.getFloat32(place, true)));
    const doubles = [0, 8].some((place) => Number.isNaN(view.getFloat64(place, true)));
    return (singles ? 0 : F32X4) | (doubles ? 0 : F64X2);
  }
}

/** The canonical NaN in all lanes. */
function canonical(lanes: number): Uint8Array {
  const bytes = new Uint8Array(16);
  const view = new DataView(bytes.buffer);
  if (lanes === F32X4) for (const at of [0, 4, 8, 12]) view.setUint32(at, NAN_32, true);
  else for (const at of [4, 12]) view.setUint32(at, NAN_64_HIGH, true);
  return bytes;
}

/** Makes the NaNs of the vector on top canonical. @param value A local for a vector. */
export function canonicaliseVector(out: Writer, lanes: number, value: number): void {
  out.tee(value).vector(CONST).raw(canonical(lanes));
  out.get(value).get(value);
  out.vector(EQUAL[lanes as 1 | 2], BITSELECT);
}

/** Instructions that {@link canonicaliseVector} writes. */
export const VECTOR_CANONICAL_LENGTH = 6;

/** The lanes of the vector on top that the instructions from `index` on make canonical; 0 if they are something else. */
export function canonicalisedLanes({ op, a }: Code, index: number, bytes: Uint8Array): number {
  const lanes = op[index + 4] === EQUAL[F32X4] ? F32X4 : op[index + 4] === EQUAL[F64X2] ? F64X2 : 0;
  if (lanes === 0 || op[index] !== Op.localTee || op[index + 1] !== CONST || op[index + 5] !== BITSELECT) return 0;
  for (const at of [index + 2, index + 3]) if (op[at] !== Op.localGet || a[at] !== a[index]) return 0;
  const constant = a[index + 1] as number;
  return canonical(lanes).every((byte, place) => byte === bytes[constant + place]) ? lanes : 0;
}
