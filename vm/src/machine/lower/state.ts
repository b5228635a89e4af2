import { MAX_TABLE_ENTRIES } from "../../wasm/limits.ts";
import { Op } from "../../wasm/opcodes.ts";
import { MachineOp } from "../opcodes.ts";
import { Flag } from "../table.ts";
import type { Assembler } from "./assembler.ts";
import { type Layout, type Target, tableSizeWord } from "./layout.ts";
import type { Operands } from "./operands.ts";

/**
 * `ref.is_null` is `i64.eqz`; `table.size` is `global_get` of the size's word; `global.get` and `global.set` name
 * words; `data.drop` and `elem.drop` push the constant 0 and `global_set` the size's word to it. `memory.grow` has as
 * `imm` the memory's maximum size (65,536 without one), `table.grow` the table's (1,000,000 without one, never more).
 *
 * @param a Field `a` of the instruction, as `Code` has it; so is `b`.
 */
export function lowerState(target: Target, operands: Operands, op: number, a: number, b: number): void {
  const { asm, layout } = target;
  const top = operands.height - 1;
  switch (op) {
    case Op.globalGet:
      getWord(target, operands, layout.globalWords[a] as number);
      return;
    case Op.globalSet:
      setWord(target, operands, layout.globalWords[a] as number);
      return;
    case Op.tableSize:
      getWord(target, operands, tableSizeWord(a));
      return;
    case Op.dataDrop:
      operands.pushConstant(0, 0);
      setWord(target, operands, layout.dataWords[a] as number);
      return;
    case Op.elemDrop:
      operands.pushConstant(0, 0);
      setWord(target, operands, layout.elementWords[a] as number);
      return;
    case Op.memorySize:
      asm.emit(MachineOp.memorySize, 0, operands.pushHome(), 0, 0, 0, 0);
      return;
    case Op.memoryGrow: {
      const pages = operands.slot(top);
      operands.drop(top);
      asm.emit(MachineOp.memoryGrow, 0, operands.pushHome(), pages, 0, 0, target.maxPages);
      return;
    }
    case Op.refNull:
      operands.pushConstant(0, 0);
      return;
    case Op.refFunc:
      operands.pushFunction(a, layout.typeIds[layout.module.funcs[a] as number] as number);
      return;
    case Op.refIsNull: {
      const reference = operands.slot(top);
      operands.drop(top);
      asm.emit(MachineOp.i64Eqz, 0, operands.pushHome(), reference, 0, 0, 0);
      return;
    }
    case Op.tableGet: {
      const entry = operands.slot(top);
      operands.drop(top);
      asm.emit(MachineOp.tableGet, 0, operands.pushHome(), entry, a, 0, 0);
      return;
    }
    case Op.tableSet: {
      const entry = operands.slot(top - 1);
      const value = operands.slot(top);
      operands.drop(top - 1);
      asm.emit(MachineOp.tableSet, 0, a, entry, value, 0, 0);
      return;
    }
    case Op.tableGrow: {
      const most = layout.module.tables[a]?.max ?? MAX_TABLE_ENTRIES;
      lowerTableGrow(asm, operands, a, Math.min(most, MAX_TABLE_ENTRIES));
      return;
    }
    default:
      lowerBulk(asm, operands, layout, op, a, b);
  }
}

function getWord({ asm }: Target, operands: Operands, word: number): void {
  asm.emit(MachineOp.globalGet, 0, operands.pushHome(), 0, 0, 0, word);
}

function setWord({ asm }: Target, operands: Operands, word: number): void {
  const top = operands.height - 1;
  asm.emit(MachineOp.globalSet, 0, 0, operands.slot(top), 0, 0, word);
  operands.drop(top);
}

/**
 * Bulk instructions bring their three operands home in ascending order.
 *
 * @param a Segment, or table that is written.
 * @param b Of `table.init` the table, of `table.copy` the table that is read.
 */
function lowerBulk(asm: Assembler, operands: Operands, layout: Layout, op: number, a: number, b: number): void {
  const first = operands.height - 3;
  operands.bringHome(first);
  const slot = operands.home(first);
  operands.drop(first);
  switch (op) {
    case Op.memoryCopy:
      asm.emit(MachineOp.memoryCopy, 0, slot, 0, 0, 0, 0);
      break;
    case Op.memoryFill:
      asm.emit(MachineOp.memoryFill, 0, slot, 0, 0, 0, 0);
      break;
    case Op.memoryInit:
      asm.emit(MachineOp.memoryInit, 0, slot, 0, 0, layout.dataLeaves[a] as number, layout.dataWords[a] as number);
      break;
    case Op.tableCopy:
      asm.emit(MachineOp.tableCopy, 0, slot, a, b, 0, 0);
      break;
    case Op.tableFill:
      asm.emit(MachineOp.tableFill, 0, slot, a, 0, 0, 0);
      break;
    default:
      asm.emit(MachineOp.tableInit, 0, slot, b, 0, layout.elementLeaves[a] as number, layout.elementWords[a] as number);
  }
}

/**
 * `table.grow` of a constant (null) is `table_grow`. Otherwise, with `h` the height of the value: copy the value to the
 * slot of height `h + 3` and the number to that of `h + 4`, use the number, `table_grow` to `h`, `i32.eq` of it with -1
 * and `IF` to the end of this sequence, `mov` from `h` to `h + 2`, `table_fill` at `h + 2`. A label follows it.
 */
function lowerTableGrow(asm: Assembler, operands: Operands, table: number, limit: number): void {
  const first = operands.height - 2;
  const isNull = operands.isConstant(first);
  const [result, fill] = [operands.home(first), operands.home(first + 2)];
  if (!isNull) {
    operands.copy(first, fill + 1);
    operands.copy(first + 1, fill + 2);
  }
  const entries = operands.slot(first + 1);
  operands.drop(first);
  if (!isNull) operands.reset(first + 5);
  asm.emit(MachineOp.tableGrow, 0, result, entries, table, 0, limit);
  if (!isNull) {
    const failed = asm.emit(MachineOp.i32Eq, Flag.immC | Flag.if, 0, result, 0, -1, 0);
    asm.emit(MachineOp.mov, 0, fill, result, 0, 0, 0);
    asm.emit(MachineOp.tableFill, 0, fill, table, 0, 0, 0);
    asm.setLow(failed, asm.label());
  }
  operands.reset(first + 1);
}
