// Large files in a lab whose disks fill up. It mounts small file systems, so it needs root.
import { randomBytes } from "node:crypto";
import { globSync, readdirSync, readFileSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { describeWithEngines } from "../../network-node/test/lib/network.ts";
import { Disk } from "../chaos/fleet/disk.ts";
import { type Computer, type Lab, startLab } from "../lib/lab.ts";
import { testImage } from "../lib/podman.ts";
import { until } from "../lib/until.ts";

const MIB = 2 ** 20;
const ROOMY_MIB = 4096;

describeWithEngines("large files in a lab", () => {
  const disks: Record<string, Disk> = {};
  let lab: Lab;
  let laptop: Computer;
  let image: string;
  let forMachines: string;

  /** A command for one task, which has new random bytes in /in/data. */
  function jobOf(name, script, flags = []) {
    const content = randomBytes(24 * MIB);
    writeFileSync(join(laptop.folder, name), content);
    writeFileSync(join(laptop.folder, `${name}.jsonl`), JSON.stringify({ args: [], files: { data: name } }));
    const options = ["--image", image, "--out", `results/${name}`, "--yes", ...flags];
    const line = ["conun", "job", "map", `${name}.jsonl`, ...options, "--", "sh", "-c", script];
    const result = (...names) => readFileSync(join(laptop.folder, "results", name, "0.out", ...names));
    return { content, line, result };
  }
  const says = (program, pattern) =>
    until(`it says ${pattern}`, () => pattern.test(program.log), { seconds: 400, context: () => program.log });

  before(async function () {
    lab = await startLab();
    laptop = await lab.user("student");
    const [blocks] = globSync(join(lab.server.folder, "**", "storage", "blocks"));
    const folders = { storage: blocks, worker: lab.computer("one").folder, results: join(laptop.folder, "results") };
    for (const [name, folder] of Object.entries(folders)) disks[name] = Disk.mount(folder, ROOMY_MIB) ?? this.skip();
    image = await testImage(lab.computer("image").folder);
    forMachines = await lab.invite("desktops --machines 2");
    await lab.desktop("one", forMachines);
  });
  afterEach(() => {
    for (const disk of Object.values(disks)) disk.leave(ROOMY_MIB);
  });
  after(async () => {
    for (const disk of Object.values(disks)) disk.unmount();
    await lab?.[Symbol.asyncDispose]();
  });

  it("refuses an input that no worker has room for, without reading it", async () => {
    const { line } = jobOf("huge", "true");
    truncateSync(join(laptop.folder, "huge"), 2 ** 40);
    expect(await laptop.refused(line)).to.contain("no room for a task's 1024 GiB of input files");
  });

  it("resumes the same job after the requester's disk was full", async () => {
    const { content, line, result } = jobOf("requester", "cat /in/data");
    disks.results.leave(12);
    expect(await laptop.refused(line)).to.contain("DISK_FULL");
    disks.results.leave(16);
    expect((await laptop.run(line)).log).to.contain("resuming its job");
    expect(result().equals(content)).to.equal(true);
    expect(readdirSync(join(laptop.folder, "results/requester")).join()).not.to.contain("download");
  });

  it("says that a worker's disk has filled up during a task, and goes on once it has room", async () => {
    const { content, line, result } = jobOf("worker", "echo > /tmp/begun; sleep 8; cat /in/data");
    const command = laptop.start(line);
    const begun = join(lab.computer("one").folder, "data/**/containers/work/*/tmp/begun");
    await until("the task runs", () => globSync(begun).length > 0, { context: () => command.log });
    disks.worker.leave(8);
    await says(command, /one: .*disk.*full/);
    disks.worker.leave(ROOMY_MIB);
    expect(await command.ended, command.log).to.equal(0);
    expect(result().equals(content)).to.equal(true);
  });

  it("refuses an upload to a full storage, and keeps a finished output until it has room", async () => {
    const { content, line, result } = jobOf("storage", "echo; cat /in/data");
    disks.storage.leave(12);
    expect(await laptop.refused(line)).to.contain("STORAGE_FULL");
    disks.storage.leave(42);
    const command = laptop.start(line);
    await says(command, /storage or a quota is full, so finished outputs wait/);
    disks.storage.leave(ROOMY_MIB);
    expect(await command.ended, command.log).to.equal(0);
    expect(result().subarray(1).equals(content)).to.equal(true);
  });

  it("encrypts a private job's files, checks them on another machine, and keeps them for a retry", async () => {
    await lab.desktop("two", forMachines);
    const { content, line, result } = jobOf("private", "exit 3", ["--private"]);
    const [jobId] = /(?<=job )0x\w{8}/.exec(await laptop.refused(line));
    const script = "mkdir /out/a; cat /in/data > /out/a/copy; echo done";
    const { out } = await laptop.run([
      "conun",
      "job",
      "retry",
      jobId,
      "--failed",
      "--image",
      image,
      "--yes",
      "--",
      "sh",
      "-c",
      script,
    ]);
    expect(out).to.match(/checked +passed/);
    expect(result("a", "copy").equals(content)).to.equal(true);
    expect(`${result("stdout")}`).to.equal("done\n");
    const blocks = globSync(join(lab.server.folder, "**", "storage", "blocks", "*", "*.data"));
    expect(blocks.length).to.be.above(48);
    expect(blocks.filter((path) => readFileSync(path).includes(content.subarray(0, 32)))).to.eql([]);
  });

  it("computes again what was freed before it was checked and downloaded", async () => {
    const { content, line, result } = jobOf("freed", "cat /in/data | cat");
    disks.results.leave(12);
    expect(await laptop.refused(line))
      .to.contain("DISK_FULL")
      .and.contain("bash -o pipefail");
    disks.results.leave(ROOMY_MIB);
    await until(
      "all jobs have ended",
      async () => !/These stay/.test((await laptop.run("conun job storage --free --yes")).out),
    );
    const refusal = await laptop.refused(line);
    expect(refusal, refusal)
      .to.contain("no longer keeps 1 of the job's results")
      .and.contain("Repeat the job's command");
    await laptop.run(line);
    expect(result().equals(content)).to.equal(true);
  });
});
