import { WasmError } from "../wasm/error.ts";
import { Op } from "../wasm/opcodes.ts";
import {
  type ConstExpr,
  EXNREF,
  F32,
  F64,
  type FuncType,
  type Global,
  I32,
  I64,
  type Module,
  V128,
  type ValType,
  VOID,
} from "../wasm/types.ts";
import { vectorNumber } from "../wasm/vectors.ts";
import type { Writer } from "../wasm/writer.ts";

/** Adds a function to the module, and gives its index. */
export type AddFunction = (type: FuncType, write: (out: Writer) => void) => number;

/** Words of 32 bits that a number takes; references take a global each. */
const WORDS: Readonly<Record<ValType, number>> = { [I32]: 1, [F32]: 1, [I64]: 2, [F64]: 2, [V128]: 4 };
/** Words that a caught exception has room for beside its tag: as an i64, and as a vector. */
const ROOM = { narrow: 1, wide: 3 } as const;
const [EXTRACT, REPLACE] = [vectorNumber("i32x4.extract_lane"), vectorNumber("i32x4.replace_lane")];

/** The constant that is zero, or null, of a type. */
export function zeroOf(type: ValType): ConstExpr {
  if (type === V128) return { kind: "vector", bytes: new Uint8Array(16) };
  return type in WORDS ? { kind: "const", type, low: 0, high: 0 } : { kind: "null", type };
}

/**
 * The exception that is in flight, in globals behind the module's own: one has its tag plus one, or 0 while there is none;
 * others have what it carries. Functions that move values there and back are added as they are asked for.
 */
export class Flight {
  /** Index of the global that says which exception is in flight. */
  readonly flag: number;
  /** What stands for `exnref`: tag and words in one value, which is zero for null. */
  readonly caught: ValType;
  /** The globals that were needed so far. */
  readonly globals: Global[] = [];
  readonly #payloads: readonly (readonly ValType[])[];
  /** Words of the largest payload; infinite if one has references. */
  readonly #words: number;
  readonly #add: AddFunction;
  readonly #known = new Map<string, number>();

  constructor(module: Module, add: AddFunction) {
    this.flag = module.globalTypes.length;
    this.#add = add;
    this.#payloads = module.tags.map((type) => (module.types[type] as FuncType).params);
    const sizes = this.#payloads.map((types) => types.reduce((sum, type) => sum + (WORDS[type] ?? Infinity), 0));
    this.#words = Math.max(0, ...sizes);
    this.caught = this.#words > ROOM.narrow && this.#words <= ROOM.wide ? V128 : I64;
    this.#global("flag", I32);
  }

  /** A type as the lowered module has it. */
  readonly plain = (type: ValType): ValType => (type === EXNREF ? this.caught : type);

  /** `(payload) -> ()`: puts an exception in flight. */
  thrower(tag: number): number {
    const params = this.#payloadOf(tag);
    return this.#function(`throw ${tag}`, { params, results: [] }, (out) => {
      this.#placesOf(params).forEach((places, local) => {
        places.forEach((global, word) => {
          wordOf(out.get(local), params[local] as ValType, word).indexed(Op.globalSet, global);
        });
      });
      out.i32(tag + 1).indexed(Op.globalSet, this.flag);
    });
  }

  /** Pushes what the exception in flight carries. */
  payload(out: Writer, tag: number): void {
    const types = this.#payloadOf(tag);
    this.#placesOf(types).forEach((places, index) => {
      assemble(out, types[index] as ValType, places);
    });
  }

  /** Pushes the exception in flight as a value. One that is too large for that keeps its tag only: see {@link again}. */
  pack(out: Writer): void {
    const words = [this.flag, ...this.#packed()];
    assemble(out, this.caught, words);
  }

  /** Ends the flight. */
  land(out: Writer): void {
    out.i32(0).indexed(Op.globalSet, this.flag);
  }

  /**
   * `(caught) -> ()`: puts an exception in flight again; traps if it is null.
   *
   * @throws WasmError If a tag carries more than a value has room for.
   */
  again(at: number): number {
    if (this.#words > ROOM.wide) {
      throw new WasmError("unsupported", "throwing again where exceptions carry so much", at, "exceptions");
    }
    return this.#function("again", { params: [this.caught], results: [] }, (out) => {
      [this.flag, ...this.#packed()].forEach((global, word) => {
        wordOf(out.get(0), this.caught, word).indexed(Op.globalSet, global);
      });
      out.indexed(Op.globalGet, this.flag).op(Op.i32Eqz, Op.if, VOID, Op.unreachable, Op.end);
    });
  }

  /** `ref.is_null` of a caught exception. */
  isNull(out: Writer): void {
    wordOf(out, this.caught, 0).op(Op.i32Eqz);
  }

  #packed(): number[] {
    return Array.from({ length: this.caught === I64 ? ROOM.narrow : ROOM.wide }, (_, word) => this.#word(word));
  }

  #payloadOf(tag: number): ValType[] {
    return (this.#payloads[tag] as readonly ValType[]).map(this.plain);
  }

  /** The globals of each value of a payload. */
  #placesOf(types: readonly ValType[]): number[][] {
    let next = 0;
    return types.map((type, index) => {
      const words = WORDS[type];
      if (words === undefined) return [this.#global(`${type} ${index}`, type)];
      return Array.from({ length: words }, () => this.#word(next++));
    });
  }

  #word(number: number): number {
    return this.#global(`word ${number}`, I32);
  }

  #global(name: string, type: ValType): number {
    const add = () => this.flag + this.globals.push({ type: { type, mutable: true }, init: zeroOf(type) }) - 1;
    return this.#once(name, add);
  }

  #function(name: string, type: FuncType, write: (out: Writer) => void): number {
    return this.#once(name, () => this.#add(type, write));
  }

  #once(name: string, make: () => number): number {
    const index = this.#known.get(name) ?? make();
    this.#known.set(name, index);
    return index;
  }
}

/** Takes one word of the value on top; a reference stays as it is. */
function wordOf(out: Writer, type: ValType, word: number): Writer {
  if (type === V128) return out.vector(EXTRACT).op(word);
  if (type === F32) return out.op(Op.i32ReinterpretF32);
  if (type === F64) out.op(Op.i64ReinterpretF64);
  else if (type !== I64) return out;
  return (word === 0 ? out : out.i64(32).op(Op.i64ShrU)).op(Op.i32WrapI64);
}

/** Pushes a value whose words stand in globals. */
function assemble(out: Writer, type: ValType, [first = 0, ...others]: readonly number[]): void {
  out.indexed(Op.globalGet, first);
  if (type === F32) out.op(Op.f32ReinterpretI32);
  else if (type === V128) {
    out.vector(vectorNumber("i32x4.splat"));
    for (const [lane, global] of others.entries())
      out
        .indexed(Op.globalGet, global)
        .vector(REPLACE)
        .op(lane + 1);
  } else if (type === I64 || type === F64) {
    out.op(Op.i64ExtendI32U).indexed(Op.globalGet, others[0] as number);
    out.op(Op.i64ExtendI32U).i64(32).op(Op.i64Shl, Op.i64Or);
    if (type === F64) out.op(Op.f64ReinterpretI64);
  }
}
