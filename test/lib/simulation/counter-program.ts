// A simulated resumable program. It adds its steps to a number, so one wrong bit in any checkpoint spoils the result.

import type { TaskLimits, TaskResult } from "@conun/vm";
import { parseInputRegion } from "@conun/vm";
import { hasResumeSeed, SegmentExit } from "@conun/vm/internal";
import { CHECKPOINT_MAGIC, CHECKPOINT_TRAILER_BYTES, TRAILER } from "../../../vm/src/formats/checkpoint.ts";

const STATE_BYTES = 16;
const CHECKPOINT_BYTES = STATE_BYTES + CHECKPOINT_TRAILER_BYTES;
const NOTHING = new Uint8Array();

interface State {
  readonly value: bigint;
  /** Steps. */
  readonly left: bigint;
  readonly done: bigint;
  readonly segment: bigint;
}

/** The first half of an input is another task of the same length. */
export const counterInput = (task: number, steps: bigint): string =>
  `count ${steps} ${`${task + 1}`.padStart(40, "0")}`;
export const counterOutput = (task: number, steps: bigint): string => `${BigInt(task + 1) + steps}`;

function save({ value, left, done, segment }: State): Uint8Array {
  const length = BigInt(CHECKPOINT_BYTES);
  const trailer = {
    printed: 0n,
    input: 0n,
    pages: 1n,
    segment,
    steps: done,
    length,
    program: 0n,
    magic: CHECKPOINT_MAGIC,
  };
  return new Uint8Array(BigUint64Array.of(value, left, ...TRAILER.map((name) => trailer[name])).buffer);
}

function load(stdin: Uint8Array): State | undefined {
  const words = new BigUint64Array(Uint8Array.from(stdin.subarray(-CHECKPOINT_BYTES)).buffer);
  const [value = 0n, left = 0n, ...trailer] = words;
  const word = (name: (typeof TRAILER)[number]): bigint => trailer[TRAILER.indexOf(name)] ?? 0n;
  if (word("magic") !== CHECKPOINT_MAGIC) return undefined;
  return { value, left, done: word("steps"), segment: word("segment") + 1n };
}

const halted = (code: number, output: Uint8Array, steps: bigint): TaskResult => ({
  kind: "halted",
  code,
  output,
  steps,
  log: NOTHING,
});

function advance({ value, left, done, segment }: State, { steps }: TaskLimits): TaskResult {
  if (left <= steps) return halted(0, new TextEncoder().encode(`${value + left}`), left);
  return halted(
    SegmentExit.suspended,
    save({ value: value + steps, left: left - steps, done: done + steps, segment }),
    steps,
  );
}

/** Runs one segment; undefined for an input that is not this program's. */
export function runCounter(region: Uint8Array, limits: TaskLimits): TaskResult | undefined {
  const { stdin } = parseInputRegion(region);
  if (hasResumeSeed(region)) {
    const state = load(stdin);
    return state === undefined ? halted(SegmentExit.badCheckpoint, NOTHING, 1_000n) : advance(state, limits);
  }
  const [, steps, value] = /^count (\d+) (\d+)/.exec(new TextDecoder().decode(stdin)) ?? [];
  if (steps === undefined || value === undefined) return undefined;
  return advance({ value: BigInt(value), left: BigInt(steps), done: 0n, segment: 0n }, limits);
}
