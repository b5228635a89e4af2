import { lanesOfNans } from "../instrument/vector-nan.ts";
import type { Checker } from "../wasm/checker.ts";
import { isStore, makesNan, Op } from "../wasm/opcodes.ts";
import { isVector, type VectorOp, vectorOp } from "../wasm/vectors.ts";

/** Floats that are tested for NaNs: single ones, or lanes of vectors as `vector-nan.ts` numbers them. */
interface Test {
  readonly index: number;
  readonly lanes: number;
}

/** A value of the program, wherever it lies, with the tests that it would fail if one before had failed. */
interface Value {
  tests: readonly Test[];
}

/** Where control may come or go: what is tested before need not reach what is tested after. */
const BARRIERS: ReadonlySet<number> = new Set([
  ...[Op.block, Op.loop, Op.if, Op.else, Op.end, Op.br, Op.brIf, Op.brTable, Op.return, Op.unreachable],
  ...[Op.call, Op.callIndirect],
]);
const SINGLE = 0;

/** The floats of which an instruction gives a NaN whenever an operand has one; undefined if it need not. */
function keepsNan(op: number): number | undefined {
  if (isVector(op)) return lanesOfNans(op);
  const changesSign = op === Op.f32Abs || op === Op.f32Neg || op === Op.f64Abs || op === Op.f64Neg;
  return changesSign || makesNan(op) ? SINGLE : undefined;
}

/**
 * Tests for NaNs that are not needed, because a later one always follows that fails with them: sums of sums are tested
 * once.
 *
 * @param checker Fresh checker of the function; it is run to the end.
 * @param tested What is tested at an instruction, and how many instructions that takes.
 */
export function coveredTests(
  checker: Checker,
  tested: (index: number) => { readonly lanes: number; readonly length: number } | undefined,
): ReadonlySet<number> {
  const { code } = checker;
  const covered = new Set<number>();
  const stack: Value[] = [];
  const locals = new Map<number, Value>();
  const local = (index: number): Value => {
    const value = locals.get(index) ?? { tests: [] };
    locals.set(index, value);
    return value;
  };
  for (let index = 0; index < code.length; index++) {
    const op = code.op[index] as number;
    const a = code.a[index] as number;
    const top = checker.height - 1;
    const test = checker.dead ? undefined : tested(index);
    if (test) {
      const value = stack[top] ?? { tests: [] };
      for (const before of value.tests) covered.add(before.index);
      value.tests = [{ index, lanes: test.lanes }];
      locals.set(a, value);
      for (let i = 0; i < test.length; i++) checker.step(index + i);
      stack[top] = value;
      index += test.length - 1;
      continue;
    }
    checker.step(index);
    if (BARRIERS.has(op)) {
      if (stack.length > 0) stack.length = 0;
      if (locals.size > 0) locals.clear();
      continue;
    }
    const operands = isVector(op) ? (vectorOp(op) as VectorOp).pops.length : 2;
    const given = stack.slice(Math.max(0, top + 1 - operands), top + 1);
    const { height } = checker;
    if (op === Op.localSet) locals.set(a, given.at(-1) ?? { tests: [] });
    else if (op === Op.localTee) {
      const value = given.at(-1) ?? { tests: [] };
      locals.set(a, value);
      stack[top] = value;
    } else if (op === Op.localGet) stack[height - 1] = local(a);
    else if (height > 0 && !isStore(op) && op !== Op.drop) {
      const lanes = keepsNan(op);
      const unary = height === top + 1;
      const from = lanes === undefined ? [] : unary ? given.slice(-1) : given;
      stack[height - 1] = { tests: from.flatMap(({ tests }) => tests.filter((one) => one.lanes === lanes)) };
    }
    stack.length = height;
  }
  return covered;
}
