import type { LinkedFunction, Program } from "../shim/link.ts";
import { decode } from "../wasm/decode.ts";
import { encodeGlobals, encodeTypes } from "../wasm/encode.ts";
import { PINNED_SCALE } from "../wasm/limits.ts";
import type { Patch } from "../wasm/patch.ts";
import { FUNCTION_SECTION, GLOBAL_SECTION, TYPE_SECTION, writeList } from "../wasm/sections.ts";
import { V128 } from "../wasm/types.ts";
import { written } from "../wasm/writer.ts";
import type { FunctionPlan } from "./analyse.ts";
import { emitFunction, pinnedType } from "./emit.ts";
import type { Instrumented } from "./instrument.ts";
import type { Layout } from "./layout.ts";
import { type Body, bodyOf, type Meter, meterLike, meterOf } from "./meter.ts";

/**
 * What gives a pinned module its vectors back, for engines: the functions that had some, written with them and metered as
 * they are without. All others serve both forms.
 *
 * @param proved The program without vectors, as it was instrumented.
 * @param program The same with them.
 * @param changed Which of its bodies have some.
 */
export function nativePatch(proved: Instrumented, program: Program, changed: readonly number[]): Patch {
  const { layout: plain } = proved;
  const { module } = program.user.context;
  const count = module.bodies.length;
  // What stands for instructions of vectors lies between the program's functions and those of the shim.
  const there = (index: number): number =>
    index < count ? index : index + plain.program.funcs.length - program.funcs.length;
  const planOf = (index: number): FunctionPlan => plain.plan.funcs[there(index)] as FunctionPlan;
  const meter = (index: number, body: Body): Meter => {
    const func = plain.program.funcs[index] as LinkedFunction;
    const other = bodyOf(func, true);
    return meterLike(meterOf(func, other, planOf(index), plain.plan), other, body);
  };
  const layout: Layout = {
    ...plain,
    program,
    plan: { ...plain.plan, funcs: program.funcs.map((_, index) => planOf(index)) },
    funcIndex: (index) => plain.funcIndex(there(index)),
    meter,
    origins: undefined,
  };
  const pinned = decode(proved.module, PINNED_SCALE);
  const funcs = pinned.funcs.slice(pinned.importedFuncs);
  for (const index of changed) {
    funcs[index] = layout.types.intern(pinnedType(program.funcs[index] as LinkedFunction, planOf(index)));
  }
  const bodies = new Map(changed.map((index) => [index, emitFunction(layout, index)]));
  const globals = pinned.globals.map((global, index) => {
    const own = module.globals[index];
    return own?.type.type === V128 ? own : global;
  });
  const sections = new Map([
    [TYPE_SECTION, written((out) => encodeTypes(out, layout.types.types))],
    [FUNCTION_SECTION, written((out) => writeList(out, funcs))],
  ]);
  if (module.globals.some(({ type }) => type.type === V128)) {
    sections.set(
      GLOBAL_SECTION,
      written((out) => encodeGlobals(out, globals, (func) => func)),
    );
  }
  return { sections, bodies };
}
