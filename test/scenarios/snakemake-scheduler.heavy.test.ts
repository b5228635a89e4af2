// Snakemake through the scheduler of a real validator, with real workers and containers.
import { randomBytes } from "node:crypto";
import { copyFileSync, existsSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { Database, SCHEDULER_FILE } from "../../network-node/src/scheduler/database.ts";
import { describeWithEngines } from "../../network-node/test/lib/network.ts";
import { type Computer, type Lab, startLab } from "../lib/lab.ts";
import type { Program } from "../lib/process.ts";
import { ON_CONUN, postedBy, startPython, succeeded } from "../lib/snakemake.ts";
import { until } from "../lib/until.ts";

const MIXED = `
rule all:
    input: "joined", "threads"
rule small:
    input: "small.in"
    output: "nested/folder/small"
    log: "small.log"
    shell: "cat {input} > {output}; echo noted > {log}"
rule joined:
    input: "nested/folder/small", "large.in"
    output: "joined"
    resources: mem_mb=300
    shell: "cat {input} > {output}"
rule threads:
    output: "threads"
    threads: 2
    shell: "echo $OMP_NUM_THREADS > {output}"
`;

const FAILING = `
rule all:
    input: "broken", "huge", "long", "costly", "sound"
rule broken:
    output: "broken"
    log: "broken.log"
    shell: "echo in the file > {log}; echo on standard error >&2; exit 3"
rule huge:
    output: "huge"
    resources: mem_mb=500_000
    shell: "touch {output}"
rule long:
    output: "long"
    priority: 1
    resources: runtime=600
    shell: "touch {output}"
rule costly:
    output: "costly"
    priority: 1
    resources: runtime=6_000
    shell: "touch {output}"
rule first:
    output: "first"
    shell: "touch {output}"
rule sound:
    input: "first"
    output: "sound"
    shell: "touch {output}"
`;

const sleeping = (seconds: number): string => `
rule second:
    input: "first"
    output: "second"
    shell: "cat {input} > {output}"
rule first:
    output: "first"
    shell: "sleep ${seconds}; echo awake > {output}"
`;

describeWithEngines("Snakemake in a lab with a scheduler", function () {
  this.timeout(900_000);
  let lab: Lab;
  let laptop: Computer;
  let validator: Program;
  let folder: string;
  const read = (name: string): Buffer => readFileSync(join(folder, name));
  const untilSubmitted = (run: Program) => until("a task", () => postedBy(run)[0], { context: () => run.log });

  function snakemake(rules: string, ...flags: string[]): Promise<Program> {
    writeFileSync(join(folder, "Snakefile"), rules);
    return startPython(laptop, folder, [...ON_CONUN, ...flags]);
  }

  /** The server locks its table, so this reads a copy. */
  function rowOf(name: string) {
    const copy = join(mkdtempSync(join(laptop.folder, "table-")), SCHEDULER_FILE);
    const original = join(lab.server.folder, "lab/server/data", SCHEDULER_FILE);
    for (const ending of ["-wal", ""]) copyFileSync(original + ending, copy + ending);
    using table = new Database(copy);
    return table.get("SELECT status, tasks, check_micros FROM jobs WHERE name = ?", name);
  }

  before(async () => {
    lab = await startLab("conun network start lab --closed --trusted");
    ({ validator } = lab);
    const invitation = await lab.invite("desktops --worker --machines 1");
    const env = { CONUN_WORK_CORES: "2", CONUN_CONTAINERS_MAX_TASK_HOURS: "5" };
    [laptop] = await Promise.all([lab.user("student"), lab.desktop("pc1", invitation, { env })]);
    await lab.server.run("conun network quota student --compute 50h");
  });
  beforeEach(() => {
    folder = mkdtempSync(join(laptop.folder, "workflow-"));
  });
  after(() => lab?.[Symbol.asyncDispose]());

  it("runs steps with different resources, and with small and large files, as one job", async () => {
    writeFileSync(join(folder, "small.in"), "small\n");
    writeFileSync(join(folder, "large.in"), randomBytes(3 * 2 ** 20));
    const run = await succeeded(snakemake(MIXED));
    expect(read("joined").equals(Buffer.concat([read("small.in"), read("large.in")]))).to.equal(true);
    expect(`${read("threads")}${read("small.log")}`).to.equal("2\nnoted\n");
    expect(new Set(postedBy(run)).size).to.equal(1);
    expect(rowOf(postedBy(run)[0])).to.include({ status: "finished", tasks: 3 });
  });

  it("fails only the steps that fail or cannot start, and says why", async () => {
    const run = await snakemake(FAILING, "--keep-going");
    expect(await run.ended).to.equal(1);
    expect(run.log, run.log)
      .to.match(/\(broken\) failed: .*on standard error.*exit code 3.*conun job logs 0x\w+ \d/s)
      .and.match(/\(huge\) failed: No worker .* less than .* of memory/)
      .and.match(/\(long\) failed: No machine accepts the task .*pc1.*max_task_hours/)
      .and.match(/\(costly\) failed: A task may use 100 thread-hours/);
    expect(String(read("broken.log"))).to.equal("in the file\n");
    expect(existsSync(join(folder, "sound"))).to.equal(true);
  });

  it("cancels the job when Snakemake is killed", async () => {
    const run = await snakemake(sleeping(600));
    const name = await untilSubmitted(run);
    await until("the server has the task", () => rowOf(name)?.tasks === 1);
    await run.end("SIGKILL");
    await until("the job is cancelled", () => rowOf(name).status === "cancelled");
  });

  it("ends the run when its job is cancelled, in spite of retries", async () => {
    const run = await snakemake(sleeping(600), "--retries", "2", "--keep-going");
    const name = await untilSubmitted(run);
    await until("the server has the task", () => rowOf(name)?.tasks === 1);
    await laptop.run(`conun job cancel ${name} --now --yes`);
    expect(await run.ended).to.equal(1);
    expect(run.log).to.contain("was cancelled");
    expect(postedBy(run)).to.have.length(1);
  });

  it("ends a step that has used its budget", async () => {
    const run = await snakemake(sleeping(600), "--conun-budget=0.0002", "first");
    expect(await run.ended).to.equal(1);
    expect(run.log).to.contain("exceeded its time limit");
    expect(rowOf(postedBy(run)[0])).to.include({ tasks: 1 });
  });

  it("has another machine repeat the steps that are to be checked", async () => {
    const second = await lab.desktop("pc2", await lab.invite("spare --worker --machines 1"));
    const run = await succeeded(snakemake(sleeping(1), "--conun-check=1"));
    expect(run.log, second.log).not.to.contain("was not checked");
    expect(String(read("second"))).to.equal("awake\n");
    const row = rowOf(postedBy(run)[0]);
    expect(row).to.include({ status: "finished", tasks: 2 });
    expect(row.check_micros).to.be.above(1_000_000);
    await second.end();
  });

  it("goes on after a restart of the server", async () => {
    const run = await snakemake(sleeping(3));
    const name = await untilSubmitted(run);
    await validator.end();
    validator = lab.server.start("conun network start lab --no-index");
    await succeeded(run);
    expect(String(read("second"))).to.equal("awake\n");
    expect(rowOf(name)).to.include({ status: "finished", tasks: 2 });
  });
});
