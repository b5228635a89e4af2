import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { describeWithEngines } from "../../network-node/test/lib/network.ts";
import { type Computer, type Lab, startLab } from "../lib/lab.ts";
import { testImage } from "../lib/podman.ts";
import type { Program } from "../lib/process.ts";
import { until } from "../lib/until.ts";

describeWithEngines("the logs of a trusted lab's jobs", () => {
  let lab: Lab;
  let laptop: Computer;
  let image: string;
  let workers: Program[];

  const map = (options, script) => [
    ...`conun job map --image ${image} --lines input --yes --output json ${options} -- sh -c`.split(" "),
    script,
  ];

  before(async () => {
    lab = await startLab("conun network start lab --closed --trusted");
    const invitation = await lab.invite("desktops --machines 2");
    [laptop, ...workers] = await Promise.all([
      lab.user("student"),
      ...["pc1", "pc2"].map((name) => lab.desktop(name, invitation)),
    ]);
    image = await testImage(lab.computer("image").folder);
    writeFileSync(join(laptop.folder, "input"), "1\n");
  });
  after(() => lab?.[Symbol.asyncDispose]());

  it("keep both ends of a flood, and count no file cache as memory", async () => {
    const script = `echo first >&2; head -c 50000000 /dev/zero | tr '\\0' x >&2; echo last >&2
      head -c 200000000 /dev/zero > /tmp/cached; head -c 40000000 /dev/zero > /dev/shm/held; sleep 1`;
    const { jobId } = JSON.parse((await laptop.run(map("--name flood", script))).out);
    const logs = await laptop.run(`conun job logs ${jobId} 0`);
    expect(logs.out)
      .to.match(/^first\n[x\nlast]*$/)
      .and.match(/x\n?l\n?a\n?s\n?t\n/);
    expect(logs.out.length).to.be.below(2 ** 20);
    expect(logs.log).to.match(/bytes are left out\ntask 0 succeeded after .* s, peak memory [345]\d MiB, on pc\d/);
  });

  it("are followed through a restart of the server and a worker's death, until the administrator stops the job", async () => {
    const script = "while echo tick $((i = i + 1)) >&2; do sleep 1; done";
    const marks = workers.map(({ log }) => log.length);
    const mapping = laptop.start(map("--private", script));
    const [jobId] = await until("it is posted", () => /(?<=^job )0x[\da-f]{8}/m.exec(mapping.log) ?? undefined);
    const follower = laptop.start(`conun job logs ${jobId} 0 -f`);
    const ticks = () => follower.out.match(/^tick \d+$/gm) ?? [];
    const context = () => follower.log + mapping.log;
    await until("a line shows", () => ticks().length > 0, { context });
    const shown = async (line) => (await laptop.run(`conun ${line}`)).out;
    const explained = await shown(`job explain ${jobId} 0`);
    const [, machine] = /machine +(pc\d)/.exec(explained) ?? expect.fail(explained);
    expect(await shown("status")).to.match(new RegExp(`0/1 +1 +0 +${machine}`));
    expect(await shown(`job describe ${jobId}`)).to.match(new RegExp(`1 running\nmachines +1 on ${machine}`));
    expect(await shown("job list")).to.contain("running");

    await lab.validator.end("SIGKILL");
    const failed = (worker, i) => worker.log.slice(marks[i]).includes("task logs could not be uploaded");
    const holder = await until("an upload fails", () => workers.find(failed));
    const before = ticks().length;
    lab.server.start("conun network start lab --no-index");
    await until("more lines show", () => ticks().length > before + 3, { context });

    await holder.end("SIGKILL");
    await until("the next run's log shows", () => follower.out.includes("[0.2] tick 1"), {
      seconds: 300,
      context,
    });
    await lab.server.run(`conun job cancel ${jobId} --now --yes`);
    expect(await follower.ended, follower.log).to.equal(0);
    expect(ticks()).to.eql(ticks().map((_, i) => `tick ${i + 1}`));
    expect((await laptop.run(`conun job logs ${jobId} 0`)).out.match(/^tick \d+$/gm)).to.eql(ticks());
  });
});
