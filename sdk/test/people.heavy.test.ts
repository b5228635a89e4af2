// Fetches Python with numpy, a compiler and sources from PyPI, and builds them: a quarter of an hour the first time.
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { buildProgram, buildSnapshot, conunPaths, recipes } from "@conun/sdk/node";
import { inputRegion } from "@conun/vm";
import { splitOutput } from "@conun/vm/pack";
import { createPool } from "@conun/vm/pool";
import { expect } from "chai";

/** What each prints on CPython 3.11 for x86-64, and the files that it leaves. */
const SCRIPTS = {
  "monte_carlo.py": ["10.3192129512"],
  "backtest.py": ["[0.9723488911, 1.0326938314, 0.8283982661, 1.0348529595]"],
  "fit.py": ["[2.964274 0.702643] 1.959963984540 -21.0"],
  "forest.py": ["[0.9667 0.9667 0.9    0.9333 1.    ]"],
  "plot.py": ["(640, 480)", "blurred.png", "figure-1.png", "squares.png"],
  "excel.py": ["{'Busan': 2.0, 'Seoul': 4.5}", "sales.xlsx"],
};
const here = (path: string) => fileURLToPath(new URL(path, import.meta.url));

async function run(bytes: Uint8Array, stdin = "", args: readonly string[] = []) {
  await using pool = createPool({ size: 1, lowPriority: false, cache: conunPaths().pinnedCode });
  const region = inputRegion({ stdin: Buffer.from(stdin), args: ["program", ...args] });
  const { programId } = await pool.load(bytes);
  const { kind, code, output, log } = await pool.run(programId, region, {
    steps: 10n ** 10n,
    pages: 8192,
    outputBytes: 2 ** 24,
  });
  expect([kind, code], Buffer.from(log).toString()).to.deep.equal(["halted", 0]);
  const { stdout, files } = splitOutput(output);
  return [Buffer.from(stdout).toString().trim(), ...[...files.keys()].sort()];
}

describe("the programs that people have", function () {
  this.timeout(1_800_000);

  for (const [name, expected] of Object.entries(SCRIPTS)) {
    it(`with numpy: ${name} gives what it gives at home`, async () => {
      expect(await run((await buildProgram(here(`fixtures/science/${name}`))).bytes)).to.deep.equal(expected);
    });
  }

  it("from source: C++ with a file beside it and a thread, a mistake by its line, and a snapshot of C", async () => {
    const folder = await mkdtemp(join(tmpdir(), "conun-sources-"));
    const files = {
      "main.cpp": `#include <fstream>\n#include <thread>\n#include "twice.h"
        int main() { std::thread([] { std::ofstream("result") << 1; std::printf("%d", twice(21)); }).join(); }`,
      "twice.h": 'extern "C" int twice(int);',
      "twice.c": "int twice(int n) { return 2 * n; }",
      "wrong.c": "\nint main() { return nothing; }",
      "table.c": `#include <stdio.h>\nstatic volatile int n;\n__attribute__((export_name("prepare"))) void prepare(void) { n = 7; }
        __attribute__((export_name("run"))) int run(void) { printf("%d", n); return fflush(stdout); }`,
    };
    try {
      for (const [name, text] of Object.entries(files)) await writeFile(join(folder, name), text);
      expect(await run((await buildProgram(join(folder, "main.cpp"))).bytes)).to.deep.equal(["42", "result"]);
      expect((await buildProgram(join(folder, "wrong.c")).catch((error) => error)).message).to.contain("wrong.c:2:");
      expect(await run((await buildSnapshot(join(folder, "table.c"))).program)).to.deep.equal(["7"]);
    } finally {
      await rm(folder, { recursive: true });
    }
  });

  for (const { name, file, files, test } of recipes()) {
    it(`by name: ${name} gives its known answer`, async () => {
      const { bytes } = await buildProgram(name, { files: file && here(`../recipes/${name}/test/data`) });
      expect((await run(bytes, files["test/input"], test.arguments))[0]).to.contain(test.expect.trim());
    });
  }
});
