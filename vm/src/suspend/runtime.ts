// Appends `runtime.wat` to a program.
import { zeroOf } from "../exceptions/flight.ts";
import { type Hex, toBytes } from "../formats/bytes.ts";
import { CHECKPOINT_MAGIC, MAX_CHECKPOINT_BYTES, RESERVE, RESUME_SEED, SegmentExit } from "../formats/checkpoint.ts";
import { keccak } from "../hash/keccak.ts";
import { typeKey } from "../instrument/analyse.ts";
import { PAGE, RUN } from "../instrument/weights.ts";
import { importedFunctions } from "../shim/link.ts";
import { TrapReason } from "../trap.ts";
import { typeOf } from "../wasm/check.ts";
import { readCode } from "../wasm/code.ts";
import { decode } from "../wasm/decode.ts";
import { Op } from "../wasm/opcodes.ts";
import type { Body, FuncType, Global, LocalRun, Module, ValType } from "../wasm/types.ts";
import { Writer, written } from "../wasm/writer.ts";
import { runtimeWasm } from "./runtime-wasm.ts";

/** The threshold on the way into a saved frame: above all fuel, so that every poll takes its slow path. */
export const RESUMING: bigint = 2n ** 63n - 1n;

/** The types, globals and functions of a module, which keep their indices, and those that are added behind them. */
export class Additions {
  readonly types: FuncType[];
  readonly globals: Global[];
  readonly funcs: { readonly type: number; body: Uint8Array }[] = [];
  readonly #firstFunc: number;
  readonly #typeIndices: Map<string, number>;

  constructor({ types, globals, funcs }: Module) {
    this.types = [...types];
    this.globals = [...globals];
    this.#firstFunc = funcs.length;
    this.#typeIndices = new Map(types.map((type, index) => [typeKey(type), index]));
  }

  readonly typeIndex = (type: FuncType): number => {
    const key = typeKey(type);
    if (!this.#typeIndices.has(key)) this.#typeIndices.set(key, this.types.push(type) - 1);
    return this.#typeIndices.get(key) as number;
  };

  /** Adds a variable that starts as zero. */
  readonly variable = (type: ValType): number =>
    this.globals.push({ type: { type, mutable: true }, init: zeroOf(type) }) - 1;

  /** Adds a function, which traps until it is defined. */
  declare(type: FuncType): number {
    const body = Uint8Array.of(0, Op.unreachable, Op.end);
    return this.#firstFunc + this.funcs.push({ type: this.typeIndex(type), body }) - 1;
  }

  define(func: number, write: (out: Writer) => void, locals: readonly LocalRun[] = []): number {
    const out = new Writer(64).locals(locals);
    write(out);
    (this.funcs[func - this.#firstFunc] as { body: Uint8Array }).body = out.op(Op.end).view();
    return func;
  }
}

/** Indices of the runtime's globals and functions in the program. */
export interface Runtime {
  readonly fuel: number;
  readonly reserve: number;
  readonly threshold: number;
  readonly run: number;
  readonly beforeGrow: number;
  readonly grow: number;
  readonly saveFrame: number;
  readonly put: number;
  readonly next: number;
  readonly require: number;
  /** The functions that it imports, by `module.name`: declared, not defined. */
  readonly imports: ReadonlyMap<string, number>;
  /** What the shim calls in place of its own imports, by their `module.name`. */
  readonly wrappers: ReadonlyMap<string, number>;
}

let decoded: Module | undefined;

export function addRuntime(program: Module, additions: Additions): Runtime {
  decoded ??= decode(toBytes(runtimeWasm as Hex));
  const runtime = decoded;
  const [firstGlobal, firstFunc] = [additions.globals.length, program.funcs.length + additions.funcs.length];
  const constants = constantsOf(program);
  for (const { name, desc } of runtime.imports) {
    if (desc.kind !== "global") continue;
    const value = BigInt(constants[name] as bigint | number);
    const [low, high] = [value, value >> 32n].map((half) => Number(BigInt.asIntN(32, half))) as [number, number];
    additions.globals.push({ type: desc.global, init: { kind: "const", type: desc.global.type, low, high } });
  }
  additions.globals.push(...runtime.globals);
  for (const func of runtime.funcs.keys()) additions.declare(typeOf(runtime, func));
  runtime.bodies.forEach((body, index) => {
    const write = (out: Writer) => relocate(out, runtime, body, firstFunc, firstGlobal);
    additions.define(firstFunc + runtime.importedFuncs + index, write, body.locals);
  });
  const exports = new Map(
    runtime.exports.map(({ name, kind, index }) => [name, index + (kind === "func" ? firstFunc : firstGlobal)]),
  );
  const of = (name: string): number => exports.get(name) as number;
  return {
    fuel: of("fuel"),
    reserve: of("reserve"),
    threshold: of("threshold"),
    run: of("run"),
    beforeGrow: of("before_grow"),
    grow: of("grow"),
    saveFrame: of("save_frame"),
    put: of("put"),
    next: of("next"),
    require: of("require"),
    imports: new Map(importedFunctions(runtime).map((key, func) => [key, firstFunc + func])),
    wrappers: new Map([...exports].filter(([name]) => name.includes("."))),
  };
}

/** They depend on the program's code only: scripts of one engine share their pinned code. */
function constantsOf({ bodies, deepStack }: Module): Record<string, bigint | number> {
  const word = (bytes: Uint8Array, index: number): bigint =>
    new DataView(bytes.buffer, bytes.byteOffset).getBigUint64(8 * index, true);
  const sizes = written((out) => {
    for (const { start, end } of bodies) out.u32(end - start);
  });
  return {
    ...Object.fromEntries([0, 1, 2, 3].map((index) => [`seed${index}`, word(RESUME_SEED, index)])),
    ...SegmentExit,
    magic: CHECKPOINT_MAGIC,
    fingerprint: word(keccak(sizes), 0),
    resuming: RESUMING,
    maxBytes: MAX_CHECKPOINT_BYTES,
    baseReserve: deepStack ? RESERVE.deepStack : RESERVE.base,
    reservePerByte: RESERVE.perByte,
    runSteps: RUN,
    pageSteps: PAGE,
    outputLimit: TrapReason.outputLimit,
  };
}

/** Copies the instructions of a body but its last `end`. The runtime has no block that names a type. */
function relocate(out: Writer, module: Module, body: Body, firstFunc: number, firstGlobal: number): void {
  const { op, a, at, length } = readCode(module, body);
  for (let index = 0; index < length - 1; index++) {
    const [current, operand] = [op[index] as number, a[index] as number];
    if (current === Op.call) out.call(firstFunc + operand);
    else if (current === Op.globalGet || current === Op.globalSet) out.indexed(current, firstGlobal + operand);
    else out.copy(module.bytes, at[index] as number, at[index + 1] as number);
  }
}
