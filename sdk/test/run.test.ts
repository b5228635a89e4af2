import { rejects } from "node:assert/strict";
import { readFileSync } from "node:fs";
import { mock } from "node:test";
import { expect } from "chai";
import { openWire, type Wire } from "../../test/lib/proxy.ts";
import { useSimulation } from "../../test/lib/simulation/mocha.ts";
import { until } from "../../test/lib/until.ts";
import { failure } from "../src/errors/failure.ts";
import { type Conun, claim, con, runJob, workingCapital } from "../src/index.ts";
import { ChallengeLimit } from "../src/requester/loop/challenge-limit.ts";
import { Challenges } from "../src/requester/loop/challenges.ts";
import { sendHeartbeat } from "../src/storage/http/heartbeats.ts";
import { Bench, type TestWorker } from "./support/bench.ts";

useSimulation();

const PROGRAM = readFileSync(new URL("../../examples/primes/primes.wasm", import.meta.url));
const PRIMES = { 10: "4\n", 20: "8\n", 30: "10\n" };
const WINDOW = 36_000;

describe("runJob", function () {
  this.timeout(60_000);
  let bench: Bench;
  let wire: Wire;
  let conun: Conun;
  let honest: TestWorker;
  let forger: TestWorker;
  let stop: AbortController;
  /** How far the clock of the storage service is ahead. */
  let skippedMs = 0;

  before(async () => {
    bench = await Bench.startWith({ now: () => Date.now() + skippedMs });
    wire = await openWire(bench.anvil.url);
    conun = await bench.conun(0, { rpc: wire.url, deployment: bench.deployment });
    [honest, forger] = [
      await bench.worker(2, bench.deployment.disputeGame),
      await bench.worker(3, bench.deployment.disputeGame),
    ];
  });
  beforeEach(() => {
    stop = new AbortController();
  });
  afterEach(() => {
    stop.abort();
    wire.mend();
    mock.restoreAll();
  });
  after(async () => {
    await bench.stop();
    await wire.stop();
  });

  /** Posts a job with one batch per worker, which that worker answers. */
  async function answered(workers, inputs = Object.keys(PRIMES).slice(0, workers.length)) {
    const job = await conun.map(PROGRAM, inputs, {
      batchSize: 1,
      auditRate: 0,
      bond: con("10"),
      timeouts: { verify: WINDOW, execute: 2 * WINDOW },
    });
    for (const [batch, worker] of workers.entries()) {
      await worker.commit({ jobId: job.id, spec: job.spec, hint: job.hint }, BigInt(batch), 0, worker === forger);
      await bench.anvil.request("anvil_mine", "0x4"); // the audit is drawn from a later block
      await worker.reveal(job.id, BigInt(batch), 0);
    }
    return job;
  }

  function memoryStore() {
    const records = new Map();
    const read = async (jobId) => records.get(jobId) ?? {};
    return { records, read, update: async (jobId, change) => void records.set(jobId, change(await read(jobId))) };
  }

  function start(job, policy, { onEvent, ...options } = {}) {
    const [events, texts] = [[], []];
    const done = runJob(conun, job, {
      policy: { check: { share: 1 }, ...policy },
      signal: stop.signal,
      onEvent: (event) => {
        events.push(event);
        if (event.type === "result") texts[event.result.index] = event.result.text();
        return onEvent?.(event);
      },
      ...options,
    });
    done.catch(() => undefined);
    const of = (type) => events.filter((event) => event.type === type);
    return { done, texts, of, next: (type) => until(type, () => of(type)[0], { seconds: 60 }) };
  }

  /** Waits until the market has so many challenges against a job, and lets the silent forger's time run out. */
  async function timeOut(job, challenges) {
    const contested = async () => (await job.state()).timeline.filter(({ name }) => name === "ResultContested").length;
    await until("it is challenged", async () => (await contested()) >= challenges, { seconds: 60 });
    const state = await job.state();
    await bench.pass(WINDOW / 4);
    return { closed: state.closed, challenges: await contested() };
  }

  it("closes an honest job when its results are checked, and a second run settles it at the announced cost", async () => {
    const job = await answered([honest, honest]);
    const first = start(job, { until: "checked" });
    const early = await first.done;
    expect(first.texts).to.deep.equal(["4\n", "8\n"]);
    expect(early).to.include({ results: 2, failed: 0, workers: 1, settled: undefined });
    expect(first.of("released")[0]).to.include({ windowEnd: early.windowEnd, refund: "workers" });
    expect((await job.state()).closed).to.equal(true);
    await bench.pass(WINDOW + 60);
    const { settled, windowEnd } = await start(job).done;
    expect([settled.spent > 0n, windowEnd]).to.deep.equal([true, undefined]);
    expect(Number(early.cost) / Number(settled.spent)).to.be.closeTo(1, 0.01);
  });

  it("computes a dead worker's task locally, and does not wait for its deadline", async () => {
    const job = await answered([honest], ["10", "20"]);
    await claim(forger.operator, { spec: job.spec, claims: [{ batch: 1n, slot: 0 }] });
    const store = memoryStore();
    const run = start(await conun.attach(job.id), {}, { store });
    await until("the first result is checked", () => run.of("checks").some(({ checks }) => checks.recomputed > 0));
    const now = performance.now.bind(performance);
    mock.method(performance, "now", () => now() + 100_000); // the batch is overdue
    await run.next("complete");
    await bench.pass(WINDOW + 60);
    expect(await run.done).to.include({ results: 2, unfinished: 1, windowEnd: undefined });
    expect(run.texts).to.deep.equal(["4\n", "8\n"]);
    const { closed, batches } = await job.state();
    expect([closed, batches.get(0n).status, batches.get(1n).assignments[0].status]).to.deep.equal([
      true,
      "settled",
      "claimed",
    ]);
    await bench.pass(2 * WINDOW); // the claim expires, so the chain never gets that result
    const later = start(await conun.attach(job.id), { check: { share: 0 } }, { store });
    expect(await later.done).to.include({ results: 2, windowEnd: undefined });
    expect(later.texts).to.deep.equal(["4\n", "8\n"]);
  });

  it("needs two owners for a quorum job, and computes its batch locally once one of them is offline", async () => {
    const voters = [await bench.worker(4)];
    const refusal = await conun.map(PROGRAM, ["10"], { resolver: "votes" }).catch((error) => error);
    expect([refusal.message, refusal.hint].join()).to.match(/needs two owners.*has only one.*--replicas 1/);
    expect((await conun.estimate(PROGRAM, ["10"], { resolver: "votes", replicas: 1 })).spec.replicas).to.equal(1);
    voters.push(await bench.worker(5));
    const job = await conun.map(PROGRAM, ["10"], {
      resolver: "votes",
      bond: con("10"),
      timeouts: { execute: WINDOW },
    });
    await bench.anvil.request("anvil_mine", "0x40"); // past the lottery
    for (const [slot, { operator }] of voters.entries()) {
      await claim(operator, { spec: job.spec, claims: [{ batch: 0n, slot }] });
      await sendHeartbeat(bench.storage.url, operator.signer);
    }
    for (let beat = 0; beat < 4; beat++) {
      skippedMs += 15_000;
      await sendHeartbeat(bench.storage.url, voters[0].operator.signer);
    }
    const run = start(await conun.attach(job.id), {});
    expect(await run.done).to.include({ results: 1, unfinished: 1 });
    expect(run.texts).to.deep.equal(["4\n"]);
    expect(run.of("waiting")[0].reason).to.contain(`${voters[1].operator.address} is offline`);
  });

  it("retries a challenge through an outage, and closes the job only after the refutation", async () => {
    const job = await answered([honest, forger]);
    const store = memoryStore();
    const run = start(job, { until: "checked" }, { store, onEvent: ({ type }) => type === "wrong" && wire.cut() });
    expect(await run.next("trouble")).to.include({ doing: "challenging" });
    wire.mend();
    expect(await timeOut(job, 1)).to.include({ closed: false });
    const { forgeries, checked } = await run.done;
    expect(forgeries).to.deep.equal({ detected: 1, refuted: 1, accepted: 0, open: 0 });
    expect(run.texts).to.deep.equal(["4\n", "8\n"]);
    expect([checked.liars, store.records.get(job.id).dishonest]).to.deep.equal(Array(2).fill([forger.owner.address]));
  });

  it("challenges although the results cannot be written", async () => {
    const job = await answered([forger]);
    const full = new Error("no space left");
    const run = start(job, {}, { onEvent: ({ type }) => (type === "complete" ? Promise.reject(full) : undefined) });
    await timeOut(job, 1);
    expect(await run.done.catch((error) => error)).to.equal(full);
    expect(run.of("challenged")[0]).to.include({ refuted: 1 });
  });

  it("stays within a named limit, and reuses refunded bonds", async () => {
    const job = await answered([forger, forger, forger]);
    const { total, gas } = await workingCapital(conun.client);
    const run = start(job, { until: "checked", challenge: { maxCoins: total + gas + gas / 2n } });
    expect(await timeOut(job, 1)).to.include({ challenges: 1 });
    await timeOut(job, 2);
    expect((await run.done).forgeries).to.deep.equal({ detected: 3, refuted: 2, accepted: 0, open: 1 });
    expect(run.of("unchallenged")[0].reason).to.equal("limit");
  });

  it("names the limit when a result's window ends while it waits for a refunded bond", async () => {
    const job = await answered([forger, forger]);
    const { total, gas } = await workingCapital(conun.client);
    const run = start(job, { until: "checked", challenge: { maxCoins: total + gas + gas / 2n } });
    await until("the first challenge", () => run.of("dispute").some(({ progress }) => progress.event.type === "game"));
    await bench.pass(2 * WINDOW);
    expect((await run.done).forgeries).to.include({ detected: 2, refuted: 1 });
    expect(run.of("unchallenged").map(({ reason }) => reason)).to.deep.equal(["limit"]);
  });

  it("challenges by default on a public chain, with or without a rate", async () => {
    const job = await answered([forger]);
    const root = (await job.state()).batches.get(0n).assignments[0].resultRoot;
    const [wrong] = await job.contestable({ task: 0, batch: 0n, root, isEqual: false });
    for (const chainId of [8453, 84_532]) {
      const { promise, resolve } = Promise.withResolvers();
      const over = new AbortController();
      const emit = (news) => over.abort(resolve(news));
      const parts = { client: { ...conun.client, chainId }, budget: job.spec.budget, policy: {}, emit };
      const challenges = new Challenges({ ...parts, jobOf: async () => job, signal: over.signal });
      challenges.add([{ ...wrong, tasks: [0], isContestable: true }]);
      expect(await promise).to.include({ type: "challenging" });
      await challenges.end();
    }
  });

  it("counts only losses against the default limit, which is the job's budget in coins", () => {
    const cost = { bonds: 900n, gas: 100n, total: 1_000n };
    const limitOf = (coinsPerCon, budget, bond) => {
      const limit = new ChallengeLimit({ chainId: 5, money: { coinsPerCon } }, budget, undefined);
      const charges = limit.chargesOf({ bond }, cost);
      const lose = () => limit.settle({ won: 0, lost: 1, missed: 0 }, charges);
      return { take: (wanted) => limit.take(wanted, charges), lose };
    };
    // The reward of half a bond is worth 100 coins, 60 coins and nothing.
    expect(limitOf(0.1, 0n, 2_000n).take(500)).to.equal(500);
    expect(limitOf(0.1, 4_000n, 1_200n).take(500)).to.equal(10);
    expect(limitOf(0.1, 10n, 0n).take(500)).to.equal(1);
    const [rated, unrated] = [limitOf(0.1, 15_000n, 2_000n), limitOf(undefined, 15_000n, 0n)];
    expect([rated.take(500), unrated.take(500)]).to.deep.equal([500, 500]);
    for (const { lose } of [rated, unrated]) lose();
    expect([rated.take(1), unrated.take(1)]).to.deep.equal([1, 0]);
    rated.lose();
    expect(rated.take(1)).to.equal(0);
  });

  it("warns before it posts a job if the account could not pay for a challenge", async () => {
    const warnings = [];
    const post = () => conun.map(PROGRAM, ["10"], { onWarning: (text) => warnings.push(text) });
    await post();
    expect(warnings).to.deep.equal([]);
    const balance = await conun.client.provider.getBalance(conun.address);
    await bench.anvil.fund(conun.address, (await workingCapital(conun.client)).total / 2n);
    await post().finally(() => bench.anvil.fund(conun.address, balance));
    expect(warnings.join()).to.match(/^this account cannot pay for a challenge.*keep [\d.]+ of the native token/);
  });

  it("says so when the account could not pay for a challenge", async () => {
    const job = await answered([forger]);
    const balance = await conun.client.provider.getBalance(conun.address);
    await bench.anvil.fund(conun.address, (await workingCapital(conun.client)).total / 2n);
    const run = start(job, { until: "checked" });
    await until("the shortage", () => run.of("dispute").some(({ progress }) => progress.event.rest === "poor"));
    await bench.pass(2 * WINDOW);
    await run.next("challenged");
    await bench.anvil.fund(conun.address, balance);
    expect(run.of("unchallenged").map(({ error }) => error.code)).to.deep.equal(["GAS_TOO_LOW"]);
  });

  it("challenges a result that it found too late once another challenge has reopened its window", async () => {
    const job = await answered([forger], ["10", "20"]);
    await bench.pass(WINDOW + 30); // a hold adds more than a minute
    const run = start(job, { until: "checked", settle: false });
    expect(await run.next("challenged")).to.include({ refuted: 0 });
    await forger.commit({ jobId: job.id, spec: job.spec, hint: job.hint }, 1n, 0, true);
    await bench.anvil.request("anvil_mine", "0x4");
    await forger.reveal(job.id, 1n, 0);
    await timeOut(job, 2);
    await until("both disputes are over", () => run.of("challenged").length === 3, { seconds: 60 });
    const { batches } = await job.state();
    expect([...batches.values()].map(({ assignments }) => assignments[0].status)).to.deep.equal(["refuted", "refuted"]);
  });

  it("reports a forgery that was paid, which only the record still reveals", async () => {
    const job = await answered([forger]);
    const store = memoryStore();
    await start(job, { until: "checked", challenge: { maxCoins: 0n } }, { store }).done;
    await bench.pass(WINDOW + 60);
    await job.settle();
    const later = start(await conun.attach(job.id), { check: { share: 0 } }, { store });
    expect((await later.done).forgeries).to.deep.equal({ detected: 1, refuted: 0, accepted: 1, open: 0 });
    expect(later.texts).to.deep.equal(["4\n"]);
  });

  it("computes a worker's results again if it was refuted in another job while this one ran", async () => {
    const [job, other] = [await answered([forger]), await answered([forger])];
    expect(await job.hasSuspects()).to.equal(false);
    const refuting = start(other, { until: "checked" });
    await timeOut(other, 1);
    await refuting.done;
    const { provider } = conun.client;
    const getLogs = provider.getLogs.bind(provider);
    let nextFailure = () => undefined;
    // Only the look-up of suspects names owners without a job.
    const logs = mock.method(provider, "getLogs", (filter) => {
      const error = filter.topics[1] === null && nextFailure();
      return error ? Promise.reject(error) : getLogs(filter);
    });
    const outages = Array(20).fill(failure("CHAIN_UNAVAILABLE", "The logs are down."));
    nextFailure = () => outages.pop();
    expect(await job.hasSuspects()).to.equal(true);
    nextFailure = () => new Error("Too many topics.");
    const blind = start(await conun.attach(job.id), { until: "checked", check: { share: 0 }, challenge: false });
    await rejects(blind.done, /Too many topics/);
    expect(blind.texts).to.deep.equal([]);
    logs.mock.restore();
    const run = start(await conun.attach(job.id), { until: "checked", check: { share: 0 }, challenge: false });
    expect((await run.done).checked).to.include({ corrected: 1 });
    expect(run.texts).to.deep.equal(["4\n"]);
  });

  it("takes a retried task's result from the retry", async () => {
    const [job, retry] = [await answered([honest, honest]), await answered([honest], ["30"])];
    const store = memoryStore();
    store.records.set(job.id, { retries: [{ jobId: retry.id, tasks: [0] }] });
    const run = start(job, {}, { store });
    await run.next("released");
    expect([run.texts, run.of("result").length]).to.deep.equal([["10\n", "8\n"], 2]);
    await bench.pass(WINDOW + 60);
    const { settled, results } = await run.done;
    expect([results, settled.spent]).to.deep.equal([2, (await job.receipt()).spent + (await retry.receipt()).spent]);
  });

  it("posts a retry for the tasks without a result, records it, and delivers each result once", async () => {
    const job = await answered([honest], ["10", "20"]);
    await bench.pass(WINDOW + 60);
    await job.cancel();
    const [store, asked] = [memoryStore(), []];
    const post = (tasks) => {
      asked.push(tasks);
      return answered([honest], ["20"]);
    };
    const run = start(job, { until: "checked", retry: { post } }, { store });
    const { results, lastJob, windowEnd } = await run.done;
    expect([asked, results, run.texts, run.of("result").length]).to.deep.equal([[[1]], 2, ["4\n", "8\n"], 2]);
    expect(store.records.get(job.id).retries).to.deep.equal([{ jobId: lastJob.id, tasks: [1] }]);
    expect(run.of("retry").map(({ job }) => job.id)).to.deep.equal([lastJob.id]);
    expect(run.of("released").map((event) => event.windowEnd)).to.deep.equal([windowEnd]);

    // With nothing to retry, the run still ends only when the results are final.
    const later = start(job, { retry: { post, failed: true } }, { store });
    await later.next("released");
    await bench.pass(WINDOW + 60);
    expect(await later.done).to.include({ results: 2, windowEnd: undefined });
    expect(asked).to.have.length(1);
  });

  it("a failed task has no result if its retry gives none", async () => {
    const job = await answered([honest, honest], ["10", "word"]);
    const post = async (tasks) => {
      expect(tasks).to.deep.equal([1]);
      const retry = await answered([], ["word"]);
      await retry.cancel();
      return retry;
    };
    expect(await start(job, { until: "checked", retry: { post } }).done).to.include({ results: 2, failed: 1 });
    const { done } = start(job, { until: "checked", retry: { post, failed: true } });
    expect(await done).to.include({ results: 1, failed: 0 });
  });

  it("until revealed, waits for all batches, and neither checks nor signs", async () => {
    const job = await answered([forger], ["10", "20"]);
    const run = start(job, { until: "revealed" });
    expect((await run.next("result")).result).not.to.have.property("check");
    await honest.commit({ jobId: job.id, spec: job.spec, hint: job.hint }, 1n, 0, false);
    await bench.anvil.request("anvil_mine", "0x4");
    await honest.reveal(job.id, 1n, 0);
    const { results, forgeries, windowEnd, settled } = await run.done;
    expect([results, run.texts[1], forgeries.detected, settled]).to.deep.equal([2, "8\n", 0, undefined]);
    const { timestamp } = await conun.client.provider.getBlock("latest");
    expect(windowEnd).to.be.at.least(timestamp + WINDOW - 60);
    expect((await job.state()).closed).to.equal(false);
  });
});
