import { readFileSync } from "node:fs";
import {
  inputRegion,
  inputRoot,
  lower,
  outputRoot,
  ProgramRefused,
  parseInputRegion,
  pin,
  pinWithOrigins,
  Runner,
  TrapReason,
} from "@conun/vm";
import {
  CHECKPOINT_TRAILER_BYTES,
  checkpointParts,
  concat,
  FormatError,
  hasResumeSeed,
  isResumable,
  isSuspended,
  leastSegmentSteps,
  linkRoots,
  MAX_CHECKPOINT_BYTES,
  originOf,
  RESUME_SEED,
  readCheckpoint,
  resumable,
  resumeInput,
  SegmentExit,
  validate,
  withoutCheckpoints,
} from "@conun/vm/internal";
import { expect } from "chai";
import { grammarProgram } from "../fuzz/grammar.ts";
import { compareMachine } from "../lib/on-machine.ts";
import { echo, endless, flood, program, wat } from "../lib/programs.ts";
import { noise } from "../lib/reference.ts";
import { LIMITS, Resumable } from "../lib/segments.ts";

const REGION = inputRegion({ stdin: Buffer.from("some input"), args: ["program"] });
const start = (code: string, more = "") =>
  program(`${more} (func (export "_start") (local $i i32) (local $n i64) ${code})`);
const spin = (rounds: number) =>
  `(local.set $n (i64.const ${rounds})) (loop $spin (br_if $spin (i64.ne (local.tee $n (i64.sub (local.get $n) (i64.const 1))) (i64.const 0))))`;
const fixture = (name: string) => readFileSync(new URL(`../fixtures/${name}.wasm`, import.meta.url));

function firstCheckpoint(made: Resumable, work = 1000): Uint8Array {
  const result = made.run(REGION, { steps: made.limitFor(REGION, undefined, work) });
  expect(isSuspended(result)).to.equal(true);
  return result.output;
}

describe("checkpoints: the format", () => {
  it("marks a program once, and gives it back", () => {
    const marked = resumable(echo);
    expect([isResumable(echo), isResumable(marked), resumable(marked)]).to.deep.equal([false, true, marked]);
    expect(withoutCheckpoints(marked)).to.deep.equal(echo);
    expect(pin(marked).id).to.not.equal(pin(echo).id);
  });

  it("proves the link between an output and the next input from at most 256 roots", () => {
    for (const length of [64, 200, 4096, 4104, 2 ** 20, 2 ** 20 + 8]) {
      const checkpoint = Buffer.from(noise(length, length)).fill(0, length - CHECKPOINT_TRAILER_BYTES);
      checkpoint.writeUInt32LE(length, length - 24);
      checkpoint.write("CONUNCK1", length - 8);
      const [input, parts] = [resumeInput(checkpoint), checkpointParts(checkpoint)];
      expect(linkRoots(length, parts)).to.deep.equal({
        outputRoot: outputRoot(checkpoint),
        inputRoot: inputRoot(input),
      });
      expect([parts.length <= 256 * 32, hasResumeSeed(parseInputRegion(input).seed)]).to.deep.equal([true, true]);
      expect(() => linkRoots(length, concat([parts, parts]))).to.throw(FormatError);
    }
  });

  it("reads a trailer alone, and refuses what is none", () => {
    const checkpoint = firstCheckpoint(new Resumable(endless));
    const { length } = checkpoint;
    expect(readCheckpoint(checkpoint.subarray(-CHECKPOINT_TRAILER_BYTES), length)).to.include({
      length,
      printedBytes: 0,
      inputBytes: REGION.length,
      pages: 1,
      segment: 0,
    });
    for (const bad of [new Uint8Array(0), checkpoint.subarray(8), checkpoint.subarray(0, -8)]) {
      expect(() => resumeInput(bad)).to.throw(FormatError, /Not a checkpoint/);
    }
  });
});

describe("checkpoints: a segment", function () {
  this.timeout(120_000);

  it("is the same on the machine, suspending and resuming, with exceptions and vectors too", () => {
    const random = (seed: number) => wat(grammarProgram(seed, { references: false, traps: false, vectors: true }));
    const programs = [fixture("kernels"), fixture("exceptions/unwinds"), random(1), random(2)];
    programs.forEach((bytes, index) => {
      const made = new Resumable(bytes, index % 2 === 1);
      const forms = { compiled: made.program, image: lower(made.module) };
      const run = (region: Uint8Array, steps: bigint) => compareMachine(forms, region, { ...LIMITS, steps }).result;
      const first = run(REGION, made.limitFor(REGION, undefined, 2000));
      const second = run(resumeInput(first.output), made.limitFor(REGION, first.output, 2000));
      expect([isSuspended(first), isSuspended(second)], `program ${index}`).to.deep.equal([true, true]);
      expect(run(resumeInput(second.output), 10n ** 9n).output).to.deep.equal(made.run(REGION).output);
      expect(run(resumeInput(second.output), 5000n).code).to.equal(TrapReason.outOfSteps);
    });
  });

  it("makes progress or runs out of steps, whatever its limit", () => {
    const round = `(i32.store (i32.const 64) (i32.add (i32.load (i32.const 64)) (i32.const 1)))`.repeat(400);
    const loops = [
      `(loop $again ${round} (br $again))`,
      `(loop $again ${round} (br_if $again (local.tee $i (i32.add (local.get $i) (i32.const 1))))) ${round.repeat(20)}`,
      `(loop $again ${round} (call $wait) (br $again))`,
    ];
    for (const loop of loops) {
      const made = new Resumable(start(loop, "(func $wait (loop))"));
      const checkpoint = firstCheckpoint(made, 100_000);
      const state = (bytes: Uint8Array) => Buffer.from(bytes.subarray(0, -CHECKPOINT_TRAILER_BYTES));
      const least = made.limitFor(REGION, checkpoint, 0);
      const ends = new Set<number>();
      for (let more = -1500n; more < 1500n; more += 97n) {
        const { code, output } = made.run(resumeInput(checkpoint), { steps: least + more });
        ends.add(code);
        expect(state(output).equals(state(checkpoint))).to.equal(false);
      }
      expect([...ends]).to.deep.equal([TrapReason.outOfSteps, SegmentExit.suspended]);
    }
  });

  it("suspends with the least limit while its program fills all its memory again and again", () => {
    const pages = 100;
    const made = new Resumable(
      wat(`(module (import "wasi_snapshot_preview1" "random_get" (func $random (param i32 i32) (result i32)))
        (memory ${pages}) (func (export "_start") (loop $again (drop (call $random (i32.const 0) (i32.const ${pages << 16}))) (br $again))))`),
    );
    const steps = leastSegmentSteps((pages << 16) + REGION.length);
    let input = REGION;
    for (let segment = 0n; segment < 6n; segment++) {
      const result = made.run(input, { steps: steps + segment * 3_000_001n });
      expect(isSuspended(result)).to.equal(true);
      input = resumeInput(result.output);
    }
  });

  it("suspends inside a counted loop, a recursion, a tree of calls and a start function", () => {
    const tree = Array.from({ length: 22 }, (_, n) => `(func $f${n + 1} (call $f${n}) (call $f${n}))`).join("");
    const count =
      "(i32.store (i32.const 64) (i32.add (i32.mul (i32.load (i32.const 64)) (i32.const 3)) (i32.const 1)))";
    const print = "(call $write (i32.const 1) (i32.const 64) (i32.const 4))";
    const counted = (test: string) =>
      `(loop $again ${count} (br_if $again (${test} (local.tee $i (i32.add (local.get $i) (i32.const 1))) (i32.const 5000000))))`;
    const fib = `(func $fib (param i32) ${count} (if (i32.gt_s (local.get 0) (i32.const 1))
      (then (call $fib (i32.sub (local.get 0) (i32.const 1))) (call $fib (i32.sub (local.get 0) (i32.const 2))))))`;
    for (const bytes of [
      start(`${counted("i32.lt_u")} ${print}`),
      start(`${counted("i32.ne")} ${print}`),
      start(`(call $fib (i32.const 30)) ${print}`, fib),
      start(`(call $f22) ${print}`, `(func $f0 ${count}) ${tree}`),
      start(`${count} ${print}`, `(func $first (local $i i32) ${counted("i32.lt_u")}) (start $first)`),
    ]) {
      expect(new Resumable(bytes).compare(REGION, (total) => total / 6)).to.be.greaterThan(4);
    }
  });

  it("keeps the operands below and the parameters of blocks, and the bits of NaNs", () => {
    const bytes = start(
      `(i32.const 64) (call $nans) (i64.store) (call $write (i32.const 1) (i32.const 64) (i32.const 24))`,
      `(func $wait (result f64 i32) (local $n i64) ${spin(300)} (f64.const -nan:0x123) (i32.const 1))
      (func $nans (result i64) (local $moved f64) (local $left i32)
        (local.set $moved (f64.const -nan:0x77))
        (i64.const 5) (i64.const 1) (i32.const 20)
        (loop $again (param i64 i32) (result i64)
          (local.set $left)
          (f64.store (i32.const 72) (local.get $moved))
          (i32.const 80) (call $wait) (drop) (f64.store)
          (i32.and (local.get $left) (i32.const 1))
          (if (param i64) (result i64) (then (call $wait) (drop) (i64.reinterpret_f64) (i64.add)))
          (i32.and (local.get $left) (i32.const 2))
          (if (param i64) (result i64)
            (then (i64.const 3) (block (param i64 i64) (result i64) (call $wait) (drop) (drop) (i64.mul)))
            (else (call $wait) (i64.extend_i32_u) (local.set $moved (f64.const nan:0x5)) (call $second) (i64.rotl)))
          (local.tee $left (i32.sub (local.get $left) (i32.const 1)))
          (br_if $again (local.get $left))
          (drop))
        (i64.xor))
      (func $second (param f64 i64) (result i64) (local.get 1))`,
    );
    for (const compact of [false, true])
      expect(new Resumable(bytes, compact).compare(REGION, () => 0)).to.be.greaterThan(20);
  });

  it("remembers dropped segments and cleared data, and needs no memory", () => {
    const use = "(memory.init $text (i32.const 0) (i32.const 0) (i32.const 1))";
    const dropped = start(`${use} (data.drop $text) ${spin(20_000)} ${use}`, '(data $text "a")');
    const cleared = start(
      `(i32.store (i32.const 8192) (i32.const 0)) ${spin(20_000)} (call $write (i32.const 1) (i32.const 8192) (i32.const 4))`,
      '(data (i32.const 8192) "gone")',
    );
    const bare = wat(`(module (import "conun" "exit" (func $exit (param i32)))
      (func (export "_start") (local $n i64) ${spin(20_000)} (call $exit (i32.const 9))))`);
    for (const bytes of [dropped, cleared, bare])
      expect(new Resumable(bytes).compare(REGION, () => 20_000)).to.be.greaterThan(1);
  });

  it("recurses as deeply as the plain program", () => {
    const made = new Resumable(
      wat(`(module (import "conun" "input_word" (func $in (param i32) (result i64)))
        (func $down (param i64) (result i64) (local $n i64) ${spin(2)}
          (if (result i64) (i64.eqz (local.get 0)) (then (i64.const 0))
            (else (i64.add (local.get 0) (call $down (i64.sub (local.get 0) (i64.const 1)))))))
        (func (export "_start") (drop (call $down (call $in (i32.const 8))))))`),
    );
    const regionOf = (depth: number) => inputRegion({ stdin: new Uint8Array(Uint32Array.of(depth).buffer) });
    let deepest = 0;
    for (let step = 2 ** 15; step >= 1; step /= 2) {
      if (new Runner().run(made.plain, regionOf(deepest + step), LIMITS).kind === "halted") deepest += step;
    }
    expect(made.run(regionOf(deepest)).kind).to.equal("halted");
    expect(made.compare(regionOf(deepest), (total) => total / 5)).to.be.greaterThan(2);
    expect(made.run(regionOf(2 * deepest)).code).to.equal(TrapReason.stackOverflow);
  });

  it("suspends before its memory grows beyond what it could save, and saves no zeros", () => {
    const made = new Resumable(
      start(
        `${spin(3e7)} (drop (memory.grow (i32.const 400))) (i32.store (i32.const 9000000) (i32.const 1)) (loop $ever (br $ever))`,
      ),
    );
    const steps = 3n * 10n ** 8n;
    const first = made.run(REGION, { steps }).output;
    const second = made.run(resumeInput(first), { steps }).output;
    expect([first, second].map((output) => readCheckpoint(output).pages)).to.deep.equal([1, 401]);
    expect(second.length).to.be.within(4096, 2 * 4096);
    expect(made.run(resumeInput(second), { steps, pages: 400 }).code).to.equal(SegmentExit.badCheckpoint);
  });

  it("has a code for state beyond the output limit, or beyond the largest input", () => {
    const made = new Resumable(
      start(`(memory.fill (i32.const 0) (i32.const 1) (i32.const 65536)) (loop $ever (br $ever))`),
    );
    const steps = made.limitFor(REGION, undefined, 100_000);
    const { length } = made.run(REGION, { steps }).output;
    const codes = [length, length - 1, 30_000, 0].map((outputBytes) => made.run(REGION, { steps, outputBytes }).code);
    expect(codes).to.deep.equal([SegmentExit.suspended, ...Array(3).fill(SegmentExit.stateTooLarge)]);

    const fill = `(memory.fill (i32.const 0) (i32.const 1) (i32.const ${MAX_CHECKPOINT_BYTES}))`;
    const large = new Resumable(program(`(func (export "_start") ${fill} (loop $ever (br $ever)))`, 4096));
    const limits = { steps: large.limitFor(REGION, undefined, 10 ** 8), outputBytes: 2 ** 29 };
    expect(large.run(REGION, limits)).to.include({ kind: "halted", code: SegmentExit.stateTooLarge });
  });

  it("traps like the plain program when it prints too much", () => {
    const made = new Resumable(flood);
    const checkpoint = firstCheckpoint(made, 500_000);
    const { printedBytes } = readCheckpoint(checkpoint);
    for (const outputBytes of [printedBytes - 1001, printedBytes + 1001]) {
      const { kind, code, output } = new Runner().run(made.plain, REGION, { ...LIMITS, outputBytes });
      expect([kind, code]).to.deep.equal(["trapped", TrapReason.outputLimit]);
      expect(made.run(resumeInput(checkpoint), { outputBytes })).to.deep.include({ kind, code, output });
    }
  });

  it("ends within its step limit, whatever the header of its input or a checkpoint says", () => {
    const made = new Resumable(
      start(`${spin(1000)} (loop $ever (call $wait) ${spin(1e9)} (br $ever))`, "(func $wait (loop))"),
    );
    const resumed = resumeInput(firstCheckpoint(made, 50_000));
    const lastWords = Array.from({ length: 28 }, (_, word) => [resumed, resumed.length - 8 * (word + 1)] as const);
    for (const [region, at] of [[REGION, 32], [REGION, 40], [resumed, 32], [resumed, 40], ...lastWords] as const) {
      for (const word of [2n ** 60n, 2n ** 63n, 2n ** 64n - 1n, 2n ** 32n - 1n]) {
        const changed = Buffer.from(region);
        changed.writeBigUInt64LE(word, at);
        expect(made.run(changed, { steps: 10n ** 7n }).steps <= 10n ** 7n).to.equal(true);
      }
    }
    const huge = Buffer.from(REGION).fill(0x10, 47, 48);
    expect(isSuspended(made.run(huge, { steps: 10n ** 7n }))).to.equal(true);
  });

  it("cannot be faked by the program's exit code, or by the reserved seed", () => {
    for (const code of [...Object.values(SegmentExit), SegmentExit.suspended - 1, SegmentExit.reservedCode + 1]) {
      const expected = Object.values<number>(SegmentExit).includes(code) ? SegmentExit.reservedCode : code;
      expect(new Resumable(start(`(call $proc_exit (i32.const ${code}))`)).run(REGION).code).to.equal(expected);
    }
    const foreign = resumeInput(firstCheckpoint(new Resumable(endless)));
    const seeded = [0, 1000].map((length) => inputRegion({ stdin: noise(1, length), seed: RESUME_SEED }));
    for (const region of [foreign, ...seeded]) {
      expect(new Resumable(echo).run(region)).to.deep.include({
        code: SegmentExit.badCheckpoint,
        output: new Uint8Array(0),
      });
    }
  });
});

describe("checkpoints: pinning", () => {
  it("refuses what a checkpoint cannot hold, and says why", () => {
    const table = "(table $t 1 funcref)";
    const cases: [Uint8Array, RegExp][] = [
      [start("(table.set $t (i32.const 0) (ref.null func))", table), /changing a table \(table.set\)/],
      [start("", "(global (mut funcref) (ref.null func))"), /a reference in a variable/],
      [start(`(table.get $t (i32.const 0)) ${spin(5)} (drop)`, table), /a reference in a variable/],
    ];
    for (const [bytes, why] of cases) {
      expect(validate(bytes).ok).to.equal(true);
      expect(validate(resumable(bytes)).problems[0]?.code).to.equal("feature-checkpoints");
      expect(() => pin(resumable(bytes))).to.throw(ProgramRefused, why);
    }
  });

  it("traces the program's instructions back to where they were written", () => {
    const bytes = resumable(start(`${spin(5)} (drop (i32.rem_u (local.get $i) (i32.load (i32.const 0))))`));
    const traced = pinWithOrigins(bytes);
    expect(traced.id).to.equal(pin(bytes).id);
    const { image, origins } = traced;
    const found = [...image.sources.keys()]
      .filter((pc) => image.code[16 * pc] === 0x70)
      .map((pc) => originOf(image, pc, origins));
    expect(found.map((origin) => [origin?.module, bytes[origin?.offset ?? 0]])).to.deep.equal([["program", 0x70]]);
  });
});
