import { readFileSync } from "node:fs";
import { expect } from "chai";
import { at } from "../../scripts/lib/workspace.ts";
import { select } from "../../scripts/suites/select.ts";

// With static imports, the runner would take this file for one that starts a chain and a browser.
const { CI_CELLS } = await import("./ci-cells.ts");
const { FRONT_ENDS } = await import("./front-ends.ts");
const { KINDS } = await import("./kinds.ts");
const { GUARANTEES } = await import("./scenarios.ts");

describe("the guarantees in CI", () => {
  let sources: string;

  before(async () => {
    const { jobs } = await select({ names: [], ci: true });
    const files = jobs.flatMap(({ files }) => files).filter((file) => file.startsWith("test/guarantees/"));
    sources = files.map((file) => readFileSync(at(file), "utf8")).join("\n");
  });

  it("include each guarantee for all WebAssembly jobs", () => {
    const simulated = [...sources.matchAll(/^describeSimulated\("(\w+)"\)/gm)].map(([, name]) => name);
    expect(simulated).to.have.members(Object.keys(GUARANTEES));
  });

  it("include containers and each front end, with real processes", () => {
    const names = [...KINDS.filter(({ needsContainers }) => needsContainers), ...FRONT_ENDS].map(({ name }) => name);
    expect(CI_CELLS.map(({ subject }) => subject.name)).to.include.members(names);
    expect(sources).to.match(/^describeGuarantees\(CI_CELLS\)/m);
  });
});
