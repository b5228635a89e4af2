// The functions that the runtime imports from the program: all that depends on the program's globals and functions.
import { zeroOf } from "../exceptions/flight.ts";
import { typeOf } from "../wasm/check.ts";
import { encodeValue } from "../wasm/encode.ts";
import { Op } from "../wasm/opcodes.ts";
import { type Body, type FuncType, I32, type Module, type ValType, VOID } from "../wasm/types.ts";
import type { Writer } from "../wasm/writer.ts";
import { hasSuspended, type Surroundings } from "./frame.ts";
import type { Additions } from "./runtime.ts";
import { Slots, wordsOf } from "./slots.ts";

/** Cases in one function of the switch that resumes a frame. */
const CASES = 256;

/** A segment that the program may drop, and the global that records it. */
export interface Droppable {
  readonly op: number;
  readonly segment: number;
  readonly global: number;
}

export interface GlueOptions {
  /** Index of `_start`. */
  readonly entry: number;
  /** The globals that a checkpoint holds. */
  readonly saved: readonly number[];
  readonly droppable: readonly Droppable[];
}

/** Defines the runtime's imports, after all functions have been rewritten. */
export function defineGlue(module: Module, additions: Additions, around: Surroundings, options: GlueOptions): void {
  const { put, next, imports } = around.runtime;
  const define = (name: string, write: (out: Writer) => void): number =>
    additions.define(imports.get(`program.${name}`) as number, write);
  const words = (global: number) => wordsOf(additions.globals[global]?.type.type as ValType, 0);
  const save = (out: Writer, global: number): void => {
    for (const { pack } of words(global)) pack(out.indexed(Op.globalGet, global)).call(put);
  };
  const load = (out: Writer, global: number): void => {
    for (const { unpack } of words(global)) unpack(out.call(next));
    out.indexed(Op.globalSet, global);
  };
  /** Moves as many narrow and wide slots as the two parameters say. */
  const slots = (move: typeof save) => (out: Writer) => {
    [around.frames.narrow, around.frames.wide].forEach((globals, count) => {
      out.op(Op.block, VOID);
      globals.forEach((global, index) => {
        move(out.get(count).i32(index).op(Op.i32Eq, Op.brIf, 0), global);
      });
      out.op(Op.end);
    });
  };
  const variables = [...options.saved, ...options.droppable.map(({ global }) => global)];

  define("start", (out) => module.start !== undefined && out.call(module.start));
  define("main", (out) => out.call(options.entry));
  define("save_slots", slots(save));
  define("load_slots", slots(load));
  define("save_globals", (out) => {
    for (const global of variables) save(out, global);
  });
  define("load_globals", (out) => {
    for (const global of variables) load(out, global);
    for (const { op, segment, global } of options.droppable) {
      out
        .indexed(Op.globalGet, global)
        .op(Op.if, VOID, op >> 8)
        .indexed(op & 0xff, segment)
        .op(Op.end);
    }
  });
  define("resume_frame", resumeSwitch(module, additions, around));
}

/** Calls the function whose index is the parameter, with zeros for its arguments, and puts its results into their bank. */
function resumeSwitch(module: Module, additions: Additions, around: Surroundings): (out: Writer) => void {
  const keepers = new Map<string, number>();
  const keeper = (params: readonly ValType[], at: number): number => {
    const func =
      keepers.get(params.join()) ??
      additions.define(additions.declare({ params, results: [] }), (out) => {
        hasSuspended(out, around.runtime).op(Op.brIf, 0);
        const slots = new Slots(around.results, at);
        params.forEach((type, local) => {
          slots.take(type).store(out, () => out.get(local));
        });
      });
    keepers.set(params.join(), func);
    return func;
  };
  const resume = (func: number) => (out: Writer) => {
    const { params, results } = typeOf(module, func);
    for (const type of params) encodeValue(out, zeroOf(type));
    out.call(func);
    if (results.length > 0) out.call(keeper(results, (module.bodies[func - module.importedFuncs] as Body).start));
  };

  /** A switch on the parameter divided by `span`, from `first` on. */
  const switchOver = (first: number, span: number): ((out: Writer) => void) => {
    const cases = Array.from({ length: Math.min(CASES, Math.ceil((module.funcs.length - first) / span)) }, (_, at) => {
      const from = first + at * span;
      if (span === 1) return around.reach.call[from] ? resume(from) : undefined;
      const inner = additions.define(additions.declare(TAKES_INDEX), switchOver(from, span / CASES));
      return (out: Writer) => out.get(0).call(inner);
    });
    const present = cases.filter((write) => write !== undefined);
    return (out) => {
      for (let open = 0; open <= present.length; open++) out.op(Op.block, VOID);
      out.get(0).i32(first).op(Op.i32Sub).i32(Math.log2(span)).op(I32_SHR_U).indexed(Op.brTable, cases.length);
      for (const write of [...cases, undefined]) out.u32(write === undefined ? present.length : present.indexOf(write));
      for (const write of present) {
        write(out.op(Op.end));
        out.op(Op.return);
      }
      out.op(Op.end).i32(0).call(around.runtime.require);
    };
  };
  let span = 1;
  while (span * CASES < module.funcs.length) span *= CASES;
  return switchOver(0, span);
}

const TAKES_INDEX: FuncType = { params: [I32], results: [] };
const I32_SHR_U = 0x76;
