import { MachineOp } from "../opcodes.ts";
import { Flag, INSTRUCTIONS, isComparison, isWide } from "../table.ts";
import type { Assembler } from "./assembler.ts";
import type { Operands } from "./operands.ts";

/** What a branch depends on: a comparison that branches itself, or a slot that `br_if` tests. */
export interface Condition {
  readonly op: number;
  readonly flags: number;
  readonly b: number;
  readonly c: number;
  readonly immediate: number;
  /** Whether the branch is taken if it holds; else if it does not. */
  readonly positive: boolean;
}

/** Comparisons of 64-bit operands: their immediates fit a branch only if 32 bits hold them. */
const WIDE = new Uint8Array(256);
for (const { op, left } of INSTRUCTIONS) if (isComparison(op) && isWide(left)) WIDE[op] = 1;

/**
 * The **condition** of `if` and `br_if` is used first. If it is home and the last instruction is a comparison or test
 * (`0x45` to `0x66`) that wrote it, that instruction is removed: `i32.eqz` of a slot inverts the branch, and the rule
 * is applied again to its operand if that is the same slot; any other branches itself with `IF` or `UNLESS`, its
 * constant moved to the upper half of `imm`, unless it compares 64 bits and its constant is not the sign extension of
 * its low half (then it stays). Without such an instruction the branch is `br_if`, or `br_unless`.
 */
export function takeCondition(asm: Assembler, operands: Operands): Condition {
  const index = operands.height - 1;
  let slot = operands.slot(index);
  const home = operands.home(index);
  operands.drop(index);
  let positive = true;
  for (let pc = asm.last; pc >= 0 && slot === home && asm.a(pc) === home; pc = asm.last) {
    const op = asm.op(pc);
    const flags = asm.flags(pc);
    if (!isComparison(op) || (flags & (Flag.if | Flag.unless)) !== 0) break;
    if (op !== MachineOp.i32Eqz || flags !== 0) {
      const low = asm.low(pc);
      if (flags !== 0 && WIDE[op] === 1 && asm.high(pc) !== low >> 31) break;
      asm.cut(pc);
      return { op, flags, b: asm.b(pc), c: asm.c(pc), immediate: low, positive };
    }
    asm.cut(pc);
    slot = asm.b(pc);
    positive = !positive;
  }
  return { op: MachineOp.brIf, flags: 0, b: slot, c: 0, immediate: 0, positive };
}

/**
 * Emits the branch that is taken if the condition holds, or with `otherwise` if it does not.
 *
 * @returns Its number; the low half of its immediate is to become the target.
 */
export function emitBranch(asm: Assembler, condition: Condition, otherwise = false): number {
  const { op, flags, b, c, immediate, positive } = condition;
  const when = positive !== otherwise;
  if (op === MachineOp.brIf) return asm.emit(when ? op : MachineOp.brUnless, 0, 0, b, 0, 0, 0);
  return asm.emit(op, flags | (when ? Flag.if : Flag.unless), 0, b, c, immediate, 0);
}
