import { createHash } from "node:crypto";
import { once } from "node:events";
import { mkdir, mkdtemp, readFile, rm, symlink, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { deflateSync, gzipSync, inflateSync } from "node:zlib";
import { type ConunError, cachedSource } from "@conun/sdk";
import { type BuildOptions, buildProgram, engineOf } from "@conun/sdk/node";
import { inputRegion, pin } from "@conun/vm";
import { placesIn } from "@conun/vm/internal/pack";
import { scriptProgram, taskFiles } from "@conun/vm/pack";
import { createPool } from "@conun/vm/pool";
import { expect } from "chai";
import { changedFileFunction } from "../../test/lib/file-faults.ts";
import { projectAt } from "../src/node/compile/project.ts";
import { LocalRuntime } from "../src/node/local-runtime.ts";
import { tarOf } from "../src/node/packages/tar.ts";
import { openEngine } from "../src/node/scripts/engines.ts";
import { modulesBeside } from "../src/node/scripts/modules.ts";
import { replayOf } from "../src/requester/local/replay.ts";
import { THREAD_RUNTIME } from "../src/requester/local/runtime.ts";
import { Measuring } from "../src/requester/plan/measuring.ts";
import { loadProgram } from "../src/requester/plan/program.ts";
import { WasmRuntime } from "../src/runtimes/wasm.ts";

const EMPTY_TASK = { index: 0, size: 0, task: { stdin: new Uint8Array(0) } };
const LIMITS = { steps: 10n ** 10n, pages: 16_384, outputBytes: 1 << 20 };

describe("programs of scripts and files", function () {
  this.timeout(240_000);
  const pool = createPool({ size: 1, lowPriority: false });
  let folder: string;
  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), "conun-programs-"));
  });
  afterEach(() => rm(folder, { recursive: true, force: true }));
  after(() => pool.stop());

  const write = async (files: Readonly<Record<string, string>>) => {
    for (const [name, content] of Object.entries(files)) {
      await mkdir(dirname(join(folder, name)), { recursive: true });
      await writeFile(join(folder, name), content);
    }
  };
  const run = async (place: string, options: BuildOptions = {}, stdin = "") => {
    const { bytes } = await buildProgram(place, options);
    const { programId } = await pool.load(bytes);
    const region = inputRegion({ stdin: Buffer.from(stdin), args: ["task"] });
    const { kind, code, output, log } = await pool.run(programId, region, LIMITS);
    return { kind, code, output, stdout: Buffer.from(output).toString(), stderr: Buffer.from(log).toString() };
  };
  const failureOf = (promise: Promise<unknown>) =>
    promise.then(
      () => undefined,
      ({ code, message }: ConunError) => `${code}: ${message.replaceAll(folder, "")}`,
    );

  it("a script bundles what it imports, and finds its files whatever form their names have", async () => {
    await write({
      "task.ts": `
        import { readdirSync, readFileSync } from "node:fs";
        import { twice } from "./lib/twice.ts";
        const name: string = "/data/김/표.txt";
        console.log(readdirSync("/data").join(), twice(Number(readFileSync(name, "utf8"))));`,
      "lib/twice.ts": "export const twice = (value: number): number => 2 * value;",
      [`files/${"김/표.txt".normalize("NFD")}`]: "21",
      "files/.DS_Store": "junk",
    });
    const { stdout, stderr } = await run(join(folder, "task.ts"), { files: join(folder, "files") });
    expect(stdout, stderr).to.equal("김 42\n");
  });

  it("an error names the script's own line, types or not", async () => {
    const lines = ["interface Point { x: number }", "enum Color { Red }", "const at: Point = { x: 1 };"];
    await write({ "bad.ts": `${lines.join("\n")}\n\nthrow new RangeError(\`no \${at.x}\${Color.Red}\`);\n` });
    const { code, stderr } = await run(join(folder, "bad.ts"));
    expect(code).to.equal(1);
    expect(stderr).to.match(/RangeError: no 10\n.*bad\.ts:5:/);
  });

  describe("an error of a script that imports others", () => {
    const LOG = /lib\/size\.ts:4:\d+\)\n.*\(my main\.ts:4:\d+\)/;
    const input = { region: inputRegion({ stdin: new Uint8Array(0) }), index: 0 };
    /** What anybody sees who runs a task of a job with this program. */
    const replayed = async (program: Uint8Array): Promise<string> => {
      const spec = { programId: pin(program).id, limits: { ...LIMITS, pages: 16_384n } };
      const inputs = { tasks: async () => [input], proof: async () => [] };
      const source = cachedSource(async () => ({ spec, program, inputs }) as never);
      const load = (bytes) => new WasmRuntime(THREAD_RUNTIME).load(bytes);
      return Buffer.from((await replayOf(source, "0x01" as never, 0, load)).log).toString();
    };
    const build = async (): Promise<Uint8Array> => {
      await write({
        "my main.ts": 'import { size } from "./lib/size.ts";\n\n// nothing\nconsole.log(size({}));\n',
        "lib/size.ts":
          "interface Row { of?: { size: number } }\n\nexport function size(row: Row) {\n  return row.of!.size;\n}\n",
      });
      return (await buildProgram(join(folder, "my main.ts"))).bytes;
    };

    it("names the file and line where each of them has it: when it is measured, and to all who have the program", async () => {
      const bytes = await build();
      expect(await replayed(bytes)).to.match(LOG);
      const loaded = await loadProgram(bytes, undefined);
      const told: string[] = [];
      const measuring = new Measuring(loaded, { onTried: (_, { log }) => told.push(Buffer.from(log).toString()) });
      const measured = await measuring.first([EMPTY_TASK]);
      for (const log of [...told, Buffer.from(measured?.failures?.[0]?.log ?? []).toString()])
        expect(log).to.match(LOG);
      expect(told.length).to.equal(1);
    });

    it("tells nothing of this machine, and costs tasks nothing", async () => {
      const bytes = await build();
      const places = placesIn(bytes) ?? new Uint8Array(0);
      expect(places.length).to.be.within(1, 1000);
      expect(inflateSync(places).toString()).to.not.include(folder).and.to.not.include("return row");
      const without = bytes.subarray(0, bytes.length - places.length - "conun.places".length - 4);
      expect(placesIn(without)).to.equal(undefined);
      expect(pin(without).id).to.equal(pin(bytes).id);
    });

    it("stays as it is where a stranger's program says nonsense of its places", async () => {
      const engine = await engineOf("javascript");
      const source = new TextEncoder().encode("null.x");
      const maps = ["{}", '{"file":"a.js","sources":[],"mappings":"AAAA,!?;"}', " ".repeat(40 * 2 ** 20)];
      for (const places of [source, ...maps.map((map) => deflateSync(map))]) {
        const log = await replayed(scriptProgram({ language: "javascript", engine, name: "a.js", source, places }));
        expect(log).to.match(/TypeError: .*\n.*\/a\.js:1:\d+/);
      }
    });
  });

  it("a script that is none is refused before anything is posted", async () => {
    await write({ "a.ts": "const a: = 3;", "b.js": 'import "./missing.js";' });
    expect(await failureOf(buildProgram(join(folder, "a.ts")))).to.match(/^SCRIPT_INVALID: a\.ts: .*1:10/);
    expect(await failureOf(buildProgram(join(folder, "b.js")))).to.match(/^SCRIPT_INVALID: b\.js: .*missing\.js/);
    expect(await failureOf(buildProgram(join(folder, "c.py")))).to.match(/^PROGRAM_UNREADABLE: /);
    await write({ "d.ts": 'import { mean } from "@some-scope/statistics/mean";\nconsole.log(mean([1]));' });
    const error = await buildProgram(join(folder, "d.ts")).catch((thrown: ConunError) => thrown);
    expect((error as ConunError).hint).to.match(/: npm install @some-scope\/statistics$/);
  });

  it("a folder's links may stay inside of it; what leads out of it, or round in it, is refused", async () => {
    await write({ "x.js": 'console.log(require("fs").readFileSync("/data/b", "utf8"))', "in/a": "here", "out/c": "" });
    const build = (options: BuildOptions) => buildProgram(join(folder, "x.js"), options);
    await symlink("a", join(folder, "in/b"));
    expect((await run(join(folder, "x.js"), { files: join(folder, "in") })).stdout).to.equal("here\n");
    for (const [to, why] of [
      ["../out/c", /link out of the folder/],
      [".", /link to a folder above it/],
      ["nowhere", /is a broken link/],
    ] as const) {
      await symlink(to, join(folder, "in/link"));
      expect(await failureOf(build({ files: join(folder, "in") }))).to.match(why);
      await rm(join(folder, "in/link"));
    }
    expect(await failureOf(build({ files: join(folder, "in/a") }))).to.equal(undefined);
    expect(await failureOf(build({ files: join(folder, "none") }))).to.match(/^FILES_UNREADABLE: .*cannot be read/);
  });

  it("a script that calls deeper than this thread can is measured apart, or left to workers", async () => {
    const text =
      "let depth = 0; const down = () => { depth++; down(); }; try { down(); } catch { console.log(depth > 2000); }";
    const { bytes, name } = await buildProgram(text, { language: "javascript" });
    const loaded = await loadProgram({ bytes, name }, undefined);
    expect(await new Measuring(loaded, {}).first([EMPTY_TASK])).to.equal(undefined);
    const local = new LocalRuntime();
    const measured = await new Measuring(loaded, {}, local).first([EMPTY_TASK]).finally(() => local.stop());
    expect(measured).to.deep.include({ failures: [] });
    expect((await run(text, { language: "javascript" })).stdout).to.equal("true\n");
  });

  it("an engine is fetched once, and believed only with its digest", async () => {
    const module = Buffer.from("\0asm\x01\0\0\0");
    const asked: (string | undefined)[] = [];
    const archive = gzipSync(await tarOf([{ name: "package/dist/engine.wasm", data: module }]));
    const server = createServer(({ url }, response) => {
      asked.push(url);
      response.end(Buffer.from(archive));
    }).listen(0, "127.0.0.1");
    await once(server, "listening");
    const before = process.env.XDG_CACHE_HOME;
    process.env.XDG_CACHE_HOME = folder;
    try {
      const options = { registry: `http://127.0.0.1:${(server.address() as AddressInfo).port}/` };
      const sha256 = createHash("sha256").update(module).digest("hex");
      const engine = {
        name: "E",
        package: "@some/engine",
        version: "1.2.3",
        file: "dist/engine.wasm",
        sha256,
        licence: "MIT",
      };
      for (let time = 0; time < 2; time++) {
        expect(Buffer.from(await openEngine(engine, options)).equals(module)).to.equal(true);
      }
      expect(asked).to.deep.equal(["/@some/engine/-/engine-1.2.3.tgz"]);
      const other = { ...engine, sha256: sha256.replace(/^./, (digit) => (digit === "0" ? "1" : "0")) };
      expect(await failureOf(openEngine(other, options))).to.match(/^ENGINE_MISSING: E, the engine/);
    } finally {
      if (before === undefined) delete process.env.XDG_CACHE_HOME;
      else process.env.XDG_CACHE_HOME = before;
      server.close();
    }
  });

  it("Python and Ruby read their files, and what they write comes back", async () => {
    await write({ "files/n.txt": "3\n4\n" });
    const options = { files: join(folder, "files") };
    const python = `import sys, math
factor = int(sys.stdin.read())
numbers = [int(line) for line in open("/data/n.txt")]
with open("/out/합.txt", "w", encoding="utf-8") as out: out.write(f"{factor * math.fsum(numbers):.0f}")
print(sys.version_info[:2])`;
    const ruby = `factor = $stdin.read.to_i
File.write("/out/합.txt", factor * File.readlines("/data/n.txt").sum(&:to_i))
puts RUBY_VERSION[0, 3]`;
    for (const [language, text, version] of [
      ["python", python, "(3, 15)\n"],
      ["ruby", ruby, "3.4\n"],
    ] as const) {
      const { output, stderr } = await run(text, { ...options, language }, "5");
      const { stdout, files } = taskFiles(output);
      expect(Buffer.from(stdout).toString(), stderr).to.equal(version);
      expect([...files].map(([name, bytes]) => [name, Buffer.from(bytes).toString()])).to.deep.equal([
        ["합.txt", "35"],
      ]);
    }
  });

  it("Python gives the same after a quick start as with all of it optimised, at the end of its stack too", async () => {
    const script = "def down(): list(map(lambda _: down(), [0]))\ntry: down()\nexcept RecursionError: print(2 ** 0.5)";
    const { programId } = await pool.load((await buildProgram(script, { language: "python" })).bytes);
    const limits = [LIMITS.steps, 10n * LIMITS.steps]; // the second is too much for a quick start
    const region = inputRegion({ stdin: new Uint8Array(0), args: ["task"] });
    const ends = [];
    for (const steps of limits) ends.push(await pool.run(programId, region, { ...LIMITS, steps }));
    expect(ends[0]).to.deep.equal(ends[1]);
    expect(Buffer.from(ends[0]?.output ?? []).toString()).to.equal(`${Math.SQRT2}\n`);
  });

  it("a Python script takes along the modules that it imports from its folder, and nothing else", async () => {
    await write({
      "main.py": `"""
import secrets_of_mine
"""
import json, tools as t  # import secrets_of_mine
from shapes import (
    square,
)
if True: from 도구 import name
print(t.twice(square.area(json.load(open("data/side.json")))), name)`,
      "tools.py": "def twice(n): return 2 * n",
      "도구.py": 'name = "ok"',
      "shapes/__init__.py": "",
      "shapes/square.py": "from .deep.power import power\ndef area(side): return power(side)",
      "shapes/deep/power.py": "from .. import two\ndef power(n): return n ** two.TWO",
      "shapes/two.py": "TWO = 2",
      "shapes/unused.py": "",
      "secrets_of_mine.py": "KEY = 1",
      "data/side.json": "3",
    });
    let taken: readonly string[] = [];
    const onModules = (paths: readonly string[]) => {
      taken = paths;
    };
    const { stdout, stderr } = await run(join(folder, "main.py"), { files: join(folder, "data"), onModules });
    expect(stdout, stderr).to.equal("18 ok\n");
    const shapes = ["__init__", "square", "deep/power", "two"].map((name) => `shapes/${name}.py`);
    expect(taken).to.have.members(["tools.py", "도구.py", ...shapes]);
  });

  it("the Python client's modules are compiled once for all tasks, and again after a change", async () => {
    const lines = Array.from({ length: 1000 }, (_, i) => `    x = [x, ${i}]`).join("\n");
    const resultOf = async (module: string, word: string) => {
      await write({
        "main.py": `import conun.remote.${module}`,
        [`conun/remote/${module}.py`]: `def unused(x):\n${lines}\nprint("${word}", input())`,
      });
      const { pinned } = await loadProgram(await buildProgram(join(folder, "main.py")), undefined);
      const region = inputRegion({ stdin: Buffer.from("input"), args: ["task"] });
      const { output, steps } = await THREAD_RUNTIME.run({ program: pinned, region, limits: LIMITS });
      expect(Buffer.from(output).toString()).to.equal(`${word} input\n`);
      return Number(steps);
    };
    const inEachTask = await resultOf("preferences", "plain");
    for (const word of ["old", "new"]) expect(await resultOf("task", word)).to.be.below(inEachTask / 5);
  });

  it("a script that finds its modules among its files by its own path stays the program that it was", async () => {
    const script = { path: join(folder, "main.py"), language: "python" } as const;
    await write({ "tools.py": "" });
    const data = new Map([["tools.py", new Uint8Array(0)]]);
    const bytes = Buffer.from('import sys\nsys.path.append("/data")\nimport tools');
    expect((await modulesBeside({ ...script, bytes }, data)).size).to.equal(0);
    expect((await modulesBeside({ ...script, bytes: Buffer.from("import tools") }, data)).size).to.equal(1);
  });

  it("a file is not taken for a module or a second source where the file system ignores case", async () => {
    await write({ "Random.py": "", "Main.c": '#include "main.h"', "main.h": "" });
    const aliases = ["random.py", "main.c"];
    for (const name of aliases) await symlink(name[0].toUpperCase() + name.slice(1), join(folder, name));
    using _ = changedFileFunction(
      "readdir",
      (readdir) => async (path) => (await readdir(path)).filter((name) => !aliases.includes(name)),
    );
    const script = { path: join(folder, "a.py"), language: "python", bytes: Buffer.from("import random, Random") };
    expect([...(await modulesBeside(script, undefined)).keys()]).to.eql(["Random.py"]);
    expect((await projectAt(join(folder, "Main.c"))).files).to.eql(["Main.c"]);
  });

  it("a Ruby script takes along what it requires from its folder", async () => {
    await write({
      "main.rb": 'require_relative "lib/twice"\nputs twice(21)',
      "lib/twice.rb": "require_relative '../two.rb'\ndef twice(n) = TWO * n",
      "two.rb": "TWO = 2",
    });
    const { stdout, stderr } = await run(join(folder, "main.rb"));
    expect(stdout, stderr).to.equal("42\n");
  });

  it("the examples give what their table says", async () => {
    const example = (path: string) => new URL(`../../examples/${path}`, import.meta.url).pathname;
    const reads = await readFile(example("align/reads/1.fa"), "utf8");
    const aligned = await run(example("align/align.wasm"), { files: example("align/genome") }, reads);
    expect(aligned.stdout, aligned.stderr).to.match(/^(orangutan:\d+\t\d+\t\d+\n){8}$/);
    expect(aligned.stdout).to.contain("orangutan:511\t1236\t290\n");
    const folds = [3, 5].map((contacts) => JSON.stringify({ protein: "HPPH", contacts, turns: [0, 1, 2, 0] }));
    const { output } = await run(example("fold/best.ts"), {}, folds.join("\n"));
    const { stdout, files } = taskFiles(output);
    expect(Buffer.from(stdout).toString()).to.equal("5 contacts; all folds: 5 3\n");
    expect(Buffer.from(files.get("fold.svg") ?? []).toString()).to.match(/^<svg [\s\S]*points="0,0 20,0 20,-20 0,-20"/);
  });

  it("a program with its files is an ordinary one: the same bytes each time", async () => {
    await write({ "in/b": "b", "in/a": "a" });
    const primes = new URL("../../examples/primes/primes.wasm", import.meta.url).pathname;
    const plain = await buildProgram(primes);
    expect(Buffer.from(plain.bytes).equals(await readFile(primes))).to.equal(true);
    const twice = [1, 2].map(() => buildProgram(primes, { files: join(folder, "in") }));
    const [first, second] = (await Promise.all(twice)).map(({ bytes }) => Buffer.from(bytes).toString("base64"));
    expect(first).to.equal(second);
    expect((await run(primes, { files: join(folder, "in") }, "1000\n")).stdout).to.equal("168\n");
  });
});
