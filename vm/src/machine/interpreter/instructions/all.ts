import { takesFlags } from "../../line.ts";
import { instructionOf as rowOf } from "../../table.ts";
import { control } from "./control.ts";
import { conversions } from "./conversions.ts";
import { floats } from "./floats.ts";
import type { Instruction, Instructions } from "./instruction.ts";
import { integers } from "./integers.ts";
import { memory } from "./memory.ts";
import { repeating } from "./repeating.ts";
import { tables } from "./tables.ts";

/**
 * The effect of each instruction, by opcode. Instructions that exist in WebAssembly keep their opcodes (`0xfc00 + n` of
 * saturating conversions becomes `0xc5 + n`).
 *
 * An instruction that is listed only by its WebAssembly name has WebAssembly's semantics, with `x = S[b]`, or the
 * immediate if `IMM_B` is set, and `y = S[c]`, or the immediate if `IMM_C` is; never both. `S[a] =` the result, and the
 * immediate is `imm`. With `IF` (or `UNLESS`) nothing is written, and `pc = u32(imm)` if the result is 1 (is 0); the
 * immediate is then `imm >> 32`, sign-extended to 64 bits, its low 32 bits for f32 and i32 operands.
 */
export const SEMANTICS: Instructions = {
  ...control,
  ...integers,
  ...floats,
  ...conversions,
  ...memory,
  ...repeating,
  ...tables,
};

/** What an instruction does; `undefined` if there is none with this number and these flags. */
export function instructionOf(op: number, flags: number): Instruction | undefined {
  const row = rowOf(op);
  return row !== undefined && takesFlags(row, flags) ? SEMANTICS[op] : undefined;
}
