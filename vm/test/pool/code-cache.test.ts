import { createHash, randomBytes } from "node:crypto";
import { mkdtemp, readdir, readFile, rm, stat, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { compileProgram, inputRegion, ProgramRefused, pin, Runner } from "@conun/vm";
import { isSuspended, resumable, resumeInput } from "@conun/vm/internal";
import { CodeCache, DiskCache } from "@conun/vm/internal/pool";
import { createPool } from "@conun/vm/pool";
import { expect } from "chai";
import { REGION_DEPTH } from "../../src/machine/encoding.ts";
import { withPlaces } from "../../src/pack/places.ts";
import { CODE_VERSION, RESUMABLE_VERSION } from "../../src/pool/code-cache.ts";
import { decodeLoad, HEADER_BYTES, Kind } from "../../src/pool/frames.ts";
import { decodeCode, pinCode, pinWithCode, withoutData } from "../../src/pool/pinned-code.ts";
import { ExecutorProcess } from "../../src/pool/process.ts";
import { regionRoot } from "../../src/pool/region-roots.ts";
import { sparseRoot } from "../../src/trees/sparse.ts";
import { decode } from "../../src/wasm/decode.ts";
import { isVariable, withInitial } from "../../src/wasm/initial.ts";
import { withCustomSection } from "../../src/wasm/sections.ts";
import { echo, floats, program, wat } from "../lib/programs.ts";
import { javascriptProgram, text } from "../lib/scripts.ts";

const LIMITS = { steps: 10n ** 9n, pages: 1024, outputBytes: 1 << 16 };
const digestOf = (bytes: Uint8Array | undefined) => bytes && createHash("sha256").update(bytes).digest("hex");
const withData = (data: string) =>
  program(`${data} (func (export "_start") (memory.init 2 (i32.const 0) (i32.const 0) (i32.const 1)))`);
/** The same program, large enough to be kept; each filling makes other code. */
const large = (small: Uint8Array, filling = 0) =>
  withCustomSection(small, "filling", new Uint8Array(300_000).fill(filling));

const REGION = inputRegion({ stdin: new Uint8Array(0) });
const withCode = (bytes: Uint8Array, code) =>
  pinWithCode(bytes, decodeCode("", code), (pieces) => regionRoot(pieces, async (_, make) => make()));

/** Also compares how both forms run, to the end and out of steps. Returns the result. */
async function expectAsPinned(bytes: Uint8Array, code: Uint8Array | undefined) {
  const [whole, found] = [pin(bytes), await withCode(bytes, code)];
  expect([found.id, digestOf(found.module), found.info]).to.deep.equal([whole.id, digestOf(whole.module), whole.info]);
  const [plain, shared] = [compileProgram(whole.module, whole.id), found.shared.compile()];
  expect(shared.speculative === undefined).to.equal(plain.speculative === undefined);
  const limits = { ...LIMITS, steps: 10n ** 8n };
  const result = new Runner().run(plain, REGION, limits);
  for (const steps of [limits.steps, result.steps / 2n]) {
    const expected = new Runner().run(plain, REGION, { ...limits, steps });
    for (const speculate of [true, false]) {
      expect(new Runner({ speculate }).run(shared, REGION, { ...limits, steps })).to.deep.equal(expected);
    }
  }
  return result;
}

/** Prints its two segments. */
const printing = (active: string, passive: string) =>
  program(`(data (i32.const 100) "${active}") (data "${passive}") (func (export "_start")
    (memory.init 1 (i32.const 101) (i32.const 0) (i32.const 1)) (call $write (i32.const 1) (i32.const 100) (i32.const 2)))`);

describe("pinned code", function () {
  this.timeout(120_000);
  let engine: Uint8Array;
  before(() => {
    engine = pinCode(javascriptProgram("1")) as Uint8Array;
  });

  it("of one script makes of another what pinning all of it does", async () => {
    const files = new Map([["data/a", new Uint8Array(70_000).fill(7)]]);
    const script = withPlaces(javascriptProgram("console.log(2)", { files }), Uint8Array.of(1));
    expect(text((await expectAsPinned(script, engine)).output)).to.equal("2\n");
  });

  it("holds where active segments move and where there are none, and is not used where passive ones move", async () => {
    const code = pinCode(withData(`(data (i32.const 0) "a") (data "b") (data "c")`));
    await expectAsPinned(withData(`(data (i32.const 9) "other") (data "x") (data "longer")`), code);
    await expectAsPinned(floats, pinCode(floats));
    const bare = wat(`(module (func (export "_start")))`);
    await expectAsPinned(bare, pinCode(bare));
    const moved = withData(`(data (i32.const 0) "a") (data "${"b".repeat(99)}") (data "c")`);
    expect(await withCode(moved, code)).to.equal(undefined);
  });

  it("faults where a segment is too short, active or dropped, and has it whole again for each task", async () => {
    const reading = (last: string, before = "") =>
      program(`(data (i32.const 9) "a") (data ${last}) (func (export "_start") ${before}
        (memory.init 1 (i32.const 0) (i32.const 1) (i32.const 2)) (data.drop 1))`);
    const code = pinCode(reading(`"abc"`));
    const kinds = [];
    for (const last of [`"xyz"`, `"xy"`, `(i32.const 0) "xyz"`])
      kinds.push((await expectAsPinned(reading(last), code)).kind);
    const dropping = reading(`"abc"`, "(data.drop 1)");
    kinds.push((await expectAsPinned(dropping, pinCode(dropping))).kind);
    expect(kinds).to.deep.equal(["halted", "trapped", "trapped", "trapped"]);
  });

  it("gives variables and the size of memory their own first values, bit for bit", async () => {
    const showing = (single: string, long: string, pages: number) =>
      program(
        `(global $fixed i32 (i32.const 5)) (global $single (mut f32) (f32.const ${single})) (global $long (mut i64) (i64.const ${long}))
        (func (export "_start") (f32.store (i32.const 100) (global.get $single)) (i64.store (i32.const 104) (global.get $long))
          (i32.store (i32.const 112) (memory.size)) (call $write (i32.const 1) (i32.const 100) (i32.const 13)))`,
        pages,
      );
    const { output } = await expectAsPinned(showing("nan:0x1", "-2", 3), pinCode(showing("1", "1", 9)));
    expect(Buffer.from(output).toString("hex")).to.equal("0100807ffeffffffffffffff03");
  });

  it("of a resumable program gives the same checkpoints, and continues from them", async () => {
    const summing = (count: string) =>
      resumable(
        program(`(data (i32.const 100) "${count}") (data "!") (func (export "_start") (local $n i32)
          (loop $next (br_if $next (i32.lt_u (local.tee $n (i32.add (local.get $n) (i32.const 1))) (i32.load (i32.const 100)))))
          (memory.init 1 (i32.const 104) (i32.const 0) (i32.const 1)) (call $write (i32.const 1) (i32.const 104) (i32.const 1)))`),
      );
    const bytes = summing("\\00\\00\\00\\04");
    const [whole, found] = [pin(bytes), await withCode(bytes, pinCode(summing("\\01")))];
    expect(found.id).to.equal(whole.id);
    const [plain, shared] = [compileProgram(whole.module, whole.id), found.shared.compile()];
    const limits = { ...LIMITS, steps: 10n ** 8n, outputBytes: 1 << 20 };
    const outputs = [];
    for (let region = REGION; region !== undefined;) {
      const result = new Runner().run(shared, region, limits);
      expect(result).to.deep.equal(new Runner().run(plain, region, limits));
      outputs.push(result.output);
      region = isSuspended(result) ? resumeInput(result.output) : undefined;
    }
    expect([outputs.length > 1, text(outputs.at(-1))]).to.deep.equal([true, "!"]);
  });

  it("is not made of a program with more variables than tasks should set", () => {
    const globals = "(global (mut i32) (i32.const 1))".repeat(1001);
    expect(pinCode(program(`${globals} (func (export "_start"))`))).to.equal(undefined);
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
      await expectAsPinned(other, pinCode(withoutData(bytes)));
    }
  });

  it("lets no program through whose data is wrong", async () => {
    const code = pinCode(withData(`(data (i32.const 0) "a") (data "b") (data "c")`));
    const outside = withData(`(data (i32.const 65536) "a") (data "b") (data "c")`);
    expect([await withCode(outside, code), await withCode(outside.subarray(0, -1), code)]).to.deep.equal([
      undefined,
      undefined,
    ]);
  });

  it("has a version that changes with it", async () => {
    const hash = createHash("sha256").update(engine);
    for (const name of ["kernels", "toolchains/rust"]) {
      hash.update(pinCode(await readFile(new URL(`../fixtures/${name}.wasm`, import.meta.url))) ?? "");
    }
    expect(CODE_VERSION, "CODE_VERSION of code-cache.ts").to.equal(hash.digest("hex").slice(0, 16));
    const unwinds = await readFile(new URL("../fixtures/exceptions/unwinds.wasm", import.meta.url));
    expect(RESUMABLE_VERSION, "RESUMABLE_VERSION").to.equal(digestOf(pinCode(resumable(unwinds)))?.slice(0, 16));
  });
});

describe("the root of a region", () => {
  it("is that of the whole tree, and only changed chunks are hashed again", async () => {
    const kept = new Map();
    const keep = async (key, make) => kept.get(key) ?? kept.set(key, make()).get(key);
    const bytes = randomBytes(3 * 2 ** 20);
    const pieces = [
      { at: 77, bytes },
      { at: 2 ** 20 - 3, bytes: randomBytes(9) },
      { at: 2 ** 32 - 1, bytes: Uint8Array.of(1) },
    ];
    const chunksHashed = async (some) => {
      const before = kept.size;
      expect(await regionRoot(some, keep)).to.deep.equal(sparseRoot(some, REGION_DEPTH));
      return kept.size - before;
    };
    expect([await chunksHashed([]), await chunksHashed(pieces), await chunksHashed(pieces)]).to.deep.equal([0, 3, 0]);
    bytes[1_500_000] ^= 1;
    expect(await chunksHashed(pieces)).to.equal(1);
    expect(await chunksHashed(pieces.toReversed())).to.equal(2);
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

  it("calls pinning quick only for little code, or code that it has", async () => {
    const much = program(`(func (export "_start") ${"(drop (f64.const 1))".repeat(120_000)})`);
    const cache = new CodeCache(folder);
    expect([await cache.isQuick(echo), await cache.isQuick(much)]).to.deep.equal([true, false]);
    await cache.codeOf(much, () => Uint8Array.of(1));
    expect([await cache.isQuick(much), await cache.isQuick(resumable(much))]).to.deep.equal([true, false]);
  });

  it("reads a file of several parts, unless a late one is damaged or missing", async () => {
    const [files, key, bytes] = [new DiskCache(folder, "big", 2 ** 30), "0".repeat(64), randomBytes(17 * 2 ** 20)];
    await files.keep(key, () => bytes);
    expect(digestOf(await files.read(key))).to.equal(digestOf(bytes));
    const path = join(folder, `${key}.big`);
    const file = await readFile(path);
    for (const damaged of [file.subarray(0, -1), file.subarray(0, 9), file.with(-1, file.at(-1) ^ 1)]) {
      await writeFile(path, damaged);
      expect(await files.read(key)).to.equal(undefined);
    }
  });

  it("makes it again where its file is damaged, and does without a folder", async () => {
    const code = await ask(large(echo));
    const path = join(folder, ...(await readdir(folder)));
    await writeFile(path, (await readFile(path)).fill(0, 100, 200));
    expect([digestOf(await ask(large(echo))), made]).to.deep.equal([digestOf(code), 2]);
    expect((await new CodeCache(join(path, "below")).pin(large(echo))).id).to.equal(pin(echo).id);
  });

  it("tells a resumable program from a plain one whose marker is not its first section", async () => {
    const marked = resumable(large(echo));
    const plain = Buffer.concat([withPlaces(marked.subarray(0, 8), Uint8Array.of(1)), marked.subarray(8)]);
    expect(pin(plain).id).not.to.equal(pin(marked).id);
    for (const bytes of [plain, marked]) expect((await new CodeCache(folder).pin(bytes)).id).to.equal(pin(bytes).id);
  });

  it("hashes data again where its root is damaged", async () => {
    const bytes = large(printing("a", "b".repeat(70_000)));
    await new CodeCache(folder).pin(bytes);
    const roots = (await readdir(folder)).filter((name) => name.endsWith(".root"));
    expect(roots).to.have.length(1);
    const path = join(folder, roots[0]);
    await writeFile(path, (await readFile(path)).fill(0, 40));
    expect((await new CodeCache(folder).pin(bytes)).id).to.equal(pin(bytes).id);
  });

  it("has a thread compile code once, and runs what was pinned even if the bytes change later", async () => {
    const cache = new CodeCache(folder);
    const bytes = large(printing("a", "b"));
    const programs = [await cache.pin(bytes), await cache.pin(large(printing("c", "d")))];
    bytes.fill(0);
    const compiled = programs.map(({ shared }) => shared.compile());
    expect(compiled[0].module).to.equal(compiled[1].module);
    expect(compiled.map((one) => text(new Runner().run(one, REGION, LIMITS).output))).to.deep.equal(["ab", "cd"]);
    expect(digestOf(programs[0].module)).to.equal(digestOf(pin(printing("a", "b")).module));
  });

  it("has a process compile code once for all programs, also after it has forgotten some of them", async () => {
    const sent = [];
    const spawn = (...given) => {
      const process = new ExecutorProcess(...given);
      const ask = process.ask.bind(process);
      process.ask = (frame, most) => {
        const bytes = Buffer.concat([frame].flat());
        if (bytes[HEADER_BYTES - 1] === Kind.load) sent.push(decodeLoad(bytes.subarray(HEADER_BYTES)).type);
        else if (bytes[HEADER_BYTES - 1] !== Kind.run) sent.push("pin");
        return ask(frame, most);
      };
      return process;
    };
    await using pool = createPool({ size: 1, lowPriority: false, cache: folder, spawn });
    const outputOf = async (bytes) => text((await pool.run((await pool.load(bytes)).programId, REGION, LIMITS)).output);
    for (const letter of "abcdefghijklmnopqq")
      expect(await outputOf(large(printing(letter, "!")))).to.equal(`${letter}!`);
    expect(sent.splice(0)).to.deep.equal(["pin", "code", ...Array(17).fill("data")]);
    expect(await outputOf(large(printing("a", "!")))).to.equal("a!");
    expect(sent).to.deep.equal(["data"]);
    const outside = large(program(`(data (i32.const 65536) "a") (func (export "_start"))`));
    expect(await pool.load(outside).catch(String)).to.contain("outside of the initial memory");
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
