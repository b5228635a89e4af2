import { readFileSync } from "node:fs";
import { inputRegion, pin, Runner, resultTree, toHex } from "@conun/vm";
import { expect } from "chai";
import { localRun } from "../src/dispute/recompute.ts";
import type { RunResult } from "../src/dispute/source.ts";
import type { JobSpec } from "../src/index.ts";
import { cachedSource, leafOf } from "../src/index.ts";
import type { TaskResult } from "../src/requester/track/outputs.ts";
import { recheckTask } from "../src/requester/verify/recheck.ts";

const program = readFileSync(new URL("../../examples/primes/primes.wasm", import.meta.url));
const limits = { steps: 10n ** 8n, pages: 64n, outputBytes: 1_000n };
const spec = { programId: pin(program).id, limits } as unknown as JobSpec;
const regions = ["100", "1000", "2000"].map((text) => inputRegion({ stdin: Buffer.from(text) }));
const FIRST = 5;
const task = (index: number) => ({ region: regions[index - FIRST] as Uint8Array, index }) as never;
const material = {
  spec,
  program,
  inputs: { tasks: async (from: number) => [task(from)], proof: async () => [] as never },
};
const source = cachedSource(async () => material);
const JOB = `0x${"11".repeat(32)}` as never;

/** What a worker published of the tasks, with the hash that it committed to. */
async function published(tell: (result: RunResult) => RunResult = (result) => result): Promise<readonly TaskResult[]> {
  const run = localRun();
  const results = await Promise.all(regions.map(async (_, at) => run(material, task(FIRST + at))));
  const told = results.map((result, at) => (at === 1 ? tell(result) : result));
  const root = toHex(resultTree(told.map((result, at) => leafOf(FIRST + at, result))).root);
  return told.map((result, at) => ({ ...result, index: FIRST + at, batch: 1n, root, final: true }) as never);
}

describe("a task computed again", () => {
  it("has the chain's hash if it is right, and another one if anything of it is wrong", async () => {
    for (const at of [5, 6, 7]) {
      const { isEqual, root, found } = await recheckTask(source, JOB, await published(), at, {});
      expect([isEqual, found]).to.deep.equal([true, root]);
    }
    const lies: ((result: RunResult) => RunResult)[] = [
      (result) => ({ ...result, steps: result.steps + 1n }),
      (result) => ({ ...result, output: new TextEncoder().encode("169\n") }),
      (result) => ({ ...result, code: 1 }),
    ];
    for (const lie of lies) {
      expect((await recheckTask(source, JOB, await published(lie), 6, {})).isEqual).to.equal(false);
      expect((await recheckTask(source, JOB, await published(lie), 7, {})).isEqual, "the task beside it").to.equal(
        true,
      );
    }
  });

  it("may run elsewhere, and says before what it will take", async () => {
    const told: unknown[] = [];
    const { result, root } = await recheckTask(source, JOB, await published(), 6, {
      run: async ({ program }, { region }) => {
        told.push("runs");
        const { module } = pin(program);
        const { compileProgram } = await import("@conun/vm");
        return new Runner().run(compileProgram(module), region, { steps: limits.steps, pages: 64, outputBytes: 1_000 });
      },
      onProgress: (progress) => told.push(progress),
    });
    expect(Buffer.from(result.output).toString()).to.equal("168\n");
    const sizes = { programBytes: program.length, inputBytes: regions[1]?.length };
    expect(told).to.deep.equal([{ stage: "computing", ...sizes, steps: result.steps, root }, "runs"]);
  });
});
