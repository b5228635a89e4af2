import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { expect } from "chai";
import { useSimulation } from "../../test/lib/simulation/mocha.ts";
import { type Client, type Conun, claim, close, con, getBalance, type Job, settle, solvency } from "../src/index.ts";
import type { MarketEvent } from "../src/protocol/events.ts";
import { Bench, runAll, type TestWorker } from "./support/bench.ts";

useSimulation();

const PROGRAM = readFileSync(new URL("../../examples/primes/primes.wasm", import.meta.url));
const BUDGET = con("5");

const posted = (job: Job) => ({ jobId: job.id, spec: job.spec, hint: job.hint });

describe("ending a job", function () {
  this.timeout(120_000);
  let bench: Bench;
  let conun: Conun;
  let worker: TestWorker;

  before(async () => {
    bench = await Bench.start();
    conun = await bench.conun(0);
    worker = await bench.worker(2);
  });
  after(() => bench.stop());
  afterEach(async () => {
    const { solvent, delta } = await solvency(conun.client);
    expect({ solvent, delta }).to.deep.equal({ solvent: true, delta: 0n });
  });

  const map = (timeouts: { match?: number; execute?: number; verify?: number } = {}): Promise<Job> =>
    conun.map(PROGRAM, ["10", "100", "7"], { budget: BUDGET, batchSize: 1, timeouts });

  /** Claims batches, and goes away. */
  const claimAndLeave = ({ spec }: Job, ...batches: bigint[]) =>
    claim(worker.operator, { spec, claims: batches.map((batch) => ({ batch, slot: 0 })) });

  const senderOf = async (client: Client, { log }: MarketEvent) =>
    (await client.provider.getTransaction(log.transactionHash))?.from;

  it("frees what claims hold that ran out, whenever the job is ended", async () => {
    const cancelled = await map({ execute: 5 });
    await claimAndLeave(cancelled, 0n, 2n);
    expect(await cancelled.cancel()).to.deep.include({ running: 2 });
    await bench.pass(6);
    const waited = cancelled.wait(); // whoever only reads sees the end, too
    expect(await waited).to.deep.include({ waiting: 3, claimed: 0, done: true });
    expect(await cancelled.cancel()).to.deep.equal({ refunded: BUDGET, running: 0 });

    const late = await map({ execute: 5 });
    await claimAndLeave(late, 0n);
    await bench.pass(6);
    expect(await late.cancel()).to.deep.equal({ refunded: BUDGET, running: 0 });

    const unwanted = await map({ match: 60, execute: 5 });
    await claimAndLeave(unwanted, 1n);
    const ended = unwanted.settle();
    await bench.pass(61);
    expect(await ended).to.deep.include({ spent: 0n, refunded: BUDGET });
    const error = await unwanted.gather().catch((thrown: unknown) => thrown);
    expect(error).to.have.property("code", "NO_MATCH");
    expect(error)
      .to.have.property("message")
      .that.matches(/^3 of 3 tasks waited for a worker.* 1 expired/);
  });

  it("has a block made where its time is over and the chain makes none by itself", async () => {
    const job = await map({ match: 15 });
    const settling = job.settle();
    // Some blocks tell the chain's pace.
    for (let block = 0; block < 5; block++) await sleep(500).then(() => bench.anvil.request("evm_mine"));
    expect(await settling).to.include({ spent: 0n, refunded: BUDGET });
  });

  it("brings back to the prepaid balance what such claims held", async () => {
    await conun.deposit(BUDGET);
    const job = await conun.map(PROGRAM, ["10"], { budget: BUDGET, prepaid: true, timeouts: { execute: 5 } });
    await claimAndLeave(job, 0n);
    await bench.pass(6);
    await job.cancel();
    expect(await conun.prepaid()).to.equal(BUDGET);
    await conun.withdrawPrepaid(BUDGET);
  });

  it("says that nobody took a job that is closed in the very second in which its time is over", async () => {
    const job = await map({ match: 60 });
    await bench.anvil.request("evm_setNextBlockTimestamp", job.spec.postingDeadline);
    await close(conun.client, { spec: job.spec });
    expect((await job.unsolved(3)).message).to.match(/waited for a worker until the job ended/);
    await job.settle();
  });

  it("leaves it to workers to settle what they are paid for, and does it where they do not", async () => {
    const job = await map({ verify: 30 });
    const ended = job.settle();
    await runAll(posted(job), [worker]);
    await bench.pass(31);
    await sleep(500);
    await settle(worker.operator, { spec: job.spec, batches: [0n, 1n] });
    const { spent, refunded } = await ended;
    expect(spent + refunded).to.equal(BUDGET);
    const { timeline } = await job.state();
    const settled = timeline.filter(({ name }) => name === "BatchSettled");
    const senders = await Promise.all(settled.map((event) => senderOf(conun.client, event)));
    expect(senders).to.deep.equal([worker.operator.address, worker.operator.address, conun.address]);
  });

  it("does not mind whoever did the same in the same block", async () => {
    const job = await map({ match: 60 });
    await runAll(posted(job), [worker]);
    await bench.pass(61);
    /** Has something done twice in one block: first by the worker, who pays more for gas. */
    const second = async <T>(ours: () => Promise<T>, theirs: (client: Client) => Promise<unknown>): Promise<T> => {
      const { tx } = conun.client;
      await bench.anvil.request("evm_setAutomine", false);
      const done = ours();
      while (tx?.pending().length === 0) await sleep(5);
      const other = worker.operator;
      const signer = other.signer as NonNullable<Client["signer"]>;
      const sign = signer.signTransaction.bind(signer);
      signer.signTransaction = (call) => sign({ ...call, maxFeePerGas: 10n ** 12n, maxPriorityFeePerGas: 10n ** 11n });
      const faster = theirs(other);
      while (other.tx?.pending().length === 0) await sleep(5);
      signer.signTransaction = sign;
      await bench.anvil.request("evm_mine");
      await bench.anvil.request("evm_setAutomine", true);
      await faster;
      return done;
    };
    const held = await getBalance(conun.client, { address: conun.address as never });
    const ended = await second(
      () => job.settle(),
      (client) => settle(client, { spec: job.spec, batches: [0n, 1n, 2n] }),
    );
    expect(ended.spent + ended.refunded).to.equal(BUDGET);
    expect((await getBalance(conun.client, { address: conun.address as never })) - held).to.equal(ended.refunded);

    const idle = await map({ match: 60 });
    await bench.pass(61);
    await second(
      () => idle.settle(),
      (client) => close(client, { spec: idle.spec }),
    );
    expect((await idle.receipt()).refunded).to.equal(BUDGET);
  });
});
