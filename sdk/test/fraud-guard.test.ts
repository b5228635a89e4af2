import { readFileSync } from "node:fs";
import { MAX_CHECKPOINT_BYTES } from "@conun/vm/internal";
import { expect } from "chai";
import { inputOf, JOB, PROGRAM as RESUMABLE } from "../../test/lib/long-runs.ts";
import { useSimulation } from "../../test/lib/simulation/mocha.ts";
import { until } from "../../test/lib/until.ts";
import { type Conun, con } from "../src/index.ts";
import { Downloads } from "../src/requester/track/downloads.ts";
import { sendHeartbeat } from "../src/storage/http/heartbeats.ts";
import { Bench, type TestWorker } from "./support/bench.ts";

useSimulation();

const PROGRAM = readFileSync(new URL("../../examples/primes/primes.wasm", import.meta.url));
const RIGHT = ["4\n", "8\n"];
const REFUTED = { detected: 1, refuted: 1, accepted: 0, open: 0 };
const PAID = { detected: 1, refuted: 0, accepted: 1, open: 0 };

describe("results, gather and settle beside a forger", function () {
  this.timeout(60_000);
  const { warn } = console;
  let now = Date.now();
  let bench: Bench;
  let conun: Conun;
  let honest: TestWorker;
  let forger: TestWorker;
  let warnings: string[];

  before(async () => {
    bench = await Bench.startWith({ now: () => now });
    conun = await bench.conun(0, { deployment: bench.deployment });
    honest = await bench.worker(2, bench.deployment.disputeGame);
    forger = await bench.worker(3, bench.deployment.disputeGame);
    // The chain's clock stands still, so that no window ends on a slow machine.
    await bench.anvil.request("anvil_setBlockTimestampInterval", 0);
  });
  beforeEach(() => {
    warnings = [];
    console.warn = (text) => warnings.push(text);
  });
  afterEach(() => {
    console.warn = warn;
  });
  after(() => bench.stop());

  async function pass(seconds) {
    const { timestamp } = await bench.anvil.request("eth_getBlockByNumber", "latest", false);
    await bench.anvil.request("evm_mine", Number(timestamp) + seconds);
  }
  async function answer(job, batch, worker) {
    await worker.commit({ jobId: job.id, spec: job.spec, hint: job.hint }, batch, 0, worker === forger);
    await bench.anvil.request("evm_mine"); // the audit is drawn from a later block
    await worker.reveal(job.id, batch, 0);
  }
  /** A job whose first batch is forged. */
  async function forged(verify = 300) {
    const options = { budget: con("5"), batchSize: 1, auditRate: 0, bond: con("10"), timeouts: { verify } };
    const job = await conun.map(PROGRAM, ["10", "20"], options);
    await answer(job, 0n, forger);
    await answer(job, 1n, honest);
    return job;
  }
  const forgeryOf = async (job) => (await job.state()).batches.get(0n).assignments[0];
  /** The forger does not answer its challenge. */
  async function refuted(job) {
    await until("a challenge", async () => (await forgeryOf(job)).contests > 0);
    await pass(3_600);
    await until("a refutation", async () => (await forgeryOf(job)).status === "refuted");
  }
  async function settled(job) {
    await pass(3_600);
    return job.settle();
  }
  const textsOf = (results) => results.toSorted((a, b) => a.index - b.index).map((result) => result.text());

  it("refute a forgery, and give each result once, when it is final", async () => {
    const job = await forged();
    const results = [];
    const reading = Array.fromAsync(job.results(), (result) => results.push(result));
    await refuted(job);
    await answer(job, 0n, honest);
    expect(results).to.deep.equal([]);
    const { forgeries } = await settled(job);
    await reading;
    expect([textsOf(results), forgeries, warnings]).to.deep.equal([RIGHT, REFUTED, []]);
    expect(results.map(({ final }) => final)).to.deep.equal([true, true]);
  });

  it("end with local results if no worker takes the refuted batch, and challenge once for two readers", async () => {
    const job = await forged(2);
    const gathering = Promise.all([job.gather(), job.gather()]);
    await refuted(job);
    expect((await settled(job)).forgeries).to.deep.equal(REFUTED);
    const later = await (await conun.attach(job.id)).gather();
    expect([...(await gathering), later].map(textsOf)).to.deep.equal([RIGHT, RIGHT, RIGHT]);
    expect((await job.state()).timeline.filter(({ name }) => name === "ResultContested")).to.have.length(1);
  });

  it("do without a worker that went offline after committing", async () => {
    const { url } = bench.storage;
    const job = await conun.map(PROGRAM, ["10", "20"], {
      budget: con("5"),
      batchSize: 2,
      auditRate: 0,
      bond: con("10"),
    });
    await honest.commit({ jobId: job.id, spec: job.spec, hint: job.hint }, 0n, 0, false);
    await sendHeartbeat(url, honest.operator.signer);
    const codeOf = (check) => job.gather({ check, timeouts: { total: 1 } }).catch(({ code }) => code);
    expect(await codeOf({})).to.equal("TIMED_OUT");
    for (let beat = 0; beat < 4; beat++) {
      now += 15_000;
      await sendHeartbeat(url, forger.operator.signer);
    }
    expect(await codeOf({ backup: false })).to.equal("TIMED_OUT");
    expect(textsOf(await job.gather())).to.deep.equal(RIGHT);
    const settling = await job.settle({ timeouts: { total: 1 } }).catch(({ code }) => code);
    expect([settling, (await job.state()).closed]).to.deep.equal(["TIMED_OUT", false]);
    await sendHeartbeat(url, honest.operator.signer);
  });

  it("finish a dispute when the loop is left", async () => {
    const job = await forged(2);
    const read = async () => {
      for await (const { check } of job.results({ final: false })) if (check === "corrected") break;
      return (await forgeryOf(job)).status;
    };
    const [status] = await Promise.all([read(), refuted(job)]);
    expect([status, (await settled(job)).forgeries]).to.deep.equal(["refuted", REFUTED]);
  });

  it("work beside a program's own challenge", async () => {
    const job = await forged(2);
    const [results, { forgeries }] = await Promise.all([
      job.gather(),
      refuted(job).then(() => settled(job)),
      job.verify({ challenge: true }),
    ]);
    expect([textsOf(results), forgeries, warnings]).to.deep.equal([RIGHT, REFUTED, []]);
  });

  it("spend nothing for a caller with onWrong, or for another account", async () => {
    const job = await forged();
    const wrong = [];
    const reading = { final: false, untilRevealed: true };
    await Array.fromAsync(job.results({ ...reading, check: { onWrong: (found) => wrong.push(...found) } }));
    const stranger = await bench.conun(1, { deployment: bench.deployment });
    await Array.fromAsync((await stranger.attach(job.id)).results(reading));
    expect(wrong.map(({ isContestable }) => isContestable)).to.deep.equal([true]);
    expect([(await settled(job)).forgeries, warnings]).to.deep.equal([PAID, []]);
  });

  it("report a forgery that was paid before it was found", async () => {
    const job = await forged();
    expect(await settled(job)).not.to.have.property("forgeries");
    expect(textsOf(await job.gather())).to.deep.equal(RIGHT);
    expect(warnings.join()).to.contain("paid for 1 of 1");
    expect([(await job.settle()).forgeries, warnings.length]).to.deep.equal([PAID, 1]);
  });

  it("download before finality only while there is room, and give up only on final outputs", async () => {
    const job = await forged();
    const failure = new Error("not served");
    let hasRoom = false;
    let fetches = 0;
    const fetch = async () => {
      fetches++;
      throw failure;
    };
    const downloads = new Downloads({ final: true, timeout: 0, fetch, mayPrefetch: () => hasRoom, onChange() {} });
    const look = async () => {
      downloads.see(await job.state());
      downloads.take();
      await new Promise(setImmediate);
      downloads.take();
      return fetches;
    };
    expect(await look()).to.equal(0);
    hasRoom = true;
    expect(await look()).to.equal(2);
    hasRoom = false;
    await settled(job);
    expect(await look().catch((error) => error)).to.equal(failure);
  });

  it("refute a later segment of a long task", async () => {
    const limits = { ...JOB.limits, outputBytes: MAX_CHECKPOINT_BYTES };
    // The market draws audits in proportion to the pay, and there is no auditor here.
    const price = { taskFee: 1n, stepPrice: 0n };
    const job = await conun.map(RESUMABLE, [inputOf(2)], { ...JOB, limits, price, timeouts: { verify: 300 } });
    const run = await conun.startLongRun(job, { budget: con("5") });
    await answer(job, 0n, honest);
    const stop = new AbortController();
    const gathering = job.gather({ signal: stop.signal }).catch((error) => error);
    try {
      const second = await until("a second segment", async () => (await run.state()).tasks[0].segments[1]?.job);
      await answer(second, 0n, forger);
      await refuted(second);
    } finally {
      stop.abort();
    }
    expect(await gathering).to.equal(stop.signal.reason);
  });
});
