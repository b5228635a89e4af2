// Fetches a compiler from PyPI and builds its libraries: two minutes the first time.
import { readFile, writeFile } from "node:fs/promises";
import { relative } from "node:path";
import { expect } from "chai";
import { writeFiles } from "../../sdk/src/node/packages/folders.ts";
import { blocksOf } from "../../test/lib/documents.ts";
import { conun, temporaryFolder } from "./lib/cli.ts";

describe("C and C++ from source", function () {
  this.timeout(1_800_000);
  const { path, env } = temporaryFolder();
  const write = (files: Record<string, string>) => writeFiles(path(), Object.entries(files));
  async function run(...argv: string[]) {
    const { code, stdout, stderr } = await conun([...argv, "--output", "json"], env());
    expect(code, stdout + stderr).to.equal(0);
    return JSON.parse(stdout);
  }

  it("a new project in C prints what it should, with nothing to be compiled by hand", async () => {
    const { steps } = await run("program", "new", path("mean"), "--lang", "c");
    const [, check = ""] = /(program check .*mean\.c .*--expect .*)/.exec(steps[0]) ?? [];
    expect(await run(...check.split(" "))).to.include({ ok: true });
  });

  it("folders of headers are named from the working folder, or from that of the sources", async () => {
    const main = "#include <one.h>\n#include <other.h>\nint main() { return ONE - OTHER; }";
    await write({ "deep/er/main.c": main, "vendor/one.h": "#define ONE 1", "deep/er/own/other.h": "#define OTHER 1" });
    const check = (flags: string) =>
      conun(["program", "check", path("deep/er/main.c")], { ...env(), CONUN_CFLAGS: flags });
    expect((await check("-Iown")).stderr).to.match(/'one.h' file not found.*CONUN_CFLAGS/s);
    const { code, stderr } = await check(`-I ${relative(".", path("vendor"))} -Iown`);
    expect(code, stderr).to.equal(0);
  });

  it("a program's own rand replaces the library's, and a long in a header is refused until it is accepted", async () => {
    await write({
      "own.c": '#include "count.h"\nint rand(void) { return 4; }\nint main() { count n = rand(); return n - 4; }',
      "count.h": "typedef long count;",
    });
    const check = ["program", "check", path("own.c"), "--input", path("count.h")];
    const refused = await conun(check, env());
    expect(refused.code).not.to.equal(0);
    expect(refused.stderr).to.match(/count.h:1 uses `long`.*int64_t/s);
    const { code, stderr } = await conun(check, { ...env(), CONUN_CFLAGS: "-DCONUN_ACCEPT_32_BIT_LONG" });
    expect(code, stderr).to.equal(0);
  });

  it("a mistake is told by its line", async () => {
    await write({ "wrong.c": "\nint main() { return nothing; }" });
    expect((await conun(["program", "check", path("wrong.c")], env())).stderr).to.contain("wrong.c:2:");
  });

  it("the manual's snapshot is the same wherever it is made, and its tasks do not prepare", async () => {
    const source = blocksOf("docs/guides/compiled.md").find(({ info }) => info === "c")?.code as string;
    await write({ "here/lookup.c": source, "elsewhere/lookup.c": source });
    const { stderr: withoutMain } = await conun(["program", "check", path("here", "lookup.c")], env());
    expect(withoutMain).to.contain("conun program snapshot");
    const snapshot = (place: string) =>
      run("program", "snapshot", path(place, "lookup.c"), "--out", path(`${place}.wasm`));
    const { preparationSteps } = await snapshot("here");
    await snapshot("elsewhere");
    expect((await readFile(path("here.wasm"))).equals(await readFile(path("elsewhere.wasm")))).to.equal(true);
    await writeFile(path("input"), "9999991 9999993");
    await writeFile(path("expected"), "prime\ncomposite\n");
    const check = ["program", "check", path("here.wasm"), "--input", path("input"), "--expect", path("expected")];
    const { code, stdout, stderr } = await conun(check, env());
    expect(code, stderr).to.equal(0);
    expect(Number(/ok, (\d+) steps/.exec(stdout)?.[1])).to.be.below(Number(preparationSteps) / 100);
  });
});
