// The job commands through the scheduler of a real validator, with real workers and containers.
import { randomUUID } from "node:crypto";
import { existsSync, globSync, mkdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { describeWithEngines } from "../../network-node/test/lib/network.ts";
import { type Computer, type Lab, startLab } from "../lib/lab.ts";
import { testImage } from "../lib/podman.ts";
import { until } from "../lib/until.ts";

/** Each input is a number of seconds to sleep and an exit code. */
const SCRIPT =
  'read seconds code; echo arriving >&2; sleep $seconds; echo "slept $seconds"; echo "leaving" >&2; exit $code';

describeWithEngines("the job commands in a lab with a scheduler", function () {
  this.timeout(600_000);
  let lab: Lab;
  let [ada, bob]: Computer[] = [];
  let image: string;

  const textAt = (...names) => readFileSync(join(ada.folder, ...names), "utf8");
  const json = async (computer, line) => JSON.parse((await computer.run(`conun ${line} --output json`)).out);
  const jobOf = (command) => until("the job", () => /job (0x[\da-f]{8})\n/.exec(command.log)?.[1]);
  const says = (command, text) => until(text, () => command.log.includes(text), { context: () => command.log });

  function writeInputs(folder, files) {
    mkdirSync(join(ada.folder, folder), { recursive: true });
    for (const [name, text] of Object.entries(files)) writeFileSync(join(ada.folder, folder, name), `${text}\n`);
  }
  const map = (folder, ...more) => [
    ...["conun", "job", "map", "--image", image, folder, "--out", `${folder}-out`, ...more],
    ...["--", "sh", "-c", SCRIPT],
  ];

  before(async () => {
    lab = await startLab("conun network start lab --closed --trusted");
    const invitation = await lab.invite("desktops --worker --machines 2");
    const { folder: shared } = lab.computer("shared");
    writeFileSync(join(shared, "word"), "mounted\n");
    const desktop = (name, env) => lab.desktop(name, invitation, { env: { CONUN_WORK_CORES: "1", ...env } });
    const mounts = { CONUN_CONTAINERS_MOUNTS: `shared=${shared}` };
    [ada, bob] = await Promise.all([lab.user("ada"), lab.user("bob"), desktop("pc1"), desktop("pc2", mounts)]);
    image = await testImage(lab.computer("image").folder, ["sh", "sleep"]);
  });
  after(() => lab?.[Symbol.asyncDispose]());

  it("writes a map's results, reports a failure as it happens, and then computes only what has changed", async () => {
    writeInputs("a", { "first.txt": "0 3", "second.txt": "0 0", "third.txt": "4 0" });
    const failing = ada.start(map("a"));
    await says(failing, "task 0 failed on pc");
    expect(existsSync(join(ada.folder, "a-out", "third.txt"))).to.equal(false);
    expect(await failing.ended).not.to.equal(0);
    expect(failing.out).to.contain("3 of 3 in a-out, 1 of them failed");
    expect([textAt("a-out", "third.txt"), textAt("a-out", ".stderr", "0.txt")]).to.deep.equal([
      "slept 4\n",
      "arriving\nleaving\n",
    ]);
    expect(textAt("a-out", "index.csv")).to.match(/\nthird.txt,third.txt,0,\d+,0\.0*[1-9]\d*,trust in pool lab\n/);

    writeInputs("a", { "first.txt": "0 0" });
    const mended = JSON.parse((await ada.run(map("a", "--output", "json"))).out);
    expect(mended).to.include({ ok: true, written: 3, reused: 2, final: true });
    expect(textAt("a-out", "first.txt")).to.equal("slept 0\n");
    const { jobs } = await json(ada, "job list");
    expect(jobs.map(({ tasks, failed, state }) => `${tasks} ${failed} ${state}`)).to.deep.equal([
      "1 0 done",
      "3 1 done",
    ]);
    expect((await json(bob, "job list")).jobs).to.deep.equal([]);
  });

  it("gives the results again to their user and the administrator, and to nobody else", async () => {
    const [{ jobId }] = (await json(bob, "job list --all")).jobs;
    for (const reader of [ada, lab.server]) {
      expect(await json(reader, `job get ${jobId.slice(0, 10)} --out again`)).to.include({ ok: true, written: 1 });
    }
    expect(textAt("again", "first.txt")).to.equal("slept 0\n");
    expect(await bob.refused(`conun job get ${jobId} --out stolen`)).to.contain("Only its user and the administrator");
    expect(await ada.refused(`conun job fund ${jobId} 1h`)).to.contain("has finished");
  });

  it("plans, pauses, funds, finds and replays a job with a key", async () => {
    writeInputs("keyed", { 1: "2 0", 2: "2 0", 3: "2 0", 4: "0 0" });
    const keyed = (...more) => map("keyed", "--key", "once", "--budget", "0.001h", "--final", ...more);
    expect((await ada.run(keyed("--dry-run"))).out).to.contain("readable only by the job's user");
    const log = await ada.refused(keyed());
    expect(log).to.contain("RUN_OUT_OF_BUDGET");
    const id = await jobOf({ log });
    expect((await ada.run(`conun job fund ${id} 1h --yes`)).out).to.contain("the tasks go on");
    expect(await jobOf(await ada.run(keyed()))).to.equal(id);
    expect(textAt("keyed-out", "4")).to.equal("slept 0\n");
    expect((await json(ada, `job explain ${id} 3 --replay`)).replay).to.include({ code: 0, matches: true });
    writeInputs("keyed", { 4: "1 0" });
    expect(await ada.refused(keyed())).to.contain("KEY_REUSED");
  });

  it("leaves no plain text of a job's program, files or large values in the lab's storage, and shares results on request", async () => {
    const mark = "confidential";
    writeInputs("own", { "large.txt": mark.repeat(1_000_000), "medium.txt": mark.repeat(10_000) });
    const copy = (out, script, ...more) => [
      ...["conun", "job", "map", "--image", image, "own", "--out", out, ...more],
      ...["--", "sh", "-c", script],
    ];
    const print = `read -r line; echo "$line" # ${mark}`;
    const { log } = await ada.run(copy("as-files", `exec < {}; ${print}`, "--placeholders"));
    expect(log).to.contain("readable only by the job's user").and.to.contain("2 input files");
    await ada.run(copy("as-values", print));
    const id = await jobOf({ log });
    expect(await bob.refused(`conun job get ${id} --out early`)).to.contain("Only its user and the administrator");
    await ada.run(`conun job share ${id}`);
    await bob.run(`conun job get ${id} --out shared`);
    expect(globSync(`${bob.folder}/shared/*`).map((path) => statSync(path).size)).to.include(12_000_001);
    await bob.run(`conun job logs ${id}`);
    for (const out of ["as-files", "as-values"])
      for (const name of ["large.txt", "medium.txt"]) expect(textAt(out, name) === textAt("own", name)).to.equal(true);
    const blocks = globSync(`${lab.server.folder}/**/storage/blocks/*/*.data`);
    expect(blocks.length).to.be.above(24);
    expect(blocks.filter((path) => readFileSync(path).includes(mark))).to.deep.equal([]);
  });

  it("shows a task's log while it runs, to its user and the administrator alone", async () => {
    writeInputs("b", { "early.txt": "9 0", "late.txt": "10 2" });
    const { jobId } = JSON.parse((await ada.run(map("b", "--no-wait", "--output", "json"))).out);
    const following = ada.start(`conun job logs ${jobId} late.txt -f`);
    await until("the first line", () => following.out === "arriving\n", { context: () => following.log });
    expect([await following.ended, following.out]).to.deep.equal([0, "arriving\nleaving\n"]);
    expect(following.log).to.match(/task 1 failed with exit code 2 after 10(\.\d)? s.* on pc\d/);
    expect((await lab.server.run(`conun job logs ${jobId}`)).out).to.contain("[0] leaving\n[1] arriving\n");
    expect(await bob.refused(`conun job logs ${jobId}`)).to.contain("Only its user and the administrator");
  });

  for (const signal of ["SIGINT", "SIGKILL"] as const) {
    it(`lets a job go on after ${signal}, and resumes it with the same command`, async () => {
      writeInputs(signal, { "quick.txt": "0 0", "slow.txt": "4 0" });
      const first = ada.start(map(signal));
      await says(first, "1/2 results in");
      await first.end(signal);
      if (signal === "SIGINT") expect(first.log).to.contain("it keeps running");
      const second = await ada.run(map(signal));
      expect(await jobOf(second)).to.equal(await jobOf(first));
      expect([textAt(`${signal}-out`, "quick.txt"), textAt(`${signal}-out`, "slow.txt")]).to.deep.equal([
        "slept 0\n",
        "slept 4\n",
      ]);
    });
  }

  it("shows a detached job in the queue, and lets its running tasks finish when it is cancelled", async () => {
    writeInputs("c", { 1: "20 0", 2: "20 0", 3: "20 0" });
    const { jobId } = JSON.parse((await ada.run(map("c", "--no-wait", "--name", "sweep", "--output", "json"))).out);
    const id = jobId.slice(0, 10);
    const { out } = await bob.run("conun status");
    expect(out).to.match(new RegExp(`pc1 +busy .* 1 of ${id} \\(ada\\).*\nada +${id} +sweep .* 0/3 +2 +1 +pc1`, "s"));
    expect(await bob.refused(`conun job cancel ${id} --yes`)).to.contain("only its user and the administrator");
    expect(await json(ada, `job cancel ${id} --yes`)).to.include({ running: 2 });
    expect(await ada.refused(`conun job get ${id} --out c-out`)).to.contain("The job was cancelled");
    expect((await ada.run(`conun job describe ${id}`)).out).to.match(/state +cancelled\nprogress +2 done, 1 stopped/);
    writeInputs("c", { 3: "0 0" });
    expect(JSON.parse((await ada.run(map("c", "--output", "json"))).out)).to.include({ ok: true, reused: 2 });
  });

  it("tells a machine's owner of its task, and has `finish` wait for that", async () => {
    const desktop = lab.computer("pc2");
    writeInputs("f", { 1: "15 0" });
    const job = ada.start(map("f", "--mount", "shared"));
    const id = await jobOf(job);
    const shown = await until("the task is shown", async () => {
      const { out } = await desktop.run("conun-worker status");
      return out.includes(`${id} (ada)`) && out;
    });
    expect(shown).to.contain("keep this machine on until it has finished 1 task;");
    await desktop.run("conun-worker finish");
    expect((await json(ada, `job describe ${id}`)).state).to.equal("done");
    await desktop.run("conun-worker resume");
    expect(await job.ended, job.log).to.equal(0);
  });

  it("runs a single task of a user who has just logged in, which the administrator can stop", async () => {
    const eve = await lab.user("eve");
    const run = (input) =>
      eve.start(["conun", "job", "run", "--image", image, "--input", "-", "--", "sh", "-c", SCRIPT], { input });
    const quick = run("0 0\n");
    expect([await quick.ended, quick.out], quick.log).to.deep.equal([0, "slept 0\n"]);
    expect(quick.log).not.to.contain("warning");
    const endless = run("3000 0\n");
    await lab.server.run(`conun job cancel ${await jobOf(endless)} --now --yes`);
    expect(await endless.ended).not.to.equal(0);
    expect(endless.log).to.contain("The job was cancelled");
  });

  it("runs tasks with a mount on the machine that offers it", async () => {
    const words = ["conun", "job", "map", "--image", image, "--mount", "shared", "--lines", "-", "--out", "mounted"];
    const { out } = await ada.run([...words, "--", "sh", "-c", "read word < /mnt/shared/word; echo $word"], {
      input: "1\n2\n3\n",
    });
    expect(out).to.contain("on 1 machine").and.contain("3 of 3");
    expect(textAt("mounted", "2.out")).to.equal("mounted\n");
    const [{ jobId }] = (await json(ada, "job list")).jobs;
    expect(await json(ada, `job describe ${jobId}`)).to.include({ state: "done" });
  });

  it("fetches what a failed task has left in its checkpoint folder", async () => {
    const words = ["conun", "job", "map", "--image", image, "--lines", "-", "--out", "unsaved"];
    const log = await ada.refused([...words, "--", "sh", "-c", "echo half > /checkpoint/state; exit 1"], {
      input: "1\n",
    });
    await ada.run(`conun job checkpoints ${await jobOf({ log })} --out saved`);
    expect(textAt("saved", "0.out", "state")).to.equal("half\n");
  });

  it("keeps a folder's results when the server has deleted its copies", async () => {
    writeInputs("kept", { "one.txt": "0 0" });
    const { jobId } = JSON.parse((await ada.run(map("kept", "--output", "json"))).out);
    await lab.server.run("conun network quota ada --storage-quota 1B");
    const isDeleted = async () => (await ada.start(`conun job get ${jobId} --out ${randomUUID()}`).ended) !== 0;
    await until("the server deletes the outputs", isDeleted);
    await lab.server.run("conun network quota ada --storage-quota 5GB");
    expect(await json(ada, `job get ${jobId} --out kept-out`)).to.include({ ok: true, written: 1 });
    expect(JSON.parse((await ada.run(map("kept", "--output", "json"))).out)).to.include({ posted: false, reused: 1 });
  });

  it("refuses a job that no machine fits, or whose first task the quota does not cover, also without waiting", async () => {
    writeInputs("d", { one: "0 0" });
    expect(await ada.refused(map("d", "--threads", "64", "--no-wait"))).to.contain("POOL_UNFIT");
    await lab.server.run("conun network quota ada --compute 1h");
    expect(await ada.refused(map("d", "--no-wait"))).to.contain("A task may use 4 thread-hours");
    expect((await ada.run("conun status")).out).to.contain("no job is waiting or running");
  });
});
