import { expect } from "chai";
import {
  CI_BUDGET,
  cpuSecondsOutsideCi,
  estimateMinutes,
  OUTSIDE_CI_CPU_SECONDS,
  TEST_BUDGET,
} from "../suites/budget.ts";
import { DEFERRED } from "../suites/deferred.ts";
import { readDurations } from "../suites/durations.ts";
import { FEATURE_JOBS } from "../suites/features.ts";
import { allJobsOf } from "../suites/jobs.ts";
import { select } from "../suites/select.ts";
import { testFiles } from "../suites/suites.ts";

describe("the time budget", () => {
  const durations = readDurations();
  const selected = async (options) => (await select({ names: [], ...options })).jobs;

  it("has a record of every file in CI", async () => {
    const missing = (await selected({ ci: true })).filter(({ name }) => durations[name]?.cpu === undefined);
    const advice = "on Linux, run `pnpm test --record-durations FILE ...` and commit test/durations.json";
    expect(missing.map(({ name }) => name).join(" "), advice).to.equal("");
  });

  for (const [command, options, budget] of [
    ["pnpm test", {}, TEST_BUDGET],
    [".ci/run", { ci: true }, CI_BUDGET],
  ]) {
    it(`of ${command} holds`, async () => {
      const advice = "make the slowest files in test/durations.json faster; see docs/contributing/testing.md";
      expect(estimateMinutes(await selected(options), durations, budget), advice).to.be.at.most(budget.minutes);
    });
  }

  it("of the tests outside CI holds", () => {
    expect(cpuSecondsOutsideCi(allJobsOf(testFiles()), durations)).to.be.at.most(OUTSIDE_CI_CPU_SECONDS);
  });

  it("gives a file five CPU minutes, unless it is one build", () => {
    const oneBuild =
      /\/(pytorch|python-programs-torch|recipe-highs|recipe-llama|git-install-npm|git-install-pip)\.heavy/;
    const long = Object.keys(durations).filter((name) => durations[name].cpu > 300 && !oneBuild.test(name));
    expect(long, "split these files").to.deep.equal([]);
  });

  it("counts a file's CPU time, or its place in the queue if it mostly waits", () => {
    const recorded = { computes: { seconds: 300, cpu: 216 }, waits: { seconds: 480, cpu: 1 } };
    const estimate = (...names) =>
      estimateMinutes(
        names.map((name) => ({ name })),
        recorded,
        { minutes: 9, overhead: 0.5 },
      );
    expect([estimate("computes"), estimate("waits"), estimate("computes", "waits")]).to.deep.equal([2.5, 1.5, 3.5]);
  });

  it("defers only integration files that exist, and no feature's test", () => {
    const integration = allJobsOf(testFiles()).filter(({ tier }) => tier === "integration");
    const deferrable = integration.map(({ name }) => name).filter((name) => !FEATURE_JOBS.has(name));
    expect(DEFERRED.filter((name) => !deferrable.includes(name))).to.deep.equal([]);
  });
});
