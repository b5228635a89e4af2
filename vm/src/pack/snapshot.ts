import { FormatError, VmError } from "../errors.ts";
import type { ProgramId } from "../formats/bytes.ts";
import { type Hex, toBytes } from "../formats/bytes.ts";
import { inputRegion } from "../formats/input.ts";
import { pinWithoutId } from "../pin.ts";
import { compileProgram, Runner, type TaskLimits, type TaskResult } from "../run/runner.ts";
import { checkModule } from "../wasm/check.ts";
import type { CheckContext } from "../wasm/checker.ts";
import { decode } from "../wasm/decode.ts";
import { MODULE_HEADER } from "../wasm/encode.ts";
import { isVariable, withInitial } from "../wasm/initial.ts";
import { Op } from "../wasm/opcodes.ts";
import { type DataSegment, F32, F64, type Global, I32, I64 } from "../wasm/types.ts";
import type { Writer } from "../wasm/writer.ts";
import { type Packed, packedImage } from "./image.ts";
import type { Builtin, FunctionOf } from "./join.ts";
import { type FileSystemOptions, withFileSystem } from "./pack.ts";
import { snapshotWasm } from "./snapshot-wasm.ts";

/** Runs a preparation: a program with this input and these limits. */
export type RunPreparation = (program: Uint8Array, region: Uint8Array, limits: TaskLimits) => Promise<TaskResult>;

/** A preparation has not come to its end; `log` has its standard error. */
export class PreparationFailed extends VmError {
  readonly log: Uint8Array;

  constructor({ kind, code, log }: TaskResult) {
    const how = kind === "halted" ? `exited with code ${code}` : `trapped (reason ${code})`;
    super(
      "preparation-failed",
      `The preparation has ${how}.`,
      "It has to return. It has no input, and 2 GiB of memory.",
    );
    this.log = log;
  }
}

/** How a program prepares and starts: instructions that leave an exit code. */
export interface Phases extends FileSystemOptions {
  readonly prepare: (out: Writer, func: FunctionOf) => void;
  /** Finds in local 0 what an interpreter has exited with. */
  readonly start: (out: Writer, func: FunctionOf) => void;
  /** Whether it is an interpreter: see `assembly/files/snapshot.ts`. */
  readonly interprets?: boolean;
  /** How many of its globals it was written with: those of lowered exceptions mean nothing between calls. */
  readonly globals: number;
}

/** As in `assembly/files/snapshot.ts`. */
const MOST_VARIABLES = 1000;
const MAGIC = 0x70616e73;
/** Segments that a snapshot's memory is cut into. Always as many, so that all snapshots of a program have the same code. */
const SEGMENTS = 256;
/** Zeros that are worth a further segment. */
const GAP_WORDS = 1024;
const PAGE_BYTES = 65_536;
const LIMITS: TaskLimits = { steps: 2n ** 40n, pages: 32_768, outputBytes: 2 ** 31 + 2 ** 26 };
const STORE: Readonly<Record<number, number>> = {
  [I32]: Op.i32Store,
  [I64]: Op.i64Store,
  [F32]: Op.f32Store,
  [F64]: Op.f64Store,
};
const NOTHING = new Uint8Array(0);

let addition: CheckContext | undefined;

/**
 * A program that prepares, and prints what it is then; with that written into it ({@link resumed}), it starts.
 *
 * @throws FormatError If it has variables that cannot be written down.
 */
export function preparing(
  base: CheckContext,
  { prepare, start, interprets = false, globals, ...options }: Phases,
): Uint8Array {
  addition ??= checkModule(decode(toBytes(snapshotWasm as Hex)));
  const own = base.module.globals.slice(0, globals).flatMap((global, index) => (global.type.mutable ? [index] : []));
  if (own.length > MOST_VARIABLES || own.some((index) => !isVariable(base.module.globals[index] as Global))) {
    const what = `The program has global variables that are not numbers, or more than ${MOST_VARIABLES}.`;
    throw new FormatError("BAD_ARGUMENT", what, "Programs in C, C++, Rust and Zig have none such.");
  }
  const entry = base.module.globals.length + (addition.module.exports.find(({ name }) => name === "entry")?.index ?? 0);
  const save = (out: Writer): void => {
    for (const [place, index] of [...own, entry].entries()) {
      const type = base.module.globals[index]?.type.type ?? I32;
      out
        .get(0)
        .i64(0)
        .op(Op.i64Store, 0)
        .u32(16 * place + 8);
      out
        .get(0)
        .i32(index)
        .op(Op.i32Store, 0)
        .u32(16 * place);
      out
        .get(0)
        .indexed(Op.globalGet, index)
        .op(STORE[type] as number, 0)
        .u32(16 * place + 8);
    }
    out.i32(own.length + 1);
  };
  const builtins = new Map<string, Builtin>([
    ["snapshot.prepare", { type: { params: [], results: [I32] }, write: prepare }],
    ["snapshot.start", { type: { params: [I32], results: [I32] }, write: start }],
    ["snapshot.save", { type: { params: [I32], results: [I32] }, write: save }],
    ["snapshot.interprets", { type: { params: [], results: [I32] }, write: (out) => out.i32(Number(interprets)) }],
  ]);
  const slots = Array.from({ length: SEGMENTS }, () => segmentAt(0, NOTHING));
  return withFileSystem(base, addition, {
    ...options,
    builtins,
    data: [{ offset: undefined, bytes: NOTHING }, ...slots],
  });
}

const segmentAt = (address: number, bytes: Uint8Array): DataSegment => ({
  mode: "active",
  memory: 0,
  offset: { kind: "const", type: I32, low: address | 0, high: 0 },
  bytes,
});

/** Runs a preparation in this thread. */
export const runHere: RunPreparation = async (program, region, limits) => {
  const unused = "0x" as ProgramId;
  return new Runner({ speculate: false }).run(compileProgram(pinWithoutId(program).module, unused), region, limits);
};

/** What a preparation has left. */
export interface Prepared {
  /** A module of nothing but memory, globals and data. */
  readonly state: Uint8Array;
  /** What it wrote to standard output. */
  readonly printed: Uint8Array;
  readonly steps: bigint;
}

/**
 * Runs the preparation of what {@link preparing} gave. It finds `packed`, no input, and the seed 0.
 *
 * @throws PreparationFailed
 */
export async function prepare(program: Uint8Array, packed: Packed, run: RunPreparation): Promise<Prepared> {
  const module = decode(program);
  const bytes = withInitial(program, { ...module, data: withImage(module.data, packed) });
  const result = await run(bytes, inputRegion({ stdin: NOTHING, args: ["program"] }), LIMITS);
  const { output } = result;
  const view = new DataView(output.buffer, output.byteOffset, output.length);
  const last = (words: number): number => view.getUint32(output.length - 4 * words, true);
  const isWhole = result.kind === "halted" && result.code === 0 && output.length >= 12 && last(1) === MAGIC;
  const variablesAt = isWhole ? output.length - 12 - 16 * last(2) : -1;
  const memoryAt = isWhole ? variablesAt - last(3) * PAGE_BYTES : -1;
  if (memoryAt < 0) throw new PreparationFailed(result);
  const values = new Map<number, { low: number; high: number }>();
  for (let at = variablesAt; at < output.length - 12; at += 16) {
    values.set(view.getUint32(at, true), { low: view.getInt32(at + 8, true), high: view.getInt32(at + 12, true) });
  }
  const globals = module.globals.map((global, index): Global => {
    const value = values.get(index);
    return value && global.init.kind === "const" ? { ...global, init: { ...global.init, ...value } } : global;
  });
  const memories = module.memories.map(({ max }) => ({ min: last(3), max }));
  const data = segmentsOf(output.subarray(memoryAt, variablesAt));
  const state = withInitial(MODULE_HEADER, { memories, globals, data });
  return { state, printed: output.slice(0, memoryAt), steps: result.steps };
}

/** What {@link preparing} gave, as it was when its preparation had left `state`; its tasks find `packed`. */
export function resumed(program: Uint8Array, state: Uint8Array, packed: Packed): Uint8Array {
  const { memories, globals, data: memory } = decode(state);
  const own = withImage(decode(program).data, packed).slice(0, -SEGMENTS);
  const data = [...own.map((one) => (one.mode === "active" ? segmentAt(0, NOTHING) : one)), ...memory];
  return withInitial(program, { memories, globals, data });
}

function withImage(data: readonly DataSegment[], packed: Packed): DataSegment[] {
  const at = data.length - SEGMENTS - 1;
  return data.with(at, { ...(data[at] as DataSegment), bytes: packedImage(packed) });
}

/** A memory without its longest rows of zeros. */
function segmentsOf(memory: Uint8Array): DataSegment[] {
  const aligned = memory.byteOffset % 4 === 0 ? memory : memory.slice();
  const words = new Int32Array(aligned.buffer, aligned.byteOffset, memory.length / 4);
  const gaps: (readonly [from: number, to: number])[] = [];
  for (let at = 0; at < words.length; at++) {
    const from = at;
    while (at < words.length && words[at] === 0) at++;
    if (at - from >= GAP_WORDS) gaps.push([from, at]);
  }
  const longest = gaps.sort((a, b) => b[1] - b[0] - (a[1] - a[0]) || a[0] - b[0]).slice(0, SEGMENTS - 1);
  longest.sort((a, b) => a[0] - b[0]);
  return Array.from({ length: SEGMENTS }, (_, index) => {
    if (index > longest.length) return segmentAt(0, NOTHING);
    const [from, to] = [longest[index - 1]?.[1] ?? 0, longest[index]?.[0] ?? words.length];
    return segmentAt(4 * from, aligned.subarray(4 * from, 4 * to));
  });
}
