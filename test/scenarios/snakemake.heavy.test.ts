import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { testImage } from "../lib/podman.ts";
import { postedBy, succeeded } from "../lib/snakemake.ts";
import { describeSnakemake } from "../lib/snakemake-workspace.ts";

async function failed(started) {
  const snakemake = await started;
  expect(await snakemake.ended, snakemake.log).to.equal(1);
  return snakemake;
}

describeSnakemake("Snakemake's executor", ["pc1", "pc2"], (newWorkspace) => {
  it("returns a failed job's log, and refuses limits that no machine has", async () => {
    const { start, read, exists } = newWorkspace();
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

  it("sends no secret of config by accident, and draws a new seed in each run", async () => {
    const { start, read, folder } = newWorkspace();
    writeFileSync(join(folder, "show.sh"), "declare -p snakemake_config; echo $CONUN_SEED > seed");
    const snakefile = `
      config["database_password"] = "not-a-real-password"
      rule show:
        output: "seed"
        script: "show.sh"`;
    const refused = await failed(start(snakefile, "--conun-exclude-files", "*.env"));
    expect(refused.log).to.contain("one that it does not name looks like a secret");
    expect(postedBy(refused)).to.deep.equal([]);
    const draw = async () => {
      await succeeded(start(snakefile, "--forceall", "--conun-allow-secret", "unnamed-config"));
      return read("seed");
    };
    expect(await draw()).not.to.equal(await draw());
  });

  it("retries with more memory", async () => {
    const { start, read } = newWorkspace();
    const snakefile = `
      rule hungry:
        output: "size"
        resources: mem_mb=lambda wildcards, attempt: 300 * attempt
        shell: "dd if=/dev/zero of=/dev/null bs=400M count=1; echo {resources.mem_mb} > {output}"`;
    const { log } = await succeeded(start(snakefile, "--retries", "1"));
    expect(log).to.match(/memory limit.*resource mem_mb/);
    expect(read("size")).to.equal("600\n");
  });

  it("checks a private job's outputs by default, but not its logs", async () => {
    const { start, read, exists } = newWorkspace();
    const snakefile = `
      envvars: "CONUN_COMMAND"
      rule all:
        input: "differs"
      rule same:
        output: "same"
        log: "log"
        shell: "ls /mnt/share | tee {log}; basename $CONUN_COMMAND > {output}"
      rule differs:
        input: "same"
        output: "differs"
        shell: "ls /mnt/share > {output}"`;
    const { log } = await failed(start(snakefile, "--conun-private"));
    expect(["same", "differs"].filter(exists), log).to.deep.equal(["same"]);
    expect(read("same")).to.equal("conun\n");
    expect(read("log")).to.match(/^pc[12]\n$/);
  });

  it("runs a rule in its container", async () => {
    const { folder, start, read } = newWorkspace();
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
});
