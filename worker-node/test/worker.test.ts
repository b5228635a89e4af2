import { setTimeout as sleep } from "node:timers/promises";
import { con, getAccount, getBalance, getCredit, getJobState, type Hex, type JobId, type JobState } from "@conun/sdk";
import { expect } from "chai";
import { pino } from "pino";
import { itWithAnvil } from "../../test/lib/chosen-node.ts";
import { useSimulation } from "../../test/lib/simulation/mocha.ts";
import type { ConfigInput } from "../src/config/schema.ts";
import { workerError } from "../src/errors.ts";
import { createWorker } from "../src/node.ts";
import type { Worker, WorkerModules } from "../src/worker.ts";
import { primesUpTo, Stage } from "./lib/stage.ts";
import { until } from "./lib/wait.ts";

useSimulation();

/** Owner of the worker whose operator is account `2 * n + 2`. */
const ownerOf = (n: number) => 2 * n + 1;
const operatorOf = (n: number) => 2 * n + 2;
const LIAR = 3;
/** Seconds to fill a batch's slots: more than a busy machine takes to get its second worker ready. */
const FILL_SECONDS = 600;
const liar: WorkerModules = {
  execute: (honest) => async (task, signal) => ({
    ...(await honest(task, signal)),
    output: new TextEncoder().encode("0\n"),
  }),
};

describe("worker", function () {
  this.timeout(600_000);
  let stage: Stage;
  const workers = new Set<Worker>();
  const lines: string[] = [];

  before(async () => {
    stage = await Stage.open({}, { fillTimeout: FILL_SECONDS });
    for (let n = 0; n < 4; n++) await stage.staff(ownerOf(n), operatorOf(n));
  });
  afterEach(async function () {
    const failed = this.currentTest?.err;
    if (failed !== undefined) {
      const states = [...workers].map((worker) => JSON.stringify(worker.status()));
      failed.message += `\n${[...states, ...lines.slice(-40)].join("\n")}`;
    }
    await Promise.all([...workers].map((worker) => worker.stop()));
    workers.clear();
  });
  after(() => stage?.close());

  async function hire(
    n: number,
    config: ConfigInput = {},
    modules: WorkerModules = {},
    dataDir = stage.folder(),
  ): Promise<Worker> {
    const log = pino({ level: "debug" }, { write: (line: string) => void lines.push(line) });
    const worker = await createWorker(
      {
        operator: stage.wallet(operatorOf(n)),
        rpc: stage.node.url,
        deployment: stage.deployment,
        dataDir,
        lockDir: stage.folder(),
        config: { ...config, work: { cores: 1, ...config.work } },
        log,
      },
      modules,
    );
    workers.add(worker);
    await worker.start();
    return worker;
  }

  const ended = (jobId: JobId, batches: number) =>
    until(`job ${jobId} ends`, async () => {
      const state = await getJobState(stage.requester, { jobId });
      const over = [...state.batches.values()].filter(({ status }) => status === "settled" || status === "refunded");
      return over.length === batches ? state : undefined;
    });
  const count = (state: JobState, name: string) => state.timeline.filter((event) => event.name === name).length;

  it("finishes a job in few transactions and is paid to the step", async () => {
    const worker = await hire(0);
    const before = await getCredit(stage.requester, { owner: stage.wallet(ownerOf(0)).address as Hex });
    const { jobId, spec } = await stage.post({ inputs: primesUpTo(10, 100, 1000, 2000, 3000) });
    const state = await ended(jobId, 3);
    const settled = [...state.batches.values()];
    expect(settled.map(({ status }) => status)).to.deep.equal(["settled", "settled", "settled"]);
    const steps = settled.reduce((sum, { totalSteps = 0n }) => sum + totalSteps, 0n);
    const gross = settled.reduce(
      (sum, { totalSteps = 0n, count: tasks }) =>
        sum + spec.taskFee * BigInt(tasks) + (totalSteps * spec.minStepPrice) / 10n ** 9n,
      0n,
    );
    const after = await getCredit(stage.requester, { owner: stage.wallet(ownerOf(0)).address as Hex });
    expect(Number(after - before)).to.be.closeTo(Number((gross * 97n) / 100n), 10);
    expect(steps > 0n).to.equal(true);
    await until("the bonds are free", () => worker.status().account.reservedUnits === "0" || undefined);
    await worker.drain();
  });

  it("claims before it runs where batches take long", async () => {
    await hire(0, { work: { short_batch_seconds: 0 }, pay: { direct: true } });
    const owner = stage.wallet(ownerOf(0)).address as Hex;
    const before = await getBalance(stage.requester, { address: owner });
    const { jobId } = await stage.post({ inputs: primesUpTo(100, 200), batchSize: 1 });
    const state = await ended(jobId, 2);
    const claims = state.timeline.filter(({ name }) => name === "BatchClaimed").map(({ log }) => log.transactionHash);
    const commits = state.timeline
      .filter(({ name }) => name === "ResultCommitted")
      .map(({ log }) => log.transactionHash);
    expect(claims.some((hash) => commits.includes(hash))).to.equal(false);
    expect((await getBalance(stage.requester, { address: owner })) > before).to.equal(true);
  });

  it("takes a job that seemed too slow while the machine was busy", async () => {
    let busy = true;
    const execute: WorkerModules["execute"] = (honest) => async (task, signal) => {
      if (busy) await sleep(6_000, undefined, { signal });
      busy = false;
      return honest(task, signal);
    };
    const worker = await hire(0, { work: { short_batch_seconds: 0 } }, { execute });
    const { jobId } = await stage.post({ inputs: primesUpTo(100), commitTimeout: 10 });
    await until("it is refused", () => JSON.stringify(worker.status()).includes("too-slow") || undefined);
    const state = await ended(jobId, 1);
    expect(count(state, "AssignmentPaid")).to.equal(1);
  });

  it("outvotes a liar, who pays for it", async () => {
    await Promise.all([hire(0), hire(LIAR, {}, liar)]);
    const { jobId } = await stage.post({
      inputs: primesUpTo(...Array.from({ length: 12 }, (_, i) => 500 + i)),
      replicas: 2,
      maxReplicas: 4,
    });
    // With two workers for two replicas the liar is in every batch; the third decides.
    await until(
      "both hold every batch",
      async () => {
        const state = await getJobState(stage.requester, { jobId });
        return count(state, "BatchClaimed") >= 12 ? state : undefined;
      },
      250,
    );
    await hire(1);
    const state = await ended(jobId, 6);
    expect([...state.batches.values()].every(({ status }) => status === "settled")).to.equal(true);
    const lies = state.timeline.filter((event) => event.name === "ResultRevealed").length - 12;
    expect(count(state, "AssignmentRefuted")).to.equal(lies);
    expect(lies, "the liar took part").to.be.greaterThan(0);
    const honest = await getAccount(stage.requester, { owner: stage.wallet(ownerOf(0)).address as Hex });
    const other = await getAccount(stage.requester, { owner: stage.wallet(ownerOf(LIAR)).address as Hex });
    expect(honest.stake).to.equal(1_000_000_000n);
    expect(other.stake < 1_000_000_000n).to.equal(true);
  });

  itWithAnvil("comes again where too few came for a quorum, with the result that it has", async () => {
    let runs = 0;
    const counting: WorkerModules = {
      execute: (honest) => (task, signal) => {
        runs++;
        return honest(task, signal);
      },
    };
    await hire(0, {}, counting);
    const { jobId } = await stage.post({ inputs: primesUpTo(10, 20), replicas: 2, onNoQuorum: "reopen" });
    const committed = (times: number) =>
      until(`${times} commitments`, async () => {
        const state = await getJobState(stage.requester, { jobId });
        return count(state, "ResultCommitted") === times ? state : undefined;
      });
    await committed(1);
    const before = runs;
    await stage.pass(FILL_SECONDS + 1);
    const again = await committed(2);
    expect([count(again, "BatchReopened"), count(again, "ResultRevealed")]).to.deep.equal([1, 0]);
    expect(runs, "tasks are not run twice").to.equal(before);
    await hire(1);
    await committed(3);
    await stage.pass(FILL_SECONDS + 1);
    expect(count(await ended(jobId, 1), "AssignmentPaid")).to.equal(2);
  });

  it("reports traps as results, and gives back what this machine could not run", async () => {
    let failures = 0;
    const broken: WorkerModules = {
      execute: (honest) => async (task, signal) => {
        if (task.index === 1n && failures++ === 0) throw workerError("HOST_FAILURE", "no memory");
        return honest(task, signal);
      },
    };
    await hire(0, { work: { short_batch_seconds: 0 } }, broken);
    const { jobId } = await stage.post({
      inputs: primesUpTo(10, 20),
      batchSize: 2,
      limits: { steps: 2000n, pages: 64n, outputBytes: 64n },
    });
    const released = await until("the batch is given back", async () => {
      const state = await getJobState(stage.requester, { jobId });
      return count(state, "AssignmentReleased") === 1 ? state : undefined;
    });
    expect(count(released, "AssignmentExpired")).to.equal(0);
    await until(
      "it is logged",
      () => lines.some((line) => line.includes("released a batch") && line.includes("no memory")) || undefined,
    );
    await hire(1);
    const state = await ended(jobId, 1);
    expect([...state.batches.values()][0]?.status).to.equal("settled");
  });

  it("says why it leaves jobs alone", async () => {
    const requester = stage.requester.address as string;
    const cheap = await hire(0, { price: { per_billion_steps: "1000", per_task: "5" } });
    const strict = await hire(1, { refuse: { requesters: [requester] } });
    const { jobId } = await stage.post({ inputs: primesUpTo(10) });
    const lost = await stage.post({ inputs: primesUpTo(11), manifestDigest: `0x${"11".repeat(32)}` });
    const other = await hire(2);
    const reasonOf = (worker: Worker, job: JobId) =>
      worker.status().refusals.find(({ examples }) => examples.some((example) => example.job === job))?.reason;
    await until(
      "the reasons are known",
      () => (reasonOf(cheap, jobId) && reasonOf(strict, jobId) && reasonOf(other, lost.jobId)) || undefined,
    );
    expect(reasonOf(cheap, jobId)).to.equal("too-cheap");
    expect(reasonOf(strict, jobId)).to.equal("requester-refused");
    await until("the wrong manifest is found", () =>
      reasonOf(other, lost.jobId) === "content-wrong" ? true : undefined,
    );
    await ended(jobId, 1);
  });

  it("leaves a job alone whose operator has no stake, and begins when it gets some", async () => {
    const worker = await hire(4);
    const { jobId } = await stage.post({ inputs: primesUpTo(10) });
    await until("it says so", () => worker.status().refusals.find(({ reason }) => reason === "no-stake"));
    await stage.staff(ownerOf(4), operatorOf(4), con("100"));
    await ended(jobId, 1);
  });

  it("keeps no key and no salt in its log", () => {
    const log = lines.join("");
    for (let n = 0; n < 5; n++) expect(log.includes(stage.wallet(operatorOf(n)).privateKey.slice(2))).to.equal(false);
    expect(/salt/i.test(log)).to.equal(false);
  });
});
