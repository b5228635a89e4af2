import { readFile } from "node:fs/promises";
import type { Hex } from "@conun/sdk";
import { pin } from "@conun/vm";
import { expect } from "chai";
import { compiledOf, pinnedOf } from "../../src/dispute/programs.ts";

describe("programs of jobs", () => {
  const { compile } = WebAssembly;
  afterEach(() => {
    WebAssembly.compile = compile;
  });

  it("are prepared once, and again where that failed for want of memory", async () => {
    const program = new Uint8Array(await readFile(new URL("../../../examples/primes/primes.wasm", import.meta.url)));
    const spec = { programId: pin(program).id as Hex };
    expect(await pinnedOf(program, spec)).to.equal(await pinnedOf(program, spec));
    WebAssembly.compile = () => Promise.reject(new RangeError("out of memory"));
    const thrown = await compiledOf(program, spec).catch((error: unknown) => error);
    expect(thrown).to.be.instanceOf(RangeError);
    WebAssembly.compile = compile;
    expect(await compiledOf(program, spec)).to.equal(await compiledOf(program, spec));
  });
});
