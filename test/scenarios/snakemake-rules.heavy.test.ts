import { spawnSync } from "node:child_process";
import { cpSync, statSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { at } from "../../scripts/lib/workspace.ts";
import { ON_CONUN, startPython, succeeded } from "../lib/snakemake.ts";
import { describeSnakemake } from "../lib/snakemake-workspace.ts";

describeSnakemake("Snakemake's rules on workers", ["pc1"], (newWorkspace) => {
  it("gives the local results for each kind of rule", async () => {
    const { laptop, folder, read, exists } = newWorkspace();
    const local = `${folder}-local`;
    for (const copy of [folder, local]) cpSync(at("python/tests/workflow"), copy, { recursive: true });
    await succeeded(startPython(laptop, local, ["-m", "snakemake", "--cores", "2"]));
    await succeeded(startPython(laptop, folder, ON_CONUN));
    const diff = spawnSync("diff", ["-r", join(local, "out"), join(folder, "out")], { encoding: "utf8" });
    expect(diff.status, diff.stdout).to.equal(0);
    expect(read("benchmark.tsv")).to.match(/^s\t.*\n\d.*\n\d.*\n$/);
    expect(statSync(join(folder, "out/script")).mode & 0o222).to.equal(0);
    expect(exists("undeclared")).to.equal(true);
    const again = await succeeded(startPython(laptop, folder, [...ON_CONUN, "out/joined", "out/run"]));
    expect(again.log).to.contain("Nothing to be done");
  });
});
