// The TypeScript SDK and pipelines through the scheduler of a real validator, with real workers and containers.
import { rejects } from "node:assert/strict";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { con } from "@conun/sdk";
import { Conun } from "@conun/sdk/node";
import { expect } from "chai";
import { describeWithEngines } from "../../network-node/test/lib/network.ts";
import { type Computer, type Lab, startLab } from "../lib/lab.ts";
import { testImage } from "../lib/podman.ts";

const PRIMES = new URL("../../examples/primes/primes.wasm", import.meta.url);
const DOUBLE = 'read n; echo "read $n" >&2; [ "$n" != x ] || exit 3; echo $((2 * n)); echo $n > /out/n';
const SUM = "total=0; while read n; do total=$((total + n)); done; echo $total";

describeWithEngines("the SDK and pipelines in a lab with a scheduler", function () {
  this.timeout(600_000);
  let lab: Lab;
  let ada: Computer;
  let conun: Conun;
  let image: string;
  const saved = { ...process.env };

  const at = (...names) => join(ada.folder, ...names);
  const json = async (line) => JSON.parse((await ada.run(`conun ${line} --output json`)).out);
  const shell = (script) => ({ image: true, command: ["sh", "-c", script] });

  before(async () => {
    lab = await startLab("conun network start lab --closed --trusted");
    const invitation = await lab.invite("desktops --worker --machines 1");
    [ada] = await Promise.all([lab.user("ada"), lab.desktop("pc1", invitation, { env: { CONUN_WORK_CORES: "1" } })]);
    image = await testImage(lab.computer("image").folder, ["sh", "cat"]);
    Object.assign(process.env, ada.env);
    conun = await Conun.connect();
  });
  after(async () => {
    await conun?.close();
    for (const name of Object.keys(ada?.env ?? {})) {
      if (saved[name] === undefined) delete process.env[name];
      else process.env[name] = saved[name];
    }
    await lab?.[Symbol.asyncDispose]();
  });

  it("runs a map, whose results, logs and bill a later call finds", async () => {
    const posted = await conun.map(image, ["1\n", "x\n"], shell(DOUBLE));
    const { id } = posted;
    const job = await conun.attach(id);
    const [first, second] = await job.gather();
    expect([first.text().slice(0, 2), second.code, Buffer.from(second.log).toString()]).to.deep.equal([
      "2\n",
      3,
      "read x\n",
    ]);
    const logged = await Array.fromAsync(job.logs({ task: 0, follow: true }));
    expect(logged.map((entry) => entry.text ?? entry.exitCode)).to.deep.equal(["read 1", 0]);
    const { spent } = await job.settle();
    expect(await json(`job describe ${id}`)).to.include({ state: "done", failed: 1, spent: String(spent) });
    expect(spent > 0n).to.equal(true);
    expect(Buffer.from((await posted.replay(0)).log).toString()).to.equal("read 1\n");
  });

  it("runs the guide's WebAssembly programs", async () => {
    const inputs = ["1000", "10000"];
    const { suggestedBudget } = await conun.estimate(PRIMES, inputs);
    const job = await conun.map(PRIMES, inputs, { budget: suggestedBudget });
    expect((await job.gather()).map((result) => result.text())).to.deep.equal(["168\n", "1229\n"]);
    expect(Buffer.from((await job.replay(1)).output).toString()).to.equal("1229\n");

    const stream = await conun.stream(PRIMES);
    expect((await stream.submit((await stream.submit("1000")).text())).text()).to.equal("39\n");
    const steps = [{ program: PRIMES }, { program: PRIMES }];
    const [, last] = await conun.runPipeline(() => ["1000"], steps, { budget: con("5"), key: "primes" });
    expect((await last.job.gather())[0].text()).to.equal("39\n");
    for (const id of [job.id, last.job.id, ...(await stream.close()).jobs])
      expect(await json(`job describe ${id}`)).to.include({ user: "ada", state: "done" });
  });

  it("keeps a private job private", async () => {
    const job = await conun.attach((await conun.map(image, ["5\n"], { ...shell(SUM), private: true })).id);
    expect([(await job.gather())[0].text(), (await job.guarantee()).isPrivate]).to.deep.equal(["5\n", true]);
    await rejects(conun.mapOutputs(job, PRIMES), /outputs of a private job/);
  });

  it("sends local files, and reads a large output whole or as a stream", async () => {
    const content = Buffer.alloc(11 * 2 ** 20, "reads");
    writeFileSync(at("reads.fq"), content);
    const tasks = [{ files: { "reads.fq": at("reads.fq") }, args: ["task", "/in/reads.fq"] }];
    const job = await conun.map(image, tasks, { image: true, command: ["cat"], pool: "lab" });
    const [{ stored }] = await job.gather({ stream: true });
    expect(Buffer.concat(await Array.fromAsync(stored.read(stored.stdout))).equals(content)).to.equal(true);
    expect(content.equals((await job.gather())[0].output)).to.equal(true);
  });

  it("runs a stream as one job", async () => {
    const stream = await conun.stream(image, shell(SUM));
    const first = await stream.submit("1\n2\n");
    expect((await stream.submit(`${first.text()}4\n`)).text()).to.equal("7\n");
    const [jobId, ...others] = (await stream.close()).jobs;
    expect([others, (await json(`job describe ${jobId}`)).tasks.done]).to.deep.equal([[], 2]);
  });

  it("runs a job with a key once, and `attach` finds it", async () => {
    const map = () => conun.map(image, ["5\n"], { ...shell(SUM), key: "once" });
    const { id } = await map();
    const job = await conun.attach(id);
    expect([(await map()).id, (await job.gather())[0].text()]).to.deep.equal([id, "5\n"]);
  });

  it("runs a pipeline file, and repeats only a step that has changed", async () => {
    const step = (script, more = "") => `[[step]]\nimage = '${image}'\ncommand = ['sh', '-c', '${script}']\n${more}\n`;
    const run = (reads) => {
      const steps = step(DOUBLE) + step(SUM, `group = "all"\nreads = "${reads}"`);
      writeFileSync(at("pipeline.toml"), `folder = "numbers"\nout = "totals"\n${steps}`);
      return json("pipeline run pipeline.toml --yes");
    };
    const total = () => readFileSync(at("totals", "0.out"), "utf8");
    mkdirSync(at("numbers"));
    for (const number of [1, 2, 3]) writeFileSync(at("numbers", `${number}.txt`), `${number}\n`);

    const first = await run("stdout");
    expect([first.ok, first.final, total()]).to.deep.equal([true, true, "12\n"]);
    expect(await json(`job describe ${first.steps[0].jobId}`)).to.include({ user: "ada", state: "done" });
    expect(await run("stdout")).to.include({ ok: true, jobId: first.jobId, totalSpent: first.totalSpent });
    const changed = await run("/out/n");
    expect([changed.steps[0].jobId, total()]).to.deep.equal([first.steps[0].jobId, "6\n"]);
    const { steps } = await json("pipeline explain pipeline.toml");
    expect(steps.map(({ jobId, settled }) => [jobId, settled])).to.deep.equal([
      [first.steps[0].jobId, 3],
      [changed.jobId, 1],
    ]);
  });
});
