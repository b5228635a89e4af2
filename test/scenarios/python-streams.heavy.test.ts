import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { describeWithEngines } from "../../network-node/test/lib/network.ts";
import { at } from "../../scripts/lib/workspace.ts";
import { blocksOf } from "../lib/documents.ts";
import { type Computer, type Lab, startLab } from "../lib/lab.ts";
import "../lib/podman.ts";
import { startDesktop, startPython, succeeded } from "../lib/snakemake.ts";

describeWithEngines("Python's task streams in a trusted lab", function () {
  this.timeout(900_000);
  let lab: Lab;
  let laptop: Computer;

  const python = (...args: string[]) => succeeded(startPython(laptop, laptop.folder, args));

  before(async () => {
    lab = await startLab("conun network start lab --closed --trusted");
    await startDesktop(lab, "desktop");
    laptop = await lab.user("student");
  });
  after(() => lab?.[Symbol.asyncDispose]());

  it("serve executors and joblib", async () => {
    const { log } = await python("-m", "unittest", "discover", at("python/tests"), "network_streams.py");
    expect(log).to.match(/^Ran [1-9]/m);
  });

  it("bring back the files that functions write", async () => {
    const { log } = await python("-m", "unittest", "discover", at("python/tests"), "network_written_files.py");
    expect(log).to.contain("Ran 4 tests");
  });

  it("run the Optuna example", async () => {
    const { out, log } = await python(at("examples/optuna/tune.py"), "60");
    // An oven that stays cold is 160 degrees off, and one at full power over 100.
    expect(Number(/best of 60 trials has a mean error of (\S+)/.exec(out)?.[1])).to.be.within(4, 20);
    expect(log).to.contain("conun: 60 results");
  });

  it("run the guide's recipe for Optuna", async () => {
    const { code } = blocksOf("docs/guides/python.md").find(({ info }) => info === "python optuna");
    writeFileSync(join(laptop.folder, "recipe.py"), code);
    const { out } = await python("recipe.py");
    expect(Number(/'x': (\S+)}/.exec(out)?.[1])).to.be.closeTo(2, 2);
  });
});
