// The scheduler's statements, on the real contracts.
import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  approve,
  type Client,
  close,
  con,
  createPool,
  getBalance,
  getJob,
  getResultRoot,
  getTerms,
  type Hex,
  History,
  jobIdOf,
  post,
  settle,
  transfer,
} from "@conun/sdk";
import { postingsIn, skipStatements } from "@conun/sdk/internal/status";
import { expect } from "chai";
import { hexlify, id, type JsonRpcApiProvider, MaxUint256 } from "ethers";
import * as fc from "fast-check";
import { Bench } from "../../sdk/test/support/bench.ts";
import { volume } from "../../test/lib/volume.ts";
import { StatementLedger } from "../src/scheduler/ledger.ts";
import { rootOf } from "../src/scheduler/result-tree.ts";
import { StatementSpans } from "../src/scheduler/statement-spans.ts";
import { statementSpec } from "../src/scheduler/statement-spec.ts";
import { Statements } from "../src/scheduler/statements.ts";
import { TaskTable } from "../src/scheduler/table.ts";
import { SimulatedLab } from "./lib/scheduler-lab.ts";

/** A price at which neither the pay nor the fee is rounded. */
const WEI_PER_MICRO = 1_000_000n;
const HOUR_MS = 3_600_000;
const { signal } = new AbortController();

describe("a lab's statements", function () {
  this.timeout(300_000);
  let bench: Bench;
  let poster: Client;
  let operator: Client;
  let pool: number;
  let feeRate: bigint;

  before(async () => {
    bench = await Bench.start();
    const worker = await bench.worker(2);
    [poster, operator] = [await bench.client(1), worker.operator];
    await transfer(await bench.client(0), { to: poster.address, amount: con("1000") });
    await approve(poster, { spender: bench.deployment.market, amount: MaxUint256 });
    ({ pool } = await createPool(worker.owner, { name: "server", members: [worker.owner.address] }));
    feeRate = BigInt((await getTerms(poster)).requesterFee);
  });
  after(() => bench.stop());

  /** A lab with a ledger whose transactions go through `intercept`. */
  async function start(intercept = (send) => send()) {
    const lab = new SimulatedLab();
    lab.addMachine(64);
    const balance = await getBalance(poster, { address: poster.address });
    const [sent, errors] = [[], []];
    const watched = (client) => {
      const send = async (call, options) => {
        const receipt = await client.tx.send(call, options);
        sent.push(call.kind);
        return receipt;
      };
      return { ...client, tx: { send: (call, options) => intercept(() => send(call, options), call.kind) } };
    };
    const options = {
      ...{ pool, database: lab.database, stepPrice: WEI_PER_MICRO * 10n ** 9n, operator: watched(operator) },
      posterOf: async () => watched(poster),
      onError: (error) => errors.push(error),
    };
    // Each pass has a new ledger, as after a restart.
    const pass = () => new StatementLedger(options).pass(lab.now, signal);
    const settleAll = async () => {
      for (let passes = 0; (await pass()) > 0; passes++) {
        expect(passes, errors.join("\n")).to.be.below(60);
        await bench.pass(60);
      }
    };
    const expectPaid = async () => {
      const jobs = lab.database.all("SELECT * FROM jobs");
      const usage = BigInt(jobs.reduce((sum, { micros }) => sum + micros, 0)) * WEI_PER_MICRO;
      const spent = balance - (await getBalance(poster, { address: poster.address }));
      expect(spent).to.equal(usage + (usage * feeRate) / 1_000_000n);
      for (const { id, peaks, results } of jobs.filter(({ results }) => results > 0)) {
        const last = lab.database.get("SELECT * FROM statements WHERE job = ? ORDER BY batch DESC", id);
        expect(last.results).to.equal(results);
        const root = await getResultRoot(poster, { jobId: last.paid_in, batch: BigInt(last.batch) });
        expect(root).to.equal(hexlify(rootOf(peaks)));
      }
    };
    const specOf = (id) => new Statements(lab.database).unsettled(id).spec;
    return { lab, sent, errors, pass, settleAll, expectPaid, specOf };
  }

  it("pay for a job of any number of tasks in five transactions, and for an empty one nothing", async () => {
    const { lab, sent, errors, settleAll, expectPaid } = await start();
    const job = lab.addJob("ada").submit(500, 1_000).finish();
    lab.runUntil(() => job.outcome, 1_000);
    await settleAll();
    expect(sent).to.deep.equal(["post", "claimAndCommit", "reveal", "settle", "close"]);
    lab.addJob("ada").finish("cancel");
    lab.run(300);
    await settleAll();
    expect(sent.slice(5)).to.deep.equal(["post", "close"]);
    await expectPaid();
    expect(errors).to.deep.equal([]);
  });

  it("also pay for what a job computes after it was paused, settled and funded", async () => {
    const { lab, errors, settleAll, expectPaid } = await start();
    const job = lab.addJob("ada", "paused", { budget: 2e6 }).submit(5, 1_000).finish();
    lab.runUntil(() => job.outcome, 1_000);
    await settleAll();
    const jobs = [new TaskTable(lab.database).job("ada", "paused")];
    lab.restart();
    lab.scheduler.process([{ jobs, action: { addedMicros: 10e6 } }], lab.now);
    const reader = lab.addReader(job);
    lab.runUntil(() => reader.outcome, 1_000);
    await settleAll();
    await expectPaid();
    expect([reader.results.length, errors]).to.deep.equal([5, []]);
  });

  it("are left out of the lists of jobs", async () => {
    const { lab, settleAll } = await start();
    const job = lab.addJob("ada").submit(1, 1_000).finish();
    lab.runUntil(() => job.outcome, 1_000);
    await settleAll();
    expect((await new History(poster).jobs()).jobs).to.deep.equal([]);
    expect(await postingsIn(poster, undefined, { fromBlock: 0 })).to.deep.equal([]);
  });

  it("are not read by a list, which still finds the other jobs among them", async () => {
    const { lab, settleAll } = await start();
    const schedule = async () => {
      const job = lab.addJob("ada").submit(1, 1_000).finish();
      lab.runUntil(() => job.outcome, 1_000);
      await settleAll();
    };
    const requester = await bench.client(0);
    const terms = { pool, stepPrice: 10n ** 9n, name: "other", description: new Uint8Array(0), signal };
    const spec = { ...(await statementSpec(requester, terms)), programId: id("other") as Hex };
    await approve(requester, { spender: bench.deployment.market, amount: spec.budget });
    await schedule();
    await post(requester, { spec, hint: "" });
    await schedule();
    await close(requester, { spec });
    await schedule();
    const { provider } = requester;
    const ask = (method, ...parameters) => (provider as JsonRpcApiProvider).send(method, parameters);
    await ask("hardhat_mine", "0x80");
    using folder = mkdtempDisposableSync(join(tmpdir(), "conun-spans-"));
    const index = new StatementSpans(join(folder.path, "spans"), ask);
    await index.sync([bench.deployment.market], await provider.getBlockNumber());

    const reader = await bench.client(3);
    const read = new Set<string>();
    const getLogs = reader.provider.getLogs.bind(reader.provider);
    reader.provider.getLogs = async (filter) => {
      const logs = await getLogs(filter);
      if ("topics" in filter) for (const { topics } of logs) read.add(topics[1] as string);
      return logs;
    };
    skipStatements(reader, { statementSpans: index.spans });
    const other = jobIdOf({ ...requester.deployment, spec });
    const { jobs } = await new History(reader).jobs();
    expect(jobs.map((job) => [job.id, job.closed])).to.deep.equal([[other, true]]);
    expect([...read]).to.deep.equal([other]);
  });

  it("come hourly, and carry an excess over to the next one", async () => {
    const { lab, errors, pass, settleAll, expectPaid } = await start();
    const hours = () => lab.database.all("SELECT micros / 3600000000 AS n FROM statements").map(({ n }) => n);
    const job = lab.addJob("ada").submit(1, 60_000);
    lab.runUntil(() => job.results.length === 1, 1_000);
    await pass();
    expect(hours()).to.deep.equal([]);
    lab.now += HOUR_MS;
    await pass();
    expect(hours()).to.deep.equal([0]);
    job.submit(1, 2 * HOUR_MS, { threads: 64 }).finish();
    lab.runUntil(() => job.outcome, 600_000);
    await settleAll();
    expect(hours()).to.deep.equal([0, 100, 28]);
    await expectPaid();
    expect(errors).to.deep.equal([]);
  });

  it("go on in a new market job after the deadline of the first", async () => {
    const { lab, sent, pass, settleAll, expectPaid, specOf } = await start();
    const job = lab.addJob("ada").submit(1, 1_000);
    lab.run(300);
    await pass();
    await bench.pass(specOf(1).postingDeadline - (await poster.provider.getBlock("latest")).timestamp + 1);
    job.finish();
    lab.runUntil(() => job.outcome);
    await settleAll();
    expect(sent.slice(0, 3)).to.deep.equal(["post", "close", "post"]);
    await expectPaid();
  });

  it("are made again if the server was away for so long that their commitment was ended", async () => {
    let isAway = true;
    const away = (send, kind) => (isAway && kind === "reveal" ? Promise.reject(new Error("away")) : send());
    const { lab, pass, settleAll, expectPaid, specOf } = await start(away);
    const job = lab.addJob("ada").submit(1, 1_000).finish();
    lab.runUntil(() => job.outcome);
    await pass();
    const spec = specOf(1);
    await bench.pass(7 * 86_400);
    await settle(await bench.client(3), { spec, batches: [0n] });
    isAway = false;
    await settleAll();
    await expectPaid();
    const jobId = jobIdOf({ ...bench.deployment, spec });
    expect(await getJob(poster, { jobId })).to.include({ free: 0n, reserved: 0n });
  });

  it("pay exactly the table's totals when transactions are lost, unconfirmed, late or reverted", async () => {
    const fault = fc.constantFrom("none", "lost", "unconfirmed", "late");
    const property = fc.asyncProperty(fc.array(fault, { minLength: 24, maxLength: 24 }), async (plan) => {
      const [faults, late] = [[...plan], []];
      const { lab, pass, settleAll, expectPaid } = await start(async (send) => {
        const kind = faults.shift() ?? "none";
        // A stalled chain mines an earlier transaction after the ledger has decided to send it again.
        if (kind === "none") await Promise.allSettled(late.splice(0).map((earlier) => earlier()));
        if (kind === "none") return send();
        if (kind === "late") late.push(send);
        if (kind === "unconfirmed") await send();
        throw new Error(`The transaction is ${kind}.`);
      });
      const jobs = [lab.addJob("ada").submit(2, HOUR_MS, { threads: 60 }), lab.addJob("bob").submit(3, 1_000)];
      for (const job of jobs) {
        lab.run(HOUR_MS, 600_000);
        await pass();
        job.finish();
      }
      lab.runUntil(() => jobs.every(({ outcome }) => outcome), 600_000);
      await settleAll();
      await Promise.allSettled(late.map((earlier) => earlier()));
      await expectPaid();
    });
    await fc.assert(property, { numRuns: volume(1, 40), endOnFailure: true });
  });
});
