// `program check --native` with this machine's Node, Python and C compiler.
import { existsSync } from "node:fs";
import { readdir, readFile } from "node:fs/promises";
import { exitCode } from "@conun/sdk";
import { expect } from "chai";
import { writeFiles } from "../../sdk/src/node/packages/folders.ts";
import { until } from "../../test/lib/until.ts";
import { conun, temporaryFolder } from "./lib/cli.ts";

describe("conun program check --native", function () {
  this.timeout(300_000);
  const { path, env } = temporaryFolder();
  async function check(files: Record<string, string>, ...options: string[]) {
    await writeFiles(path(), Object.entries({ ...files, input: "6\n" }));
    return conun(["program", "check", path(Object.keys(files)[0]), "--input", path("input"), ...options], env());
  }
  /** A script that runs this code only outside the sandbox, which has no PATH. */
  const nativeOnly = (code: string) => ({ "a.js": `if (process.env.PATH) { ${code} }` });

  it("gives Python the same input, arguments, modules and files, and leaves the user's folder alone", async () => {
    const main = `import random, sys, helper
print(helper.twice(int(input())), sys.argv[1:], open("k.txt").read(), open("data/k.txt").read(), random.random())
open("bare.txt", "w").write(open("/data/k.txt").read())
open("/out/named.txt", "w").write("x")`;
    const files = { "main.py": main, "helper.py": "def twice(n): return 2 * n", "data/k.txt": "7" };
    const { code, stdout, stderr } = await check(files, "--native", "--files", path("data"), "--arg", "a b");
    expect(code, stderr).to.equal(exitCode.ok);
    expect(stdout).to.match(/native +no difference found; values that vary .* in standard output\n\n12 \['a b'\] 7 7/);
    expect(await readdir(path(), { recursive: true })).to.have.members([...Object.keys(files), "data", "input"]);
  });

  it("reports an overflow in C, with its line and cause", async () => {
    const files = {
      "a.c": '#include <stdio.h>\n#include "side.h"\nint main(void) { printf("area\\n%zu\\n", side() * side()); }',
      "side.h": "#include <stddef.h>\nsize_t side(void);",
      "side.c": '#include "side.h"\nsize_t side(void) { return 70000; }',
    };
    const { code, stderr } = await check(files, "--native");
    expect(code).to.equal(exitCode.unexpected);
    expect(stderr).to.match(
      /standard output, line 2\.\n +native: "4900000000"\n +CONUN: +"605032704"\n.*Integer overflow/,
    );
  });

  it("reports a file that differs, as JSON", async () => {
    const script = { "a.js": 'require("fs").writeFileSync("set.txt", String("PATH" in process.env));' };
    const { code, stdout } = await check(script, "--native", "--output", "json");
    const { ok, native } = JSON.parse(stdout);
    expect([code, ok]).to.deep.equal([exitCode.unexpected, false]);
    expect(native.difference).to.deep.equal({ part: "file set.txt", line: 1, native: "true", conun: "false" });
    expect(native.causes.join()).to.contain("environment variables");
  });

  it("runs nothing outside the sandbox without the flag, and once if the results are equal", async () => {
    const script = nativeOnly(`require("fs").appendFileSync(${JSON.stringify(path("ran"))}, "x");`);
    expect((await check(script)).code).to.equal(exitCode.ok);
    expect((await check(script, "--interpreter", "node")).stderr).to.contain("need --native");
    expect(existsSync(path("ran"))).to.equal(false);
    expect((await check(script, "--native")).stdout).to.match(/native +same result/);
    expect(await readFile(path("ran"), "utf8")).to.equal("x");
  });

  it("shows why the native run failed", async () => {
    const { stderr } = await check(nativeOnly('console.error("no licence"); process.exit(5);'), "--native");
    expect(stderr).to.match(/exit code\.\n +native: 5\n +CONUN: +0\n.*\n +no licence/);
  });

  it("stops a native run at the time limit", async () => {
    const { code, stderr } = await check(
      nativeOnly("setInterval(() => {}, 1000);"),
      "--native",
      "--native-seconds",
      "1",
    );
    expect(code).to.equal(exitCode.unexpected);
    expect(stderr).to.match(/stopped after 1 s.*--native-seconds/s);
  });

  it("ends the processes that a native run leaves behind", async () => {
    const script = `import os
if "PATH" in os.environ:
    import subprocess
    open(${JSON.stringify(path("pid"))}, "w").write(str(subprocess.Popen(["sleep", "1000"]).pid))`;
    expect((await check({ "a.py": script }, "--native")).code).to.equal(exitCode.ok);
    const pid = (await readFile(path("pid"), "utf8")).trim();
    const state = () => readFile(`/proc/${pid}/stat`, "utf8").catch(() => ") Z");
    await until("the child process to end", async () => (await state()).includes(") Z"));
  });

  it("refuses more native output than the limit, printed or in files", async () => {
    for (const write of ["process.stdout.write(", 'require("fs").writeFileSync("big", '])
      expect((await check(nativeOnly(`${write}"x".repeat(2 ** 24 + 1));`), "--native")).stderr).to.contain(
        "more than 16 MiB",
      );
  });

  it("explains a missing interpreter or file, and a program that is already compiled", async () => {
    const missing = await check({ "a.js": "" }, "--native", "--interpreter", path("absent"));
    expect(missing.code).to.equal(exitCode.usage);
    expect(missing.stderr).to.match(/absent, which cannot be started.*--interpreter/s);
    const compiled = await check({ "a.wasm": "" }, "--native");
    expect(compiled.code).to.equal(exitCode.usage);
    expect(compiled.stderr).to.match(/already compiled to WebAssembly.*--expect/s);
    expect((await conun(["program", "check", path("b.py"), "--native"], env())).stderr).to.contain("does not exist");
  });
});
