import {
  type CompiledProgram,
  compileProgram,
  type ProgramId,
  Runner,
  type TaskLimits,
  type TaskResult,
  TrapReason,
} from "@conun/vm";
import {
  CHECKPOINT_TRAILER_BYTES,
  concat,
  isSuspended,
  printedSoFar,
  readCheckpoint,
  resumable,
  resumeInput,
  SegmentExit,
} from "@conun/vm/internal";
import { expect } from "chai";
import { RESERVE } from "../../src/formats/checkpoint.ts";
import { PAGE } from "../../src/instrument/weights.ts";
import { pinWithoutId } from "../../src/pin.ts";
import { decode } from "../../src/wasm/decode.ts";

export const LIMITS: TaskLimits = { steps: 2n ** 40n, pages: 4096, outputBytes: 2 ** 27 };
const NO_ID = "0x" as ProgramId;
const runner = new Runner();

/** A program in both forms, compiled. */
export class Resumable {
  readonly plain: CompiledProgram;
  readonly program: CompiledProgram;
  readonly module: Uint8Array;
  readonly #base: number;
  readonly #pages: number;

  /** @param compact Whether to write it as the largest programs are written. */
  constructor(bytes: Uint8Array, compact = false) {
    const [plain, pinned] = [pinWithoutId(bytes), pinWithoutId(resumable(bytes), { compact })];
    this.plain = compileProgram(plain.module, NO_ID);
    this.program = compileProgram(pinned.module, NO_ID);
    this.module = pinned.module;
    this.#base = decode(bytes).deepStack ? RESERVE.deepStack : RESERVE.base;
    this.#pages = plain.info.memory?.initialPages ?? 0;
  }

  run(region: Uint8Array, limits: Partial<TaskLimits> = {}): TaskResult {
    return runner.run(this.program, region, { ...LIMITS, ...limits });
  }

  /** A step limit with which a segment does a little more than `work` steps of the program's own. */
  limitFor(region: Uint8Array, checkpoint: Uint8Array | undefined, work: number): bigint {
    const reserve = (pages: number, bytes: number) => this.#base + RESERVE.perByte * (pages * 65_536 + bytes);
    if (checkpoint === undefined) return BigInt(PAGE * this.#pages + reserve(this.#pages, region.length) + 600 + work);
    // Without its frames a checkpoint is refused right after it has been loaded, which tells what loading costs.
    const end = memoryEnd(checkpoint);
    const cut = Buffer.from(concat([checkpoint.subarray(0, end), checkpoint.subarray(-CHECKPOINT_TRAILER_BYTES)]));
    cut.writeUInt32LE(cut.length, cut.length - 24);
    const { code, steps } = this.run(resumeInput(cut));
    expect(code).to.equal(SegmentExit.badCheckpoint);
    const { pages, inputBytes, length } = readCheckpoint(checkpoint);
    return steps + BigInt(reserve(pages, inputBytes + length - CHECKPOINT_TRAILER_BYTES - end) + work);
  }

  /**
   * Runs a task in segments and checks that it ends like the plain program.
   *
   * @param work Steps of the program in the next segment, from the steps of the plain run.
   * @returns The number of checkpoints.
   */
  compare(region: Uint8Array, work: (total: number) => number, what = "", limits: Partial<TaskLimits> = {}): number {
    const expected = runner.run(this.plain, region, { ...LIMITS, ...limits });
    const total = expected.steps === LIMITS.steps ? 10_000 : Number(expected.steps) - PAGE * this.#pages;
    // Frames that wait in a checkpoint do not count against the call depth.
    if (expected.kind === "trapped" && expected.code === TrapReason.stackOverflow) return 0;
    let checkpoint: Uint8Array | undefined;
    for (let segment = 0, spent = 0n; ; segment++) {
      const input = checkpoint ? resumeInput(checkpoint) : region;
      const steps = this.limitFor(region, checkpoint, Math.ceil(work(total)));
      let result = this.run(input, { ...limits, steps });
      // A limit this low does not cover what the program's memory grows to.
      if (result.steps === steps) result = this.run(input, limits);
      if (!isSuspended(result)) {
        expect([result.kind, result.code], `${what}, segment ${segment}`).to.deep.equal([expected.kind, expected.code]);
        expect(Buffer.compare(result.output, expected.output), `${what}: the output`).to.equal(0);
        return segment;
      }
      checkpoint = result.output;
      spent += result.steps;
      const trailer = readCheckpoint(checkpoint);
      expect(trailer.segment, what).to.equal(segment);
      expect(Number(spent - trailer.steps), `${what}: steps so far`).to.be.within(0, 500 * (segment + 1));
      const printed = printedSoFar(checkpoint);
      expect(Buffer.compare(printed, expected.output.subarray(0, printed.length)), `${what}: printed`).to.equal(0);
    }
  }
}

/** Where the memory of a checkpoint ends, as docs/design/formats.md describes it. */
export function memoryEnd(checkpoint: Uint8Array): number {
  const { printedBytes, inputBytes, pages } = readCheckpoint(checkpoint);
  const view = new DataView(checkpoint.buffer, checkpoint.byteOffset);
  let at = 8 * (Math.ceil(printedBytes / 8) + Math.ceil(inputBytes / 8));
  for (let page = 0; page < pages; page++)
    at += 8 + 4096 * view.getUint16(at, true).toString(2).replaceAll("0", "").length;
  return at;
}
