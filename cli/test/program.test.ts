import { spawnSync } from "node:child_process";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { exitCode } from "@conun/sdk";
import { expect } from "chai";
import { adviceOn } from "../src/commands/program/advice.ts";
import { conun, temporaryFolder } from "./lib/cli.ts";

interface Compiler {
  /** Succeeds where the compiler is installed with what it takes for WASI. */
  readonly probe: string;
  readonly build: string;
  readonly program?: string;
}

const COMPILERS: Readonly<Record<string, Compiler>> = {
  rust: {
    probe: 'test -d "$(rustc --print target-libdir --target wasm32-wasip1)"',
    build: "cargo build --release --target wasm32-wasip1",
    program: "target/wasm32-wasip1/release/mean.wasm",
  },
  go: { probe: "go version", build: "GOOS=wasip1 GOARCH=wasm go build -o mean.wasm" },
  zig: { probe: "zig version", build: "zig build-exe mean.zig -target wasm32-wasi -lc -O ReleaseFast" },
};

describe("conun program", function () {
  this.timeout(120_000);
  const folder = temporaryFolder();
  const run = (...argv: string[]) => conun(["program", ...argv], folder.env());
  const check = (name: string, program: string, ...more: string[]) => {
    const path = (...parts: string[]) => folder.path(name, ...parts);
    return run("check", path(program), "--input", path("inputs", "1.txt"), "--expect", path("expected.txt"), ...more);
  };

  for (const [lang, program] of Object.entries({ js: "mean.js", ts: "mean.ts", python: "mean.py" })) {
    it(`new, check: a project in ${lang} prints what it should`, async () => {
      const made = await run("new", folder.path("mean"), "--lang", lang);
      expect(made.stdout).to.contain(`program check ${folder.path("mean", program)} --input`);
      const { code, stdout, stderr } = await check("mean", program);
      expect(code, stderr).to.equal(exitCode.ok);
      expect(stdout).to.match(/tried +ok, \d+ steps, 2 bytes\ncosts +about 0\.000\d+ CON per task/);
    });
  }

  for (const [lang, { probe, build, program = "mean.wasm" }] of Object.entries(COMPILERS)) {
    it(`new, check: a project in ${lang} says how it is compiled, and prints what it should`, async function () {
      await run("new", folder.path(lang), "--lang", lang);
      expect(await readFile(folder.path(lang, "README.md"), "utf8")).to.contain(build);
      const shell = (command: string) => spawnSync(command, { shell: true, cwd: folder.path(lang), encoding: "utf8" });
      if (shell(probe).status !== 0) this.skip();
      const built = shell(build);
      expect(built.status, built.stderr).to.equal(0);
      const { code, stderr } = await check(lang, program);
      expect(code, stderr).to.equal(exitCode.ok);
    });
  }

  it("check: source code is to be compiled first", async () => {
    await writeFile(folder.path("main.go"), "package main\n");
    const { code, stderr } = await run("check", folder.path("main.go"));
    expect(code).to.equal(exitCode.usage);
    expect(stderr).to.contain("compile it to WebAssembly first");
  });

  it("a package with compiled parts is said not to run, and another one how it is brought", () => {
    for (const name of ["torch", "torch._C"]) {
      expect(adviceOn(`ModuleNotFoundError: No module named '${name}'`)).to.match(
        /^torch is not supported, even with --files.*--native \(native=True\)/,
      );
    }
    expect(adviceOn("ModuleNotFoundError: No module named 'numpy'")).to.match(/^Write `import numpy`/);
    expect(adviceOn("ModuleNotFoundError: No module named 'simpy'")).to.match(
      /List pure-Python packages in a requirements\.txt.*PEP 723 header.*--native/,
    );
    expect(adviceOn("OSError: decoder jpeg not available")).to.match(/^Pillow has no JPEG.*use PNG.*--native/);
  });

  it("new: leaves a folder alone that holds files", async () => {
    await writeFile(folder.path("mine"), "mine");
    const { code, stderr } = await run("new", folder.path(), "--lang", "js");
    expect([code, stderr]).to.deep.equal([exitCode.usage, stderr.match(/OUTPUT_EXISTS[\s\S]*/) && stderr]);
    expect(await readFile(folder.path("mine"), "utf8")).to.equal("mine");
  });

  it("check: says what came instead of what was expected", async () => {
    await run("new", folder.path("mean"), "--lang", "js");
    await writeFile(folder.path("mean", "expected.txt"), "4\n");
    const { code, stderr, stdout } = await check("mean", "mean.js", "--output", "json");
    expect(code).to.equal(exitCode.unexpected);
    expect(JSON.parse(stdout)).to.include({ ok: false });
    expect(stderr).to.contain("It printed: 3");
  });

  it("check: returns files in /out under any name, and shows those safely", async () => {
    await writeFile(folder.path("x.js"), 'require("fs").writeFileSync("/out/12:00\\x1b.csv", "a");');
    const flags = ["--input", folder.path("x.js"), "--out", folder.path("files")];
    const { code, stdout, stderr } = await run("check", folder.path("x.js"), ...flags);
    expect(code, stderr).to.equal(exitCode.ok);
    expect(stdout).to.contain("12:00\\x1B.csv");
    expect(await readFile(folder.path("files", "12:00\x1b.csv"), "utf8")).to.equal("a");
  });

  it("check: runs a long task to its end, unless --steps says where to stop", async () => {
    await writeFile(
      folder.path("long.js"),
      "const all = new Uint8Array(2 ** 20); for (let n = 0; n < 100000; n++) all.fill(n);",
    );
    const long = ["check", folder.path("long.js"), "--input", folder.path("long.js")];
    const { code, stdout, stderr } = await run(...long);
    expect(code, stderr).to.equal(exitCode.ok);
    expect(Number(/ok, (\d+) steps/.exec(stdout)?.[1])).to.be.above(1e10);
    expect(stderr).to.contain("Ctrl-C");
    expect((await run(...long, "--steps", "1000")).stderr).to.match(/outOfSteps.*raise --steps/s);
  });

  it("pack: one file that needs neither script nor folder", async () => {
    await mkdir(folder.path("files"));
    await writeFile(folder.path("files", "greeting"), "안녕");
    await writeFile(folder.path("greet.js"), 'console.log(require("fs").readFileSync("/data/greeting", "utf8"));');
    const out = folder.path("greet.wasm");
    const packed = await run("pack", folder.path("greet.js"), "--files", folder.path("files"), "--out", out);
    expect(packed.code, packed.stderr).to.equal(exitCode.ok);
    await writeFile(folder.path("expected"), "안녕\n");
    await writeFile(folder.path("none"), "");
    const { code, stderr } = await run(
      "check",
      out,
      "--input",
      folder.path("none"),
      "--expect",
      folder.path("expected"),
    );
    expect(code, stderr).to.equal(exitCode.ok);
  });
});
