// What the meter knows of the code that `suspend/` adds to a resumable program. In all other programs nothing matches.
import type { Source } from "../shim/link.ts";
import type { Code } from "../wasm/code.ts";
import { Op } from "../wasm/opcodes.ts";
import type { TopUps } from "./charge.ts";

/** Whether the instruction reads or writes the steps that are left. */
export const usesFuel = ({ fuel }: Source, { op, a }: Code, index: number): boolean =>
  (op[index] === Op.globalGet || op[index] === Op.globalSet) && a[index] === fuel;

/** Whether the instruction reads the fuel only to compare it, which takes no step of its own. */
export const comparesFuel = (source: Source, code: Code, index: number): boolean =>
  usesFuel(source, code, index) &&
  code.op[index] === Op.globalGet &&
  (code.op[index + 1] === Op.globalGet || code.op[index + 1] === Op.i64Const) &&
  code.op[index + 2] === Op.i64LtS;

/**
 * Whether the code from this instruction on starts by comparing the fuel. The meter then needs no test of its own: where the
 * fuel is spent, the function leaves for the runtime, which tests it.
 */
export function pollsFirst(source: Source, code: Code, index: number): boolean {
  let first = index;
  while (code.op[first] === Op.block) first++;
  return comparesFuel(source, code, first);
}

/** Outside its loops, a function of more instructions is charged in larger steps, so that the largest engines fit the machine. */
const LARGE = { instructions: 1000, topUp: 128 } as const;

/** How a function is charged. A `nop` behind an `if` or `end` marks code that only runs to suspend or to resume. */
export function topUpsOf({ fuel }: Source, { op, length }: Code): TopUps {
  if (fuel === undefined) return {};
  const isCold = (index: number): boolean => op[index + 1] === Op.nop;
  return length > LARGE.instructions ? { isCold, outsideLoops: LARGE.topUp } : { isCold };
}
