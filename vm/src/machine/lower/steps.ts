import { remembering } from "../../remember.ts";
import type { Code } from "../../wasm/code.ts";
import type { FuncType, Module } from "../../wasm/types.ts";
import { Assembler } from "./assembler.ts";
import { FunctionLowering } from "./function.ts";
import { layOut, type Target } from "./layout.ts";

/** Steps of the machine that a function's code takes. */
export interface Steps {
  /** On entering it: locals that have to be zero. */
  readonly entry: number;
  /**
   * Of each instruction, on its longest way; its canonicalisation included. An instruction that a neighbour takes in has
   * none. A call has those of its arguments and its own; one that repeats itself, those of its first round.
   */
  readonly of: Int32Array;
}

/** A function before it is instrumented. */
export interface Uninstrumented {
  readonly module: Module;
  readonly code: Code;
  readonly type: FuncType;
  /** Declared locals. */
  readonly locals: number;
  /** Types of the values on top to be made canonical behind instructions, 0 for none. */
  readonly sinks: Uint8Array | undefined;
  /** Whether it is to stand in a block of the instrumented function, behind which that returns; else it returns itself. */
  readonly inBlock: boolean;
}

/** What a module's functions are lowered to, one after another; every imported function is to be called. */
const targetOf = remembering((module: Module): Target => {
  const layout = { ...layOut(module, undefined), hostWords: [] };
  return { asm: new Assembler(0), layout, refer: () => {}, maxPages: 0 };
});

/**
 * What the meter has to cover: lowers a function of a program as it is, and counts. What instrumentation adds is not
 * known here.
 *
 * @throws WasmError If it lowers to too much code.
 */
export function stepsOf({ module, code, type, locals, sinks, inBlock }: Uninstrumented): Steps {
  const target = targetOf(module);
  const { asm } = target;
  asm.cut(0);
  asm.label();
  const end = inBlock ? "code" : "return";
  const lowering = new FunctionLowering(target, { code, type, locals, end, sinks, byNumber: true });
  lowering.run();
  const of = new Int32Array(code.length);
  let entry = 0;
  for (let pc = 0; pc < asm.length; pc++) {
    const origin = asm.origin(pc);
    if (origin < 0) entry++;
    else of[origin] = (of[origin] as number) + 1;
  }
  for (const [index, steps] of lowering.switches) of[index] = steps;
  return { entry, of };
}
