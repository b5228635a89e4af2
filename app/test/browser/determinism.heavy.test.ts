import { compileProgram, inputRegion, outputRoot, pin, Runner, toHex } from "@conun/vm";
import { resultLeafHash } from "@conun/vm/internal";
import { expect } from "chai";
import { grammarProgram } from "../../../vm/test/fuzz/grammar.ts";
import { Random } from "../../../vm/test/fuzz/random.ts";
import { bomb, wat } from "../../../vm/test/lib/programs.ts";
import { openBench } from "../lib/bench.ts";
import type { Asked, compute } from "../lib/computer-bench.ts";
import { hasBrowser } from "../lib/stage.ts";

/** A browser begins a new worker after some programs, which takes longer than running them. */
const PROGRAMS = 100;
const INPUTS = 10;
const LIMITS = { steps: 1_000_000, pages: 256, outputBytes: 1 << 16 };

const hex = (bytes: Uint8Array): string => `0x${Buffer.from(bytes).toString("hex")}`;

/** Programs that lean on floats, vectors, memory, calls and traps, each with some inputs and seeds. */
function randomTasks(): readonly Asked[] {
  return Array.from({ length: PROGRAMS }, (_, seed) => {
    const random = new Random(seed);
    const vectors = seed % 3 === 0;
    const program = wat(grammarProgram(seed, { canonical: false, vectors, brief: true }));
    const regions = Array.from({ length: INPUTS }, () =>
      hex(inputRegion({ stdin: random.bytes(random.below(200)), seed: random.bytes(32) })),
    );
    return { program: hex(program), regions, limits: LIMITS };
  });
}

/** Steps and hash of each task here, in Node. */
function here({ program, regions, limits }: Asked): readonly string[] {
  const compiled = compileProgram(pin(Buffer.from(program.slice(2), "hex")).module);
  const runner = new Runner();
  return regions.map((region) => {
    const task = { ...limits, steps: BigInt(limits.steps) };
    const { kind, code, output, steps } = runner.run(compiled, Buffer.from(region.slice(2), "hex"), task);
    const leaf = { taskIndex: 0, kind, code, steps, outputRoot: outputRoot(output), outputLength: output.length };
    return `${steps} ${toHex(resultLeafHash(leaf))}`;
  });
}

/** @param meanwhile What is done here while the browser computes. */
async function inBrowser(
  asked: readonly Asked[],
  { flags, meanwhile }: { readonly flags?: readonly string[]; readonly meanwhile?: () => void } = {},
): ReturnType<typeof compute> {
  await using bench = await openBench("test/lib/computer-bench.ts", flags);
  await bench.page.waitForFunction(() => "compute" in globalThis);
  const found = bench.page.evaluate(
    (tasks) => (globalThis as unknown as { compute: typeof compute }).compute(tasks),
    asked,
  );
  await bench.page.title(); // by then it has begun
  meanwhile?.();
  return await found;
}

describe("the computer in a page", function () {
  this.timeout(400_000);

  before(function () {
    if (!hasBrowser) this.skip();
  });

  it("gives the same steps and the same hash as Node for 1,000 random tasks", async () => {
    const tasks = randomTasks();
    let expected: readonly (readonly string[])[] = [];
    const meanwhile = (): void => {
      expected = tasks.map(here);
    };
    const found = await inBrowser(tasks, { meanwhile });
    expect(found.flat()).to.have.length(1_000);
    expect(new Set(expected.flat()).size, "tasks that differ").to.be.above(PROGRAMS);
    expect(found).to.deep.equal(expected);
  });

  it("says that a task does not fit, where the browser has too little memory for it", async () => {
    const regions = [hex(inputRegion({ stdin: new Uint8Array() }))];
    const task = { program: hex(bomb), regions, limits: { steps: 10 ** 9, pages: 4_000, outputBytes: 1_000 } };
    expect(await inBrowser([task], { flags: ["--wasm-max-mem-pages=1000"] })).to.deep.equal([["DOES_NOT_FIT"]]);
  });
});
