import type { Code } from "../../wasm/code.ts";
import { Op } from "../../wasm/opcodes.ts";
import { F32, F64, NAN_32, NAN_64_HIGH } from "../../wasm/types.ts";
import { MachineOp } from "../opcodes.ts";
import { Flag, INSTRUCTIONS } from "../table.ts";
import type { Assembler } from "./assembler.ts";
import type { Operands } from "./operands.ts";
import { producer, teeLocal } from "./values.ts";

/** Instructions of the pattern. */
export const CANONICAL_LENGTH = 8;

/** Whether an instruction of the machine gives floats whose NaNs are all the canonical one: it computes. */
const COMPUTES = new Uint8Array(256);
for (const { op, name, result } of INSTRUCTIONS) {
  if (result !== F32 && result !== F64) continue;
  COMPUTES[op] = /\.(load|abs|neg|copysign)$/.test(name) ? 0 : 1;
}

/**
 * The eight instructions `local.tee t, local.get t, ge, if (result f), local.get t, else, const NaN, end`, all of one
 * float type and with the canonical NaN, leave the operand canonical and the value as it was in `t`. They are lowered
 * as one.
 *
 * @returns The type of the value, or 0 if the instructions from `index` on are something else.
 */
export function canonicalisation(code: Code, index: number): number {
  const { op, a, b } = code;
  const ge = op[index + 2];
  const type = ge === Op.f32Ge ? F32 : ge === Op.f64Ge ? F64 : 0;
  if (type === 0 || op[index] !== Op.localTee || op[index + 1] !== Op.localGet) return 0;
  if (op[index + 3] !== Op.if || a[index + 3] !== type - 128 || op[index + 4] !== Op.localGet) return 0;
  if (op[index + 5] !== Op.else || op[index + 7] !== Op.end) return 0;
  const local = a[index];
  if (a[index + 1] !== local || a[index + 4] !== local) return 0;
  const constant = index + 6;
  if (type === F32) return op[constant] === Op.f32Const && a[constant] === NAN_32 ? F32 : 0;
  return op[constant] === Op.f64Const && a[constant] === 0 && b[constant] === NAN_64_HIGH ? F64 : 0;
}

/**
 * They become `local.tee t`; and, unless the operand had a maker that computes (produces a float and is not a load,
 * `abs`, `neg` or `copysign`), the operand is used and brought home, `ge` of the used slot with itself and `IF` skips
 * the next instruction, `mov` writes the NaN to the operand's home, and a label follows it. The machine's own
 * arithmetic produces only canonical NaNs.
 */
export function makeCanonical(asm: Assembler, operands: Operands, type: number, slot: number): void {
  const made = producer(asm, operands);
  const computed = made >= 0 && COMPUTES[asm.op(made)] === 1;
  teeLocal(asm, operands, slot);
  if (computed) return;
  const top = operands.height - 1;
  const value = operands.slot(top);
  operands.bringHome(top);
  const [op, high, low] = type === F32 ? [MachineOp.f32Ge, 0, NAN_32] : [MachineOp.f64Ge, NAN_64_HIGH, 0];
  const branch = asm.emit(op, Flag.if, 0, value, value, 0, 0);
  asm.emit(MachineOp.mov, Flag.immB, operands.home(top), 0, 0, high, low);
  asm.setLow(branch, asm.label());
}
