import { type BodyFacts, typeKey } from "../instrument/analyse.ts";
import { referencedFunctions } from "../wasm/check.ts";
import type { FuncType, Module } from "../wasm/types.ts";

/** Which calls an exception may come out of. */
export interface Passing {
  /** By the index of the function. */
  readonly call: Uint8Array;
  /** By the index of the type of an indirect call. */
  readonly indirect: Uint8Array;
}

/**
 * Finds the functions that throw, and all that may call one of them; an indirect call may reach every function of its type
 * whose reference is taken.
 *
 * @param types The module's types as indirect calls will compare them.
 */
export function passingOf(module: Module, facts: readonly BodyFacts[], types: readonly FuncType[]): Passing {
  // Nodes: functions, then one for each type.
  const count = module.funcs.length;
  const first = new Map<string, number>();
  const typeNodes = types.map((type, index) => {
    if (!first.has(typeKey(type))) first.set(typeKey(type), count + index);
    return first.get(typeKey(type)) as number;
  });
  const callers: number[][] = Array.from({ length: count + types.length }, () => []);
  const refer = (func: number): void => {
    callers[func]?.push(typeNodes[module.funcs[func] as number] as number);
  };
  for (const func of referencedFunctions(module)) refer(func);
  const queue: number[] = [];
  facts.forEach(({ calls, indirect, refs, throws }, body) => {
    const func = module.importedFuncs + body;
    for (const callee of calls) callers[callee]?.push(func);
    for (const type of indirect) callers[typeNodes[type] as number]?.push(func);
    refs.forEach(refer);
    if (throws) queue.push(func);
  });
  const passes = new Uint8Array(callers.length);
  for (let node = queue.pop(); node !== undefined; node = queue.pop()) {
    if (passes[node]) continue;
    passes[node] = 1;
    for (const caller of callers[node] as number[]) queue.push(caller);
  }
  return { call: passes.subarray(0, count), indirect: Uint8Array.from(typeNodes, (node) => passes[node] as number) };
}
