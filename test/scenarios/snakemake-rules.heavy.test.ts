import { spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { describeWithEngines } from "../../network-node/test/lib/network.ts";
import { at } from "../../scripts/lib/workspace.ts";
import { type Computer, type Lab, startLab } from "../lib/lab.ts";
import { ON_CONUN, startDesktop, startPython, succeeded } from "../lib/snakemake.ts";

describeWithEngines("Snakemake's rules on workers", function () {
  this.timeout(900_000);
  let lab: Lab;
  let laptop: Computer;
  let folder: string;

  const read = (name) => readFileSync(join(folder, name), "utf8");
  const exists = (name) => existsSync(join(folder, name));

  before(async () => {
    lab = await startLab();
    await startDesktop(lab, "pc1");
    laptop = await lab.user("student");
  });
  beforeEach(() => {
    folder = mkdtempSync(join(laptop.folder, "workflow-"));
  });
  after(() => lab?.[Symbol.asyncDispose]());

  it("passes Snakemake's tests for plugins", async () => {
    const args = ["-m", "pytest", "-p", "no:cacheprovider", `--basetemp=${folder}/tmp`];
    const { out } = await succeeded(startPython(laptop, folder, [...args, at("python/tests/network_snakemake.py")]));
    expect(out).to.contain("2 passed");
  });

  it("gives the local results for each kind of rule", async () => {
    const local = `${folder}-local`;
    for (const copy of [folder, local]) cpSync(at("python/tests/workflow"), copy, { recursive: true });
    await succeeded(startPython(laptop, local, ["-m", "snakemake", "--cores", "2"]));
    await succeeded(startPython(laptop, folder, ON_CONUN));
    const diff = spawnSync("diff", ["-r", join(local, "out"), join(folder, "out")], { encoding: "utf8" });
    expect(diff.status, diff.stdout).to.equal(0);
    expect(read("benchmark.tsv")).to.match(/^s\t.*\n\d.*\n\d.*\n$/);
    expect(statSync(join(folder, "out/script")).mode & 0o222).to.equal(0);
    expect(exists("undeclared")).to.equal(false);
    const again = await succeeded(startPython(laptop, folder, [...ON_CONUN, "out/joined", "out/run"]));
    expect(again.log).to.contain("Nothing to be done");
  });
});
