import { randomBytes } from "node:crypto";
import {
  Conun,
  claimAndCommit,
  con,
  createClient,
  deliver,
  getAllotmentOf,
  getBalance,
  type Hex,
  type Job,
  NOBODY,
  reveal,
  ZERO_HASH,
} from "@conun/sdk";
import type { JobOptions, MarketEvent } from "@conun/sdk/internal";
import { keeperOf } from "@conun/sdk/protocol";
import { bundleTree, contentCid, fetchReceipt, httpStorage, publishOutputs } from "@conun/sdk/storage";
import { createStorageService, type StorageService } from "@conun/storage-node";
import { assignmentId, commitment, toHex } from "@conun/vm";
import { expect } from "chai";
import { toBeHex } from "ethers";
import { pino } from "pino";
import { eventsOf } from "../../test/lib/market.ts";
import { useSimulation } from "../../test/lib/simulation/mocha.ts";
import { withheldRows } from "../src/commands/withheld-rows.ts";
import { createWorker } from "../src/node.ts";
import type { Worker, WorkerModules } from "../src/worker.ts";
import { PRIMES, Stage } from "./lib/stage.ts";
import { until } from "./lib/wait.ts";

useSimulation();

/** Accounts of owners; the next one is their operator. */
const [ADA, GRACE, HAND] = [1, 3, 5];
const JOB = {
  ...{ resolver: "votes", replicas: 1, retries: 0, batchSize: 3, budget: con("100"), bond: con("10") },
  price: { taskFee: con("1"), stepPrice: 0n },
  limits: { steps: 10_000_000n, memoryBytes: 2 ** 22, outputBytes: 2 ** 17 },
} as const satisfies JobOptions;

describe("pay on delivery", function () {
  this.timeout(300_000);
  let stage: Stage;
  let folder: string;
  let storage: StorageService;
  let conun: Conun;
  let port = 0;
  const workers: Worker[] = [];

  /** Starts the storage service anew, at its address and with its folder. */
  async function serve(keeper: boolean): Promise<void> {
    await storage?.stop();
    storage = createStorageService({ dataDir: folder, httpPort: port, keeper });
    await storage.start();
    port = Number(new URL(storage.url).port);
  }

  async function hire(owner: number, modules: WorkerModules = {}, config = {}, dataDir = stage.folder()) {
    const place = { rpc: stage.node.url, deployment: stage.deployment, dataDir, lockDir: dataDir };
    const settings = { work: { cores: 1 }, pay: { direct: true }, accept: { without_spare: true }, ...config };
    const log = pino({ level: "silent" });
    const worker = await createWorker({ operator: stage.wallet(owner + 1), ...place, log, config: settings }, modules);
    workers.push(worker);
    await worker.start();
    return worker;
  }

  /** Has something happen when a worker computes for the first time: it has found the keeper then. */
  const atFirstTask = (happen: () => Promise<void>, outputs: readonly Uint8Array[] = []): WorkerModules => {
    let happened: Promise<void> | undefined;
    return {
      execute: (honest) => async (task, signal) => {
        happened ??= happen();
        await happened;
        const outcome = await honest(task, signal);
        return { ...outcome, output: outputs[Number(task.index)] ?? outcome.output };
      },
    };
  };

  const ownerOf = (index: number) => stage.wallet(index).address as Hex;
  const balanceOf = (index: number) => getBalance(conun.client, { address: ownerOf(index) });
  const seen = <N extends MarketEvent["name"]>(job: Job, name: N) =>
    until(name, async () => (await eventsOf(job, name))[0]);

  /** A worker that knows of no receipts: it reveals one output, and a hint of its choice. */
  async function byHand(hintOf: (outputs: Parameters<typeof bundleTree>[0], job: Job) => Promise<string>) {
    const job = await conun.map(PRIMES, ["10"], JOB);
    const { deployment } = stage;
    const client = await createClient({ rpc: stage.node.url, deployment, signer: stage.wallet(HAND + 1) });
    try {
      const output = new Uint8Array(randomBytes(8));
      const outputs = { firstTask: 0, results: [{ kind: "halted", code: 0, steps: 5n, output }] } as const;
      const { root, totalSteps } = bundleTree(outputs);
      const [place, salt] = [{ batch: 0n, slot: 0, turn: 0 }, randomBytes(32)];
      const sealed = commitment({
        assignmentId: assignmentId({ chainId: client.chainId, market: deployment.market, jobId: job.id, ...place }),
        allotmentId: toBeHex(await getAllotmentOf(client, { operator: client.address as Hex }), 32) as Hex,
        ...{ resultRoot: root, totalSteps, salt },
      });
      await claimAndCommit(client, { spec: job.spec, claims: [{ ...place, commitment: sealed as Hex }] });
      const hint = await hintOf(outputs, job);
      await reveal(client, {
        jobId: job.id,
        openings: [{ ...place, resultRoot: toHex(root), totalSteps, salt: toHex(salt), hint }],
      });
      return { job, output };
    } finally {
      await client.close();
    }
  }

  before(async () => {
    stage = await Stage.open({}, { lotteryBlocks: 0 });
    for (const owner of [ADA, GRACE, HAND]) await stage.staff(owner, owner + 1);
    folder = stage.folder();
    await serve(true);
    const { node, deployment } = stage;
    conun = await Conun.connect({ rpc: node.url, deployment, signer: stage.wallet(0), storage: storage.url });
  });
  afterEach(async () => {
    await Promise.all(workers.splice(0).map((worker) => worker.stop()));
    await serve(true);
    expect((await conun.solvency()).delta, "what the contracts hold beyond what they owe").to.equal(0n);
  });
  after(async () => {
    await conun?.close();
    await storage?.stop();
    await stage?.close();
  });

  it("a job names its storage as keeper unless it is told not to; the receipt comes with the reveal", async () => {
    expect((await conun.prepare(PRIMES, ["10"], { ...JOB, keeper: false })).spec.extension).to.equal(ZERO_HASH);
    await hire(ADA);
    const job = await conun.map(PRIMES, ["10", "100"], JOB);
    expect(keeperOf(job.spec)).to.equal(storage.keeper);
    const { earned } = await seen(job, "AssignmentPaid");
    const [revealed, delivered] = [await seen(job, "ResultRevealed"), await seen(job, "OutputsDelivered")];
    expect([delivered.by, delivered.log.transactionHash]).to.deep.equal([storage.keeper, revealed.log.transactionHash]);
    expect(await eventsOf(job, "PayWithheld")).to.be.empty;
    expect(await balanceOf(ADA)).to.equal(earned);
  });

  it("by votes the receipt comes after the quorum, and all who agree are paid", async () => {
    const before = [await balanceOf(ADA), await balanceOf(GRACE)] as const;
    await Promise.all([hire(ADA), hire(GRACE)]);
    const job = await conun.map(PRIMES, ["10"], { ...JOB, replicas: 2 });
    const delivered = await seen(job, "OutputsDelivered");
    const reveals = await eventsOf(job, "ResultRevealed");
    expect(reveals.map(({ log }) => log.blockNumber < delivered.log.blockNumber)).to.deep.equal([true, true]);
    const { earned } = await seen(job, "AssignmentPaid");
    expect([await balanceOf(ADA), await balanceOf(GRACE)]).to.deep.equal(before.map((one) => one + earned));
  });

  it("outputs that were never stored are not paid", async () => {
    const before = await balanceOf(HAND);
    const { job } = await byHand(async () => `${await contentCid(randomBytes(8))} ${storage.url}`);
    await stage.pass(5);
    await job.settle();
    const { amount } = await seen(job, "PayWithheld");
    expect(await eventsOf(job, "PayReleased")).to.be.empty;
    expect(await balanceOf(HAND)).to.equal(before);
    expect(await conun.history.earnings({ owner: ownerOf(HAND) })).to.include({ withheld: amount, direct: 0n });
  });

  it("a worker that stores, and knows of no receipts, is paid when the requester settles", async () => {
    const before = await balanceOf(HAND);
    const { job } = await byHand(async (outputs) => (await publishOutputs(outputs, storage.storage)).hint);
    await stage.pass(5);
    await job.settle();
    expect(await balanceOf(HAND)).to.equal(before + (await seen(job, "AssignmentPaid")).earned);
  });

  it("who has its receipt and names another place hides nothing", async () => {
    let receipt!: Awaited<ReturnType<typeof fetchReceipt>>;
    const { job, output } = await byHand(async (outputs, { id: jobId }) => {
      const { cid } = await publishOutputs(outputs, httpStorage({ url: storage.url }));
      const subject = { jobId, batch: 0n, cid, resultRoot: toHex(bundleTree(outputs).root) };
      receipt = await fetchReceipt(storage.url, { ...stage.deployment, ...subject, keeper: storage.keeper as Hex });
      return contentCid(randomBytes(8));
    });
    await deliver(conun.client, { spec: job.spec, receipts: [receipt] });
    expect((await job.resultsOf(0n))?.[0]?.output).to.deep.equal(output);
  });

  it("a keeper that refuses gets no further work, and pays when it signs after all, a restart later", async () => {
    const [before, dataDir] = [await balanceOf(ADA), stage.folder()];
    const next = await conun.prepare(PRIMES, ["20"], JOB);
    const dear = { price: { at_a_loss: true }, watch: { coins_per_con: "0.000000000000000001" } };
    const refusing = atFirstTask(() => serve(false));
    const first = await hire(ADA, refusing, dear, dataDir);
    const job = await conun.map(PRIMES, ["10"], JOB);
    const { amount } = await seen(job, "PayWithheld");
    const other = await conun.submit(next);
    await until("the next job is left alone", () =>
      first.status().refusals.find((one) => one.reason === "keeper-owes"),
    );
    const said = await until("the worker has reckoned", () =>
      withheldRows(first.status()).find(([, text]) => text?.includes("more than the pay is worth")),
    );
    expect(said[1]).to.match(/CON are withheld\. This service signs no receipts\./);
    expect([await eventsOf(job, "OutputShown"), await eventsOf(other, "BatchClaimed")]).to.deep.equal([[], []]);
    await other.cancel();
    await first.stop();
    expect(await balanceOf(ADA)).to.equal(before);

    await serve(true);
    await hire(ADA, {}, dear, dataDir);
    await seen(job, "PayReleased");
    expect(await balanceOf(ADA)).to.equal(before + amount);
  });

  it("a keeper that is away costs no bond: the outputs are shown on the chain, read from there, and paid", async () => {
    const before = await balanceOf(ADA);
    const outputs = [17 * 4096, 0, 5].map((length) => new Uint8Array(randomBytes(length)));
    const away = atFirstTask(() => storage.stop(), outputs);
    await hire(ADA, away, { watch: { coins_per_con: "1" } });
    const job = await conun.map(PRIMES, ["10", "20", "30"], JOB);
    const { amount } = await seen(job, "PayReleased");
    expect((await seen(job, "OutputsDelivered")).by).to.equal(NOBODY);
    expect(await balanceOf(ADA)).to.equal(before + amount);
    expect((await job.gather({ check: false })).map(({ output }) => output)).to.deep.equal(outputs);
  });
});
