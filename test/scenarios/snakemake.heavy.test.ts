import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { describeWithEngines } from "../../network-node/test/lib/network.ts";
import { type Computer, type Lab, startLab } from "../lib/lab.ts";
import { testImage } from "../lib/podman.ts";
import { jobThatLogs, ON_CONUN, postedBy, startDesktop, startPython, succeeded } from "../lib/snakemake.ts";
import { until } from "../lib/until.ts";

describeWithEngines("Snakemake's executor", function () {
  this.timeout(900_000);
  let lab: Lab;
  let laptop: Computer;
  let folder: string;

  const read = (name) => readFileSync(join(folder, name), "utf8");
  const exists = (name) => existsSync(join(folder, name));
  function start(snakefile, ...args) {
    writeFileSync(join(folder, "Snakefile"), snakefile.replace(/^ {6}/gm, ""));
    return startPython(laptop, folder, [...ON_CONUN, ...args]);
  }
  async function failed(started) {
    const snakemake = await started;
    expect(await snakemake.ended, snakemake.log).to.equal(1);
    return snakemake;
  }

  before(async () => {
    lab = await startLab();
    await startDesktop(lab, "pc1");
    await startDesktop(lab, "pc2");
    laptop = await lab.user("student");
  });
  beforeEach(() => {
    folder = mkdtempSync(join(laptop.folder, "workflow-"));
  });
  after(() => lab?.[Symbol.asyncDispose]());

  it("returns a failed job's log, and refuses limits that no machine has", async () => {
    const snakefile = `
      rule all:
        input: "broken", "empty", "trained"
      rule broken:
        output: "broken"
        log: "logs/broken"
        shell: "touch {output}; echo why > {log}; exit 7"
      rule empty:
        output: ensure("empty", non_empty=True)
        shell: "touch {output}"
      rule train:
        output: "trained"
        resources: gpu=1
        shell: "touch {output}"`;
    const snakemake = await failed(start(snakefile, "--keep-going"));
    expect(read("logs/broken")).to.equal("why\n");
    expect(["broken", "empty", "trained"].filter(exists)).to.deep.equal([]);
    expect(snakemake.log).to.match(/\(train\) failed: .*GPU/);
    expect(postedBy(snakemake)).to.have.length(2);
  });

  it("retries with more memory", async () => {
    const snakefile = `
      rule hungry:
        output: "size"
        resources: mem_mb=lambda wildcards, attempt: 300 * attempt
        shell: "dd if=/dev/zero of=/dev/null bs=400M count=1; echo {resources.mem_mb} > {output}"`;
    const { log } = await succeeded(start(snakefile, "--retries", "1"));
    expect(log).to.match(/memory limit.*resource mem_mb/);
    expect(read("size")).to.equal("600\n");
  });

  it("checks a private job's outputs, but not its logs", async () => {
    const snakefile = `
      envvars: "CONUN_COMMAND"
      rule all:
        input: "same", "differs"
      rule same:
        output: "same"
        log: "log"
        shell: "ls /mnt/share | tee {log}; basename $CONUN_COMMAND > {output}"
      rule differs:
        output: "differs"
        shell: "ls /mnt/share > {output}"`;
    const { log } = await failed(start(snakefile, "--conun-check", "1", "--conun-private", "--keep-going"));
    expect(["same", "differs"].filter(exists), log).to.deep.equal(["same"]);
    expect(read("same")).to.equal("conun\n");
    expect(read("log")).to.match(/^pc[12]\n$/);
  });

  it("runs a rule in its container", async () => {
    const image = await testImage(join(folder, "image"), ["bash", "chmod", "cp", "dirname", "mkdir", "mv", "rm"]);
    writeFileSync(join(folder, "extra"), "sent");
    const snakefile = `
      rule inside:
        output: "found"
        container: "${image}"
        shell: "command -v sed || cp extra {output}"`;
    await succeeded(start(snakefile, "--conun-files", "extra"));
    expect(read("found")).to.equal("sent");
  });

  it("stops running tasks at Ctrl-C", async () => {
    const snakemake = await start(`
      rule endless:
        output: "never"
        log: "log"
        shell: "echo started > {log}; sleep 86400"`);
    const jobId = await jobThatLogs(laptop, snakemake, "started");
    expect(await snakemake.end("SIGINT")).to.equal(1);
    const { out } = await laptop.run(`conun job cancel ${jobId} --dry-run --output json`);
    expect(JSON.parse(out), snakemake.log).to.include({ closed: true, reserved: "0" });
  });

  it("fetches an output once a full disk has room again (needs root)", async function () {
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

  it("waits in turns for more jobs than it has processes", async () => {
    const snakemake = await start(`
      rule all:
        input: expand("number{n}", n=range(8))
      rule count:
        output: "number{n}"
        shell: "until [ -e /mnt/share/go ]; do sleep 1; done; echo {wildcards.n} > {output}"`);
    const awaited = new Set();
    const hasAwaitedAll = () => {
      const { stdout } = spawnSync("pgrep", ["-afP", String(snakemake.pid), "job get"], { encoding: "utf8" });
      const ids = stdout.match(/0x\w{64}/g) ?? [];
      expect(ids).to.have.length.at.most(6);
      for (const id of ids) awaited.add(id);
      return awaited.size === 8;
    };
    await until("each job has had a turn", hasAwaitedAll, { seconds: 600, context: () => snakemake.log });
    for (const name of ["pc1", "pc2"]) writeFileSync(join(lab.computer(`${name}-share`).folder, "go"), "");
    await succeeded(snakemake);
    for (let n = 0; n < 8; n++) expect(read(`number${n}`)).to.equal(`${n}\n`);
  });
});
