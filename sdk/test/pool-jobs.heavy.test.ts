import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseInputRegion } from "@conun/vm";
import { expect } from "chai";
import { Wallet } from "ethers";
import { testImage } from "../../test/lib/podman.ts";
import { useSimulation } from "../../test/lib/simulation/mocha.ts";
import { echo, program } from "../../vm/test/lib/programs.ts";
import { con } from "../src/index.ts";
import { Conun as NodeConun } from "../src/node/conun.ts";
import { CONTAINER_LIMITS } from "../src/runtimes/container-result.ts";
import { KEYS } from "./support/keys.ts";
import { encode, exact, garbage, honest, isRight, numbers, poolScene, rootOf, unseeded } from "./support/pool-scene.ts";
import { containerProgram, printed, scriptedPool } from "./support/scripted-pool.ts";

useSimulation();

describe("spot checks in a pool", function () {
  this.timeout(120_000);
  const scene = poolScene();
  const { post, run, readAnew, purposes } = scene;

  it("ignores and names a member that takes its own check, and then the redo", async () => {
    const taken = new Set();
    const intrudes = ({ name }) => !taken.has(name) && taken.add(name);
    const { results, verdict } = await run(await post([{ ...garbage, intrudes }, honest, honest], 6));
    expect([taken.size, purposes().filter((purpose) => purpose === "redo").length]).to.deep.equal([2, 2]);
    expect(verdict).to.deep.include({ outcome: "corrected", liars: [scene.lab.owners[0]] });
    expect(verdict.message).to.contain("claimed a check that excluded it");
    expect(results.filter(isRight)).to.have.length(6);
  });

  it("hands out failures, not garbage, while such a member takes every redo", async () => {
    const intrudes = ({ name }) => name.startsWith("Redone");
    const job = await post([{ ...garbage, intrudes }, honest, honest], 6);
    const { results, verdict } = await run(job);
    expect(verdict).to.deep.include({ outcome: "incomplete", liars: [scene.lab.owners[0]] });
    for (const all of [results, await readAnew(job, { check: false })]) {
      const refuted = all.filter((result) => !isRight(result));
      expect(refuted).to.not.be.empty;
      for (const { doubt, kind, output } of refuted)
        expect([doubt, kind, output.length]).to.deep.equal(["refuted", "trapped", 0]);
    }
  });

  it("names both of two members that disagree, until Podman on this machine decides", async () => {
    const folder = mkdtempSync(join(tmpdir(), "conun-tiebreak-"));
    const cache = process.env.XDG_CACHE_HOME;
    process.env.XDG_CACHE_HOME = folder;
    const { anvil, deployment, storage } = scene.bench;
    const able = await NodeConun.connect({
      rpc: anvil.url,
      deployment,
      storage: storage.url,
      signer: new Wallet(KEYS[0]),
      pollingMs: 50,
    });
    try {
      scene.lab = await scriptedPool(scene.bench, scene.conun, scene.workers, [
        garbage,
        { run: (stdin) => printed(stdin) },
      ]);
      const image = { image: true, command: ["cat"], pool: scene.lab.pool, budget: con("100") };
      const job = await able.map(await testImage(join(folder, "image"), ["cat"]), numbers(4), image);
      const first = await run(await scene.conun.attach(job.id));
      expect(first.verdict).to.deep.include({ outcome: "disputed", liars: [] });
      expect(first.verdict.suspects).to.have.members(scene.lab.owners);
      expect(first.results.map(({ doubt }) => doubt)).to.deep.equal(Array(4).fill("unverified"));

      const second = await run(job, {}, able);
      expect(second.verdict).to.deep.include({ outcome: "corrected", liars: [scene.lab.owners[0]] });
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
    const rare = { run: () => printed(runs++ % 7 === 0 ? "cat" : "dog") };
    for (const scripts of [
      [unseeded, unseeded, unseeded],
      [unseeded, unseeded],
      [rare, rare, rare],
    ]) {
      const { verdict, results } = await run(await post(scripts, 3));
      expect(verdict).to.deep.include({ outcome: "unreproducible", liars: [], suspects: [] });
      expect(results.map(({ doubt }) => doubt)).to.deep.equal(Array(3).fill("unverified"));
      await scene.lab.stop();
    }
  });

  it("outvotes a member that is wrong in the job and right when it is asked again", async () => {
    const sly = { run: (stdin, { rerun }) => (rerun === undefined ? garbage : honest).run(stdin) };
    const { results, verdict } = await run(await post([sly, honest], 4));
    expect(verdict.liars).to.deep.equal([scene.lab.owners[0]]);
    expect(results.filter(isRight)).to.have.length(4);
  });

  it("disputes three outputs that each member repeats", async () => {
    const { verdict } = await run(await post([garbage, { run: () => printed("0.7") }, honest], 3));
    expect(verdict).to.deep.include({ outcome: "disputed", liars: [] });
    expect(verdict.suspects).to.have.members(scene.lab.owners);
  });

  it("believes a member whose tasks all exceed the time limit only if one does so on another member", async () => {
    const idle = { run: () => ({ ...printed("", 60), kind: "trapped", code: CONTAINER_LIMITS.time.code }) };
    const limits = { seconds: 60 };
    const { verdict, results } = await run(await post([idle, honest, honest], 3, { limits }));
    expect(verdict).to.deep.include({ outcome: "incomplete", liars: [] });
    expect(verdict.message).to.contain(`${scene.lab.owners[0]} exceeded the time limit`);
    expect(results[0].check).to.equal("unchecked");
    await scene.lab.stop();

    expect((await run(await post([idle, idle], 2, { limits }))).verdict.outcome).to.equal("passed");
    expect(purposes()).to.deep.equal(["job", "check", "check"]);
  });

  it("remembers a job's tolerance, and takes a compare function", async () => {
    const coarse = { run: (stdin) => printed(`${(rootOf(stdin) * 1.01).toFixed(9)}`) };
    const job = await post([honest, coarse], 2, { tolerance: 0.05 });
    expect((await run(job)).verdict.outcome).to.equal("passed");
    expect((await readAnew(job)).map(({ check }) => check)).to.deep.equal(["sampled", "sampled"]);
    const { verdict } = await run(job, { check: { compare: async (a, b) => a.text() === b.text() } });
    expect(verdict.outcome).to.equal("disputed");
    expect((await readAnew(job)).map(({ doubt }) => doubt)).to.deep.equal(["unverified", "unverified"]);
  });

  it("gives up a check that nobody claims, and takes its budget back", async () => {
    const before = await scene.conun.balance();
    const { verdict, summary } = await run(await post([honest, {}], 2), { check: { patience: 0.2 } });
    expect(verdict.outcome).to.equal("incomplete");
    expect(verdict.message).to.contain(scene.lab.owners[0]).and.contain("no other member answered");
    expect(before - (await scene.conun.balance())).to.equal(summary.settled.spent);
  });

  it("settles and bills a job's checks and an earlier release's trial with it", async () => {
    const before = await scene.conun.balance();
    const job = await scene.postAfterTrial([honest, honest]);
    await job.gather();
    const { spent, receipt } = await job.settle();
    expect([spent, spent > receipt.spent]).to.deep.equal([before - (await scene.conun.balance()), true]);
  });

  it("bills the checks of tasks that were posted again with more time", async () => {
    const late = { ...printed("", 60), kind: "trapped", code: CONTAINER_LIMITS.time.code };
    const slow = { run: (stdin, { spec }) => (stdin === "3" && spec.limits.steps < 100e6 ? late : honest.run(stdin)) };
    const measured = { tasks: 1, maxSteps: 1_000_000n, meanSteps: 1_000_000n, seconds: 1, cut: false };
    const before = await scene.conun.balance();
    const { summary } = await run(await post([slow, slow], 3, { measured, repost: false }), { repost: {} });
    expect(purposes()).to.deep.equal(["job", "check", "check", "job", "check"]);
    expect(summary.settled.spent).to.equal(before - (await scene.conun.balance()));
  });

  describe("of a private job", () => {
    const wasm = { program: echo, private: true, batchSize: 1, limits: { steps: 1_000_000n } };
    const changing = (change) => ({ run: async (_stdin, _job, replay) => ({ ...(await replay()), ...change }) });
    const gather = async (job, check = {}) => {
      const verdicts = [];
      const onVerdict = (verdict) => verdicts.push(verdict);
      const results = await Promise.race([job.gather({ check: { ...check, onVerdict } }), scene.lab.failed]);
      return { results, texts: results.map((result) => result.text()), verdict: verdicts[0] };
    };

    it("name a member with one result that does not decrypt, or with an inflated bill, without any sample", async () => {
      const scripts = [{ ...exact, garbles: (task) => task === 3 }, { ...exact, surcharge: 1n }, exact];
      const { texts, verdict } = await gather(await post(scripts, 6, wasm), { share: 0 });
      expect(verdict.outcome).to.equal("corrected");
      expect(verdict.liars).to.have.members(scene.lab.owners.slice(0, 2));
      expect(texts).to.deep.equal(numbers(6));
    });

    it("compare the output of a failed task", async () => {
      const failing = program('(func (export "_start") (call $proc_exit (i32.const 3)))');
      const job = await post([changing({ output: encode("forged") }), exact], 2, { ...wasm, program: failing });
      const { texts, verdict } = await gather(job);
      expect([texts, verdict.liars]).to.deep.equal([["", ""], [scene.lab.owners[0]]]);
    });

    it("have other members redo a container's task, also if the first redo does not decrypt", async () => {
      const encrypted = await containerProgram(scene.bench, {}, `0x${"1".repeat(64)}`);
      const scripts = [
        { ...honest, garbles: (task) => task === 3 },
        { ...honest, garbles: (_, { name }) => name.startsWith("Redone") },
        honest,
      ];
      const job = await post(scripts, 6, { program: encrypted, private: true });
      const { results, verdict } = await gather(job, { share: 0 });
      expect(verdict.outcome).to.equal("corrected");
      expect(verdict.liars).to.have.members(scene.lab.owners.slice(0, 2));
      for (const all of [results, await readAnew(job, { check: false })]) expect(all.filter(isRight)).to.have.length(6);
    });

    it("pass what this machine has corrected on to the next job", async () => {
      const job = await post([changing({ output: encode("forged") }), exact], 2, wasm);
      const next = await scene.conun.mapOutputs(job, echo, { pool: scene.lab.pool, private: true });
      const tasks = await (await next.inputs()).tasks(0, 2);
      expect(tasks.map(({ region }) => parseInputRegion(region).stdin)).to.deep.equal(numbers(2).map(encode));
    });
  });

  it("passes only corrected outputs on to the next step of a pipeline", async () => {
    const square = (stdin, { name }, root) =>
      name === "square" || stdin.includes(".") ? printed(`${Math.round(stdin ** 2)}`) : root.run(stdin);
    const scripts = [garbage, honest, honest].map((root) => ({ run: (stdin, job) => square(stdin, job, root) }));
    scene.lab = await scriptedPool(scene.bench, scene.conun, scene.workers, scripts);
    const steps = ["root", "square"].map((name) => ({ program: scene.program, name, pool: scene.lab.pool }));
    const running = scene.conun.runPipeline(() => ["4", "9", "16"], steps, { key: "squares", budget: con("50") });
    const [, last] = await Promise.race([running, scene.lab.failed]);
    expect((await last.job.gather()).map((result) => result.text())).to.deep.equal(["4", "9", "16"]);
  });
});
