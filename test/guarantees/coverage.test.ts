import { expect } from "chai";
import { FEATURE_JOBS } from "../../scripts/suites/features.ts";

// With static imports, the runner would take this file for one that starts a chain and a browser.
const { CI_CELLS } = await import("./ci.ts");
const { FRONT_ENDS } = await import("./front-ends.ts");
const { KINDS } = await import("./kinds.ts");
const { GUARANTEES } = await import("./scenarios.ts");

describe("the guarantees in CI", () => {
  const cells = Object.values(CI_CELLS).flat();

  it("include each guarantee", () => {
    const isRun = (name) => cells.some(({ scenario }) => GUARANTEES[name].includes(scenario));
    expect(Object.keys(GUARANTEES).filter((name) => !isRun(name))).to.deep.equal([]);
  });

  it("include each kind of job and each front end", () => {
    const names = [...KINDS, ...FRONT_ENDS].map(({ name }) => name);
    expect(cells.map(({ subject }) => subject.name)).to.include.members(names);
  });

  it("are in files that CI runs", () => {
    const files = Object.keys(CI_CELLS).map((name) => `test/guarantees/ci-${name}.heavy.test.ts`);
    expect([...FEATURE_JOBS]).to.include.members(files);
  });
});
