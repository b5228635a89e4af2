// Retries, explanations and storage of scheduled jobs, with a real validator, a real worker and containers.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { describeWithEngines } from "../../network-node/test/lib/network.ts";
import { type Computer, type Lab, startLab } from "../lib/lab.ts";
import { testImage } from "../lib/podman.ts";
import { until } from "../lib/until.ts";

/** Each input is a number of seconds to sleep and an exit code. */
const SCRIPT = 'read seconds code; echo "seed $CONUN_SEED" >&2; sleep $seconds; echo "slept $seconds"; exit $code';

describeWithEngines("retrying, explaining and freeing scheduled jobs", function () {
  this.timeout(600_000);
  let lab: Lab;
  let [ada, laptop, bob]: Computer[] = [];
  let image: string;

  const textAt = ({ folder }, ...names) => readFileSync(join(folder, ...names), "utf8");
  const json = async (computer, line) => JSON.parse((await computer.run(`conun ${line} --output json`)).out);
  const explain = async (id, task) => (await ada.run(`conun job explain ${id} ${task}`)).out;

  /** @returns The id of a job that runs without its command. */
  async function post(folder, files, options = "", command = [SCRIPT]) {
    mkdirSync(join(ada.folder, folder));
    for (const [name, text] of Object.entries(files)) writeFileSync(join(ada.folder, folder, name), `${text}\n`);
    const words = `conun job map --image ${image} ${folder} --no-wait --output json ${options}`.trim().split(" ");
    return JSON.parse((await ada.run([...words, "--", "sh", "-c", ...command])).out).jobId;
  }

  before(async () => {
    lab = await startLab("conun network start lab --closed --trusted");
    const desktop = lab.desktop("pc1", await lab.invite("desktops --worker --machines 1"), {
      env: { CONUN_WORK_CORES: "1" },
    });
    const input = await lab.invite("ada");
    [ada, laptop] = [lab.computer("ada"), lab.computer("laptop")];
    for (const computer of [ada, laptop]) await computer.run("conun login", { input });
    [bob] = await Promise.all([lab.user("bob"), desktop]);
    image = await testImage(lab.computer("image").folder, ["sh", "sleep"]);
  });
  after(() => lab?.[Symbol.asyncDispose]());

  it("retries with a higher limit and with a fixed command, on two laptops", async () => {
    const id = await post("a", { "bad.txt": "0 3", "good.txt": "0 0", "slow.txt": "5 0" }, "--seconds 2");
    expect(await ada.refused(`conun job get ${id} --out a-out`)).to.contain(`job retry ${id.slice(0, 10)} --failed`);
    const [seed] = textAt(ada, "a-out", ".stderr", "2.txt").split("\n");
    expect(await explain(id, 0)).to.match(/stage +done\nmachine +pc1\nresult +exit code 3\n.*seed \w+/s);
    expect(await explain(id, 2)).to.match(/result .*time/i);
    expect(await ada.refused(`conun job retry ${id}`)).to.contain("--failed posts the 2 tasks that failed");
    expect(await json(ada, `job retry ${id} --failed --dry-run`)).to.include({ dryRun: true, tasks: 2 });
    expect(await bob.refused(`conun job retry ${id} --failed`)).to.contain("only its user and the administrator");

    const longer = ada.start(`conun job retry ${id} --failed --seconds 30`);
    expect(await longer.ended).to.equal(1);
    expect(longer.log).to.contain("posting 2 of 3 tasks again");
    expect(longer.out).to.match(/3 of 3 in .*a-out, 1 of them failed/);
    expect(textAt(ada, "a-out", "slow.txt")).to.equal("slept 5\n");
    expect((await ada.run(`conun job logs ${id} 2`)).out).to.contain(`\n[2.2 retry] ${seed}\n`);

    const fixed = ["--failed", "--image", image, "--", "sh", "-c", "echo fixed"];
    await ada.run(["conun", "job", "retry", id, ...fixed]);
    for (const out of ["a-out", "later"]) {
      expect(await json(ada, `job get ${id} --out ${out}`)).to.include({ ok: true, written: 3 });
      const results = ["bad.txt", "good.txt", "slow.txt"].map((name) => textAt(ada, out, name));
      expect(results).to.deep.equal(["fixed\n", "slept 0\n", "slept 5\n"]);
    }

    await laptop.run(["conun", "job", "retry", id, "--out", "here", ...fixed]);
    const results = ["0.out", "1.out", "2.out"].map((name) => textAt(laptop, "here", name));
    expect(results).to.deep.equal(["fixed\n", "slept 0\n", "fixed\n"]);
  });

  it("explains why a task waits, and runs the rest of a cancelled job", async () => {
    const id = await post("b", { first: "0 0", second: "3000 0", third: "0 0" });
    await until("the second task runs", async () => /stage +running\nmachine +pc1/.test(await explain(id, 1)));
    expect(await explain(id, 2)).to.match(/stage +waiting\nlimits +1 thread.*\nwhy +.*pc1/);
    expect(await ada.refused(`conun job storage ${id} --free --yes`)).to.contain("A running job needs");
    await ada.run(`conun job cancel ${id} --now --yes`);
    expect(await explain(id, 2)).to.match(/stage +stopped/);
    expect(await ada.refused(`conun job explain ${id} 3`)).to.contain("the job has no task 3");
    const log = await ada.refused(`conun job retry ${id} --seconds 3 --out b-out`);
    expect(log).to.contain("posting 2 of 3 tasks again").and.contain("Task 1 (second) ended");
    expect(await ada.refused(`conun job get ${id} --out b-later`)).to.contain("Task 1 (second) ended");
    for (const out of ["b-out", "b-later"]) expect(textAt(ada, out, "third")).to.equal("slept 0\n");
  });

  it("retries a private job from its checkpoint", async () => {
    const saving =
      "if [ -e /checkpoint/half ]; then echo continued; else echo 1 > /checkpoint/half; sleep 6; exit 4; fi";
    const id = await post("e", { one: "" }, "--private", [saving]);
    await ada.run(`conun job retry ${id} --failed --out e-out`);
    expect(textAt(ada, "e-out", "one")).to.equal("continued\n");
    expect(await explain(id, 0)).to.match(/result +exit code 4/);
    expect((await lab.server.run(`conun job explain ${id} 0`)).out).to.match(/result +private/);
  });

  it("retries a WebAssembly job with a fixed script, and with a larger output limit", async () => {
    const script = (size) => `console.log("x".repeat(${size}));`;
    for (const [name, size] of Object.entries({ "large.js": 2 ** 21, "small.js": 1 }))
      writeFileSync(join(ada.folder, name), script(size));
    const line = "conun job map large.js --lines - --max-output 1 --allow-failures --no-wait --output json";
    const { jobId } = JSON.parse((await ada.run(line, { input: "1\n" })).out);
    await ada.run(`conun job retry ${jobId} --failed --max-output 3 --out larger`);
    await laptop.run(`conun job retry ${jobId} --failed ${join(ada.folder, "small.js")} --out fixed`);
    expect([textAt(ada, "larger", "0.out").length, textAt(laptop, "fixed", "0.out")]).to.deep.equal([
      2 ** 21 + 1,
      "x\n",
    ]);
  });

  it("lists and frees results and files, for their user and the administrator alone", async () => {
    const [first, second] = [
      await post("c", { one: "0 1" }),
      await post("d", { one: "7" }, "--placeholders", ["read code < $0; exit $code", "{}"]),
    ];
    const holderOf = async (id) => (await json(ada, "job storage")).jobs.find(({ job }) => job === id);
    await until("the jobs end", async () => (await holderOf(second)).state === "ended");
    expect((await ada.run(`conun job storage ${first}`)).out).to.match(/ended .* 1 not fetched +fetched/);
    expect(await bob.refused(`conun job storage ${first} --free --yes`)).to.contain("Only its user and the admin");
    expect((await json(lab.server, `job storage ${first} --free --yes`)).freedBytes).to.be.above(0);
    expect(await holderOf(first)).to.equal(undefined);
    expect(await ada.refused(`conun job retry ${first} --failed`)).to.contain("no longer keeps the inputs of 1 task");

    expect((await holderOf(second)).bytes).to.be.above(0);
    expect(await laptop.refused(`conun job retry ${second} --failed --disk 64`)).to.contain("exit code 7");
    const [retry] = (await json(laptop, "job storage")).jobs.filter(({ bytes }) => bytes > 0);
    expect(retry.job, "the retry holds its input file").not.to.equal(second);
    await ada.run("conun job storage --free --yes");
    expect(await json(ada, "job storage")).to.deep.include({ bytes: 0, jobs: [] });
    expect(existsSync(join(ada.folder, "a-out", "good.txt"))).to.equal(true);
  });

  it("lists no statement jobs", async () => {
    const { jobs } = await json(bob, "job list --all");
    expect(jobs.filter(({ user, tasks }) => user !== "ada" || Number(tasks) > 3)).to.deep.equal([]);
    expect(jobs.length).to.be.above(2);
    expect((await json(bob, "job list --all --limit 2")).jobs).to.deep.equal(jobs.slice(0, 2));
  });
});
