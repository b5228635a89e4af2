import { FormatError } from "../errors.ts";
import { ProgramRefused } from "../pin.ts";
import { inspect } from "../validate.ts";
import { codeOf, typeOf } from "../wasm/check.ts";
import type { CheckContext } from "../wasm/checker.ts";
import { decode } from "../wasm/decode.ts";
import { Op } from "../wasm/opcodes.ts";
import { I32, type Module } from "../wasm/types.ts";
import type { Writer } from "../wasm/writer.ts";
import type { Packed } from "./image.ts";
import type { FunctionOf } from "./join.ts";
import type { FileSystemOptions } from "./pack.ts";
import { prepare, preparing, type RunPreparation, resumed, runHere } from "./snapshot.ts";

export interface SnapshotOptions extends Packed, Pick<FileSystemOptions, "deepStack"> {
  /** The export that prepares; `prepare` or `wizer.initialize` if left out. `_initialize` runs before it. */
  readonly prepare?: string | undefined;
  /** The export that each task runs; `run`, `wizer.resume` or `_start` if left out. What it gives is the exit code. */
  readonly start?: string | undefined;
  /** Runs the preparation; in this thread if left out. */
  readonly run?: RunPreparation | undefined;
}

export interface Snapshot {
  /** An ordinary program, which begins where the preparation has ended. */
  readonly program: Uint8Array;
  /** What the preparation took, and what it wrote to standard output. */
  readonly steps: bigint;
  readonly printed: Uint8Array;
}

const INITIALIZE = "_initialize";
/** What the C library does at exit: it runs `atexit` functions and destructors, and flushes open files. */
const FINISH = "__wasm_call_dtors";
const PREPARES = ["prepare", "wizer.initialize", "wizer-initialize", INITIALIZE];
const STARTS = ["run", "wizer.resume", "wizer-resume", "_start"];
const CHANGES_TABLES: ReadonlySet<number> = new Set([
  Op.tableSet,
  Op.tableGrow,
  Op.tableFill,
  Op.tableCopy,
  Op.tableInit,
]);

/**
 * Runs a program's preparation, metered and deterministic, and gives the program as it is then: anybody gets the same bytes.
 * Its memory and its globals are kept; files that it wrote or left open are not.
 *
 * @throws ProgramRefused If it is no program that runs.
 * @throws FormatError If it lacks one of the exports, or changes its tables.
 * @throws PreparationFailed
 */
export async function snapshotProgram(bytes: Uint8Array, options: SnapshotOptions = {}): Promise<Snapshot> {
  const { report, program } = inspect(bytes, { isLibrary: true });
  if (program === undefined) throw new ProgramRefused(report);
  const { module } = program.context;
  requireLastingTables(program.context);
  const first = exportOf(module, options.prepare, PREPARES, "prepares");
  const start = exportOf(module, options.start, STARTS, "each task runs");
  const initialize = module.exports.find(({ name }) => name === INITIALIZE)?.index;
  const finish = module.exports.find(({ name }) => name === FINISH)?.index;
  const before = [module.start, initialize === first ? undefined : initialize].filter((func) => func !== undefined);
  const command = preparing(
    { ...program.context, module: { ...module, start: undefined } },
    {
      globals: decode(bytes).globals.length,
      asAtHome: true,
      deepStack: options.deepStack ?? false,
      prepare: (out, func) => {
        for (const one of before) out.call(func(one));
        callFor(module, first)(out, func);
      },
      start: (out, func) => {
        callFor(module, start)(out, func);
        if (finish !== undefined) out.call(func(finish));
      },
    },
  );
  const { state, ...rest } = await prepare(command, options, options.run ?? runHere);
  return { ...rest, program: resumed(command, state, options) };
}

/** Instructions that call a function, and leave its exit code. */
export const callFor =
  (module: Module, index: number) =>
  (out: Writer, func: FunctionOf): void => {
    out.call(func(index));
    if (typeOf(module, index).results.length === 0) out.i32(0);
  };

/** The function that is exported as `name`, or by the first of the usual names that there is. */
export function exportOf(
  module: Module,
  name: string | undefined,
  usual: readonly string[] = [],
  role = "is needed",
): number {
  const functions = module.exports.filter(({ kind }) => kind === "func");
  const wanted = name === undefined ? usual : [name];
  const [found] = wanted.flatMap((one) => functions.filter((item) => item.name === one));
  if (found === undefined) {
    const some = functions.slice(0, 10).map((item) => JSON.stringify(item.name));
    const what = `The program exports no function that ${role} (${wanted.join(", ")}); it has ${some.join(", ") || "none"}.`;
    throw new FormatError("BAD_ARGUMENT", what, `Export it, in C by __attribute__((export_name("${wanted[0]}"))).`);
  }
  const { params, results } = typeOf(module, found.index);
  if (params.length > 0 || results.length > 1 || results.some((type) => type !== I32)) {
    throw new FormatError(
      "BAD_ARGUMENT",
      `${found.name} takes or gives too much.`,
      "It takes nothing, and gives an exit code at most.",
    );
  }
  return found.index;
}

function requireLastingTables(context: CheckContext): void {
  if (context.module.bodies.some((body) => codeOf(context, body).op.some((op) => CHANGES_TABLES.has(op)))) {
    const hint = "Link it statically, so that its tables stay as they are.";
    throw new FormatError("BAD_ARGUMENT", "The program changes its tables, which a snapshot does not keep.", hint);
  }
}
