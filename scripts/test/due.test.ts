import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { mustRun, run } from "../lib/run.ts";
import { at } from "../lib/workspace.ts";
import { isInCi } from "../suites/ci.ts";
import { dueJobs, jobsOutsideCi } from "../suites/due.ts";
import { readDurations, writeDurations } from "../suites/durations.ts";
import { readHistory, resolveCommit } from "../suites/history.ts";
import { allJobsOf } from "../suites/jobs.ts";
import { withResult } from "../suites/recorder.ts";
import { testFiles } from "../suites/suites.ts";

const job = (name, files = [name]) => ({ name, files, mode: "mocha", tier: "e2e" });
const namesOf = (jobs) => jobs.map(({ name }) => name);
const PASSED = { passed: 2, skipped: 0, failed: [] };

describe("test:due", function () {
  this.timeout(60_000);
  let cwd: string;
  const commits = {};
  before(async () => {
    cwd = mkdtempSync(join(tmpdir(), "conun-due-"));
    const identity = ["-c", "user.name=test", "-c", "user.email=test@example.org", "-c", "commit.gpgsign=false"];
    const git = (...args) => mustRun("git", [...identity, ...args], { cwd });
    const commit = async (name) => {
      await git("commit", "--allow-empty", "-m", name);
      commits[name] = await resolveCommit("HEAD", cwd);
    };
    await git("init", "-b", "main");
    await commit("old");
    await git("checkout", "-b", "merged");
    await commit("beside");
    await git("checkout", "main");
    await commit("release");
    await git("checkout", "-b", "abandoned");
    await commit("elsewhere");
    await git("checkout", "main");
    await git("merge", "--no-edit", "merged");
    await commit("head");
  });
  after(() => rmSync(cwd, { recursive: true }));

  const passedAt = (...names) => Object.fromEntries(names.map((name) => [name, { seconds: 1, passed: commits[name] }]));
  const due = async (names, durations, since) =>
    namesOf(
      dueJobs(
        names.map((name) => job(name)),
        durations,
        await readHistory(since, cwd),
      ),
    );

  it("takes the least recently passed file first, and none that has passed at this commit", async () => {
    const durations = passedAt("head", "release", "old");
    expect(await due(["head", "release", "old", "never"], durations, "HEAD")).to.deep.equal([
      "never",
      "old",
      "release",
    ]);
  });

  it("counts a pass only at a commit of this branch that contains the given one", async () => {
    const names = Object.keys(commits);
    expect(await due(names, passedAt(...names), commits.release)).to.have.members(["old", "beside", "elsewhere"]);
  });

  it("resumes with the files that failed or did not run", async () => {
    const names = ["passes", "fails", "waits"];
    const facts = { commit: commits.head, speed: 1, jobs: names.map((name) => job(name)) };
    const file = join(cwd, "durations.json");
    writeDurations({}, file);
    for (const [name, failed] of Object.entries({ passes: [], fails: [{ title: "a", message: "no" }] })) {
      const result = { job: job(name), outcome: { ...PASSED, failed }, seconds: 3, cpu: 2 };
      writeDurations(withResult(readDurations(file), result, facts), file);
    }
    expect(await due(names, readDurations(file), "HEAD")).to.deep.equal(["fails", "waits"]);
  });

  it("has every job that CI leaves out, and the full volume of those that CI shortens", () => {
    const all = allJobsOf(testFiles());
    const outside = namesOf(jobsOutsideCi(all));
    const covered = [...namesOf(all.filter(isInCi)), ...outside.map((name) => name.replace(/^full:/, ""))];
    expect([...new Set(covered)]).to.have.members(namesOf(all));
    expect(outside).to.include.members(["full:solidity", "full:test/adversary/adversary.test.ts"]);
    expect(outside).not.to.include("scripts/test/queue.test.ts");
  });

  for (const [args, message] of [
    [["--minutes", "soon"], '--minutes takes a positive number, not "soon"'],
    [["--list", "no-such-commit"], '"no-such-commit" is not a commit'],
  ]) {
    it(`refuses ${args.join(" ")}`, async () => {
      const { code, stderr } = await run(process.execPath, [at("scripts/test-due.ts"), ...args]);
      expect(stderr).to.include(message);
      expect(code).to.equal(2);
    });
  }
});

describe("the record of a test file", () => {
  const whole = job("solidity", ["a.t.sol", "b.t.sol"]);
  const earlier = { solidity: { seconds: 9, cpu: 8, passed: "earlier" } };
  const recorded = (result, speed = 1, durations = earlier) =>
    withResult(
      durations,
      { job: whole, outcome: PASSED, seconds: 100, cpu: 40, ...result },
      { commit: "now", speed, jobs: [whole] },
    );

  it("scales the computing to the reference machine, but not the waiting", () => {
    expect(recorded({}, 1.5)).to.deep.equal({ solidity: { seconds: 120, cpu: 60, passed: "now" } });
  });

  it("keeps its CPU time on a system that reports none", () => {
    expect(recorded({ cpu: undefined })).to.deep.equal({ solidity: { seconds: 100, cpu: 8, passed: "now" } });
  });

  it("does not change unless every test ran and passed", () => {
    expect(recorded({ outcome: { ...PASSED, skipped: 1 } })).to.equal(earlier);
    expect(recorded({ outcome: { ...PASSED, passed: 0 } })).to.equal(earlier);
    expect(recorded({ job: job("solidity", ["a.t.sol"]) })).to.equal(earlier);
  });

  it("is dropped once the file is gone", () => {
    expect(recorded({}, 1, { ...earlier, "gone.test.ts": { seconds: 1 } })).to.have.all.keys("solidity");
  });
});
