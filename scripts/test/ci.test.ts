import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { run } from "../lib/run.ts";
import { at } from "../lib/workspace.ts";

describe("stages of CI", function () {
  this.timeout(60_000);
  let cwd: string;
  beforeEach(() => {
    cwd = mkdtempSync(join(tmpdir(), "conun-ci-"));
    writeFileSync(
      join(cwd, "package.json"),
      JSON.stringify({ wireit: { all: { dependencies: ["a", { script: "b" }] } } }),
    );
  });
  afterEach(() => rmSync(cwd, { recursive: true }));
  const stage = (name: string, code: string, minutes = "1") =>
    run(process.execPath, [at("scripts/ci/stage.ts"), name, minutes, process.execPath, "-e", code], { cwd });
  async function summary(status: string) {
    const { code, stdout } = await run(process.execPath, [at("scripts/ci/summary.ts"), status, "600", "all"], { cwd });
    return [code, stdout.trimEnd().split("\n").at(-1)];
  }

  it("print their time, and the requested ones are summed up in the last line", async () => {
    const { stdout } = await stage("a", 'console.log("3 passed, 0 failed, 1 skipped")');
    expect(stdout).to.match(/^ok +a +\d+ s/m);
    for (const name of ["b", "other"]) await stage(name, 'console.log("4 passed, 0 failed, 0 skipped")');
    expect(await summary("0")).to.deep.equal([0, "7 passed, 0 failed, 1 skipped"]);
    expect(await summary("1")).to.deep.equal([1, "7 passed, 1 failed, 1 skipped"]);
  });

  it("fail by their exit code, and by their count of failures", async () => {
    expect((await stage("a", "process.exit(3)")).code).to.equal(1);
    expect((await stage("b", 'console.log("1 passed, 2 failed, 0 skipped")')).code).to.equal(1);
    expect(await summary("1")).to.deep.equal([1, "1 passed, 3 failed, 0 skipped"]);
  });

  it("fail at their deadline, even if the command then exits with 0", async () => {
    const endless = 'process.on("SIGTERM", () => process.exit(0)); setInterval(() => {}, 1000)';
    const { code, stdout } = await stage("a", endless, "0.01");
    expect(code).to.equal(1);
    expect(stdout).to.contain("exceeded its deadline");
  });
});
