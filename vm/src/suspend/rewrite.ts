import type { BodyFacts } from "../instrument/analyse.ts";
import { frameSlots } from "../instrument/limits.ts";
import { type Rewiring, shimGlobals } from "../shim/link.ts";
import { codeOf, openFunction } from "../wasm/check.ts";
import type { CheckContext } from "../wasm/checker.ts";
import { encodeExports, encodeGlobals, encodeLimits, encodeTypes } from "../wasm/encode.ts";
import { packPlaces, type Rewritten, type RewrittenBody } from "../wasm/places.ts";
import {
  bodiesOf,
  bodyPieces,
  CODE_SECTION,
  EXPORT_SECTION,
  FUNCTION_SECTION,
  GLOBAL_SECTION,
  MEMORY_SECTION,
  type NewSection,
  replaceSections,
  START_SECTION,
  TYPE_SECTION,
  writeList,
} from "../wasm/sections.ts";
import { type Body, codeBytes, I32 } from "../wasm/types.ts";
import { rewriteBody } from "./body.ts";
import type { Surroundings } from "./frame.ts";
import { type Droppable, defineGlue } from "./glue.ts";
import { reachOf } from "./reach.ts";
import { Additions, addRuntime } from "./runtime.ts";
import { Bank } from "./slots.ts";

/** Above so many bytes of code the rewritten program must be small to fit the machine. */
const COMPACT_FROM = 32 * 2 ** 20;

/** The export that keeps the name of the program's own `_start`. */
const MAIN = "conun.main";

export interface SuspendOptions {
  /** Whether to take down where its code comes from. */
  readonly places?: boolean;
  /** Whether small code matters more than fast code. Only tests say so: it follows from the program's size. */
  readonly compact?: boolean;
}

/** A program that suspends itself, and how to link it. */
export interface Suspendable extends Rewritten {
  readonly rewiring: Rewiring;
}

/**
 * Writes a valid program without exceptions anew, so that it writes a checkpoint when its steps run low, and goes on from one
 * (docs/design/checkpoints.md). Functions and globals keep their indices. The result depends on neither the program's data,
 * nor its initial memory, nor the initial values of its variables.
 *
 * @param entry Index of `_start`.
 * @throws WasmError If it has state that a checkpoint cannot hold.
 */
export function makeSuspendable(
  context: CheckContext,
  facts: readonly BodyFacts[],
  entry: number,
  { places: withPlaces = false, compact = codeBytes(context.module) > COMPACT_FROM }: SuspendOptions = {},
): Suspendable {
  const { module } = context;
  const additions = new Additions(module);
  // The shim's state joins the program's, so that it is saved with it.
  additions.globals.push(...shimGlobals(module));
  const saved = additions.globals.flatMap(({ type }, index) => (type.mutable ? [index] : []));
  const runtime = addRuntime(module, additions);
  const droppable = new Map<string, Droppable>();
  const around: Surroundings = {
    runtime,
    reach: reachOf(context, facts),
    frames: new Bank(additions.variable),
    results: new Bank(additions.variable),
    typeIndex: additions.typeIndex,
    dropped: (op, segment) => {
      const known = droppable.get(`${op} ${segment}`) ?? { op, segment, global: additions.variable(I32) };
      droppable.set(`${op} ${segment}`, known);
      return known.global;
    },
    compact,
    withPlaces,
  };
  const bodies = bodiesOf(module.bytes).map((bytes, index): RewrittenBody => {
    const func = module.importedFuncs + index;
    if (around.reach.call[func]) return rewriteBody(func, openFunction(context, func), around);
    const body = module.bodies[index] as Body;
    const places = withPlaces ? [...codeOf(context, body).at].flatMap((at) => [at - body.start, at]) : [];
    return { bytes, places: packPlaces(places) };
  });
  defineGlue(module, additions, around, { entry, saved, droppable: [...droppable.values()] });

  const funcs = [...module.funcs.slice(module.importedFuncs), ...additions.funcs.map(({ type }) => type)];
  // Other exports stay: `ref.func` may name a function only because it is exported.
  const exports = [
    ...module.exports.map((item) => (item.name === "_start" ? { ...item, index: runtime.run } : item)),
    ...(module.exports.some(({ name }) => name === MAIN) ? [] : [{ name: MAIN, kind: "func", index: entry } as const]),
  ];
  const sections = new Map<number, NewSection>([
    [TYPE_SECTION, (out) => encodeTypes(out, additions.types)],
    [FUNCTION_SECTION, (out) => writeList(out, funcs)],
    [GLOBAL_SECTION, (out) => encodeGlobals(out, additions.globals, (func) => func)],
    [EXPORT_SECTION, (out) => encodeExports(out, exports)],
    [START_SECTION, null],
    [CODE_SECTION, bodyPieces([...bodies.map(({ bytes }) => bytes), ...additions.funcs.map(({ body }) => body)])],
  ]);
  if (module.memories.length === 0) sections.set(MEMORY_SECTION, (out) => encodeLimits(out.op(1), { min: 0, max: 0 }));
  return {
    bytes: replaceSections(module.bytes, sections),
    places: bodies.map(({ places }) => places),
    rewiring: {
      fuel: runtime.fuel,
      shimGlobals: module.globals.length,
      builtins: runtime.imports,
      wrappers: runtime.wrappers,
    },
  };
}

/**
 * The slots by which rewriting has enlarged each frame, as far as the call-depth budget can ignore them, so that a program
 * recurses as deeply as before. A deep stack has no room for that: its budget is nearly all that the machine has.
 */
export function uncountedSlots(
  context: CheckContext,
  before: readonly BodyFacts[],
  after: readonly BodyFacts[],
): number[] {
  if (context.module.deepStack) return [];
  return before.map(({ slots }, body) => {
    const now = after[body] as BodyFacts;
    const withoutCode = now.slots - frameSlots(0, 0, now.length) + frameSlots(0, 0, 0);
    return now.slots - Math.max(slots, Math.ceil(withoutCode / 2));
  });
}
