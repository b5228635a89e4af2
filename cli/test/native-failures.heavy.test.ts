import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { exitCode } from "@conun/sdk";
import { expect } from "chai";
import { until } from "../../test/lib/until.ts";
import { conun } from "./lib/cli.ts";
import { programChecker } from "./lib/native.ts";

describe("differences, limits and errors of conun program check --native", function () {
  this.timeout(300_000);
  const { path, env, check } = programChecker();
  /** A script that runs this code only outside the sandbox, which has no PATH. */
  const nativeOnly = (code: string) => ({ "a.js": `if (process.env.PATH) { ${code} }` });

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
