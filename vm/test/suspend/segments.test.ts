import { readFileSync } from "node:fs";
import { inputRegion } from "@conun/vm";
import { taskSeed } from "@conun/vm/internal";
import { expect } from "chai";
import type { GrammarOptions } from "../fuzz/expressions.ts";
import { packed } from "../fuzz/files.ts";
import { grammarProgram } from "../fuzz/grammar.ts";
import { Random } from "../fuzz/random.ts";
import { wat } from "../lib/programs.ts";
import { javascriptProgram } from "../lib/scripts.ts";
import { Resumable } from "../lib/segments.ts";

const fixture = (name: string) => readFileSync(new URL(`../fixtures/${name}.wasm`, import.meta.url));
const regionOf = (stdin: string, ...args: string[]) =>
  inputRegion({ stdin: Buffer.from(stdin), args: ["program", ...args], seed: taskSeed(7) });
/** About so many segments, of random lengths. */
const shares = (seed: number, count: number) => {
  const random = new Random(seed);
  return (total: number) => random.below(Math.ceil((2 * total) / count));
};

describe("checkpoints: any sequence of segments ends like the plain program", function () {
  this.timeout(120_000);
  const random = new Random(1);
  const numbers = (count: number) => Array.from({ length: count }, () => random.below(1000));
  const lines = numbers(300).join("\n");
  const FIXTURES: readonly [name: string, stdin: string, ...args: string[]][] = [
    ["kernels", lines, "24"],
    ["c-programs/sort", lines, "numbers"],
    ["c-programs/sha256", lines.repeat(20)],
    ["c-programs/json", JSON.stringify({ a: [numbers(50), { b: numbers(50).map(Math.sqrt) }] })],
    ["c-programs/lz", lines.repeat(3), "c"],
    ["c-programs/matrix", `8 ${numbers(64).join(" ")}`],
    ["c-programs/text", lines],
    ["exceptions/throws", lines],
    ["exceptions/unwinds", lines],
    ...["assemblyscript", "cpp", "emscripten", "rust", "zig"].map((name): [string, string, string] => [
      `toolchains/${name}`,
      lines,
      "report",
    ]),
  ];
  for (const [name, stdin, ...args] of FIXTURES) {
    it(name, () => {
      for (const compact of [false, true]) {
        const program = new Resumable(fixture(name), compact);
        // Each segment of these scans megabytes of memory.
        const count = /throws|emscripten|cpp/.test(name) ? 8 : 40;
        expect(program.compare(regionOf(stdin, ...args), shares(2, count), name)).to.be.greaterThan(1);
      }
    });
  }

  const KINDS: readonly [string, GrammarOptions][] = [
    ["NaNs of any bits", { canonical: false, traps: false }],
    ["traps", {}],
    ["vectors", { canonical: false, traps: false, vectors: true }],
    ["files", { traps: false, files: true }],
  ];
  const SEEDS = 8;
  for (const [name, options] of KINDS) {
    it(`random programs with ${name}`, () => {
      let checkpoints = 0;
      for (let seed = 0; seed < SEEDS; seed++) {
        const bytes = wat(grammarProgram(seed, { ...options, references: false }));
        const program = new Resumable(options.files ? packed(bytes, seed) : bytes, seed % 2 === 1);
        checkpoints += program.compare(regionOf("input"), shares(seed, 40), `program ${seed}`, { pages: 64 });
      }
      expect(checkpoints).to.be.greaterThan(3 * SEEDS);
    });
  }

  it("JavaScript that reads late, sleeps, draws random numbers, throws and leaves a file", () => {
    const script = `const fs = require("fs");
      const fib = (n) => { if (n === 3) try { throw new Error("x"); } catch {} return n < 2 ? n : fib(n - 1) + fib(n - 2); };
      (async () => {
        for (let round = 0; round < 6; round++) {
          await new Promise((resolve) => setTimeout(resolve, 1000));
          console.log(fib(15), Math.random(), crypto.getRandomValues(new Uint32Array(1))[0], Date.now());
          fs.appendFileSync("/out/log.txt", String(round));
        }
        console.log(fs.readFileSync(0, "utf8"));
      })();`;
    const program = new Resumable(javascriptProgram(script));
    const region = regionOf("the end");
    const whole = program.run(region);
    expect([whole.code, Buffer.from(whole.output).toString("latin1")].join()).to.match(/^0,610 .*the end.*012345/s);
    expect(program.compare(region, shares(3, 30))).to.be.greaterThan(10);
  });
});
