import { FormatError } from "../errors.ts";
import { readCode } from "../wasm/code.ts";
import { decode } from "../wasm/decode.ts";
import { Op } from "../wasm/opcodes.ts";
import { bodiesOf, bodyPieces, CODE_SECTION, replaceSections } from "../wasm/sections.ts";
import { type Body, type FuncType, type LocalRun, type Module, VOID } from "../wasm/types.ts";
import { type Writer, written } from "../wasm/writer.ts";

/** An opcode and, if it matters, the first immediate. */
export type Instruction = readonly [op: number, immediate?: number];

interface Context {
  /** The index of the first of the patch's `locals`. */
  readonly firstLocal: number;
  readonly indexOf: (name: string) => number;
}

export interface Replacement {
  /** Consecutive instructions, of which the first is replaced. */
  readonly find: readonly Instruction[];
  /** How often they occur in the function; once if left out. */
  readonly count?: number | "any";
  readonly write: (out: Writer, context: Context) => void;
}

/** A change to one function of an engine whose bytes are pinned by a digest. */
export interface Patch {
  /** Its name, or its index if it has no unique name. */
  readonly func: string | number;
  readonly replace?: readonly Replacement[];
  /** Runs first. */
  readonly prologue?: (out: Writer, context: Context) => void;
  /** Runs last, however the function returns. It must leave the result on the stack. */
  readonly epilogue?: (out: Writer) => void;
  readonly locals?: readonly LocalRun[];
}

const mismatch = (func: string | number): Error =>
  new FormatError(
    "BAD_ARGUMENT",
    `The engine is not the expected build: its function ${func} differs.`,
    "Use the version of the engine that ENGINES names.",
  );

/** @throws FormatError If a function is missing or has other instructions than a patch expects. */
export function patched(engine: Uint8Array, patches: readonly Patch[]): Uint8Array {
  const module = decode(engine);
  const bodies = bodiesOf(engine);
  const indices = new Map([...module.names].map(([index, name]) => [name, index]));
  const indexOf = (func: string | number): number => {
    const index = typeof func === "number" ? func : indices.get(func);
    if (index === undefined || index >= module.funcs.length) throw mismatch(func);
    return index;
  };
  for (const patch of patches) {
    const index = indexOf(patch.func);
    const body = module.bodies[index - module.importedFuncs] as Body;
    const { params, results } = module.types[module.funcs[index] as number] as FuncType;
    const firstLocal = body.locals.reduce((sum, { count }) => sum + count, params.length);
    bodies[index - module.importedFuncs] = written((out) => {
      out.locals([...body.locals, ...(patch.locals ?? [])]);
      patch.prologue?.(out, { firstLocal, indexOf });
      // The block takes the place of the function's own label.
      if (patch.epilogue) out.op(Op.block, results[0] ?? VOID);
      writeReplaced(out, module, body, patch, { firstLocal, indexOf });
      patch.epilogue?.(out);
      if (patch.epilogue) out.op(Op.end);
    });
  }
  return replaceSections(engine, new Map([[CODE_SECTION, bodyPieces(bodies)]]));
}

function writeReplaced(out: Writer, module: Module, body: Body, patch: Patch, context: Context): void {
  const { func, replace = [], epilogue } = patch;
  const { length, op, a, at } = readCode(module, body);
  const writers = new Map<number, Replacement["write"]>();
  for (const { find, count = 1, write } of replace) {
    const matches = (start: number): boolean =>
      find.every(
        ([code, immediate], next) => op[start + next] === code && (immediate ?? a[start + next]) === a[start + next],
      );
    const found = Array.from({ length }, (_, index) => index).filter(matches);
    if (count !== "any" && found.length !== count) throw mismatch(func);
    for (const index of found) writers.set(index, write);
  }
  for (let index = 0; index < length; index++) {
    const write = writers.get(index);
    if (op[index] === Op.return) epilogue?.(out);
    if (write) write(out, context);
    else out.copy(module.bytes, at[index] as number, index + 1 < length ? (at[index + 1] as number) : body.end);
  }
}
