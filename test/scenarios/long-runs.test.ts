import { readdirSync, statSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { Conun, con, Job, transfer } from "@conun/sdk";
import { httpStorage, publishInputs, publishJobManifest } from "@conun/sdk/storage";
import { inputRoot, parseInputRegion, toHex } from "@conun/vm";
import { checkpointParts, MAX_CHECKPOINT_BYTES, resumeInput, toBytes } from "@conun/vm/internal";
import { expect } from "chai";
import { TypedDataEncoder, Wallet } from "ethers";
import { at } from "../../scripts/lib/workspace.ts";
import { localRun } from "../../sdk/src/dispute/recompute.ts";
import { RunJobs } from "../../sdk/src/requester/segments/jobs.ts";
import { deriveRunKey } from "../../sdk/src/requester/segments/key.ts";
import { encodeLinks, verifyLinks } from "../../sdk/src/requester/segments/links.ts";
import { storageError } from "../../sdk/src/storage/errors.ts";
import {
  BUDGET,
  expectRefunded,
  expectResults,
  FEE,
  followed,
  inputOf,
  JOB,
  PROGRAM,
  TURNS,
  when,
  withRelay,
} from "../lib/long-runs.ts";
import { mixerInput } from "../lib/programs.ts";
import { describeScenarios } from "../lib/scenario.ts";
import { useSimulation } from "../lib/simulation/mocha.ts";
import type { StorageProcess } from "../lib/storage.ts";
import { until } from "../lib/until.ts";
import type { WorkerProcess } from "../lib/worker.ts";

useSimulation();

const errorOf = (work: Promise<unknown>) =>
  work.then(
    () => expect.fail("it should have failed"),
    (error) => error,
  );

describeScenarios("long runs", con("1000"), (stage) => {
  let relay: StorageProcess;
  /** A requester whose storage service has a relay. That of the stage has none. */
  let conun: Conun;
  let worker: WorkerProcess;

  const keyFiles = (): string[] => readdirSync(join(stage().market.folder, "relay", "runs"));

  before(async () => {
    ({ relay, conun, worker } = await withRelay(stage().market));
  });

  it("a relay that is killed finishes the run, releases old checkpoints and returns the money", async () => {
    const { market } = stage();
    const [before, inputs] = [await conun.balance(), [inputOf(9), mixerInput(1000, 1), inputOf(2)]];
    const job = await conun.map(PROGRAM, inputs, { ...JOB, batchSize: 2 });
    expect(await conun.longRun(job)).to.equal(undefined);
    await job.wait({ until: ({ revealed, settled }) => revealed + settled === 3 });
    worker.signal("SIGSTOP");
    const run = await conun.startLongRun(job, { budget: BUDGET });
    expect([await conun.hasRelay(), run.relayed]).to.deep.equal([true, true]);
    await conun.startLongRun(job, { budget: BUDGET });
    expect(await conun.balance(), "funded once").to.equal(before - JOB.budget - BUDGET);
    expect(statSync(join(market.folder, "relay", "runs", `${job.id}.json`)).mode & 0o777).to.equal(0o600);

    await when(run, "a second job", ({ jobs }) => jobs.length === 2);
    await relay.stop("SIGKILL");
    await relay.start();
    worker.signal("SIGCONT");
    await until("the relay has finished", () => keyFiles().length === 0, { context: () => market.logs });

    // A reader without a signer, who has seen none of the checkpoints.
    await using reader = await Conun.connect({
      rpc: market.node.url,
      deployment: market.deployment,
      storage: relay.url,
    });
    const seen = await reader.longRun(await reader.attach(job.id));
    const { status, tasks, jobs, segments, steps, spent, left } = await seen.state();
    expect({ status, left }).to.deep.equal({ status: "finished", left: 0n });
    expect(tasks[0].segments.length).to.be.greaterThan(7);
    expect(tasks[1].segments).to.have.length(1);
    const posted = jobs.reduce((all, { spec }) => all + Number(spec.taskCount), 0);
    expect(posted, "no segment was posted twice").to.equal(segments);
    expect(steps).to.be.greaterThan(BigInt(11 * TURNS));
    expect(spent).to.be.within(BigInt(segments) * FEE, (BigInt(segments) * FEE * 11n) / 10n);
    await expectResults(seen, inputs);

    const isPinned = async ({ job }: { job: Job }): Promise<boolean> => {
      const [{ hint }] = (await job.state()).batches.get(0n).assignments;
      const answer = await fetch(`${relay.url}/v0/objects/${hint.split(" ")[0]}`);
      return (await answer.json()).pin !== null;
    };
    const pinned = await Promise.all(tasks[0].segments.map(isPinned));
    expect([pinned[0], ...pinned.slice(-4)]).to.deep.equal([true, false, true, true, true]);
    await followed(run, { drive: true });
    await expectRefunded(conun, run, before);
  });

  it("a relay and its requester that both drive post each segment once", async () => {
    const [before, inputs] = [await conun.balance(), [inputOf(5)]];
    const run = await conun.startLongRun(await conun.map(PROGRAM, inputs, JOB), { budget: BUDGET });
    const { jobs, segments } = await run.drive();
    expect(jobs).to.have.length(segments);
    await expectResults(run, inputs);
    await followed(run, { drive: true });
    await expectRefunded(conun, run, before);
  });

  it("pauses without gas or budget, and continues after a top-up", async () => {
    const [before, inputs] = [await conun.balance(), [inputOf(4)]];
    const run = await conun.startLongRun(await conun.map(PROGRAM, inputs, JOB), { budget: 3n * FEE, gas: 1n });
    expect((await followed(run)).paused).to.include({ reason: "gas" });
    await run.topUp(0n);
    const { status, paused, tasks, left } = await followed(run);
    expect([status, paused.reason, tasks[0].status]).to.deep.equal(["paused", "budget", "suspended"]);
    expect(tasks[0].segments).to.have.length(2);
    expect(left + paused.needed).to.equal(tasks[0].segments[1].job.spec.budget);
    const { timestamp } = await conun.client.provider.getBlock("latest");
    expect(paused.keptUntil).to.be.within(timestamp + 6.9 * 86_400, timestamp + 7 * 86_400);
    expect(await run.result(0)).to.equal(undefined);
    await run.topUp(BUDGET);
    expect((await followed(run, { drive: true })).status).to.equal("finished");
    await expectResults(run, inputs);
    await expectRefunded(conun, run, before);
  });

  it("is driven by its requester where the service has no relay, also after a cancellation", async () => {
    const { requester } = stage();
    const [before, inputs] = [await requester.balance(), [inputOf(6)]];
    const run = await requester.startLongRun(await requester.map(PROGRAM, inputs, JOB), { budget: BUDGET });
    expect([await requester.hasRelay(), run.relayed]).to.deep.equal([false, false]);
    for await (const { segments } of run.follow({ drive: true })) if (segments >= 2) break;
    const { returned, reserved } = await run.cancel();
    expect(returned).to.be.within(BUDGET - 4n * FEE, BUDGET - FEE);
    expect([reserved, (await run.state()).status]).to.deep.equal([0n, "cancelled"]);
    await expectRefunded(requester, run, before);
    await run.topUp(BUDGET);
    await Promise.all([followed(run, { drive: true, until: "revealed" }), followed(run, { drive: true })]);
    await expectResults(run, inputs);
    await expectRefunded(requester, run, before);
  });

  it("the first job funds, awaits and checks all segments of its task", async () => {
    const { requester } = stage();
    const [before, inputs] = [await requester.balance(), [inputOf(4)]];
    const limits = { ...JOB.limits, outputBytes: MAX_CHECKPOINT_BYTES };
    const job = await requester.map(PROGRAM, inputs, { ...JOB, limits });
    const run = await requester.startLongRun(job, { budget: 0n });
    await job.fund(BUDGET);
    await job.wait();
    const [{ segments: count }] = await job.resultsOf(0n);
    expect(count).to.be.at.least(4);
    await expectResults(run, inputs);
    await expectRefunded(requester, run, before);
    expect(await errorOf(job.fund(1n))).to.include({ code: "ARGUMENT_INVALID" });

    const jobs = (await run.state()).tasks[0].segments.map(({ job }) => job);
    expect(await errorOf(job.recheck(0))).to.include({ code: "TASK_CONTINUES" });
    expect(await job.recheck(0, { segment: true })).to.include({ isEqual: true });
    const verdicts = ({ results }) =>
      results.map(({ jobId, verdict, isReleased }) => [jobId, isReleased ? "released" : verdict]);
    expect(verdicts(await job.verify())).to.deep.equal(jobs.map(({ id }) => [id, "right"]));

    /** Computes here, but makes something else of one segment. */
    const changing =
      (change, at = 1) =>
      async (material, input, options) => {
        const result = await localRun()(material, input, options);
        return material.spec.tasksRoot === jobs[at].spec.tasksRoot ? change(result) : result;
      };
    const differing = changing((result) => ({ ...result, steps: result.steps - 1n }));
    const failing = (code, at?: number) => changing(() => Promise.reject(storageError(code, "No checkpoint.")), at);
    const lacking = failing("STORAGE_NOT_FOUND");
    for (const [run, verdict, at] of [
      [differing, "wrong", 1],
      [failing("STORAGE_NOT_FOUND", count - 3), "released", count - 3],
      [failing("STORAGE_NOT_FOUND", count - 2), "withheld", count - 2],
      [failing("STORAGE_UNREACHABLE"), "withheld", 1],
    ]) {
      expect(verdicts({ results: (await job.verify({ run })).wrong })).to.deep.equal([[jobs[at].id, verdict]]);
    }
    const gathered = (run) => job.gather({ check: { share: 1, run } });
    expect(await errorOf(gathered(differing))).to.include({ code: "SEGMENT_FORGED" });
    expect((await gathered(lacking))[0]).to.include({ check: "unchecked" });

    await transfer(requester.client, { to: run.account, amount: 1n });
    expect(await followed(run)).to.include({ status: "finished", left: 1n });
  });

  it("returns all money when the relay and its storage are gone", async () => {
    const before = await conun.balance();
    const job = await conun.map(PROGRAM, [inputOf(1000)], JOB);
    await job.wait({ until: ({ revealed, settled }) => revealed + settled === 1 });
    worker.signal("SIGSTOP");
    const started = await conun.startLongRun(job, { budget: BUDGET });
    await when(started, "a second job", ({ jobs }) => jobs.length === 2);
    await relay.stop("SIGKILL");
    try {
      const run = await conun.longRun(await conun.attach(job.id));
      expect(await run.cancel()).to.deep.equal({ returned: BUDGET, reserved: 0n });
      await expectRefunded(conun, run, before);
    } finally {
      worker.signal("SIGCONT");
      await relay.start();
    }
    await until("the relay has dropped the key", () => keyFiles().length === 0);
  });

  it("refuses a forged link, other terms, and a wrong key", async () => {
    const { market, requester } = stage();
    const key = toHex(crypto.getRandomValues(new Uint8Array(32)));
    const before = await requester.balance();
    const job = await requester.map(PROGRAM, [inputOf(3)], JOB);
    const run = await requester.startLongRun(job, { budget: BUDGET, key });
    const runKey = await deriveRunKey(job, key);
    market.keys.push(runKey);
    const withoutKey = await requester.longRun(job);
    expect(await errorOf(withoutKey.drive())).to.include({ code: "RUN_KEY_INVALID" });
    const stolen = { jobId: job.id, fromBlock: 0, key: Wallet.createRandom().privateKey };
    const refusal = await errorOf(httpStorage({ url: relay.url }).relayRun(stolen, { mayReceive: () => true }));
    expect(refusal).to.include({ code: "STORAGE_DENIED" });

    const { tasks } = await when(run, "a checkpoint", ({ tasks }) => tasks[0].status === "suspended");
    const { leaf } = tasks[0].segments[0].result;
    const { output } = (await job.recheck(0)).result;
    const wrong = output.map((byte, index) => (index === 20 ? byte ^ 1 : byte));
    const storage = httpStorage({ url: market.storage.url });
    /** A job that resumes one checkpoint, with links that name another. */
    const jobOf = async (resumed: Uint8Array, named: Uint8Array, leaves = [leaf], link?: object) => {
      const { index, tasksRoot } = await publishInputs([parseInputRegion(resumeInput(resumed))], storage);
      const links = await storage.put(
        encodeLinks([link ?? { jobId: job.id, leaves, position: 0, parts: toHex(checkpointParts(named)) }]),
      );
      const inputs = { cid: index.cid, size: index.size };
      const manifest = { ...(await job.manifest()), continues: { run: job.id, links: links.cid }, inputs };
      const { hint, digest } = await publishJobManifest(manifest, storage);
      const spec = { ...job.spec, requester: run.account, tasksRoot, manifestDigest: digest };
      return { id: "0x01", spec, hint, manifest: async () => manifest };
    };
    const state = await job.state();
    const verify = (later) => verifyLinks(later, job, () => state, { storage, providers: [] }, undefined);
    const honest = await jobOf(output, output);
    expect((await verify(honest)).checkpoints).to.deep.equal([toHex(leaf.outputRoot)]);
    const changed = (fields: object) => ({ ...honest, spec: { ...honest.spec, ...fields } });
    const forgeries = [
      [await jobOf(wrong, output), "its inputs are not the checkpoints"],
      [await jobOf(wrong, wrong), "another checkpoint"],
      [await jobOf(output, output, [{ ...leaf, steps: 1n }]), "no earlier job"],
      [
        await jobOf(wrong, wrong, [], { task: 0, inputRoot: toHex(inputRoot(resumeInput(wrong))), path: [] }),
        "has another input than task 0",
      ],
      [changed({ taskCount: 2n }), "its inputs are not the checkpoints"],
      [changed({ limits: { ...job.spec.limits, steps: 1n } }), "its limits.steps differs"],
      ...["programId", "resolver", "bond", "challengeWindow", "auditRate", "extension", "replicas"].map((field) => [
        changed({ [field]: 7 }),
        `its ${field} differs`,
      ]),
    ];
    for (const [later, why] of forgeries) {
      const error = await errorOf(verify(later));
      expect([error.code, error.message]).to.satisfy(
        ([code, text]) => code === "SEGMENT_FORGED" && text.includes(why),
        why,
      );
    }

    const { node, deployment } = market;
    await using forger = await Conun.connect({ rpc: node.url, deployment, storage, signer: new Wallet(runKey) });
    await forger.submit(forgeries[0][0]);
    for (const reading of [() => run.state(), () => run.result(0), () => followed(run), () => run.drive()]) {
      expect(await errorOf(reading())).to.include({ code: "SEGMENT_FORGED" });
    }
    await run.cancel();
    await expectRefunded(requester, run, before);
  });

  it("refuses a signer from which no key can be derived again, before any money moves", async () => {
    const { market } = stage();
    const wallet = await market.account();
    await market.give(wallet.address, con("10"));
    const { node, deployment, storage } = market;
    const signer = wallet.connect(conun.client.provider);
    await using owner = await Conun.connect({ rpc: node.url, deployment, signer, storage: storage.url });
    const job = await owner.map(PROGRAM, [mixerInput(1, 1)], JOB);
    const { secp256k1 } = createRequire(at("sdk", "package.json"))("@noble/curves/secp256k1.js");
    const varying = async (domain, types, message) => {
      const digest = toBytes(TypedDataEncoder.hash(domain, types, message));
      const options = { prehash: false, extraEntropy: true, format: "recovered" } as const;
      const [parity, ...rest] = secp256k1.sign(digest, toBytes(wallet.privateKey), options);
      return toHex(Uint8Array.of(...rest, 27 + parity));
    };
    for (const [sign, why] of [
      [varying, "signs the same message differently"],
      [async () => "0x", "does not sign with a private key"],
    ]) {
      signer.signTypedData = sign;
      const { code, message } = await errorOf(owner.startLongRun(job, { budget: BUDGET }));
      expect(code).to.equal("RUN_KEY_INVALID");
      expect(message).to.contain(why);
    }
    expect([await owner.longRun(job), await owner.balance()]).to.deep.equal([undefined, con("9")]);
  });

  it("polls no job while the chain is idle, and follows the segments again only when the run has changed", async () => {
    const { market, requester } = stage();
    const job = await requester.map(PROGRAM, [inputOf(9)], { ...JOB, timeouts: { verify: 3_600 } });
    const run = await requester.startLongRun(job, { budget: 5n * FEE });
    const stop = new AbortController();
    const driving = errorOf(run.drive({ signal: stop.signal }));
    const [{ read }, { state }] = [RunJobs.prototype, Job.prototype];
    try {
      const short = await when(
        run,
        "all money is reserved",
        ({ shortage, segments }) => segments > 1 && shortage !== undefined,
      );
      expect([short.status, short.shortage.reason]).to.deep.equal(["running", "budget"]);
      expect([short.segments, short.reserved]).to.deep.equal([3, 2n * short.jobs[1].spec.budget]);
      worker.signal("SIGSTOP");
      let quietPolls = 0;
      RunJobs.prototype.read = function (signal) {
        quietPolls++;
        return read.call(this, signal);
      };
      Job.prototype.state = function (options) {
        quietPolls = 0;
        return state.call(this, options);
      };
      await until("ten polls that read no job", () => quietPolls >= 10);

      const before = await run.state();
      await market.request("evm_mine");
      expect(await run.state()).to.equal(before);
      await transfer(requester.client, { to: run.account, amount: 1n });
      expect((await run.state()).left).to.equal(before.left + 1n);
      // The worker is stopped, so only the loop can settle them.
      await market.request("evm_increaseTime", 7_200);
      await market.request("evm_mine");
      await when(run, "three final segments", ({ tasks }) => tasks[0].segments[2].result.final);
    } finally {
      RunJobs.prototype.read = read;
      Job.prototype.state = state;
      worker.signal("SIGCONT");
      stop.abort();
      await driving;
    }
  });
});
