// What the meter knows of the code that `suspend/` adds to a resumable program. In all other programs nothing matches.
import type { Source } from "../shim/link.ts";
import type { Code } from "../wasm/code.ts";
import { Op } from "../wasm/opcodes.ts";

/** Instructions of a poll before its `if`: it reads the fuel and the threshold, and compares them. */
const POLL_LENGTH = 3;

/** Whether the instruction reads the steps that are left. */
export const readsFuel = ({ fuel }: Source, { op, a }: Code, index: number): boolean =>
  op[index] === Op.globalGet && a[index] === fuel;

/** Whether the code behind this `if` or `end` only runs to suspend or to resume. */
export const isCold = ({ fuel }: Source, { op }: Code, index: number): boolean =>
  fuel !== undefined && op[index + 1] === Op.nop;

/** Whether a poll starts at this instruction. */
export const startsPoll = (source: Source, code: Code, index: number): boolean =>
  readsFuel(source, code, index) && code.op[index + POLL_LENGTH] === Op.if && isCold(source, code, index + POLL_LENGTH);

/** Whether this is the `if` of a poll. Its arm runs whenever the fuel is spent, so the meter tests there. */
export const endsPoll = (source: Source, code: Code, index: number): boolean =>
  startsPoll(source, code, index - POLL_LENGTH);

/** Whether a poll is the first thing that runs from this instruction on. */
export function pollsFirst(source: Source, code: Code, index: number): boolean {
  let first = index;
  while (code.op[first] === Op.block) first++;
  return startsPoll(source, code, first);
}
