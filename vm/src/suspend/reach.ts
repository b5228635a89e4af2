// Which functions can suspend: those that could otherwise run for long without a poll, and all that may call them.
import { type Passing, passingOf } from "../exceptions/passing.ts";
import { type BodyFacts, components } from "../instrument/analyse.ts";
import { codeOf } from "../wasm/check.ts";
import type { CheckContext } from "../wasm/checker.ts";
import type { Code } from "../wasm/code.ts";
import { Op, opName } from "../wasm/opcodes.ts";
import type { Body } from "../wasm/types.ts";
import { unsupported } from "./slots.ts";

/** A call without a poll runs at most this many instructions. The base reserve covers them. */
const MAX_UNPOLLED = 2 ** 14;

const CHANGES_TABLE: ReadonlySet<number> = new Set([
  Op.tableSet,
  Op.tableGrow,
  Op.tableFill,
  Op.tableCopy,
  Op.tableInit,
]);
/** Instructions that only the rewritten form of a function handles. */
const REWRITTEN: ReadonlySet<number> = new Set([Op.loop, Op.callIndirect, Op.memoryGrow, Op.dataDrop, Op.elemDrop]);

export interface Reach extends Passing {
  /** For each function the most instructions that a call runs; infinite if that depends on operands. */
  readonly instructions: Float64Array;
}

/** @throws WasmError If the program changes a table. */
export function reachOf(context: CheckContext, facts: readonly BodyFacts[]): Reach {
  const { module } = context;
  const first = module.importedFuncs;
  const polls = module.bodies.map((body) => needsRewriting(context, body));
  const edges = facts.map(({ calls }) => calls.filter((func) => func >= first).map((func) => func - first));
  const unpolled = new Float64Array(facts.length);
  const instructions = new Float64Array(module.funcs.length).fill(Number.POSITIVE_INFINITY);
  for (const component of components(edges)) {
    for (const body of component) {
      const { length, callSites, calls, straight } = facts[body] as BodyFacts;
      const callees = edges[body] as number[];
      const most = length + callSites * callees.reduce((high, callee) => Math.max(high, unpolled[callee] as number), 0);
      polls[body] ||= component.length > 1 || callees.includes(body) || most > MAX_UNPOLLED;
      if (polls[body]) continue;
      unpolled[body] = most;
      if (straight && calls.every((func) => Number.isFinite(instructions[func]))) instructions[first + body] = most;
    }
  }
  const sources = facts.map((one, body) => ({ ...one, throws: polls[body] as boolean }));
  return { ...passingOf(module, sources, module.types), instructions };
}

function needsRewriting(context: CheckContext, body: Body): boolean {
  const { op, at, length }: Code = codeOf(context, body);
  let found = false;
  for (let index = 0; index < length; index++) {
    const current = op[index] as number;
    if (current >= Op.i32Const && current < Op.memoryInit) continue;
    if (CHANGES_TABLE.has(current)) throw unsupported(`changing a table (${opName(current)})`, at[index] as number);
    found ||= REWRITTEN.has(current);
  }
  return found;
}
