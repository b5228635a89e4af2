import type { LinkedFunction } from "../shim/link.ts";
import { halvedLocals, halvedType } from "../vectors/halves.ts";
import { openFunction } from "../wasm/check.ts";
import type { Checker } from "../wasm/checker.ts";
import type { Code } from "../wasm/code.ts";
import { Op } from "../wasm/opcodes.ts";
import type { FuncType } from "../wasm/types.ts";
import { calleeOf, type FunctionPlan, type Plan, typeKey } from "./analyse.ts";
import { type Charges, planCharges } from "./charge.ts";
import { type Callee, costsOf } from "./costs.ts";
import { type Amount, type CountedLoop, findCounted } from "./counted.ts";
import { type Shape, shapeOf } from "./live.ts";
import { findSinks, hasArithmetic } from "./nan.ts";
import { comparesFuel, topUpsOf } from "./polls.ts";
import { findVectorSinks } from "./vector-nan.ts";

/** What a function charges, and where; by the indices of its own code. */
export interface Meter {
  /** Undefined for functions that their callers pay. */
  readonly charges: Charges | undefined;
  readonly counted: ReadonlyMap<number, CountedLoop>;
}

/** A function's code, read and understood. */
export interface Body {
  readonly checker: Checker;
  readonly code: Code;
  readonly shape: Shape;
  /** Where floats are made canonical. */
  readonly sinks: Uint8Array | undefined;
  /** Where floats in vectors are. */
  readonly vectorSinks: Uint8Array | undefined;
}

export function bodyOf({ source, func, type }: LinkedFunction, metered: boolean): Body {
  const checker = openFunction(source.context, func);
  const { code } = checker;
  const shape = shapeOf(code);
  const canonical = metered && hasArithmetic(code.op, code.length);
  const sinks = canonical ? findSinks(checker, source.context.module, type, shape) : undefined;
  const vectorSinks = metered ? findVectorSinks(checker, shape, type.params.length) : undefined;
  return { checker, code, shape, sinks, vectorSinks };
}

/** Whether functions of a type that are called indirectly take the depth. Vectors count as the words that they are proved as. */
export function takesDepth(plan: Plan, type: FuncType): boolean {
  return plan.indirectDepth.get(typeKey(halvedType(type))) ?? false;
}

/** Plans the charges of a function. */
export function meterOf(func: LinkedFunction, { code, shape, sinks }: Body, own: FunctionPlan, plan: Plan): Meter {
  if (own.prepaid) return { charges: undefined, counted: new Map() };
  const { module } = func.source.context;
  const target = (index: number): number => func.source.target[code.a[index] as number] as number;
  const callee = (index: number): Callee => {
    if (code.op[index] !== Op.callIndirect) return calleeOf(target(index), plan.funcs);
    const depth = takesDepth(plan, module.types[code.a[index] as number] as FuncType);
    return { builtin: undefined, prepaid: 0, metered: true, depth };
  };
  const costs = costsOf(func, code, sinks, true, callee);
  const cost = (index: number): number => (comparesFuel(func.source, code, index) ? 0 : costs.of(index));
  const charges = planCharges(code, shape, cost, sinks, topUpsOf(func.source, code));
  const leavesFuel = (index: number): boolean => plan.funcs[target(index)]?.prepaid === true;
  return {
    charges: { ...charges, entry: charges.entry + costs.entry },
    counted: findCounted(code, shape, leavesFuel),
  };
}

/** Instructions that vectors leave as they are, one by one: the same ones in the same order in both forms of a function. */
const CONTROL: ReadonlySet<number> = new Set([
  ...[Op.block, Op.loop, Op.if, Op.else, Op.end, Op.br, Op.brIf, Op.brTable, Op.return, Op.unreachable],
]);

function controlOf({ code, shape }: Body): number[] {
  const found: number[] = [];
  for (let index = 0; index < code.length; index++) {
    if (shape.live[index] !== 0 && CONTROL.has(code.op[index] as number)) found.push(index);
  }
  return found;
}

/**
 * The meter of a function without vectors, for the same function with them: charges stand behind the same branches, and
 * are the same.
 */
export function meterLike(meter: Meter, lowered: Body, body: Body): Meter {
  const { charges, counted } = meter;
  if (charges === undefined) return meter;
  const [from, to] = [controlOf(lowered), controlOf(body)];
  if (from.length !== to.length) throw new RangeError("a function and its form without SIMD branch differently");
  const after = new Int32Array(body.code.length);
  const otherwise = new Int32Array(body.code.length);
  from.forEach((index, place) => {
    after[to[place] as number] = charges.after[index] as number;
    otherwise[to[place] as number] = charges.otherwise[index] as number;
  });
  const moved = new Map(from.map((index, place) => [index, to[place] as number]));
  const { low } = halvedLocals(body.checker.locals);
  const local = new Map(Array.from(low, (place, index) => [place, index]));
  const amount = (one: Amount): Amount => ("local" in one ? { local: local.get(one.local) as number } : one);
  const loops = [...counted].map(([head, loop]): [number, CountedLoop] => [
    moved.get(head) as number,
    {
      ...loop,
      end: moved.get(loop.end) as number,
      counter: local.get(loop.counter) as number,
      bound: amount(loop.bound),
      step: amount(loop.step),
    },
  ]);
  return { charges: { entry: charges.entry, after, otherwise }, counted: new Map(loops) };
}
