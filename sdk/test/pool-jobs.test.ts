import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { Wallet } from "ethers";
import { testImage } from "../../test/lib/podman.ts";
import { until } from "../../test/lib/until.ts";
import { con, createPool, runJob, setWorkerProfile } from "../src/index.ts";
import { Conun as NodeConun } from "../src/node/conun.ts";
import { decodeExtension } from "../src/protocol/extension.ts";
import { CONTAINER_LIMITS, withLog } from "../src/runtimes/container-result.ts";
import { Bench } from "./support/bench.ts";
import { KEYS } from "./support/keys.ts";
import { CAPACITY, containerProgram, members, printed, scriptedPool } from "./support/scripted-pool.ts";

const PRIMES = readFileSync(new URL("../../examples/primes/primes.wasm", import.meta.url));
const numbers = (count) => Array.from({ length: count }, (_, i) => `${i + 1}`);
const rootOf = (stdin) => Math.sqrt(Number(stdin));
const encode = (text) => new TextEncoder().encode(text);
const refusal = (promise) =>
  promise.then(
    () => expect.fail("it was accepted"),
    (error) => error,
  );

const honest = { run: (stdin) => printed(`${rootOf(stdin).toFixed(9)}`) };
/** Another processor. */
const rounding = { run: (stdin) => printed(`${(rootOf(stdin) * (1 + 1e-6)).toFixed(9)}`) };
const garbage = { run: () => printed("0.5") };
const unseeded = { run: () => printed(`${Math.random()}`) };
const isRight = (result) => Math.abs(Number(result.text()) - rootOf(result.index + 1)) < 1e-4;

describe("jobs in a pool", function () {
  this.timeout(120_000);
  let bench: Bench;
  let conun;
  let workers;
  let program;
  let lab;

  before(async () => {
    bench = await Bench.start();
    conun = await bench.conun(0, { deployment: bench.deployment, pollingMs: 50 });
    workers = await members(bench, 3);
    program = await containerProgram(bench);
  });
  afterEach(async () => {
    delete performance.now;
    await lab?.stop();
    lab = undefined;
  });
  after(() => bench.stop());

  async function post(scripts, count, options = {}, by = conun) {
    lab = await scriptedPool(bench, conun, workers, scripts);
    return Promise.race([
      by.map(program, numbers(count), { pool: lab.pool, budget: con("100"), ...options }),
      lab.failed,
    ]);
  }

  async function run(job, policy = {}, by = conun) {
    const [events, results] = [[], []];
    const onEvent = (event) => {
      events.push(event);
      if (event.type === "result") results[event.result.index] = event.result;
    };
    const summary = await Promise.race([runJob(by, job, { policy, onEvent }), lab.failed]);
    return { summary, results, events, verdict: summary.verdicts[0] };
  }

  /** What a process gets that knows nothing but the job's id. */
  async function readAnew(job, options = {}, key = 0) {
    const other = await bench.conun(key, { deployment: bench.deployment });
    const results = [];
    for await (const result of (await other.attach(job.id)).results({ final: false, ...options })) results.push(result);
    return results.sort((a, b) => a.index - b.index);
  }

  const purposes = () =>
    lab.jobs.map(({ description }) => (description === "" ? "job" : JSON.parse(description).purpose));

  describe("planning", () => {
    let pool;
    before(async () => {
      ({ pool } = await createPool(conun.client, {
        name: "plans",
        members: workers.map(({ owner }) => owner.address),
      }));
    });

    it("keeps the fraud proofs of WebAssembly, by the pool's name", async () => {
      const { spec, guarantee } = await conun.estimate(PRIMES, ["10"], { pool: "plans" });
      expect([spec.version, decodeExtension(spec).pool, guarantee.kind]).to.deep.equal([2, pool, "fraud-proof"]);
      const votes = await conun.prepare(PRIMES, ["10"], { pool, resolver: "votes", replicas: 2 });
      expect((await (await conun.submit(votes)).guarantee()).kind).to.equal("votes");
    });

    it("gives a few unmeasured tasks hours each, all at once, and pays nothing for the estimate", async () => {
      const before = await conun.balance();
      const { spec, unknown, suggestedBudget, tiedUp, price } = await conun.estimate(program, numbers(8), { pool });
      expect(spec).to.deep.include({ batchSize: 1, replicas: 1, maxReplicas: 1 });
      expect(spec.limits).to.include({ steps: 4n * 3_600_000_000n, pages: 32_768n });
      expect(spec.commitTimeout).to.be.above(1.5 * 4 * 3_600);
      expect([suggestedBudget > tiedUp, spec.bond < con("1"), price.perHour]).to.deep.equal([true, true, con("0.324")]);
      expect(unknown).to.contain("unknown").and.contain("14400 s");
      await conun.prepare(program, numbers(40), { pool });
      expect(await conun.balance()).to.equal(before);
    });

    it("lowers the time limit to what a budget pays for every task", async () => {
      const { spec } = await conun.estimate(program, numbers(8), { pool, budget: con("4") });
      expect(Number(spec.limits.steps) / 3.6e9).to.be.within(1.1, 1.25);
    });

    it("batches 5,000 tasks of a second, in a budget that holds sixteen batches", async () => {
      const measured = { tasks: 3, maxSteps: 1_200_000n, meanSteps: 1_000_000n, seconds: 1, cut: false };
      const estimate = await conun.estimate(program, numbers(5_000), { pool, measured });
      expect([estimate.spec.batchSize, estimate.spec.limits.steps]).to.deep.equal([20, 60_000_000n]);
      expect(estimate.suggestedBudget > estimate.expected + 16n * estimate.worstCase).to.equal(true);
      expect(estimate.suggestedBudget < con("10")).to.equal(true);
    });

    it("prices threads and GPUs, and counts the reasons why no worker fits", async () => {
      const gpus = [{ model: "dummy", memory: 8 * 2 ** 30 }];
      const profiles = [
        {},
        { containers: { ...CAPACITY, gpus } },
        { containers: { ...CAPACITY, platform: "linux/arm64" } },
      ];
      for (const [at, profile] of profiles.entries()) await setWorkerProfile(workers[at].operator, { profile });
      try {
        const { price } = await conun.estimate(await containerProgram(bench, { threads: 4, gpus: 1 }), ["1"], { pool });
        expect(price.perHour).to.equal(29n * con("0.324"));
        const large = await containerProgram(bench, { threads: 8, gpus: 1, gpuMemoryBytes: 16 * 2 ** 30 });
        const error = await refusal(conun.map(large, ["1"], { pool, limits: { memoryBytes: 9 * 2 ** 30 } }));
        expect(error.code).to.equal("POOL_UNFIT");
        for (const reason of [
          "1 worker has containers off",
          "2 workers have fewer than 8 threads",
          "2 workers have less than 9 GiB of memory",
          "1 worker has no GPU of 16 GiB",
          "1 worker has a platform other than linux/amd64",
        ]) {
          expect(error.message).to.contain(reason);
        }
      } finally {
        for (const { operator } of workers) await setWorkerProfile(operator, { profile: { containers: CAPACITY } });
      }
    });

    it("refuses what a container job cannot have", async () => {
      for (const [options, words] of [
        [{}, "needs a pool"],
        [{ pool, resolver: "votes" }, "cannot have votes"],
        [{ pool, replicas: 2 }, "cannot have votes"],
        [{ pool, tolerance: -1 }, "tolerance"],
        [{ pool, limits: { seconds: 2e6 } }, "limits.seconds"],
        [{ pool, timeouts: { execute: 600 } }, "workers need"],
      ]) {
        expect((await refusal(conun.map(program, ["1"], options))).message).to.contain(words);
      }
    });
  });

  it("measures with a trial, checks each member through another, and stays within the budget", async () => {
    const [budget, before] = [con("3"), await conun.balance()];
    const job = await post([honest, rounding], 40, { budget });
    expect([job.spec.batchSize, job.spec.limits.steps, job.spec.budget < budget]).to.deep.equal([5, 60_000_000n, true]);
    const { summary, results, verdict } = await run(job);
    expect(results.filter(isRight)).to.have.length(40);
    expect([verdict.outcome, summary.guarantee.kind]).to.deep.equal(["passed", "pool"]);
    expect(purposes()).to.deep.equal(["trial", "job", "check", "check"]);
    expect(lab.jobs.slice(2).flatMap(({ exclude }) => exclude)).to.have.members(
      lab.owners.map((one) => one.toLowerCase()),
    );
    expect(before - (await conun.balance())).to.equal(summary.settled.spent);
    expect(summary.settled.spent + summary.settled.refunded <= budget).to.equal(true);
    for (const audit of [job.verify(), job.recheck(0)])
      expect((await refusal(audit)).code).to.equal("JOB_NOT_PROVABLE");
    expect((await refusal(job.replay(0))).code).to.equal("RUNTIME_MISSING");
  });

  it("posts no job whose trial fails on two members, and shows the log", async () => {
    const broken = {
      run: () => ({ ...printed(""), code: 1, output: withLog(encode(""), encode("No module torch"), 99) }),
    };
    const late = { ...broken, joins: ({ exclude }) => exclude !== undefined };
    const error = await refusal(post([broken, late], 40));
    expect(error.code).to.equal("TRIAL_FAILED");
    expect(error.message).to.contain("exit code 1").and.contain("No module torch");
    expect(purposes()).to.deep.equal(["trial", "trial"]);
  });

  it("names a member that returns garbage, has its tasks redone, and gives a new process the same", async () => {
    const job = await post([garbage, honest, rounding], 6);
    const { summary, results, verdict } = await run(job);
    expect(verdict).to.deep.include({ outcome: "corrected", liars: [lab.owners[0]] });
    expect(verdict.message).to.contain(`conun pool remove ${lab.pool} ${lab.owners[0]}`);
    expect(summary.checked).to.deep.include({ corrected: 2, unchecked: 0, liars: [lab.owners[0]] });
    expect(results.filter(isRight)).to.have.length(6);
    const posted = lab.jobs.length;
    for (const anew of [await readAnew(job), await readAnew(job, { check: false }), await readAnew(job, {}, 1)]) {
      expect(anew.map(isRight)).to.deep.equal(Array(6).fill(true));
      expect(anew.filter(({ check }) => check === "corrected").map(({ index }) => index)).to.deep.equal([0, 3]);
    }
    expect((await job.resultsOf(0n)).map(isRight)).to.deep.equal([true]);
    expect(lab.jobs).to.have.length(posted);
  });

  it("ignores and names a member that takes its own check and the redo", async () => {
    let intrusions = 0;
    const job = await post([{ ...garbage, intrudes: () => intrusions++ < 2 }, honest, honest], 3);
    const { results, verdict } = await run(job);
    expect(intrusions).to.be.above(2);
    expect(verdict).to.deep.include({ outcome: "corrected", liars: [lab.owners[0]] });
    expect(results.map(isRight)).to.deep.equal([true, true, true]);
  });

  it("hands out failures, not garbage, while such a member takes every redo", async () => {
    const intrudes = ({ name }) => name.startsWith("Redone");
    const job = await post([{ ...garbage, intrudes }, honest, honest], 6);
    const { results, verdict } = await run(job);
    expect(verdict).to.deep.include({ outcome: "incomplete", liars: [lab.owners[0]] });
    for (const all of [results, await readAnew(job, { check: false })]) {
      const refuted = all.filter((result) => !isRight(result));
      expect(refuted).to.not.be.empty;
      for (const { check, kind, output } of refuted)
        expect([check, kind, output.length]).to.deep.equal(["refuted", "trapped", 0]);
    }
  });

  it("names both of two members that disagree, until Podman on this machine decides", async () => {
    const folder = mkdtempSync(join(tmpdir(), "conun-tiebreak-"));
    const cache = process.env.XDG_CACHE_HOME;
    process.env.XDG_CACHE_HOME = folder;
    const { anvil, deployment, storage } = bench;
    const able = await NodeConun.connect({
      rpc: anvil.url,
      deployment,
      storage: storage.url,
      signer: new Wallet(KEYS[0]),
      pollingMs: 50,
    });
    try {
      lab = await scriptedPool(bench, conun, workers, [garbage, { run: (stdin) => printed(stdin) }]);
      const image = { image: true, command: ["cat"], pool: lab.pool, budget: con("100") };
      const job = await able.map(await testImage(join(folder, "image"), ["cat"]), numbers(4), image);
      const first = await run(await conun.attach(job.id));
      expect(first.verdict).to.deep.include({ outcome: "disputed", liars: [] });
      expect(first.verdict.suspects).to.have.members(lab.owners);
      expect(first.results.map(({ check }) => check)).to.deep.equal(Array(4).fill("unverified"));

      const second = await run(job, {}, able);
      expect(second.verdict).to.deep.include({ outcome: "corrected", liars: [lab.owners[0]] });
      expect(second.results.map((result) => result.text())).to.deep.equal(numbers(4));
      expect((await job.replay(2)).output).to.deep.equal(encode("3"));
      const verdicts = [];
      await readAnew(job, { check: { onVerdict: (verdict) => verdicts.push(verdict.outcome) } });
      expect(verdicts).to.deep.equal(["corrected"]);
    } finally {
      await able.close();
      if (cache === undefined) delete process.env.XDG_CACHE_HOME;
      else process.env.XDG_CACHE_HOME = cache;
      rmSync(folder, { recursive: true });
    }
  });

  it("names nobody for outputs that differ from run to run", async () => {
    let runs = 0;
    // The first member's answer is the rare one, and two others agree against it.
    const rare = { run: () => printed(runs++ % 6 === 0 ? "cat" : "dog") };
    for (const scripts of [
      [unseeded, unseeded, unseeded],
      [unseeded, unseeded],
      [rare, rare, rare],
    ]) {
      const { verdict, results } = await run(await post(scripts, 3));
      expect(verdict).to.deep.include({ outcome: "unreproducible", liars: [], suspects: [] });
      expect(results.map(({ check }) => check)).to.deep.equal(Array(3).fill("unverified"));
      await lab.stop();
    }
  });

  it("remembers a job's tolerance, and takes a compare function", async () => {
    const coarse = { run: (stdin) => printed(`${(rootOf(stdin) * 1.01).toFixed(9)}`) };
    const job = await post([honest, coarse], 2, { tolerance: 0.05 });
    expect((await run(job)).verdict.outcome).to.equal("passed");
    expect((await readAnew(job)).map(({ check }) => check)).to.deep.equal(["sampled", "sampled"]);
    const { verdict } = await run(job, { check: { compare: async (a, b) => a.text() === b.text() } });
    expect(verdict.outcome).to.equal("disputed");
    expect((await readAnew(job)).map(({ check }) => check)).to.deep.equal(["unverified", "unverified"]);
  });

  it("says that a lone member is not checked, explains its failures, and gives a slow task more time", async () => {
    const stopped = (limit, seconds) => ({
      ...printed("", seconds),
      kind: "trapped",
      code: CONTAINER_LIMITS[limit].code,
    });
    const lone = {
      run(stdin, { spec }) {
        if (stdin === "1") return { ...stopped("memory", 1), output: withLog(encode("half"), encode("Killed"), 99) };
        return stdin === "2" && spec.limits.steps < 100e6 ? stopped("time", 60) : honest.run(stdin);
      },
    };
    const measured = { tasks: 1, maxSteps: 1_000_000n, meanSteps: 1_000_000n, seconds: 1, cut: false };
    const job = await post([lone], 3, { measured, budget: con("5"), repost: false });
    const { verdict, results, summary } = await run(job, { repost: {} });
    expect(verdict.outcome).to.equal("unchecked");
    expect(verdict.message).to.contain("no other member of the pool");
    expect([results[0].text(), new TextDecoder().decode(results[0].log)]).to.deep.equal(["half", "Killed"]);
    expect(results[0].reason).to.contain("memory limit");
    expect([isRight(results[1]), results[1].repost, summary.failed]).to.deep.equal([true, lab.jobs[1].id, 1]);
    expect(decodeExtension(lab.jobs[1].spec).pool).to.equal(lab.pool);
  });

  it("gives up a check that nobody claims, and takes its budget back", async () => {
    const before = await conun.balance();
    const { verdict, summary } = await run(await post([honest, {}], 2), { check: { patience: 0.2 } });
    expect(verdict.outcome).to.equal("incomplete");
    expect(verdict.message).to.contain(lab.owners[0]).and.contain("no other member answered");
    expect(before - (await conun.balance())).to.equal(summary.settled.spent);
  });

  it("says why nobody claims", async () => {
    const job = await post([{}], 1);
    const [stop, now] = [new AbortController(), performance.now.bind(performance)];
    let [reason, skipped] = [undefined, 0];
    performance.now = () => now() + skipped;
    const onEvent = (event) => event.type === "waiting" && (reason = event.reason);
    const running = runJob(conun, job, { signal: stop.signal, onEvent, onAnswer: () => (skipped += 2_000) }).catch(
      () => undefined,
    );
    await until("the reason", () => reason, { seconds: 3_600 });
    stop.abort();
    await running;
    expect(reason).to.contain(`containers allow --pool ${lab.pool} --requester ${conun.address}`);
  });

  it("passes only corrected outputs on to the next step of a pipeline", async () => {
    const square = (stdin, { name }, root) =>
      name === "square" || stdin.includes(".") ? printed(`${Math.round(stdin ** 2)}`) : root.run(stdin);
    const scripts = [garbage, honest, honest].map((root) => ({ run: (stdin, job) => square(stdin, job, root) }));
    lab = await scriptedPool(bench, conun, workers, scripts);
    const steps = ["root", "square"].map((name) => ({ program, name, pool: lab.pool }));
    const running = conun.runPipeline(() => ["4", "9", "16"], steps, { key: "squares", budget: con("50") });
    const [, last] = await Promise.race([running, lab.failed]);
    expect((await last.job.gather()).map((result) => result.text())).to.deep.equal(["4", "9", "16"]);
  });
});
