import { readFileSync } from "node:fs";
import { mock } from "node:test";
import { expect } from "chai";
import { useSimulation } from "../../test/lib/simulation/mocha.ts";
import { until } from "../../test/lib/until.ts";
import { echo } from "../../vm/test/lib/programs.ts";
import { encodeAttachments } from "../src/files/attachments.ts";
import { encodeFileList } from "../src/files/file-list.ts";
import { STORED_SUCCESS } from "../src/files/stored-output.ts";
import { con, createPool, runJob, setWorkerProfile } from "../src/index.ts";
import { decodeExtension } from "../src/protocol/extension.ts";
import { resolveOptions } from "../src/requester/plan/resolve.ts";
import { planWithCost } from "../src/requester/plan/work.ts";
import { firstTaskWatches } from "../src/requester/submit/first-tasks.ts";
import { CONTAINER_LIMITS, withLog } from "../src/runtimes/container-result.ts";
import {
  encode,
  exact,
  garbage,
  honest,
  isRight,
  numbers,
  poolScene,
  refusal,
  rounding,
} from "./support/pool-scene.ts";
import { CAPACITY, containerProgram, printed, scriptedPool } from "./support/scripted-pool.ts";

useSimulation();

const PRIMES = readFileSync(new URL("../../examples/primes/primes.wasm", import.meta.url));

describe("jobs in a pool", function () {
  this.timeout(120_000);
  const scene = poolScene();
  const { post, run, readAnew, purposes } = scene;

  for (const [limits, storesFiles] of [
    [undefined, true],
    [{ outputBytes: 10 * 2 ** 20 }, undefined],
  ]) {
    it(`${storesFiles ? "store" : "with an output limit do not store"} large outputs as files, like their checks`, async () => {
      await run(await post([honest, honest], 2, { limits, description: '{"purpose":"trial","tasks":[[0,2]]}' }));
      expect(new Set(purposes())).to.deep.equal(new Set(["job", "check"]));
      for (const { spec, outputs } of scene.lab.jobs)
        expect([spec.limits.outputBytes, outputs.storesFiles]).to.deep.equal([10_485_760n, storesFiles]);
    });
  }

  describe("planning", () => {
    let pool: number;
    before(async () => {
      ({ pool } = await createPool(scene.conun.client, {
        name: "plans",
        members: scene.workers.map(({ owner }) => owner.address),
      }));
    });

    it("keeps the fraud proofs of WebAssembly, by the pool's name", async () => {
      const { spec, guarantee } = await scene.conun.estimate(PRIMES, ["10"], { pool: "plans" });
      expect([spec.version, decodeExtension(spec).pool, guarantee.kind]).to.deep.equal([2, pool, "fraud-proof"]);
      const votes = await scene.conun.prepare(PRIMES, ["10"], { pool, resolver: "votes", replicas: 2 });
      expect((await (await scene.conun.submit(votes)).guarantee()).kind).to.equal("votes");
    });

    it("gives a few unmeasured tasks hours each, all at once, and pays nothing for the estimate", async () => {
      const before = await scene.conun.balance();
      const { spec, unknown, suggestedBudget, tiedUp, price } = await scene.conun.estimate(scene.program, numbers(8), {
        pool,
      });
      expect(spec).to.deep.include({ batchSize: 1, replicas: 1, maxReplicas: 1 });
      expect(spec.limits).to.include({ steps: 4n * 3_600_000_000n, pages: 32_768n });
      expect(spec.commitTimeout).to.be.above(1.5 * 4 * 3_600);
      expect([suggestedBudget > tiedUp, spec.bond < con("1"), price.perHour]).to.deep.equal([true, true, con("0.324")]);
      expect(unknown).to.contain("unknown").and.contain("14400 s");
      await scene.conun.prepare(scene.program, numbers(40), { pool });
      expect(await scene.conun.balance()).to.equal(before);
    });

    it("lowers the time limit to what a budget pays for every task", async () => {
      const { spec } = await scene.conun.estimate(scene.program, numbers(8), { pool, budget: con("4") });
      expect(Number(spec.limits.steps) / 3.6e9).to.be.within(1.1, 1.25);
    });

    it("batches 5,000 tasks of a second, in a budget that holds sixteen batches", async () => {
      const measured = { tasks: 3, maxSteps: 1_200_000n, meanSteps: 1_000_000n, seconds: 1, cut: false };
      const estimate = await scene.conun.estimate(scene.program, numbers(5_000), { pool, measured });
      expect([estimate.spec.batchSize, estimate.spec.limits.steps]).to.deep.equal([20, 60_000_000n]);
      expect(estimate.suggestedBudget > estimate.expected + 16n * estimate.worstCase).to.equal(true);
      expect(estimate.suggestedBudget < con("10")).to.equal(true);
    });

    it("plans unmeasured tasks so that many run at once, and the same with the suggested budget", async () => {
      const { traits } = await scene.conun.load(scene.program);
      const { options, chain } = await resolveOptions(scene.conun.client, traits, { pool });
      const { spec: draft } = await scene.conun.estimate(scene.program, ["1"], { pool });
      for (const [taskCount, isLab, given, batchSize, minutes, atOnce] of [
        [160, true, {}, 1, 240, 160],
        [400, true, {}, 3, 240, 400],
        [5_000, true, {}, 11, 45, 2_490],
        [100_000, true, {}, 52, 2.5, 49_000],
        [400, true, { trial: false }, 1, 240, 400],
        [400, true, { limits: { seconds: 7_200 } }, 1, 120, 400],
        [400, true, { budget: con("33") }, 2, 30, 100],
        [400, false, {}, 2, 81, 100],
      ]) {
        const view = { ...chain, isLab, funds: con("10000") };
        const plan = (more) =>
          planWithCost({ ...options, ...given, ...more }, { ...draft, taskCount, traits }, view, draft);
        const { spec, cost } = plan();
        expect(spec.batchSize).to.equal(batchSize);
        expect(Number(spec.limits.steps) / 60e6).to.be.closeTo(minutes, minutes / 20);
        expect(Number(spec.budget / cost.worstCase) * batchSize).to.be.at.least(atOnce);
        expect(spec.budget < con(isLab ? "1500" : "95")).to.equal(true);
        expect(plan({ budget: spec.budget }).spec).to.deep.equal(spec);
      }
    });

    it("gives ten minutes to each of many tasks that may all fail", async () => {
      const { spec } = await scene.conun.estimate(scene.program, ["1"], {
        pool,
        taskCount: 100_000,
        trialMayFail: true,
      });
      expect(spec.limits.steps).to.equal(600_000_000n);
    });

    it("prices threads and GPUs, and counts the reasons why no worker fits", async () => {
      const gpus = [{ model: "dummy", memory: 8 * 2 ** 30 }];
      const profiles = [
        {},
        { containers: { ...CAPACITY, gpus, nvidia: { driver: 550 } } },
        { containers: { ...CAPACITY, platform: "linux/arm64" } },
      ];
      for (const [at, profile] of profiles.entries()) await setWorkerProfile(scene.workers[at].operator, { profile });
      try {
        const { price } = await scene.conun.estimate(
          await containerProgram(scene.bench, { threads: 4, gpus: 1 }),
          ["1"],
          { pool },
        );
        expect(price.perHour).to.equal(29n * con("0.324"));
        const large = await containerProgram(scene.bench, {
          threads: 8,
          gpus: 1,
          gpuMemoryBytes: 16 * 2 ** 30,
          gpuToolkit: { name: "cuda", version: "13.2" },
        });
        const error = await refusal(scene.conun.map(large, ["1"], { pool, limits: { memoryBytes: 9 * 2 ** 30 } }));
        expect(error.code).to.equal("POOL_UNFIT");
        for (const reason of [
          "1 worker has containers off or broken",
          "2 workers have fewer than 8 threads",
          "2 workers have less than 9 GiB of memory",
          "1 worker has NVIDIA driver 550 (CUDA 13 needs 580)",
          "1 worker has no GPU of 16 GiB",
          "1 worker has a platform other than linux/amd64",
        ]) {
          expect(error.message).to.contain(reason);
        }
      } finally {
        for (const { operator, profile } of scene.workers) await setWorkerProfile(operator, { profile });
      }
    });

    it("needs a GPU of the maker that the image is built for", async () => {
      const offers = {
        "a named maker": { gpus: [{ model: "RX 7900", memory: 1, maker: "AMD" }] },
        "an AMD model": { gpus: [{ model: "Radeon RX 7900", memory: 1 }] },
        "an NVIDIA worker": { gpus: [{ model: "A100", memory: 1 }], nvidia: { driver: 580 } },
        "an unknown card": { gpus: [{ model: "A100", memory: 1 }] },
      };
      const [{ operator, profile }] = scene.workers;
      const verdict = async (gpuToolkit) => {
        const program = await containerProgram(scene.bench, { gpus: 1, gpuToolkit });
        return scene.conun.estimate(program, ["1"], { pool }).then(
          () => "fits",
          ({ code, message }) => `${code} ${/1 worker has (no \w+ GPU)/.exec(message)?.[1]}`,
        );
      };
      const verdicts = {};
      try {
        for (const [name, offer] of Object.entries(offers)) {
          await setWorkerProfile(operator, { profile: { containers: { ...CAPACITY, ...offer } } });
          verdicts[name] = [
            await verdict({ name: "cuda", version: "13.0" }),
            await verdict({ name: "rocm", version: "6.4" }),
          ].join(", ");
        }
      } finally {
        await setWorkerProfile(operator, { profile });
      }
      expect(verdicts).to.deep.equal({
        "a named maker": "POOL_UNFIT no NVIDIA GPU, fits",
        "an AMD model": "POOL_UNFIT no NVIDIA GPU, fits",
        "an NVIDIA worker": "fits, POOL_UNFIT no AMD GPU",
        "an unknown card": "fits, fits",
      });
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
        expect((await refusal(scene.conun.map(scene.program, ["1"], options))).message).to.contain(words);
      }
    });
  });

  it("posts no trial, checks each member through another, and stays within the budget", async () => {
    const [budget, before] = [con("110"), await scene.conun.balance()];
    const job = await post([honest, rounding], 40, { budget });
    expect([job.spec.batchSize, job.spec.budget]).to.deep.equal([1, budget]);
    const { summary, results, verdict } = await run(job);
    expect(results.filter(isRight)).to.have.length(40);
    expect([verdict.outcome, summary.guarantee.kind]).to.deep.equal(["passed", "pool"]);
    expect(purposes()).to.deep.equal(["job", "check", "check"]);
    expect(scene.lab.jobs.slice(1).flatMap(({ exclude }) => exclude)).to.have.members(
      scene.lab.owners.map((one) => one.toLowerCase()),
    );
    expect(before - (await scene.conun.balance())).to.equal(summary.settled.spent);
    expect(summary.settled.spent + summary.settled.refunded <= budget).to.equal(true);
    const { spent, refunded } = await job.settle();
    expect(summary.settled).to.include({ spent, refunded });
    for (const audit of [job.verify(), job.recheck(0)])
      expect((await refusal(audit)).code).to.equal("JOB_NOT_PROVABLE");
    expect((await refusal(job.replay(0))).code).to.equal("RUNTIME_MISSING");
  });

  it("reports the largest accepted difference, also to a later reader, and none for equal runs", async () => {
    const job = await post([honest, rounding], 1);
    const { verdict } = await run(job);
    expect(verdict.largestDifference).to.include({ task: 0 }).and.not.have.property("file");
    expect(verdict.largestDifference.values).to.have.members([1, 1.000001]);
    expect(verdict.largestDifference.relative).to.be.closeTo(1e-6, 1e-9);
    expect(verdict.message).to.match(/only within the tolerance.* 1\.0e-6: .* in standard output of task 0\.$/);
    const later = [];
    await readAnew(job, { check: { onVerdict: (found) => later.push(found) } });
    expect(later).to.deep.equal([verdict]);
    await scene.lab.stop();

    const { verdict: equal } = await run(await post([honest, honest], 1));
    expect(equal).to.include({ outcome: "passed" }).and.not.have.property("largestDifference");
    expect(equal.message).to.not.contain("tolerance");
  });

  it("holds no result back if nothing will be checked", async () => {
    const job = await post([honest, { ...honest, stalls: () => "waiting" }], 2);
    const results = job.results({ final: false, check: { share: 0, wait: true } });
    expect((await results.next()).value).to.include({ index: 0, check: "unchecked" });
    await results.return();
  });

  describe("whose first tasks fail", () => {
    const broken = {
      run: () => ({ ...printed(""), code: 1, output: withLog(encode(""), encode("No module torch"), 99) }),
    };
    const idle = { ...honest, stalls: () => "waiting" };
    const options = { batchSize: 11, limits: { seconds: 60 } };

    /** Returns at once, unlike `map`. */
    async function submit(scripts, more = {}) {
      const { bench, conun, program, workers } = scene;
      scene.lab = await scriptedPool(bench, conun, workers, scripts);
      const settings = { ...options, pool: scene.lab.pool, trial: true, ...more };
      return conun.submit(await conun.prepare(program, numbers(33), settings));
    }

    it("are cancelled if two members agree, and `map` throws with the log", async () => {
      const error = await refusal(post([broken, broken, idle], 33, options));
      expect(error.code).to.equal("TRIAL_FAILED");
      expect(error.message).to.contain("first 22 tasks").and.contain("exit code 1").and.contain("No module torch");
      expect(await (await scene.conun.attach(error.details.jobId)).state()).to.include({ closed: true });
    });

    it("say when they have needed a network", async () => {
      const log = encode("curl: (6) Could not resolve host: example.org");
      const offline = { run: () => ({ ...printed(""), code: 6, output: withLog(encode(""), log, 99) }) };
      expect((await refusal(run(await submit([offline])))).message).to.contain(
        "exit code 6. It tried to use the network",
      );
      const { results } = await run(await post([offline], 1, { ...options, trial: false }));
      expect(results[0].reason).to.contain("--models");
    });

    it("do not make the chain seem silent while they are being cancelled", async () => {
      const job = await submit([broken]);
      let answers = 0;
      firstTaskWatches.get(job).onRefused = () => {
        answers = 0;
        return until("the listener hears the chain", () => answers > 2, { seconds: 5 });
      };
      const { message } = await refusal(job.wait({ onAnswer: () => answers++ }));
      expect(message).to.contain("so it was cancelled");
    });

    it("throw while they are run, also if the only member has finished all tasks", async () => {
      expect((await refusal(run(await submit([broken])))).code).to.equal("TRIAL_FAILED");
    });

    for (const [what, scripts, ended, more] of [
      ["on one member only", [broken, idle], 22],
      ["while others still run", [{ ...honest, stalls: () => "claimed" }, broken, broken], 22],
      ["but for one", [broken, { run: (stdin) => (stdin === "20" ? honest : broken).run(stdin) }, idle], 22],
      ["only in appearance, as large outputs do", [{ run: () => ({ ...printed(""), ...STORED_SUCCESS }) }], 33],
      ["with `trialMayFail`", [broken], 33, { trialMayFail: true }],
      ["without `trial`", [broken], 33, { trial: false }],
    ]) {
      it(`go on if they fail ${what}`, async () => {
        const job = await submit(scripts, more);
        expect(await job.wait({ until: ({ revealed, settled }) => revealed + settled === ended })).to.include({
          closed: false,
        });
      });
    }
  });

  it("names a member that returns garbage, has its tasks redone, and gives a new process the same", async () => {
    const job = await post([garbage, honest, rounding], 6);
    const { summary, results, verdict } = await run(job);
    expect(verdict).to.deep.include({ outcome: "corrected", liars: [scene.lab.owners[0]] });
    expect(verdict.message).to.contain(`conun pool remove ${scene.lab.pool} ${scene.lab.owners[0]}`);
    expect(summary.checked).to.deep.include({ corrected: 2, unchecked: 0, liars: [scene.lab.owners[0]] });
    expect(results.filter(isRight)).to.have.length(6);
    const posted = scene.lab.jobs.length;
    for (const anew of [await readAnew(job), await readAnew(job, { check: false }), await readAnew(job, {}, 1)]) {
      expect(anew.map(isRight)).to.deep.equal(Array(6).fill(true));
      expect(anew.filter(({ check }) => check === "corrected").map(({ index }) => index)).to.deep.equal([0, 3]);
    }
    expect((await job.resultsOf(0n)).map(isRight)).to.deep.equal([true]);
    expect(scene.lab.jobs).to.have.length(posted);
  });

  it("blames nobody for a task that resumed and differs from its check, and does not pass it", async () => {
    const resuming = (print) => ({
      run(stdin) {
        const { output, ...result } = printed(print(stdin));
        const attached = Buffer.concat([output, encodeAttachments({ resumed: true })]);
        return { ...result, ...STORED_SUCCESS, output: attached };
      },
    });
    const job = await post([resuming((stdin) => `header\nheader\n${stdin}`), honest, rounding], 3);
    const { results, verdict } = await run(job);
    expect(verdict).to.deep.include({ outcome: "disputed", liars: [], suspects: [] });
    expect(verdict.message).to.contain("resumed from a checkpoint").and.not.contain("pool remove");
    const resumed = results.find((one) => one.resumed);
    expect([resumed.code, resumed.doubt]).to.eql([0, "unverified"]);
    expect(resumed.text()).to.match(/^header\nheader\n\d/);
    expect(await purposes(job)).not.to.include("tiebreak");
    expect((await run(job, { check: { share: 0 } })).verdict.outcome).not.to.equal("disputed");
  });

  it("gives the results of a job whose differing large outputs were freed, and neither blames nor pays anybody", async () => {
    const cids = [];
    const storing = ({ run: compute }) => ({
      async run(stdin) {
        const { output, ...result } = compute(stdin);
        const stream = await scene.bench.storage.storage.put(output);
        cids.push(stream.cid);
        const list = encodeFileList({ stream, files: [], folders: [] });
        return { ...result, ...STORED_SUCCESS, output: encode(list) };
      },
    });
    const job = await post([honest, rounding].map(storing), 4);
    expect((await run(job)).verdict.outcome).to.equal("passed");
    const posted = scene.lab.jobs.length;
    const { fetch } = globalThis;
    mock.method(globalThis, "fetch", async (url, ...rest) =>
      cids.some((cid) => String(url).includes(cid)) ? new Response(null, { status: 404 }) : fetch(url, ...rest),
    );
    const verdicts = [];
    const results = await readAnew(job, { check: { onVerdict: (verdict) => verdicts.push(verdict) } });
    expect(results.map(({ check }) => check)).to.deep.equal(Array(4).fill("unchecked"));
    expect(verdicts[0]).to.deep.include({ outcome: "incomplete", liars: [] });
    expect(verdicts[0].message).to.contain("no longer in storage");
    expect(scene.lab.jobs).to.have.length(posted);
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
    expect([isRight(results[1]), results[1].repost, summary.failed]).to.deep.equal([true, scene.lab.jobs[1].id, 1]);
    expect(decodeExtension(scene.lab.jobs[1].spec).pool).to.equal(scene.lab.pool);
  });

  it("names members of a private job that overbill or do not encrypt, and redoes their tasks here", async () => {
    const greedy = { run: (_stdin, _job, replay) => replay().then((own) => ({ ...own, steps: 2n * own.steps })) };
    const garbling = { ...exact, garbles: (task) => task === 4 };
    const job = await post([greedy, garbling, exact], 6, {
      program: echo,
      private: true,
      batchSize: 1,
      limits: { steps: 1_000_000n },
    });
    const { results, verdict } = await run(job, { settle: false });
    expect(verdict.outcome).to.equal("corrected");
    expect(verdict.liars).to.have.members(scene.lab.owners.slice(0, 2));
    expect(verdict.message).to.contain(`${scene.lab.owners[1]} published results that do not decrypt`);
    expect(results.map((result) => result.text())).to.deep.equal(numbers(6));
    expect(results.filter(({ check }) => check === "sampled").map(({ index }) => index)).to.deep.equal([2, 5]);
  });

  it("says why nobody claims", async () => {
    const job = await post([{}], 1);
    const [stop, now] = [new AbortController(), performance.now.bind(performance)];
    let [reason, skipped] = [undefined, 0];
    mock.method(performance, "now", () => now() + skipped);
    const onEvent = (event) => {
      if (event.type === "waiting") reason = event.reason;
    };
    const running = runJob(scene.conun, job, {
      signal: stop.signal,
      onEvent,
      onAnswer: () => (skipped += 20_000),
    }).catch(() => undefined);
    await until("the reason", () => reason, { seconds: 3_600 });
    stop.abort();
    await running;
    expect(reason).to.contain(`${scene.workers[0].operator.address.slice(0, 10)}: has not reported on this job.`);
    expect(reason).to.contain(`containers allow --pool ${scene.lab.pool} --requester ${scene.conun.address}`);
  });

  it("posts its check once, although storage is down for a minute just then", async () => {
    const job = await post([honest, honest], 1);
    const { fetch } = globalThis;
    const prepare = scene.conun.prepare.bind(scene.conun);
    let downUntil: number | undefined;
    mock.method(scene.conun, "prepare", (...given) => {
      downUntil ??= Date.now() + 60_000;
      return prepare(...given);
    });
    mock.method(globalThis, "fetch", (url, ...rest) =>
      Date.now() < downUntil && String(url).includes("/v0/")
        ? Promise.reject(new TypeError("fetch failed"))
        : fetch(url, ...rest),
    );
    const { results, verdict } = await run(job);
    expect(Date.now()).to.be.above(downUntil);
    expect([results.every(isRight), verdict.outcome, purposes().length]).to.deep.equal([true, "passed", 2]);
  });
});
