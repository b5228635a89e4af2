import { hasExceptions, lowerExceptions } from "./exceptions/lower.ts";
import { type BodyFacts, bodyFacts } from "./instrument/analyse.ts";
import type { Rewiring } from "./shim/link.ts";
import { isResumable } from "./suspend/marker.ts";
import { makeSuspendable, type SuspendOptions, uncountedSlots } from "./suspend/rewrite.ts";
import { explain, type Problem } from "./validate-hints.ts";
import { entryProblems, importProblems, segmentProblems } from "./validate-module.ts";
import { checkModule } from "./wasm/check.ts";
import type { CheckContext } from "./wasm/checker.ts";
import { decode } from "./wasm/decode.ts";
import { WasmError } from "./wasm/error.ts";
import { RESUMABLE_SCALE } from "./wasm/limits.ts";
import { sourceOffsets } from "./wasm/places.ts";
import { dataBytes, type Module } from "./wasm/types.ts";

export interface ProgramInfo {
  readonly bytes: number;
  /** Functions with a body. */
  readonly functions: number;
  /** Imports as `module.name`. */
  readonly imports: readonly string[];
  /** Initial and greatest number of 64 KiB pages; absent if the program has no memory. */
  readonly memory: { readonly initialPages: number; readonly maximumPages: number } | undefined;
  readonly tableEntries: number;
  readonly dataBytes: number;
}

export interface ValidationReport {
  readonly ok: boolean;
  readonly problems: readonly Problem[];
  /** Absent if the file is so damaged that nothing can be told. */
  readonly info: ProgramInfo | undefined;
}

/** A report, and for programs without problems what the next stages need. */
export interface Inspection {
  readonly report: ValidationReport;
  readonly program: CheckedProgram | undefined;
}

/** A program without problems, and without exceptions: where it had some, they are lowered. */
export interface CheckedProgram {
  readonly context: CheckContext;
  /** Of each function with a body. */
  readonly facts: readonly BodyFacts[];
  /** Index of `_start`. */
  readonly entry: number;
  /** Where a place of it lies in the program as it was written, if that differs and was asked for. */
  readonly written?: ((offset: number) => number) | undefined;
  /** Of a program that was made resumable. */
  readonly suspension?: Suspension | undefined;
}

/** What the stages behind `suspend/` need to know of it. */
export interface Suspension {
  readonly rewiring: Rewiring;
  /** For each body the slots of its frame that the call-depth budget does not count. */
  readonly uncounted: readonly number[];
}

export interface InspectOptions {
  /** Whether to take down where lowered code comes from. */
  readonly places?: boolean;
  /** Whether it needs no `_start`: it is to be joined with one. */
  readonly isLibrary?: boolean;
  /** Modules that it imports from, and can do without. */
  readonly absent?: readonly string[];
  /** By what size limits are multiplied. */
  readonly scale?: number;
}

/** Problems after which the search in function bodies stops. */
const ENOUGH = 20;

export function describe(module: Module): ProgramInfo {
  const [memory] = module.memories;
  return {
    bytes: module.bytes.length,
    functions: module.bodies.length,
    imports: module.imports.map((item) => `${item.module}.${item.name}`),
    memory: memory && { initialPages: memory.min, maximumPages: memory.max ?? 65_536 },
    tableEntries: module.tables.reduce((sum, table) => sum + table.min, 0),
    dataBytes: dataBytes(module),
  };
}

function failed(problems: readonly Problem[], info?: ProgramInfo): Inspection {
  return { report: { ok: false, problems, info }, program: undefined };
}

/** Runs `step`; a `WasmError` becomes a problem. */
function attempt<T>(problems: Problem[], where: string, step: () => T): T | undefined {
  try {
    return step();
  } catch (error) {
    if (!(error instanceof WasmError)) throw error;
    problems.push(explain(error, where));
    return undefined;
  }
}

/** Decodes and checks a program completely. Never throws on bad input. */
export function inspect(bytes: Uint8Array, options: InspectOptions = {}): Inspection {
  const asWritten = check(bytes, options);
  const { report, program } = asWritten;
  if (program === undefined || !hasExceptions(program.context.module, program.facts)) return asWritten;
  const problems: Problem[] = [];
  const lowered = attempt(problems, "module", () => lowerExceptions(program.context, program.facts, options.places));
  if (lowered === undefined) return failed(problems, report.info);
  const { report: after, program: plain } = check(lowered.bytes, options);
  if (plain === undefined) return failed(after.problems, report.info);
  const written = options.places ? sourceOffsets(lowered, plain.context.module) : undefined;
  return { report, program: { ...plain, written } };
}

/** As {@link inspect}, for a program that is to run: one that asks for it is also made resumable. */
export function inspectToRun(bytes: Uint8Array, options: SuspendOptions = {}): Inspection {
  const inspection = inspect(bytes, options);
  const { report, program } = inspection;
  if (program === undefined || !isResumable(bytes)) return inspection;
  const { context, facts, entry, written: before = (offset) => offset } = program;
  const problems: Problem[] = [];
  const made = attempt(problems, "module", () => makeSuspendable(context, facts, entry, options));
  if (made === undefined) return failed(problems, report.info);
  const { report: after, program: result } = check(made.bytes, { ...options, scale: RESUMABLE_SCALE });
  if (result === undefined) return failed(after.problems, report.info);
  const source = options.places ? sourceOffsets(made, result.context.module) : undefined;
  const written = source && ((offset: number) => (source(offset) < 0 ? -1 : before(source(offset))));
  const suspension = { rewiring: made.rewiring, uncounted: uncountedSlots(result.context, facts, result.facts) };
  return { report, program: { ...result, written, suspension } };
}

function check(bytes: Uint8Array, options: InspectOptions): Inspection {
  const problems: Problem[] = [];
  const module = attempt(problems, "module", () => decode(bytes, options.scale));
  if (module === undefined) return failed(problems);
  const info = describe(module);
  const context = attempt(problems, "module", () => checkModule(module));
  if (context === undefined) return failed(problems, info);
  problems.push(...importProblems(module, options.absent), ...segmentProblems(module));
  const entry = options.isLibrary ? 0 : entryProblems(module, problems);
  const facts: BodyFacts[] = [];
  for (let func = module.importedFuncs; func < module.funcs.length && problems.length < ENOUGH; func++) {
    const name = module.names.get(func);
    const where = name === undefined ? `function ${func}` : `function ${func} (${name})`;
    const found = attempt(problems, where, () => bodyFacts(context, func));
    if (found) facts.push(found);
  }
  if (problems.length > 0 || entry === undefined) return failed(problems, info);
  return { report: { ok: true, problems, info }, program: { context, facts, entry } };
}

/**
 * Explains whether a WebAssembly program will run, and if not, why and how to build it so that it does.
 *
 * @param bytes The program as compiled: a wasm32-wasip1 command, or a module whose `_start` uses the host words only.
 * @returns The report; never throws on bad input, and takes time linear in the size.
 */
export function validate(bytes: Uint8Array): ValidationReport {
  return inspectToRun(bytes).report;
}
