import { expect } from "chai";
import { blockAt, newestBlock } from "../../src/client/head.ts";
import { startOf } from "../../src/history/blocks.ts";
import { reachOf } from "../../src/history/chain/log.ts";
import type { HistoryCursor } from "../../src/history/chain/read.ts";
import { firstBlockSince } from "../../src/history/first-block.ts";
import { percentilesOf, threeDigits } from "../../src/history/percentiles.ts";
import { type Address, type Client, con, fund, getCredit, getJobState, History, type JobId } from "../../src/index.ts";
import { BOND } from "../dispute/lib/stage.ts";
import { Loopback } from "./loopback.ts";
import { makeWorld, type World } from "./world.ts";

const MANY_BLOCKS = 150;
const HOUR = 3600;

describe("history from the chain", function () {
  this.timeout(120_000);
  let world: World;
  let client: Client;
  let history: History;
  let owner: Address;

  before(async () => {
    world = await makeWorld();
    client = world.watcher;
    owner = world.worker.address as Address;
    history = new History(client);
  });
  after(() => world?.stage.stop());

  const mine = (blocks: number) => world.stage.anvil.request("anvil_mine", `0x${blocks.toString(16)}`, "0x2");

  it("jobs are as their events tell them one by one, newest first", async () => {
    const { jobs, source, block, lag } = await history.jobs();
    expect({ source, block, lag }).to.deep.equal({
      source: "chain",
      block: await client.provider.getBlockNumber(),
      lag: { blocks: 0, seconds: 0 },
    });
    const { paid, direct, refuted, expired, contested } = world;
    const ids = [contested.ref.jobId, expired.id, refuted.ref.jobId, direct.ref.jobId, paid.ref.jobId];
    expect(jobs.map(({ id }) => id)).to.deep.equal(ids);
    for (const job of jobs) {
      const { spec, funded, spent, closed, batches, refunded, postedBlock } = await getJobState(client, {
        jobId: job.id,
      });
      const ended = [...batches.values()].filter(({ status }) => status === "settled").length;
      const back = [...refunded.values()].reduce((sum, wei) => sum + wei, 0n);
      expect(job).to.deep.include({ funded, spent, closed, refunded: back, block: postedBlock, tasks: spec.taskCount });
      expect([job.batches, job.settledBatches, job.refundedBatches]).to.deep.equal([1n, BigInt(ended), 0n]);
    }
  });

  it("jobs since a time are the newest ones", async () => {
    const { jobs } = await history.jobs();
    expect((await history.jobs({ since: jobs[2].postedAt })).jobs).to.deep.equal(jobs.slice(0, 3));
  });

  it("pages join without a gap", async () => {
    const { jobs } = await history.jobs();
    const pages = [];
    for (let after = undefined as (typeof jobs)[number] | undefined; ;) {
      const page = (await history.jobs({ first: 2, after })).jobs;
      pages.push(...page);
      after = page.at(-1);
      if (page.length < 2) break;
    }
    expect(pages).to.deep.equal(jobs);
    const wrong = await history.jobs({ first: 0 }).catch((error: unknown) => error);
    expect(wrong).to.have.property("code", "ARGUMENT_INVALID");
  });

  it("earnings tell what was paid, withdrawn, slashed and lost to delays", async () => {
    const told = await history.earnings({ owner });
    const { paid, direct, refuted, expired } = world;
    const of = (id: string) => told.jobs[id as JobId];
    expect(told.total).to.include({ batches: 2, refuted: 1, slashed: BOND, late: 1 });
    expect(told.credit).to.equal(await getCredit(client, { owner }));
    expect(told.withdrawn).to.equal(of(paid.ref.jobId)?.earned);
    expect(told.direct).to.equal(of(direct.ref.jobId)?.earned);
    expect(of(refuted.ref.jobId)).to.include({ batches: 0, refuted: 1 });
    expect(of(expired.id)?.penalties).to.equal(told.total.penalties).and.to.not.equal(0n);
    const { total, owner: known } = await history.earnings({ operator: owner });
    expect({ total, known }).to.deep.equal({ total: told.total, known: owner });
    const nobody = await history.earnings({ operator: client.address }).catch((error: unknown) => error);
    expect(nobody).to.have.property("code", "ARGUMENT_INVALID");
  });

  it("a question that cannot be meant is refused", async () => {
    const short = "0x12" as const;
    const asked = [
      () => history.jobs({ requester: short }),
      () => history.earnings({ owner: short }),
      () => history.earnings({ owner, from: Date.now() }),
      () => history.disputes({ jobId: short as JobId }),
      () => history.disputes({ challenger: short }),
    ];
    for (const ask of asked) {
      expect(await ask().catch((error: unknown) => error), String(ask)).to.have.property("code", "ARGUMENT_INVALID");
    }
  });

  it("disputes tell how they ended", async () => {
    const { disputes } = await history.disputes();
    expect(disputes.map(({ jobId }) => jobId)).to.deep.equal([world.contested.ref.jobId, world.refuted.ref.jobId]);
    const challenger = client.address;
    expect(disputes[0]).to.include({ state: "challenged", ending: undefined, challenger });
    expect(disputes[1]).to.include({ state: "over", ending: "conceded", winner: challenger });
  });

  it("prices are those of the batches of that time", async () => {
    const price = world.paid.spec.maxStepPrice;
    const { batches, percentiles } = await history.prices({ hours: 24 });
    expect(batches).to.equal(2);
    expect(percentiles).to.deep.equal({ p10: price, p25: price, p50: price, p75: price, p90: price });
    await world.stage.pass(2 * HOUR);
    expect(await history.prices({ hours: 0.1 })).to.include({ batches: 0, percentiles: undefined });
  });

  it("prices have three digits, and their time begins with a full hour", () => {
    expect([0n, 999n, 1000n, 123_999n].map(threeDigits)).to.deep.equal([0n, 999n, 1000n, 123_000n]);
    const midnight = 20_000 * 24 * HOUR;
    const starts = [0, 1, HOUR - 1, HOUR].map((seconds) => startOf(24, midnight + seconds) - midnight);
    expect(starts).to.deep.equal([-24 * HOUR, -24 * HOUR, -24 * HOUR, -23 * HOUR]);
    expect(startOf(1e6, midnight)).to.equal(0);
  });

  it("percentiles are prices that were paid", () => {
    const prices = Array.from({ length: 20 }, (_, i) => [BigInt(20 - i), 1] as const);
    expect(percentilesOf(prices)).to.deep.equal({ p10: 2n, p25: 5n, p50: 10n, p75: 15n, p90: 18n });
    expect(percentilesOf([[7n, 1]])).to.deep.equal({ p10: 7n, p25: 7n, p50: 7n, p75: 7n, p90: 7n });
    // The hours of a subgraph: 1 five times, 2 four times, 3 once.
    const hours = [
      [2n, 3],
      [3n, 1],
      [1n, 5],
      [2n, 1],
    ] as const;
    expect(percentilesOf(hours)).to.deep.equal({ p10: 1n, p25: 1n, p50: 1n, p75: 2n, p90: 2n });
    expect(percentilesOf([])).to.equal(undefined);
  });

  it("the first block of a time is found, whatever the time", async () => {
    const head = await newestBlock(client, 0);
    const times: number[] = [];
    for (let number = client.deployment.block; number <= head.number; number++) {
      times.push((await blockAt(client, number))?.timestamp as number);
    }
    for (const time of new Set(times.flatMap((one) => [one, one + 1]))) {
      const index = times.findIndex((one) => one >= time);
      const expected = client.deployment.block + (index < 0 ? times.length : index);
      expect(await firstBlockSince(client, time, head), `since ${time}`).to.equal(expected);
    }
  });

  it("goes on from a cursor: only new blocks are read, and what was undone is forgotten", async () => {
    await mine(MANY_BLOCKS);
    const ask = async (cursor?: HistoryCursor) => {
      const { jobs, cursor: next } = await history.jobs({ cursor });
      return { jobs, next: structuredClone(next) as HistoryCursor };
    };
    const first = await ask();
    expect(first.next.block).to.be.greaterThan(first.jobs[0]?.block as number);

    const poster = await world.stage.client(1);
    await fund(poster, { spec: world.paid.spec, amount: con("1") });
    const reads: number[] = [];
    const { provider } = client;
    const getLogs = provider.getLogs.bind(provider);
    provider.getLogs = (filter) => {
      if ("fromBlock" in filter) reads.push(Number(filter.fromBlock));
      return getLogs(filter);
    };
    const second = await ask(first.next);
    provider.getLogs = getLogs;
    expect(Math.min(...reads)).to.equal(first.next.block + 1);
    expect(second.jobs).to.deep.equal((await ask()).jobs);
    const funded = ({ jobs }: typeof first) => jobs.at(-1)?.funded as bigint;
    expect(funded(second) - funded(first)).to.equal(con("1"));

    await mine(MANY_BLOCKS);
    const third = await ask(second.next);
    expect(third.next.block).to.be.greaterThan(second.next.block);
    await world.stage.anvil.request("anvil_reorg", MANY_BLOCKS + 1, []);
    const undone = await ask(third.next);
    expect(undone.jobs).to.deep.equal(first.jobs);
    // A cursor of another question is of no use, and does no harm.
    const { total } = await history.earnings({ owner, cursor: third.next });
    expect(total.batches).to.equal(2);
  });

  it("reaches back five days however many blocks these are, and further where that takes few requests", async () => {
    await world.stage.pass(24 * HOUR);
    const first = (await newestBlock(client, 0)).number + 1;
    await mine(1);
    await world.stage.pass(5 * 24 * HOUR - HOUR);
    await mine(MANY_BLOCKS);
    const head = await newestBlock(client, 0);
    expect(await reachOf({ ...client, maxLogRange: 2 }, head)).to.be.within(first - 1, first);
    expect(await reachOf(client, head)).to.equal(client.deployment.block);
  });

  describe("where the subgraph", () => {
    let server: Loopback;
    let asking: History;
    let status: { _meta: { block: object; hasIndexingErrors: boolean }; market: object | null };

    before(async () => {
      server = await Loopback.start(() => undefined);
      asking = new History({ ...client, subgraph: server.url });
      const head = await newestBlock(client, 0);
      const block = { number: head.number, hash: head.hash, timestamp: head.timestamp };
      status = {
        _meta: { block, hasIndexingErrors: false },
        market: { address: client.deployment.market.toLowerCase() },
      };
    });
    after(() => server.stop());

    /** The question, after the subgraph was found to be in order. */
    const then = (answer: unknown) => (query: string) => (query.startsWith("query Status") ? { data: status } : answer);
    const meta = (change: object) => ({ data: { ...status, _meta: { ...status._meta, ...change } } });
    const job = { id: "0x00", requester: { id: "0x12" } };

    const WAYS: Readonly<Record<string, [RegExp, (query: string) => unknown]>> = {
      "is not a subgraph": [/unexpected answer/, () => ({ hello: "world" })],
      "does not speak JSON": [/not JSON/, () => "<html>"],
      refuses: [/refuses: no such field/, () => ({ errors: [{ message: "no\u001bsuch field" }] })],
      "failed at an event": [/failed at an event/, () => meta({ hasIndexingErrors: true })],
      "failed, and says nothing else": [/failed at an event/, () => ({ errors: [{ message: "indexing_error" }] })],
      "indexes another market": [/another market/, () => ({ data: { ...status, market: { address: "0x12" } } })],
      "has read nothing yet": [/no market yet/, () => ({ data: { ...status, market: null } })],
      lags: [/\d+ blocks behind/, () => meta({ block: { ...status._meta.block, number: 1, timestamp: 1 } })],
      "is on another chain": [/not on the chain/, () => meta({ block: { ...status._meta.block, hash: "0x12" } })],
      "gives other fields": [/unexpected answer.*jobs\.0/, then({ data: { jobs: [job] } })],
      "loses the block": [/refuses: no block/, then({ errors: [{ message: "no block with that hash" }] })],
    };
    for (const [name, [reason, behaviour]] of Object.entries(WAYS)) {
      it(`${name}, the chain answers, and it is said why`, async () => {
        server.behaviour = ({ query }) => behaviour(query);
        const told = await asking.jobs({ first: 1 });
        expect(told.source).to.equal("chain");
        expect(told.fallback).to.match(reason);
        expect(told.jobs).to.have.length(1);
        const alone = await asking.jobs({ source: "subgraph" }).catch((error: unknown) => error);
        expect(alone).to.have.property("code", "SUBGRAPH_UNUSABLE");
      });
    }

    it("answers with a status alone", async () => {
      server.behaviour = (_, response) => void response.writeHead(503).end("busy");
      expect((await asking.prices()).fallback).to.match(/HTTP status 503/);
    });

    it("says nothing, or never comes to an end", async () => {
      server.behaviour = () => undefined;
      expect((await asking.prices({ timeout: 0.2 })).fallback).to.match(/did not answer in 0.2 s/);
      server.behaviour = (_, response) => void response.write('{"data":');
      expect((await asking.prices({ timeout: 0.2 })).fallback).to.match(/did not answer in 0.2 s/);
    });

    it("does not run, or is not named", async () => {
      const nowhere = new History({ ...client, subgraph: "http://127.0.0.1:1/" });
      expect((await nowhere.disputes()).fallback).to.match(/cannot be reached/);
      expect((await history.disputes()).fallback).to.match(/No subgraph is named/);
    });

    it("is waited for, an abort ends it at once", async () => {
      server.behaviour = () => undefined;
      const reason = new Error("enough");
      const abort = new AbortController();
      setTimeout(() => abort.abort(reason), 50);
      expect(await asking.jobs({ signal: abort.signal }).catch((error: unknown) => error)).to.equal(reason);
    });
  });
});
