import { globSync } from "node:fs";
import { expect } from "chai";
import { at } from "../lib/workspace.ts";
import { FEATURE_JOBS, FEATURES } from "../suites/features.ts";
import { allJobsOf } from "../suites/jobs.ts";
import { testFiles } from "../suites/suites.ts";
import { SMOKE } from "../suites/tiers.ts";

describe("the features that CI tests from end to end", () => {
  it("are the pages of the manual", () => {
    const pages = globSync("{start,concepts,guides,operate,payments}/*.md", { cwd: at("docs") });
    const tested = Object.keys(FEATURES).filter((page) => FEATURES[page].length > 0);
    expect(tested).to.have.members(pages.map((page) => page.replaceAll("\\", "/").replace(/\.md$/, "")));
  });

  it("name tests that exist and start real services", () => {
    const real = allJobsOf(testFiles())
      .filter(({ name, tier }) => tier === "integration" || tier === "e2e" || SMOKE.includes(name))
      .map(({ name }) => name);
    expect([...FEATURE_JOBS].filter((name) => !real.includes(name))).to.deep.equal([]);
  });
});
