// How values travel between a function and a checkpoint: through globals ("slots"), so that saving one takes no call.
import { WasmError } from "../wasm/error.ts";
import { Op } from "../wasm/opcodes.ts";
import { F32, F64, I32, I64, V128, type ValType } from "../wasm/types.ts";
import { vectorNumber } from "../wasm/vectors.ts";
import type { Writer } from "../wasm/writer.ts";

type Convert = (out: Writer) => Writer;

/** One 64-bit word of a value: `pack` takes it from the value on top, `unpack` adds it to the words before it. */
export interface Word {
  readonly pack: Convert;
  readonly unpack: Convert;
}

const scalar = (pack: readonly number[], unpack: readonly number[]): Word[] => [
  { pack: (out) => out.op(...pack), unpack: (out) => out.op(...unpack) },
];
const lane =
  (number: number): Convert =>
  (out) =>
    out.vector(vectorNumber("i64x2.extract_lane")).op(number);

const WORDS: Readonly<Record<ValType, readonly Word[]>> = {
  [I32]: scalar([Op.i64ExtendI32U], [Op.i32WrapI64]),
  [I64]: scalar([], []),
  [F32]: scalar([Op.i32ReinterpretF32, Op.i64ExtendI32U], [Op.i32WrapI64, Op.f32ReinterpretI32]),
  [F64]: scalar([Op.i64ReinterpretF64], [Op.f64ReinterpretI64]),
  [V128]: [
    { pack: lane(0), unpack: (out) => out.vector(vectorNumber("i64x2.splat")) },
    { pack: lane(1), unpack: (out) => out.vector(vectorNumber("i64x2.replace_lane")).op(1) },
  ],
};

/**
 * The words of a value of this type.
 *
 * @param at Offset in the module of the code that holds the value.
 * @throws WasmError For a reference, which has no bits that a program could write out.
 */
export function wordsOf(type: ValType, at: number): readonly Word[] {
  const words = WORDS[type];
  if (words === undefined) throw unsupported("a reference in a variable", at);
  return words;
}

/** The error for what a checkpoint cannot hold. */
export const unsupported = (what: string, at: number): WasmError =>
  new WasmError("unsupported", `${what} in a program with checkpoints`, at, "checkpoints");

/** Globals that all functions share: narrow ones for i32, wide ones for the words of all other types. */
export class Bank {
  readonly narrow: number[] = [];
  readonly wide: number[] = [];
  readonly addGlobal: (type: ValType) => number;

  constructor(addGlobal: (type: ValType) => number) {
    this.addGlobal = addGlobal;
  }
}

/** A value's place in a bank. */
export interface Slot {
  /** Writes the value that `push` leaves, once for each word. */
  readonly store: (out: Writer, push: () => void) => void;
  /** Pushes the value. */
  readonly load: (out: Writer) => void;
}

/** Hands out the slots of a bank to the values of one frame, or of one list of results. */
export class Slots {
  /** Slots of each kind in use. */
  narrow = 0;
  wide = 0;
  readonly #bank: Bank;
  readonly #at: number;

  constructor(bank: Bank, at: number) {
    this.#bank = bank;
    this.#at = at;
  }

  take(type: ValType): Slot {
    const bank = this.#bank;
    const words = type === I32 ? scalar([], []) : wordsOf(type, this.#at);
    const parts = words.map((word) => {
      const [list, index] = type === I32 ? [bank.narrow, this.narrow++] : [bank.wide, this.wide++];
      list[index] ??= bank.addGlobal(type === I32 ? I32 : I64);
      return { word, global: list[index] };
    });
    return {
      store: (out, push) => {
        for (const { word, global } of parts) {
          push();
          word.pack(out).indexed(Op.globalSet, global);
        }
      },
      load: (out) => {
        for (const { word, global } of parts) word.unpack(out.indexed(Op.globalGet, global));
      },
    };
  }
}
