import { readFileSync } from "node:fs";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { type BuildOptions, buildProgram, conunPaths } from "@conun/sdk/node";
import { inputRegion } from "@conun/vm";
import { DIFFERENCES, taskSeed } from "@conun/vm/internal";
import { PreparationFailed, snapshotProgram, splitOutput } from "@conun/vm/internal/pack";
import type { Pool } from "@conun/vm/internal/pool";
import { createPool } from "@conun/vm/pool";
import { expect } from "chai";
import { EMBEDDED, embedded } from "../../scripts/embed.ts";
import { program, wat } from "../../vm/test/lib/programs.ts";
import { engineOf } from "../src/node/scripts/engines.ts";
import { nodePreparer } from "../src/node/scripts/preparer.ts";
import { programOf } from "../src/scripts/program.ts";
import { needsPython312, pythonNeeds } from "../src/scripts/python-needs.ts";

describe("programs that begin from a snapshot", function () {
  this.timeout(300_000);
  let pool: Pool;
  let folder: string;
  before(async () => {
    pool = createPool({ size: 1, lowPriority: false, cache: conunPaths().pinnedCode });
    folder = await mkdtemp(join(tmpdir(), "conun-snapshots-"));
  });
  after(() => Promise.all([pool.stop(), rm(folder, { recursive: true })]));

  const run = async (bytes: Uint8Array, task = 0) => {
    const region = inputRegion({ stdin: Buffer.from("in"), args: ["program", "a b", ""], seed: taskSeed(task) });
    const { programId } = await pool.load(bytes);
    const { code, steps, output } = await pool.run(programId, region, {
      steps: 10n ** 10n,
      pages: 8192,
      outputBytes: 2 ** 20,
    });
    const { stdout, files } = splitOutput(output);
    return { code, steps: Number(steps), text: Buffer.from(stdout).toString(), files };
  };
  const build = async (files: Record<string, string>, options: BuildOptions = {}) => {
    for (const [name, text] of Object.entries(files)) {
      await mkdir(dirname(join(folder, name)), { recursive: true });
      await writeFile(join(folder, name), text);
    }
    return (await buildProgram(join(folder, Object.keys(files)[0] as string), options)).bytes;
  };

  it("have memory and globals as the preparation left them, in the same bytes each time", async () => {
    const library = program(`(global $n (mut i64) (i64.const 1)) (data (i32.const 64) "gone")
      (func (export "prepare") (drop (memory.grow (i32.const 2))) (i32.store (i32.const 64) (i32.const 0))
        (i32.store8 (i32.const 131072) (i32.const 65)) (global.set $n (i64.const 0x4200000000)))
      (func (export "fails") (unreachable))
      (func (export "run") (result i32) (i64.store (i32.const 131073) (i64.shr_u (global.get $n) (i64.const 32)))
        (call $write (i32.const 1) (i32.const 131072) (i32.const 2)) (i32.add (memory.size) (i32.load (i32.const 64))))`);
    const [one, other] = [await snapshotProgram(library), await snapshotProgram(library)];
    expect(Buffer.from(one.program).equals(other.program)).to.equal(true);
    expect(await run(one.program)).to.include({ code: 3, text: "AB" });
    expect(await snapshotProgram(library, { prepare: "fails" }).catch((error) => error)).to.be.instanceOf(
      PreparationFailed,
    );
    expect((await snapshotProgram(library, { start: "none" }).catch((error) => error)).message).to.contain('"prepare"');
  });

  it("sleep until the time that they name", async () => {
    const library = wat(`(module
      (import "wasi_snapshot_preview1" "clock_time_get" (func $read (param i32 i64 i32) (result i32)))
      (import "wasi_snapshot_preview1" "poll_oneoff" (func $poll (param i32 i32 i32 i32) (result i32)))
      (memory (export "memory") 1) (func (export "prepare"))
      (func $now (result i64) (drop (call $read (i32.const 1) (i64.const 1) (i32.const 200))) (i64.load (i32.const 200)))
      (func (export "run") (result i32) (local $start i64)
        (i32.store (i32.const 16) (i32.const 1)) (i32.store (i32.const 40) (i32.const 1))
        (i64.store (i32.const 24) (i64.add (local.tee $start (call $now)) (i64.const 7)))
        (drop (call $poll (i32.const 0) (i32.const 64) (i32.const 1) (i32.const 128)))
        (i32.wrap_i64 (i64.sub (call $now) (local.get $start)))))`);
    expect((await run((await snapshotProgram(library)).program)).code).to.equal(7);
  });

  it("in Python give what they give without one, for a twentieth of the steps", async () => {
    const files = {
      "a.py": `import atexit, json, random, sys\nimport own\natexit.register(print, "last")\nf = open("/out/kept", "w")\nf.write("x")
print(json.dumps([sys.argv, input(), __name__, __file__, random.random(), own.ARGUMENTS]))\nsys.exit(3)`,
      "own.py": "import sys\nARGUMENTS = len(sys.argv)",
    };
    const [quick, plain] = [await build(files), await build(files, { snapshot: false })];
    const [first, second, before] = [await run(quick), await run(quick, 1), await run(plain)];
    expect({ ...first, steps: 0 }).to.deep.equal({ ...before, steps: 0 });
    expect([first.code, first.files.get("kept")?.length, second.text === first.text]).to.deep.equal([3, 1, false]);
    expect(first.steps).to.be.below(before.steps / 20);
  });

  it("in Python let a package stamp its logs, but not give the script today's date", async () => {
    const stamps = `from datetime import datetime
def log(): return len(str(datetime.now().date()))
def now(): return datetime.now()`;
    const files = new Map([
      ["stamps.py", Buffer.from(stamps)],
      ["stamps-1.0.dist-info/METADATA", Buffer.from("Name: stamps")],
    ]);
    const script = Buffer.from("import stamps\nprint(stamps.log(), flush=True)\nstamps.now().year");
    const options = { engine: engineOf, preparer: nodePreparer(), required: { files, imports: [], provided: [] } };
    const { bytes } = await programOf({ name: "dated.py", bytes: script }, options);
    expect(await run(bytes)).to.include({ text: "10\n", code: DIFFERENCES.date.code });
  });

  it("in JavaScript have run their packages, but for those that ask the task", async () => {
    const withPackage = (text: string) =>
      build({ "a.mjs": 'import { n } from "p"; console.log(n)', "node_modules/p/index.js": text });
    const sum = await run(await withPackage("export let n = 0; for (let i = 0; i < 1e5; i++) n += i;"));
    expect(sum.text).to.equal("4999950000\n");
    expect(sum.steps).to.be.below(5e6);
    expect((await run(await withPackage("export const n = process.argv[2];"))).text).to.equal("a b\n");
    const drawing = await withPackage("export const n = Math.random();");
    expect((await run(drawing)).text).not.to.equal((await run(drawing, 1)).text);
  });

  it("choose engine and imports by the script's text", () => {
    const text = `"""import scipy"""\nimport os, numpy as np\nfrom a.b import (c,\n d)\ntry:\n  import re\n  import yaml\nexcept: pass
def f():\n  import pandas\nimport tqdm`;
    expect(pythonNeeds(Buffer.from(text), new Map(), ["tqdm/__init__.py"])).to.deep.equal({
      science: ["numpy", "pandas"],
      imports: ["os", "numpy", "a.b:c", "a.b:d"],
    });
    const pooled = Buffer.from("import json\nfrom multiprocessing import Pool");
    expect(pythonNeeds(pooled, new Map(), []).science).to.deep.equal(["multiprocessing"]);
    const lazy = Buffer.from("import os; lazy import numpy\nlazy from scipy import stats\nimport lazy");
    expect(pythonNeeds(lazy, new Map(), [])).to.deep.equal({ science: ["numpy", "scipy"], imports: ["os", "lazy"] });
  });

  it("choose Python 3.12 only for a removed module that the script needs and does not bring", () => {
    const needs = (text: string, modules = {}, data: string[] = []) =>
      needsPython312(Buffer.from(text), new Map(Object.entries(modules)), data);
    expect(needs("import json, cgi")).to.equal(true);
    expect(needs("def f():\n  from chunk import Chunk")).to.equal(true);
    expect(needs("import own", { "own.py": Buffer.from("import pipes") })).to.equal(true);
    expect(needs("import json\ntry:\n  import cgi\nexcept: pass")).to.equal(false);
    expect(needs("import chunk, crypt.a", { "chunk.py": Buffer.alloc(0) }, ["crypt/__init__.py"])).to.equal(false);
  });

  it("recipes and the compiler's libraries are embedded as they are: else run `node scripts/embed.ts`", async () => {
    expect(readFileSync(EMBEDDED, "utf8") === (await embedded())).to.equal(true);
  });
});
