import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { totalOf } from "../suites/report.ts";
import { type JobResult, runJobs } from "../suites/run-jobs.ts";
import { forbidSkips } from "../suites/skips.ts";

describe("running test files", function () {
  this.timeout(120_000);
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "conun-suite-"));
  });
  afterEach(() => rmSync(folder, { recursive: true, force: true }));

  async function resultsOf(sources: string[], options = {}) {
    const jobs = sources.map((source, index) => {
      const file = join(folder, `${index}.test.mjs`);
      writeFileSync(file, source);
      return { name: `file-${index}`, files: [file], mode: "mocha", tier: "unit" } as const;
    });
    const results: JobResult[] = [];
    const concurrency = { min: 1, max: 1, intervalMs: 1000, hasIdleCpu: () => false };
    await runJobs(jobs, { concurrency, onResult: (result) => results.push(result), ...options });
    return results;
  }
  const outcomeOf = async (source: string, options = {}) => totalOf(await resultsOf([source], options));
  const FAILS = 'it("c", () => { throw new Error("no"); });';

  it("captures the output of each file separately", async () => {
    const results = await resultsOf([
      'it("a", () => console.log("first of it")); it("b", () => {});',
      'it("c", () => {});',
    ]);
    expect(results).to.have.length(2);
    expect(results[0]?.output).to.match(/first of it[\s\S]*2 passing/);
    expect(results[1]?.output).to.contain("1 passing").and.not.contain("first of it");
  });

  it("counts what passed, was skipped and failed", async () => {
    const outcome = await outcomeOf(`it("a", () => {}); it.skip("b", () => {}); ${FAILS}`);
    expect(outcome).to.deep.equal({ passed: 1, skipped: 1, failed: [{ title: "c", message: "no" }] });
  });

  it("reports the nested values that made a comparison fail", async () => {
    const chai = `import { expect } from ${JSON.stringify(import.meta.resolve("chai"))};`;
    const compare = 'expect({ errors: [], failed: ["a transaction that reverted"] }).eql({ errors: [], failed: [] })';
    const { failed } = await outcomeOf(`${chai} it("a", () => void ${compare});`);
    expect(failed[0]?.message).to.include("a transaction that reverted");
  });

  it("reuses a process until a test fails in it, and retries nothing", async () => {
    const tell = 'it("a", () => console.log("pid", process.pid));';
    const results = await resultsOf([tell, tell + FAILS, tell]);
    const pids = results.flatMap(({ output }) => output.match(/pid \d+/g));
    expect(pids).to.have.length(3);
    expect(pids[1]).to.equal(pids[0]).and.not.equal(pids[2]);
  });

  it("gives no ordinary file a process in which Hardhat has changed Chai", async () => {
    const chai = `import { Assertion } from ${JSON.stringify(import.meta.resolve("chai"))};`;
    const { failed, passed } = totalOf(
      await resultsOf([
        `${chai} it("a", () => void Assertion.addMethod("emit", () => {}));`,
        `${chai} it("b", () => void new Assertion("emit" in Assertion.prototype).equal(false));`,
      ]),
    );
    expect({ failed, passed }).to.deep.equal({ failed: [], passed: 2 });
  });

  it("starts no further file after a failure with --bail", async () => {
    expect(await resultsOf([FAILS, FAILS], { bail: true })).to.have.length(1);
  });

  it("starts no file after the deadline, and lets the running one finish", async () => {
    const startUntil = Date.now() + 2000;
    const waits = `it("a", async () => { while (Date.now() <= ${startUntil}) await new Promise((go) => setTimeout(go, 50)); });`;
    expect(await resultsOf([waits, FAILS], { startUntil }).then(totalOf)).to.deep.include({ passed: 1, failed: [] });
  });

  it("counts each file's CPU time, with that of the processes that it starts", async function () {
    if (process.platform !== "linux") this.skip();
    const spin = "while (process.cpuUsage().user + process.cpuUsage().system < 1.2e6);";
    const starts = `import { execFileSync } from "node:child_process";
      it("a", () => void execFileSync(process.execPath, ["-e", "${spin}"]));`;
    const [first, second] = await resultsOf([starts, 'it("b", () => {});']);
    expect(first?.cpu).to.be.at.least(1.2);
    expect(second?.cpu).to.be.below(first?.cpu);
  });

  it("splits a file's CPU time by program", async function () {
    if (process.platform !== "linux") this.skip();
    const starts = `import { execFileSync } from "node:child_process";
      it("a", () => void execFileSync("sh", ["-c", "ulimit -S -t 1; trap 'exit 0' XCPU; while :; do :; done"]));`;
    const [{ cpu, cpuByProgram }] = await resultsOf([starts], { splitsCpu: true });
    expect([...cpuByProgram.keys()]).to.include.members(["test process", "sh"]);
    expect([...cpuByProgram.values()].reduce((sum, seconds) => sum + seconds)).to.be.closeTo(cpu, 0.05);
  });

  for (const [what, source, message] of [
    ["breaks off", 'it("a", () => process.exit(0));', "broke off"],
    ["cannot be loaded", 'import "./missing.mjs";', "missing.mjs"],
    ["uses .only", 'it.only("a", () => {});', "forbidden"],
    ["has an unhandled rejection", 'it("a", (_done) => void Promise.reject(new Error("lost")));', "lost"],
    [
      "crashes after its tests",
      'it("a", () => {}); process.on("disconnect", () => { throw new Error("late"); });',
      "late",
    ],
  ] as const) {
    it(`fails a file that ${what}`, async () => {
      expect((await outcomeOf(source)).failed[0]?.message).to.include(message);
    });
  }

  it("reports no pass of an isolated file that leaks", async () => {
    const results = await resultsOf(['it("a", () => void setInterval(() => {}, 1000));'], {
      graceMs: 100,
      isolated: true,
    });
    expect(results.map(({ outcome }) => outcome.failed.length)).to.deep.equal([1]);
  });

  it("fails a file that leaves a timer running, and names it", async () => {
    const { failed } = await outcomeOf('it("a", () => void setInterval(() => {}, 1000));', { graceMs: 100 });
    expect(failed[0]?.message).to.include("left running").and.include("file-0");
  });

  it("fails a file that leaves a process running", async () => {
    const { failed } = await outcomeOf(
      'import { spawn } from "node:child_process"; it("a", () => spawn("sleep", ["60"], { stdio: "ignore" }).unref());',
      { graceMs: 1000 },
    );
    expect(failed[0]?.message).to.include("left running").and.include("sleep 60");
  });
});

describe("skipped tests in CI", () => {
  const failures = (name: string, passed: number, skipped: number) =>
    forbidSkips(name, { passed, skipped, failed: [] }, { listed: 2 }).failed.map(({ title }) => title);

  it("fail the run unless as many are expected in that file", () => {
    expect([failures("other", 3, 0), failures("listed", 0, 2)]).to.deep.equal([[], []]);
    expect([failures("other", 3, 1), failures("listed", 3, 3)]).to.deep.equal([
      ["unexpected skip"],
      ["unexpected skip"],
    ]);
  });

  it("include a file that defines no test", () => {
    expect(failures("listed", 0, 0)).to.deep.equal(["no tests"]);
  });
});
