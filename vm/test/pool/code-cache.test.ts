import { createHash } from "node:crypto";
import { mkdtemp, readdir, readFile, rm, stat, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { inputRegion, ProgramRefused, pin } from "@conun/vm";
import { CodeCache, createPool } from "@conun/vm/pool";
import { expect } from "chai";
import { withPlaces } from "../../src/pack/places.ts";
import { CODE_VERSION } from "../../src/pool/code-cache.ts";
import { pinCode, pinWithCode, withoutData } from "../../src/pool/pinned-code.ts";
import { formsOf, type WholeForms } from "../../src/run/forms.ts";
import { decode } from "../../src/wasm/decode.ts";
import { isVariable, withInitial } from "../../src/wasm/initial.ts";
import { headOf, withCustomSection } from "../../src/wasm/sections.ts";
import { echo, floats, program } from "../lib/programs.ts";
import { javascriptProgram, text } from "../lib/scripts.ts";

const LIMITS = { steps: 10n ** 9n, pages: 1024, outputBytes: 1 << 16 };
const digestOf = (bytes: Uint8Array | undefined) => bytes && createHash("sha256").update(bytes).digest("hex");
const withData = (data: string) =>
  program(`${data} (func (export "_start") (memory.init 2 (i32.const 0) (i32.const 0) (i32.const 1)))`);
/** The same program, large enough to be kept; each filling makes other code. */
const large = (small: Uint8Array, filling = 0) =>
  withCustomSection(small, "filling", new Uint8Array(300_000).fill(filling));

function expectAsPinned(bytes: Uint8Array, code: Uint8Array | undefined): void {
  const [whole, found] = [pin(bytes), pinWithCode(bytes, code as Uint8Array)];
  expect([found.id, digestOf(found.module), found.info]).to.deep.equal([whole.id, digestOf(whole.module), whole.info]);
  const [known, made] = [formsOf(found.module, found.forms), formsOf(whole.module)];
  const digests = (forms: WholeForms) =>
    [forms.exact, forms.speculative].map((form) => form && digestOf(headOf(form())));
  expect(digests(known)).to.deep.equal(digests(made));
}

describe("pinned code", function () {
  this.timeout(120_000);
  let engine: Uint8Array;
  before(() => {
    engine = pinCode(javascriptProgram("1")) as Uint8Array;
  });

  it("of one script makes of another what pinning all of it does", () => {
    const files = new Map([["data/a", new Uint8Array(70_000).fill(7)]]);
    expectAsPinned(withPlaces(javascriptProgram("console.log(2)", { files }), Uint8Array.of(1)), engine);
  });

  it("holds where segments move, and where there are none", () => {
    const code = pinCode(withData(`(data (i32.const 0) "a") (data "b") (data "c")`));
    expectAsPinned(withData(`(data (i32.const 9) "other") (data "x") (data "longer")`), code);
    expectAsPinned(withData(`(data (i32.const 0) "a") (data "${"b".repeat(99)}") (data "c")`), code);
    expectAsPinned(withData(`(data "a") (data (i32.const 0) "b") (data "c")`), code);
    expectAsPinned(floats, pinCode(floats));
  });

  it("holds where memory and variables begin otherwise, with vectors and exceptions too", async () => {
    for (const name of ["kernels.wasm", "c-programs/matrix.wasm", "exceptions/throws.wasm"]) {
      const bytes = await readFile(new URL(`../fixtures/${name}`, import.meta.url));
      const { memories, globals, data } = decode(bytes);
      const other = withInitial(bytes, {
        memories: memories.map(({ min, max }) => ({ min: min + 200, max })),
        globals: globals.map((one) => (isVariable(one) ? { ...one, init: { ...one.init, low: 1 << 20 } } : one)),
        data: data.map((one) => ({ ...one, bytes: one.bytes.subarray(1) })),
      });
      expectAsPinned(other, pinCode(withoutData(bytes)));
    }
  });

  it("lets no program through whose data is wrong", () => {
    const code = pinCode(withData(`(data (i32.const 0) "a") (data "b") (data "c")`)) as Uint8Array;
    const outside = withData(`(data (i32.const 65536) "a") (data "b") (data "c")`);
    expect(() => pinWithCode(outside, code)).to.throw(ProgramRefused, "outside of the initial memory");
    expect(() => pinWithCode(outside.subarray(0, -1), code)).to.throw(ProgramRefused);
  });

  it("has a version that changes with it", async () => {
    const hash = createHash("sha256").update(engine);
    for (const name of ["kernels", "toolchains/rust"]) {
      hash.update(pinCode(await readFile(new URL(`../fixtures/${name}.wasm`, import.meta.url))) ?? "");
    }
    expect(CODE_VERSION, "CODE_VERSION of code-cache.ts").to.equal(hash.digest("hex").slice(0, 16));
  });
});

describe("the cache of pinned code", function () {
  this.timeout(120_000);
  let folder: string;
  let made: number;
  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), "conun-code-"));
    made = 0;
  });
  afterEach(() => rm(folder, { recursive: true, force: true }));
  const ask = (bytes: Uint8Array, cache = new CodeCache(folder)) =>
    cache.codeOf(bytes, () => {
      made++;
      return pinCode(bytes);
    });

  it("makes the code once for programs that differ in their data, and never of small ones", async () => {
    const one = large(withData(`(data "a") (data "b") (data "c")`));
    const other = withPlaces(large(withData(`(data "a") (data "b") (data "other")`)), Uint8Array.of(1));
    expect(await ask(echo)).to.equal(undefined);
    expect(digestOf(await ask(one))).to.equal(digestOf(await ask(other)));
    expect(made).to.equal(1);
    await ask(large(echo));
    expect(made).to.equal(2);
    expect((await new CodeCache(folder).pin(other)).id).to.equal(pin(other).id);
  });

  it("makes it again where its file is damaged, and does without a folder", async () => {
    const code = await ask(large(echo));
    const path = join(folder, ...(await readdir(folder)));
    await writeFile(path, (await readFile(path)).fill(0, 100, 200));
    expect([digestOf(await ask(large(echo))), made]).to.deep.equal([digestOf(code), 2]);
    expect((await new CodeCache(join(path, "below")).pin(large(echo))).id).to.equal(pin(echo).id);
  });

  it("stays within its size, and leaves other files alone", async () => {
    await ask(large(echo));
    const { size } = await stat(join(folder, ...(await readdir(folder))));
    await writeFile(join(folder, "mine"), new Uint8Array(size));
    for (const filling of [1, 2, 3]) await ask(large(echo, filling), new CodeCache(folder, 2 * size));
    const names = await readdir(folder);
    expect(names).to.have.length(3).and.to.include("mine");
  });

  it("is filled and used by a pool, which refuses what it did before", async () => {
    await using pool = createPool({ size: 1, lowPriority: false, cache: folder });
    const { programId } = await pool.load(large(echo));
    expect([programId, (await readdir(folder)).length]).to.deep.equal([pin(echo).id, 1]);
    const { output } = await pool.run(programId, inputRegion({ stdin: Buffer.from("hello") }), LIMITS);
    expect(text(output)).to.equal("hello");
    const refused = await pool.load(large(program("(func)"))).catch((error: unknown) => error);
    expect(refused).to.be.instanceOf(ProgramRefused);
  });
});
