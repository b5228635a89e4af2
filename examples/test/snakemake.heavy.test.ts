import { spawnSync } from "node:child_process";
import { describeWithEngines } from "../../network-node/test/lib/network.ts";
import { compareWithLocalRun } from "./lib/snakemake.ts";

/** Each alignment is larger than an output that is returned in one piece. */
const MEGABYTES = 20;
const SAMPLES = 2;

describeWithEngines("the Snakemake example", function () {
  this.timeout(1_800_000);

  it("gives the local results in a lab, although a worker is killed during a task", async function () {
    if (spawnSync("which", ["minimap2", "samtools", "Rscript", "podman"]).status !== 0) this.skip();
    await compareWithLocalRun(MEGABYTES, SAMPLES);
  });
});
