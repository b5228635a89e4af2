import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { expect } from "chai";
import { describeWithEngines } from "../../network-node/test/lib/network.ts";
import { startLab } from "../lib/lab.ts";
import { testImage } from "../lib/podman.ts";
import { until } from "../lib/until.ts";

describeWithEngines("a lab that several users share", () => {
  const scene = {};

  before(async () => {
    const lab = await startLab();
    scene.lab = lab;
    scene.image = await testImage(join(lab.server.folder, "image"), ["sh", "date", "sleep"]);
    const invitation = await lab.invite("desktops --worker --machines 1");
    scene.worker = await lab.desktop("desk", invitation, { env: { CONUN_WORK_CORES: "2" } });
    scene.ann = await lab.user("ann");
    scene.bob = await lab.user("bob");
  });
  after(() => scene.lab?.[Symbol.asyncDispose]());

  const json = async (computer, line) => JSON.parse((await computer.run(`${line} --output json`)).out);
  function map(user, tasks, script, options = "") {
    const line = `conun job map --image ${scene.image} --lines - --yes ${options}`.trim().split(" ");
    return user.start([...line, "--", "sh", "-c", script], { input: [...Array(tasks).keys()].join("\n") });
  }
  async function post(user, tasks, script, options = "") {
    const posting = map(user, tasks, script, `--no-wait --output json ${options}`);
    expect(await posting.ended, posting.log).to.equal(0);
    return JSON.parse(posting.out).jobId;
  }
  const whenStatus = (what, pick) =>
    until(what, async () => pick(await json(scene.lab.server, "conun status")), { context: () => scene.worker.log });
  const runningJob = () =>
    whenStatus("a task runs", ({ queue }) => queue[0]?.jobs.find(({ tasks }) => tasks.running > 0)?.jobId);

  it("starts nothing on a drained machine, and afterwards shares it by user, with a wide task too", async () => {
    const { lab, ann, bob } = scene;
    expect(await lab.server.refused("conun network drain nowhere")).to.contain('no machine "nowhere"');
    await lab.server.run("conun network drain desk");
    const script = (name) => `date +time=%s%3N >&2; sleep 2; echo ${name}`;
    const jobs = [];
    for (const name of ["a", "b", "c"]) jobs.push(await post(ann, 10, script(name)));
    jobs.push(await post(bob, 8, script("narrow")), await post(bob, 1, script("wide"), "--threads 2"));
    const undoneAt = Date.now();
    await lab.server.run("conun network drain desk --undo");

    const starts = [];
    for (const job of jobs) {
      const { out } = await lab.server.run(`conun job logs ${job} -f`);
      starts.push([...out.matchAll(/time=(\d+)/g)].map(([, ms]) => Number(ms)));
    }
    expect(starts.map(({ length }) => length)).to.deep.equal([10, 10, 10, 8, 1]);
    expect(Math.min(...starts.flat())).to.be.above(undoneAt);
    // Bob needs as much as 10 of Ann's tasks. With shares by job, 24 of them would start before his last one.
    const last = Math.max(...starts.slice(3).flat());
    expect(
      starts
        .slice(0, 3)
        .flat()
        .filter((ms) => ms < last).length,
    ).to.be.within(5, 15);
  });

  for (const [what, tasks, options] of [
    ["a private job", 3, "--private"],
    ["a job with waiting tasks", 40, ""],
  ]) {
    it(`lets only the administrator stop ${what}, and tells its user`, async () => {
      const { lab, ann, bob } = scene;
      const waiting = map(ann, tasks, "sleep 3000", options);
      const job = await runningJob();
      expect(await bob.refused(`conun job cancel ${job} --yes`)).to.contain("only its user and the administrator");
      expect(await json(lab.server, `conun job cancel ${job} --now --yes`)).to.include({ user: "ann", running: 0 });
      expect(await waiting.ended).not.to.equal(0);
      expect(waiting.log).to.contain("cancelled by the network's administrator");
      expect((await json(ann, "conun status")).queue).to.deep.equal([]);
    });
  }

  it("frees the threads of a revoked user for the next one", async () => {
    const { lab, ann, bob } = scene;
    await post(ann, 4, "sleep 3001");
    await runningJob();
    await lab.server.run("conun network revoke ann");
    const next = map(bob, 1, "echo done", "--threads 2");
    expect(await next.ended, next.log).to.equal(0);
  });

  it("finishes a job whose server goes down just after it was posted", async () => {
    const { lab, bob } = scene;
    const waiting = map(bob, 1, "echo restarted");
    await until("the job is posted", () => /^job 0x/m.test(waiting.log));
    await lab.validator.end("SIGKILL");
    await sleep(10_000);
    lab.server.start("conun network start lab --closed --no-index");
    expect(await waiting.ended, waiting.log).to.equal(0);
  });

  it("ends a stopped job's command, and takes it off the queue, although its machine has lost power", async () => {
    const { lab, bob, worker } = scene;
    const waiting = map(bob, 1, "sleep 60");
    const job = await runningJob();
    await worker.end("SIGKILL");
    expect(await json(lab.server, `conun job cancel ${job} --now --yes`)).to.include({ running: 0 });
    expect(await waiting.ended).not.to.equal(0);
    expect(waiting.log).to.contain("cancelled by the network's administrator");
    await whenStatus("an empty queue", ({ queue }) => queue.length === 0);
  });
});
