// The process that runs strangers' programs. It reads requests and writes answers on one descriptor and blocks in
// between; it opens nothing and starts nothing.
import { readSync, writeSync } from "node:fs";
import { type ProgramId, toHex } from "../formats/bytes.ts";
import type { Image } from "../machine/image.ts";
import { remembering } from "../remember.ts";
import { HostFailure } from "../run/failure.ts";
import { type CompiledProgram, compileProgram, Runner } from "../run/runner.ts";
import { outputRoot } from "../trees/region.ts";
import {
  decodeLoad,
  decodeRun,
  encodeJson,
  encodeResult,
  type Frame,
  FrameParser,
  frameOf,
  greeting,
  HEADER_BYTES,
  joinParts,
  KEPT_IMAGES,
  Kind,
  keep,
  type LoadRequest,
  type RunRequest,
  splitParts,
} from "./frames.ts";
import { compileQuickly, quickly } from "./quick-compiler.ts";
import { type CompiledCode, compileCode, compileData } from "./shared-compiler.ts";

const STREAM = 3;
/** A parser's buffer beyond this is dropped once its request is done. */
const KEEP_BUFFER_BYTES = 1 << 20;

/** MiB of memory that programs may have here. */
const MEMORY_MIB = Number(process.argv[2]);
/** After so many milliseconds, or bytes of results, what was done of several tasks is answered. */
const MANY = { ms: 250, bytes: 1 << 19 } as const;
/** Less than this does not suffice to compile the fast interpreter and to run a program on it. */
const FAST_MIB = 512;

interface Compiled<T> {
  readonly compiled: T;
  readonly isQuick: boolean;
}

/** By id. A program whose shared code was evicted gives nothing until that is loaded again. */
// Ctrl-C reaches every process of a terminal, but the pool decides whether a task is finished or stopped.
for (const signal of ["SIGINT", "SIGBREAK"]) process.on(signal, () => undefined);

const programs = new Map<string, () => Compiled<CompiledProgram> | undefined>();
const codes = new Map<string, Compiled<CompiledCode>>();
const images = new Map<string, Image>();
const collectGarbage = (globalThis as { gc?: () => void }).gc;
const runner = new Runner({ collectGarbage });

async function answer({ kind, payload }: Frame): Promise<Uint8Array> {
  if (kind === Kind.run || kind === Kind.probe) return run(decodeRun(payload), kind === Kind.probe);
  if (kind === Kind.runMany) return runMany(decodeRun(payload));
  if (kind === Kind.load) return load(decodeLoad(payload));
  if (kind === Kind.pin || kind === Kind.pinCode) {
    const { answerPin } = await import("./pinning.ts");
    return answerPin({ kind, payload }, collectGarbage);
  }
  if (kind === Kind.lower) return await lowerProgram(payload.subarray(0, 32), payload.subarray(32));
  if (kind === Kind.replay) return await replay(payload);
  if (kind === Kind.trace) return await trace(decodeRun(payload));
  throw new HostFailure("host-broken", `No request is of kind ${kind}.`);
}

function load(request: LoadRequest): Uint8Array {
  const { key, evicted, parts } = request;
  for (const old of evicted) for (const entries of [programs, codes]) entries.delete(old);
  if (evicted.length > 0) collectGarbage?.();
  const [first, exact] = parts as [Uint8Array, Uint8Array?];
  if (request.type === "data") {
    const { codeKey, pages } = request;
    const withCode = remembering(compileData(key as ProgramId, { data: first, pages }));
    programs.set(key, programOf(codeKey, withCode));
  } else if (request.type === "code") {
    const { isQuick } = request;
    const compile = () => compileCode({ first, exact }, isQuick);
    codes.set(key, { compiled: isQuick ? quickly(compile) : compile(), isQuick });
  } else {
    const { isQuick } = request;
    programs.set(
      key,
      constant({ compiled: (isQuick ? compileQuickly : compileProgram)(first, key as ProgramId), isQuick }),
    );
  }
  return frameOf(Kind.ready);
}

// Closures made in `load` would keep the request's bytes alive.
const constant =
  <T>(value: T) =>
  (): T =>
    value;
const programOf = (codeKey: string, withCode: (code: CompiledCode) => CompiledProgram) => () => {
  const code = codes.get(codeKey);
  return code && { compiled: withCode(code.compiled), isQuick: code.isQuick };
};

function run({ programId, limits, region }: RunRequest, isProbe = false): Uint8Array {
  const program = programs.get(toHex(programId))?.();
  if (!program) throw notLoaded();
  const task = () => runner.run(program.compiled, region, limits, isProbe);
  const result = program.isQuick ? quickly(task) : task();
  return encodeResult(result, outputRoot(result.output), runner.cpuSeconds);
}

/** Runs tasks one after another; those that are not answered in the end are asked for again. */
function runMany({ region: regions, ...request }: RunRequest): Uint8Array {
  const began = performance.now();
  const results: Uint8Array[] = [];
  let bytes = 0;
  for (const region of splitParts(regions) ?? []) {
    const result = run({ ...request, region }).subarray(HEADER_BYTES);
    results.push(result);
    bytes += result.length;
    if (bytes >= MANY.bytes || performance.now() - began >= MANY.ms) break;
  }
  return frameOf(Kind.results, joinParts(results));
}

/** The machine's code is loaded when it is needed first: few executors ever replay. */
async function lowerProgram(id: Uint8Array, pinned: Uint8Array): Promise<Uint8Array> {
  const { lower } = await import("../machine/lower/lower.ts");
  keep(images, toHex(id), lower(pinned), KEPT_IMAGES);
  return frameOf(Kind.ready);
}

async function replay(payload: Uint8Array): Promise<Uint8Array> {
  const { programId, limits, region } = decodeRun(payload);
  const image = images.get(toHex(programId));
  if (!image) throw notLoaded();
  const { replayTask } = await import("../machine/replay.ts");
  try {
    const result = replayTask(image, region, limits, MEMORY_MIB >= FAST_MIB);
    return encodeResult({ ...result, log: new Uint8Array(0) }, outputRoot(result.output));
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    throw new HostFailure("host-memory", "No memory for the interpreter.", { cause: error });
  } finally {
    collectGarbage?.();
  }
}

async function trace(request: RunRequest): Promise<Uint8Array> {
  const { answerTrace } = await import("./held-traces.ts");
  return await answerTrace(request, images.get(toHex(request.programId)));
}

function notLoaded(): HostFailure {
  return new HostFailure("host-broken", "The program is not loaded.");
}

function failure(error: unknown): Uint8Array {
  const code = error instanceof HostFailure ? error.code : "host-broken";
  const message = error instanceof Error ? error.message : String(error);
  return frameOf(Kind.failure, encodeJson({ code, message }));
}

function send(frame: Uint8Array): void {
  for (let at = 0; at < frame.length;) at += writeSync(STREAM, frame, at);
}

function receive(parser: FrameParser): Frame | undefined {
  for (;;) {
    const frame = parser.next();
    if (frame) return frame;
    const read = readSync(STREAM, parser.room(1 << 16));
    if (read === 0) return undefined;
    parser.filled(read);
  }
}

async function serve(): Promise<void> {
  send(greeting());
  let parser = new FrameParser();
  for (let frame = receive(parser); frame; frame = receive(parser)) {
    send(await answer(frame).catch(failure));
    runner.collectIfDue();
    // Compiled code may keep its bytes.
    if (frame.kind === Kind.load || frame.payload.length > KEEP_BUFFER_BYTES) parser = new FrameParser();
  }
}

void serve();
