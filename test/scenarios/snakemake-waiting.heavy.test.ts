import { spawnSync } from "node:child_process";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { jobThatLogs, postedBy, succeeded } from "../lib/snakemake.ts";
import { describeSnakemake } from "../lib/snakemake-workspace.ts";
import { until } from "../lib/until.ts";

describeSnakemake("Snakemake's executor, while it waits for results", ["pc1", "pc2"], (newWorkspace) => {
  async function startEndless() {
    const { laptop, start } = newWorkspace();
    const snakemake = await start(`
      rule endless:
        output: "never"
        log: "log"
        shell: "echo started > {log}; sleep 86400"`);
    const jobId = await jobThatLogs(laptop, snakemake, "started");
    const isStopped = async () => {
      const { out } = await laptop.run(`conun job describe ${jobId} --output json`);
      return JSON.parse(out).state === "cancelled";
    };
    return { snakemake, isStopped };
  }

  it("stops running tasks at Ctrl-C", async () => {
    const { snakemake, isStopped } = await startEndless();
    expect(await snakemake.end("SIGINT")).to.equal(1);
    expect(await isStopped(), snakemake.log).to.equal(true);
  });

  it("stops running tasks when Snakemake is killed", async () => {
    const { snakemake, isStopped } = await startEndless();
    await snakemake.end("SIGKILL");
    await until("the job is stopped", isStopped);
  });

  it("fetches an output once a full disk has room again (needs root)", async function () {
    const { folder, start } = newWorkspace();
    if (spawnSync("mount", ["-t", "tmpfs", "-o", "size=40m", "tmpfs", folder]).status !== 0) this.skip();
    using mounted = new DisposableStack();
    mounted.defer(() => void spawnSync("umount", ["--lazy", folder]));
    writeFileSync(join(folder, "ballast"), Buffer.alloc(30e6));
    const snakemake = await start(`
      rule large:
        output: "large"
        shell: "head -c 20000000 /dev/urandom > {output}"`);
    const waiting = { seconds: 600, context: () => snakemake.log };
    await until("the disk is full", () => snakemake.log.includes("The job is kept"), waiting);
    rmSync(join(folder, "ballast"));
    expect(postedBy(await succeeded(snakemake))).to.have.length(1);
    expect(readFileSync(join(folder, "large"))).to.have.length(20e6);
  });

  it("serves all jobs with one process", async () => {
    const { lab, start, read } = newWorkspace();
    const snakemake = await start(`
      rule all:
        input: expand("number{n}", n=range(8))
      rule count:
        output: "number{n}"
        shell: "until grep -q go /mnt/share/*; do sleep 1; done; echo {wildcards.n} > {output}"`);
    const waiting = { seconds: 600, context: () => snakemake.log };
    await until("all jobs are posted", () => postedBy(snakemake).length === 8, waiting);
    expect(spawnSync("pgrep", ["-cP", String(snakemake.pid)], { encoding: "utf8" }).stdout).to.equal("1\n");
    // A running task does not see new files in a mount.
    for (const name of ["pc1", "pc2"]) writeFileSync(join(lab.computer(`${name}-share`).folder, name), "go");
    await succeeded(snakemake);
    for (let n = 0; n < 8; n++) expect(read(`number${n}`)).to.equal(`${n}\n`);
  });
});
