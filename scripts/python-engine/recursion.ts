// Python 3.15 limits recursion by the stack in linear memory, but the machine limits it by call depth, and many recursive
// functions use little or none of that stack. So each one that Python checks is made to reserve some: then Python raises
// RecursionError before the task traps.
import { bodyFacts, calleesOf, plan } from "../../vm/src/instrument/analyse.ts";
import type { Patch } from "../../vm/src/pack/patch.ts";
import { link } from "../../vm/src/shim/link.ts";
import { checkModule } from "../../vm/src/wasm/check.ts";
import { readCode } from "../../vm/src/wasm/code.ts";
import { decode } from "../../vm/src/wasm/decode.ts";
import { Op } from "../../vm/src/wasm/opcodes.ts";
import { type Module, VOID } from "../../vm/src/wasm/types.ts";
import type { Writer } from "../../vm/src/wasm/writer.ts";
import { isCPython } from "./reduce.ts";

/** Of the engine's 16 MiB. */
export const USABLE_STACK_BYTES = 7_400_000;
/** What one level reserves. Python aborts if the stack grows by more than 8 KiB between two checks. */
const LEVEL_BYTES = 1280;
/** Entering the interpreter from C takes about twice as much call depth as other levels. */
const INTERPRETER = "_PyEval_EvalFrameDefault";
/** It checks the stack to postpone nested deallocations. */
const DEALLOCATION = "_Py_Dealloc";
const CHECKS = /^(_Py_CheckRecursiveCall|_?Py_EnterRecursiveCall)$/;
/** These only check for others, or run on every call of a built-in function and recurse through the interpreter. */
const UNCHANGED = /^(_?Py_EnterRecursiveCall|cfunction_vectorcall_|method_vectorcall_)/;
const STACK_POINTER = 0;

const moveStack = (bytes: number) => (out: Writer) =>
  out.indexed(Op.globalGet, STACK_POINTER).i32(bytes).op(Op.i32Add).indexed(Op.globalSet, STACK_POINTER);

export function stackPatches(module: Module): Patch[] {
  const nameOf = (func: number): string => module.names.get(func) ?? "";
  return module.bodies.flatMap((body, index) => {
    const func = module.importedFuncs + index;
    const name = nameOf(func);
    if (!isCPython(func) || UNCHANGED.test(name)) return [];
    const { op, a, length } = readCode(module, body);
    const checks = op.subarray(0, length).some((code, at) => code === Op.call && CHECKS.test(nameOf(a[at] as number)));
    if (!checks && name !== DEALLOCATION && name !== INTERPRETER) return [];
    const bytes = name === INTERPRETER ? 2 * LEVEL_BYTES : LEVEL_BYTES;
    return [{ func, prologue: moveStack(-bytes), epilogue: moveStack(bytes) }];
  });
}

/**
 * The meter counts the frames between two recursive functions against every call of the first, whether they are on its
 * path or not. A call to itself that never runs makes such a function count its own frame, and only when it is called.
 */
export function depthPatches(engine: Uint8Array): Patch[] {
  const context = checkModule(decode(engine));
  const program = link(context, calleesOf);
  const facts = program.funcs.map(({ source, func }) => bodyFacts(source.context, func));
  const plans = plan(program, facts, []).funcs;
  return program.funcs.flatMap(({ source, func, type }, index) => {
    if (source !== program.user || !plans[index]?.depth || plans[index].recursive) return [];
    const prologue = (out: Writer): void => {
      out.i32(0).op(Op.if, VOID);
      for (const param of type.params.keys()) out.get(param);
      out.call(func).op(Op.return, Op.end);
    };
    return [{ func, prologue }];
  });
}
