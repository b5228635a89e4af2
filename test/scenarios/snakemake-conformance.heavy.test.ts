import { expect } from "chai";
import { at } from "../../scripts/lib/workspace.ts";
import { startPython, succeeded } from "../lib/snakemake.ts";
import { describeSnakemake } from "../lib/snakemake-workspace.ts";

describeSnakemake("the Snakemake plugin", ["pc1"], (newWorkspace) => {
  it("passes Snakemake's tests for plugins", async () => {
    const { laptop, folder } = newWorkspace();
    const args = ["-m", "pytest", "-p", "no:cacheprovider", `--basetemp=${folder}/tmp`];
    const { out } = await succeeded(startPython(laptop, folder, [...args, at("python/tests/network_snakemake.py")]));
    expect(out).to.contain("2 passed");
  });
});
