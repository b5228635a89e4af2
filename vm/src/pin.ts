import { VmError } from "./errors.ts";
import type { ProgramId } from "./formats/bytes.ts";
import { idOfImage, programId } from "./formats/program.ts";
import { type BodyFacts, bodyFacts, calleesOf } from "./instrument/analyse.ts";
import { type Instrumented, type InstrumentOptions, instrument } from "./instrument/instrument.ts";
import { nativePatch } from "./instrument/native.ts";
import { type Origins, OriginsRecorder } from "./instrument/origins.ts";
import type { Image } from "./machine/image.ts";
import { lower } from "./machine/lower/lower.ts";
import type { SharedCode, SharedData } from "./run/forms.ts";
import type { CompiledProgram } from "./run/runner.ts";
import { link, type Program, rewire } from "./shim/link.ts";
import type { SuspendOptions } from "./suspend/rewrite.ts";
import { type CheckedProgram, inspect, inspectToRun, type ProgramInfo, type ValidationReport } from "./validate.ts";
import { explain } from "./validate-hints.ts";
import { hasVectors, lowerVectors } from "./vectors/lower.ts";
import { WITH_VECTORS } from "./vectors/section.ts";
import { WasmError } from "./wasm/error.ts";
import { RESUMABLE_SCALE } from "./wasm/limits.ts";
import { encodePatch } from "./wasm/patch.ts";
import { sourceOffsets } from "./wasm/places.ts";
import { withCustomSection } from "./wasm/sections.ts";

/** A program that will not run; `report` tells why and how to build it so that it does. */
export class ProgramRefused extends VmError {
  readonly report: ValidationReport;

  constructor(report: ValidationReport) {
    const [first] = report.problems;
    const more = report.problems.length > 1 ? ` (and ${report.problems.length - 1} more)` : "";
    super(
      "program-refused",
      `The program will not run: ${first?.what ?? "unknown"}${more}`,
      first?.hint ?? "Run `conun validate` on it.",
    );
    this.report = report;
  }
}

export interface PinnedProgram {
  /** The pinned module: metered, sandboxed, deterministic. See `shim/host.ts` for its imports and exports. */
  readonly module: Uint8Array;
  readonly id: ProgramId;
  /** What is known of the program it was made from. */
  readonly info: ProgramInfo;
  /** Set by a `CodeCache`. Running such a program does not need `module`, which is put together when it is first read. */
  readonly shared?: SharedProgram | undefined;
}

/** A program as the code that it shares with others, and its own data. */
export interface SharedProgram extends SharedData {
  readonly code: SharedCode;
  /** Compiles it in this thread; the code only once. */
  compile(): CompiledProgram;
  /** @internal The same data with a variant of the code. */
  withCode(code: SharedCode): SharedProgram;
}

/**
 * Makes the pinned module of a program: validates it, links the WASI shim, adds step metering, the call-depth budget
 * and canonical NaNs. The result depends on the bytes alone, byte for byte.
 *
 * @throws ProgramRefused If the program will not run.
 */
export function pin(bytes: Uint8Array): PinnedProgram {
  const { module, info } = pinWithoutId(bytes);
  return { module, id: orRefused(info, () => programId(module)), info };
}

/** As {@link pin}, for those who have no use for the id: a quarter of the time goes into it. */
export function pinWithoutId(
  bytes: Uint8Array,
  options: Pick<SuspendOptions, "compact"> = {},
): Omit<PinnedProgram, "id"> {
  const { module, info } = build(bytes, options);
  return { module, info };
}

/** A program with all that following its steps takes. */
export interface TraceableProgram extends PinnedProgram {
  /** What `lower` makes of the module. */
  readonly image: Image;
  /** Where each instruction comes from. */
  readonly origins: Origins;
}

/** As {@link pin}, for those who follow the program's steps. Takes longer, and more memory. */
export function pinWithOrigins(bytes: Uint8Array): TraceableProgram {
  const recorder = new OriginsRecorder();
  const { module, info, origins } = build(bytes, { origins: recorder });
  const image = orRefused(info, () => lower(module));
  return { module, id: idOfImage(image), info, image, origins: origins as Origins };
}

/**
 * The program linked like `pin` does, with the same imports and exports, but not instrumented: what benchmarks and
 * tests compare the pinned module with. It is not metered and not deterministic: never run it for a job.
 *
 * @throws ProgramRefused If the program will not run.
 */
export function linkUnmetered(bytes: Uint8Array): Pick<PinnedProgram, "module" | "info"> {
  const { module, info } = build(bytes, { metered: false });
  return { module, info };
}

interface Built {
  readonly module: Uint8Array;
  readonly origins: Origins | undefined;
  readonly info: ProgramInfo;
}

function build(bytes: Uint8Array, options: InstrumentOptions & SuspendOptions = {}): Built {
  const reading = { ...options, places: options.origins !== undefined };
  const { report, program } = options.metered === false ? inspect(bytes, reading) : inspectToRun(bytes, reading);
  if (!report.ok || program === undefined || report.info === undefined) throw new ProgramRefused(report);
  const { info } = report;
  const isPlain = options.metered === false || !hasVectors(program.context);
  const { module, origins } = orRefused(info, () => (isPlain ? assemble : withoutVectors)(program, options));
  return { module, info, origins: program.written ? origins?.from(program.written) : origins };
}

/**
 * The pinned module of a program with vectors has none: it is what proofs are about. Its functions with their vectors,
 * metered alike, go with it for engines.
 */
function withoutVectors(program: CheckedProgram, options: InstrumentOptions): Omit<Built, "info"> {
  const { context, suspension } = program;
  const lowered = lowerVectors(context, options.origins !== undefined);
  const { report, program: plain } = inspect(lowered.bytes, { scale: suspension ? RESUMABLE_SCALE : 1 });
  if (plain === undefined) throw new ProgramRefused(report);
  const proved = assemble({ ...plain, suspension }, { ...options, prepaidFrom: context.module.funcs.length });
  const patch = nativePatch(proved, linkOf(program), lowered.changed);
  return {
    module: withCustomSection(proved.module, WITH_VECTORS, encodePatch(patch)),
    origins: proved.origins?.from(sourceOffsets(lowered, plain.context.module)),
  };
}

function linkOf({ context, suspension }: CheckedProgram): Program {
  const linked = link(context, calleesOf);
  return suspension ? rewire(linked, suspension.rewiring) : linked;
}

function assemble(program: CheckedProgram, options: InstrumentOptions): Instrumented {
  const { facts: known, entry: start, suspension } = program;
  const linked = linkOf(program);
  const facts: BodyFacts[] = linked.funcs.map(({ source, func }, body) => {
    if (source !== linked.user) return bodyFacts(source.context, func);
    const own = known[body] as BodyFacts;
    return { ...own, slots: own.slots - (suspension?.uncounted[body] ?? 0) };
  });
  return instrument(linked, facts, linked.user.target[start], options);
}

/** Runs a step after validation: what is found to be too large there is refused like what validation refuses. */
export function orRefused<T>(info: ProgramInfo, step: () => T): T {
  try {
    return step();
  } catch (error) {
    if (!(error instanceof WasmError)) throw error;
    throw new ProgramRefused({ ok: false, problems: [explain(error, "module")], info });
  }
}
