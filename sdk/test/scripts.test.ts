import { readFile } from "node:fs/promises";
import { builtinModules } from "node:module";
import { fileURLToPath } from "node:url";
import type { ConunError } from "@conun/sdk";
import { buildProgram, engineOf } from "@conun/sdk/node";
import { isEngine, languageOf, missingIn, programOf } from "@conun/sdk/scripts";
import { expect } from "chai";
import { build } from "esbuild";

const text = (value: string): Uint8Array => new TextEncoder().encode(value);

describe("programs of scripts, wherever JavaScript runs", function () {
  this.timeout(60_000);

  it("are the same, to the byte, as those that Node makes", async () => {
    const typed = "const n: number = 2;\nconsole.log(n);";
    const files = new Map([["a/b.txt", text("x")]]);
    const here = await programOf({ name: "script.ts", bytes: text(typed) }, { engine: engineOf, files });
    const plain = await programOf(
      { name: "script.js", bytes: text("const n = 2;\nconsole.log(n);") },
      { engine: engineOf },
    );
    const inNode = await buildProgram("const n = 2;\nconsole.log(n);", { language: "javascript" });
    expect(Buffer.from(plain.bytes).equals(inNode.bytes)).to.equal(true);
    expect(here.name).to.equal("script.ts");
    const primes = await readFile(new URL("../../examples/primes/primes.wasm", import.meta.url));
    expect((await programOf({ name: "primes.wasm", bytes: primes }, { engine: engineOf })).bytes).to.equal(primes);
  });

  it("need nothing of Node, and load the compiler of types only where there are some", async () => {
    const { metafile, outputFiles } = await build({
      entryPoints: [fileURLToPath(new URL("../src/scripts/index.ts", import.meta.url))],
      ...{ bundle: true, splitting: true, format: "esm", outdir: "out", write: false, metafile: true, minify: true },
      ...{ platform: "browser", conditions: ["conun-source"], logLevel: "silent" },
    });
    const builtins = new Set(builtinModules.flatMap((name) => [name, `node:${name}`]));
    expect(Object.keys(metafile.inputs).filter((path) => builtins.has(path))).to.deep.equal([]);
    const entry = Object.entries(metafile.outputs).find(([, { entryPoint }]) =>
      entryPoint?.endsWith("scripts/index.ts"),
    );
    expect(Object.keys(entry?.[1].inputs ?? {}).filter((path) => path.includes("sucrase"))).to.deep.equal([]);
    expect(outputFiles.length).to.be.above(1);
  });

  it("say what is wrong with a script, by its name and place", async () => {
    const source = { name: "a.ts", bytes: text("const a: = 3;") };
    const error = await programOf(source, { engine: engineOf }).catch((thrown: ConunError) => thrown);
    expect(error).to.include({ code: "SCRIPT_INVALID" });
    expect((error as ConunError).message).to.match(/^a\.ts: .*1:10/);
  });

  it("know languages by names, engines by their digest, and what a failed program was missing by its words", () => {
    const names = ["fit.py", "A.MTS", "x/y.rb", "a.wasm", "js", ".js", "x.constructor"];
    expect(names.map(languageOf)).to.deep.equal(["python", "javascript", "ruby", ...Array(4).fill(undefined)]);
    expect(isEngine("javascript", text("<!doctype html>"))).to.equal(false);
    expect(missingIn("ModuleNotFoundError: No module named 'numpy'")).to.equal("module");
    expect(missingIn("Error: Cannot find module 'lodash'")).to.equal("module");
    expect(missingIn("RangeError: no")).to.equal(undefined);
    const said = [
      ["network", "Error: Cannot find module 'http': there is fs"],
      ["network", "ReferenceError: WebSocket is not defined"],
      ["threads", "Error: Cannot find module 'worker_threads': there is fs"],
      ["threads", "OSError: [Errno 58] wasi does not support processes."],
      ["threads", "ModuleNotFoundError: No module named 'multiprocessing'"],
      ["threads", "AttributeError: module 'os' has no attribute 'WNOHANG'"],
      ["threads", "in 'Thread#initialize': initialize() function is unimplemented on this machine"],
      ["threads", "fork() function is unimplemented on this machine (NotImplementedError)"],
    ] as const;
    for (const [missing, words] of said) expect(missingIn(words), words).to.equal(missing);
  });
});
