import { Conun, con, getAccount, ZERO_HASH } from "@conun/sdk";
import { encodeExtension } from "@conun/sdk/protocol";
import { expect } from "chai";
import { checksKey, repostKey } from "../../sdk/src/requester/children/keys.ts";
import { BUDGET, expectResults, followed, inputOf, LONG, PROGRAM } from "../../test/lib/long-runs.ts";
import { whenEvents } from "../../test/lib/market.ts";
import { useSimulation } from "../../test/lib/simulation/mocha.ts";
import { until } from "../../test/lib/until.ts";
import { echo, endless } from "../../vm/test/lib/programs.ts";
import { gatedWorker } from "./lib/gated.ts";
import { primesUpTo, Stage } from "./lib/stage.ts";

useSimulation();

const ADA = 1;
const BOB = 3;
const V2 = { version: 2, extension: encodeExtension({ replaySpeed: 10n ** 9n }) };
/** One batch, of which a worker runs the first task to time it. */
const SHORT = { inputs: primesUpTo(100, 200), batchSize: 2, commitTimeout: 600, ...V2 };

describe("a job that its requester stops", function () {
  this.timeout(120_000);
  let stage: Stage;
  let staked: bigint[];

  const stakeOf = async (owner) => (await getAccount(stage.requester, { owner: stage.wallet(owner).address })).stake;
  const stakes = () => Promise.all([ADA, BOB].map(stakeOf));
  const post = async (options) => stage.attach((await stage.post(options)).jobId);
  const connect = () =>
    Conun.connect({
      rpc: stage.node.url,
      deployment: stage.deployment,
      signer: stage.wallet(0),
      storage: stage.storage.url,
    });
  const busy = (...workers) => until("all compute", () => workers.every(({ waiting }) => waiting.size > 0));
  const free = (...workers) => until("all are free", () => workers.every(({ waiting }) => waiting.size === 0));

  before(async () => {
    stage = await Stage.open({ answerFloor: 300, gameFloor: 600 }, { fillTimeout: 200, revealFloor: 600 });
    for (const owner of [ADA, BOB]) await stage.staff(owner, owner + 1, con("1000"), con("1000"));
    staked = await stakes();
  });
  afterEach(async () => expect(await stakes()).to.deep.equal(staked));
  after(() => stage?.close());

  it("is handed back and refunded, with fraud proofs or votes, also after a plain cancellation", async () => {
    await using ada = await gatedWorker(stage, ADA);
    const proved = await post(stage.provable(SHORT));
    await busy(ada);
    await whenEvents(proved, "BatchClaimed");
    expect(await proved.cancel()).to.include({ running: 2 });
    expect(await proved.cancel({ now: true })).to.deep.equal({ refunded: con("1000"), running: 0, unstopped: 0 });
    await free(ada);

    await using bob = await gatedWorker(stage, BOB);
    const voted = await post({ ...SHORT, replicas: 2, version: 1, extension: ZERO_HASH });
    await busy(ada, bob);
    await whenEvents(voted, "BatchClaimed", 2);
    expect(await voted.cancel({ now: true })).to.deep.equal({ refunded: con("1000"), running: 0, unstopped: 0 });
    await free(ada, bob);
  });

  it("frees a worker that computes before it claims, or that times a whole task", async () => {
    await using ada = await gatedWorker(stage, ADA, { work: { claim: "after", max_task_seconds: 20 } });
    const untimed = { ...SHORT, program: endless, limits: { steps: 2n ** 39n, pages: 64n, outputBytes: 64n } };
    for (const shape of [SHORT, untimed]) {
      const job = await post(stage.provable(shape));
      await busy(ada);
      expect(await job.cancel({ now: true })).to.include({ refunded: con("1000"), running: 0 });
      await free(ada);
    }
  });

  it("frees an auditor, and still pays for the finished result", async () => {
    await using ada = await gatedWorker(stage, ADA);
    const job = await post(stage.provable({ ...SHORT, auditRate: 1_000_000, challengeWindow: 1 }));
    await whenEvents(job, "BatchClaimed");
    await using bob = await gatedWorker(stage, BOB);
    ada.release();
    await whenEvents(job, "BatchClaimed", 2);
    await busy(bob);
    expect(await job.cancel({ now: true })).to.include({ running: 2, unstopped: 0 });
    await free(bob);
    await stage.pass(201);
    await whenEvents(job, "AssignmentPaid");
  });

  it("closes the checks and reposts of a job with or without a long run, but not its retry", async () => {
    await using conun = await connect();
    const map = (options) => conun.map(echo, ["1"], { budget: con("1"), ...options });
    for (const isLong of [false, true]) {
      const job = await (isLong ? conun.map(PROGRAM, [inputOf(3)], LONG) : map());
      if (isLong) await conun.startLongRun(job, { budget: BUDGET });
      const repost = await map({ key: repostKey(job) });
      const checks = [await map({ key: checksKey(job, 1) }), await map({ key: checksKey(repost, 0) })];
      const retry = await map({ retryOf: await job.state() });
      await job.cancel({ now: true });
      const states = await Promise.all([job, repost, ...checks, retry].map((one) => one.state()));
      expect(states.map(({ closed }) => closed)).to.eql([true, true, true, true, false]);
      await retry.cancel();
    }
  });

  it("ends the confirmation of a segment", async () => {
    await using conun = await connect();
    const job = await conun.map(PROGRAM, [inputOf(3)], LONG);
    const isLater = ({ jobId }) => jobId !== job.id;
    // Enough cores for the next segment, its backup and the confirmation.
    const config = { work: { cores: 3 } };
    await using ada = await gatedWorker(stage, ADA, config, isLater);
    await using bob = await gatedWorker(stage, BOB, config, isLater);
    await whenEvents(job, "BatchSettled");
    const run = await conun.startLongRun(job, { budget: BUDGET });
    expect(run.confirms).to.equal(true);
    const driving = followed(run, { drive: true });
    const confirmation = await until("a confirmation runs", async () => {
      for (const { jobId } of [...ada.waiting, ...bob.waiting]) {
        const later = await conun.attach(jobId);
        if ((await later.manifest()).exclude !== undefined) return later;
      }
    });
    await whenEvents(confirmation, "BatchClaimed");
    expect(await job.cancel({ now: true })).to.include({ running: 0, unstopped: 0 });
    await Promise.all([free(ada, bob), driving]);
  });

  it("ends the segments of a long task, which can go on later", async () => {
    await using conun = await connect();
    const before = await conun.balance();
    const inputs = [inputOf(3)];
    const job = await conun.map(PROGRAM, inputs, LONG);
    // The later segments come from the run's account.
    const accept = { requesters: [job.spec.requester] };
    await using ada = await gatedWorker(stage, ADA, { accept }, ({ jobId }) => jobId !== job.id);
    const run = await conun.startLongRun(job, { budget: BUDGET, sample: true });
    const driving = followed(run, { drive: true });
    await busy(ada);
    await whenEvents(await conun.attach([...ada.waiting][0].jobId), "BatchClaimed");
    await whenEvents(job, "BatchSettled");
    expect(await job.cancel({ now: true })).to.include({ running: 0, unstopped: 0 });
    await free(ada);
    expect((await driving).status).to.equal("cancelled");
    expect(await conun.balance()).to.equal(before - (await job.state()).spent);
    ada.release();
    await run.topUp(BUDGET);
    await followed(run, { drive: true });
    await expectResults(run, inputs);
  });
});
