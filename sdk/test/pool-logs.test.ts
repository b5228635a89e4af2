import { createStorageService } from "@conun/storage-node";
import { parseInputRegion } from "@conun/vm";
import { expect } from "chai";
import { Wallet } from "ethers";
import { useSimulation } from "../../test/lib/simulation/mocha.ts";
import { until } from "../../test/lib/until.ts";
import { claim } from "../src/index.ts";
import { encodePiece } from "../src/logs/chunk.ts";
import { fetchLogPage, sendLogs } from "../src/logs/http.ts";
import { isPrivate, PrivateJob } from "../src/private/index.ts";
import { sameInputs } from "../src/requester/children/same.ts";
import { LogFeed } from "../src/requester/logs/feed.ts";
import { CONTAINER_LIMITS } from "../src/runtimes/container-result.ts";
import { JobReports } from "../src/status/job-reports.ts";
import { outputWith } from "./support/outputs.ts";
import { encode, honest, poolScene, refusal } from "./support/pool-scene.ts";
import { containerProgram, printed } from "./support/scripted-pool.ts";
import { inTrustedLab } from "./support/trusted-lab.ts";

useSimulation();

describe("the logs of a pool's job", function () {
  this.timeout(60_000);
  const relay = () => ({ rpc: scene.bench.anvil.url, deployment: scene.bench.deployment });
  const scene = poolScene({ relay });
  const { post, run, readAnew } = scene;

  /** Uploads a whole run of a task as a worker that names its claim of a batch. */
  async function write(job, operator, { task, batch = task, text, hint = job.hint, signer = operator.signer, end }) {
    const cipher = isPrivate(job.spec) ? await PrivateJob.open(operator, job.spec, await job.manifest()) : undefined;
    const data = await encodePiece(
      task,
      { offset: 0, bytes: encode(text), end: { exitCode: 0, seconds: 1, ...end } },
      cipher,
    );
    const held = { chainId: operator.chainId, market: operator.deployment.market, batch, slot: 0 };
    const chunks = [{ task, run: "0".repeat(16), index: 0, isEnd: true, data }];
    await sendLogs({ id: job.id, hint }, { claim: held, chunks }, signer);
  }

  /** Has the holder of each task of each job log its input, which is the original task's number plus one. */
  async function logInputs(endOf = () => undefined) {
    for (const { id } of scene.lab.jobs) {
      const job = await scene.conun.attach(id);
      for (const { batch, firstTask, count, assignments } of (await job.state()).batches.values()) {
        const { operator } = scene.workers.find((one) => one.operator.address === assignments[0].operator);
        for (const { index, region } of await (await job.inputs()).tasks(
          Number(firstTask),
          Number(firstTask) + count,
        )) {
          const text = `input ${Buffer.from(parseInputRegion(region).stdin)}`;
          await write(job, operator, { task: index, batch: Number(batch), text, end: endOf(text) });
        }
      }
    }
  }
  const linesOf = async (job, options) =>
    (await Array.fromAsync(job.logs(options)))
      .filter(({ kind }) => kind === "line")
      .map(({ task, purpose, text }) => `${task} ${purpose}: ${text}`);

  const reportOf = (job) =>
    new JobReports(scene.conun.client, [scene.bench.storage.url]).read(job.id, new AbortController().signal);
  const outcomesOf = ({ runs }) => runs.filter(({ counts }) => counts).map(({ state, cause }) => cause ?? state);

  it("is not needed for a job's report, which then takes the causes of failures from the results", async () => {
    const endings = { 2: { code: 3 }, 3: { kind: "trapped", code: CONTAINER_LIMITS.memory.code } };
    const job = await post([{ run: (stdin) => ({ ...printed(stdin), ...endings[Number(stdin)] }) }], 3);
    await run(job, { check: { share: 0 } });
    const report = await reportOf(job);
    expect(outcomesOf(report)).to.eql(["succeeded", 3, "memoryLimit"]);
    expect(report.tally).to.include({ succeeded: 1, failed: 2, unrun: 0 });
  });

  it("has a private job's checks under their tasks, for its requester alone", async () => {
    const program = await containerProgram(scene.bench, {}, `0x${"1".repeat(64)}`);
    const job = await post([honest, honest], 2, { private: true, program });
    await run(job);
    await logInputs();
    const second = ["1 task: input 2", "1 check: input 2"];
    expect(await linesOf(job)).to.have.members(["0 task: input 1", "0 check: input 1", ...second]);
    expect(await linesOf(job, { task: 1, follow: true })).to.eql(second);
    const { chunks } = await fetchLogPage(scene.bench.storage.url, job.id, { after: 0 });
    expect(chunks.map(({ data }) => /input|seconds/.test(atob(data)))).to.eql([false, false]);
    const stranger = await scene.bench.conun(1, { deployment: scene.bench.deployment });
    expect((await refusal(linesOf(await stranger.attach(job.id)))).code).to.equal("JOB_PRIVATE");
  });

  it("sums up what the successful tasks of a private job have logged, once for each task", async () => {
    const program = await containerProgram(scene.bench, {}, `0x${"2".repeat(64)}`);
    const job = await post([honest, honest], 4, { private: true, program });
    expect((await run(job)).summary).to.not.have.property("logged");
    const warnings = { missingCommand: "\x1b[2Jbc: command not found\n", ofLaterRelease: "x" };
    const ends = { "input 2": { warnings }, "input 3": { warnings, exitCode: 1 }, "input 4": { warnings } };
    await logInputs((text) => ends[text]);
    const message = "2 successful tasks logged a missing command";
    expect((await run(job)).summary.logged).to.eql([
      { kind: "missingCommand", tasks: 2, task: 1, line: "bc: command not found", message },
    ]);
  });

  it("takes a task's log only from its holder, and reads all services that are up", async () => {
    const job = await post([honest, honest], 2);
    await run(job, { check: { share: 0 } });
    const [first, second] = scene.workers.map(({ operator }) => operator);
    const { errors } = await refusal(write(job, first, { task: 0, text: "forged", signer: Wallet.createRandom() }));
    expect(errors[0].code).to.equal("STORAGE_DENIED");
    await write(job, second, { task: 0, batch: 1, text: "forged" });
    await logInputs();
    expect(await linesOf(job)).to.eql(["0 task: input 1", "1 task: input 2"]);

    await using stack = new AsyncDisposableStack();
    const services = [{ relay }, { relay }, {}, { relay }].map((options) =>
      stack.adopt(createStorageService({ dataDir: null, ...options }), (one) => one.stop()),
    );
    for (const service of services) await service.start();
    const hintOf = (...some) => [job.hint.split(" ")[0], ...some.map(({ url }) => url)].join(" ");
    const feedOf = (hint) => new LogFeed({ id: job.id, hint }, { onlyEnds: false });
    const feed = feedOf(hintOf(...services));
    await services[3].stop();
    await write(job, first, { task: 0, text: "a", hint: hintOf(services[0]) });
    await write(job, second, { task: 1, text: "b", hint: hintOf(services[2], services[1]) });
    const { signal } = new AbortController();
    const read = [];
    await until("both are read", async () => read.push(...(await feed.read(signal))) === 2);
    expect(read.map(({ task }) => task)).to.have.members([0, 1]);
    expect((await refusal(feedOf(hintOf(services[2])).read(signal))).message).to.contain("keeps no logs");
  });

  it("has an earlier release's trial and a repost under their tasks", async () => {
    const late = { ...printed("", 60), kind: "trapped", code: CONTAINER_LIMITS.time.code };
    const slow = { run: (stdin, { spec }) => (stdin === "20" && spec.taskCount > 1n ? late : honest.run(stdin)) };
    const job = await scene.postAfterTrial([slow]);
    await job.gather();
    await logInputs();
    expect(await linesOf(job)).to.include.members(["32 trial: input 33", "19 retry: input 20"]);
    expect(await linesOf(job, { task: 19 })).to.eql(["19 task: input 20", "19 retry: input 20"]);
  });

  it("follows a task into its backup", async () => {
    const job = await post([{ ...honest, stalls: ({ rerun }) => (rerun ? undefined : "released") }], 1);
    await job.wait({ until: (_, { batches }) => batches.size > 0 });
    await logInputs();
    const ends = job.logs({ follow: true, text: false });
    expect((await ends.next()).value).to.include({ purpose: "task" });
    await run(job, { check: { share: 0 } });
    await logInputs();
    expect((await Array.fromAsync(ends))[0]).to.include({ task: 0, run: 2, purpose: "backup" });
    expect(outcomesOf(await reportOf(job))).to.eql(["succeeded"]);
  });

  it("has a retry under its task once, with or without the local record", async () => {
    const job = await post([honest], 3);
    await job.gather();
    const options = { pool: scene.lab.pool, retryOf: await job.state() };
    const retry = await scene.conun.map(scene.program, sameInputs(job, [2]), options);
    await retry.gather();
    await logInputs();
    for (const retries of [undefined, [{ jobId: retry.id, tasks: [2] }]]) {
      expect((await linesOf(job, { retries })).slice(2)).to.eql(["2 task: input 3", "2 retry: input 3"]);
    }
  });

  it("names a log file that fails the spot checks, and passes them without it, also for later readers", async () => {
    const timed = {
      run: async (stdin) => ({ ...printed(""), output: await outputWith(stdin, { "run.log": crypto.randomUUID() }) }),
    };
    const failed = await post([timed, timed], 1);
    expect((await run(failed)).verdict.message).to.match(/differ in "\/out\/run.log"\..*--compare-ignore/);
    expect((await run(failed, { check: { compareIgnore: "*.log" } })).verdict.outcome).to.equal("passed");
    await scene.lab.stop();

    const job = await post([timed, timed], 1, { compareIgnore: "*.log" });
    expect((await run(job)).verdict.message).to.match(/confirmed 1 result.*\*\.log were not compared/);
    expect((await readAnew(job)).map(({ check }) => check)).to.eql(["sampled"]);
  });

  describe("in a trusted lab", () => {
    inTrustedLab(scene);

    it("keeps the runs without a claim that 0.3.0 made, and counts them as discarded", async () => {
      const job = await post([{}, {}], 2, { batchSize: 1 });
      const [{ operator }, other] = scene.workers;
      await claim(operator, { spec: job.spec, claims: [{ batch: 0n, slot: 0 }] });
      await write(job, operator, { task: 1, batch: 0, text: "unclaimed" });
      await write(job, operator, { task: 2, batch: 0, text: "beyond the job" });
      const { errors } = await refusal(write(job, other.operator, { task: 1, text: "without any claim" }));
      expect(errors[0].code).to.equal("STORAGE_DENIED");
      await job.leave();
      expect(await linesOf(job)).to.eql(["1 task: unclaimed"]);
      expect((await Array.fromAsync(job.logs())).at(-1)).to.include({ kind: "end", isDiscarded: true });
    });
  });
});
