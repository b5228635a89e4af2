import { setImmediate as tick } from "node:timers/promises";
import { expect } from "chai";
import { encodeRlp, Signature, Transaction, toBeHex, ZeroAddress } from "ethers";
import * as fc from "fast-check";
import "../../test/lib/seed.ts";
import { clientOf, collectGarbage, RateLimit } from "@conun/sdk/internal/node";
import { until } from "../../test/lib/until.ts";
import { DiskBudget } from "../src/gateway/disk-budget.ts";
import { LIMITS } from "../src/gateway/limits.ts";
import { LogRanges } from "../src/gateway/log-ranges.ts";
import { newReceipts } from "../src/gateway/new-receipts.ts";
import { Quota } from "../src/gateway/quota.ts";
import { Scheduler } from "../src/gateway/scheduler.ts";
import { planOf } from "../src/gateway/steps.ts";
import { termsOf } from "../src/gateway/transaction-terms.ts";
import { Meter } from "../src/gateway/usage.ts";

const MIB = 2 ** 20;

describe("a validator's limits for clients", () => {
  it("allow so much a second for each client, and more after a rest", () => {
    let now = 100;
    const allowances = new RateLimit(LIMITS.points, () => now);
    allowances.charge("a", LIMITS.points.burst);
    expect(allowances.debtSeconds("a")).to.equal(0);
    allowances.charge("a", 2 * LIMITS.points.perSecond);
    expect(allowances.debtSeconds("a")).to.be.closeTo(2, 1e-9);
    expect(allowances.debtSeconds("b")).to.equal(0);
    now += 2;
    expect(allowances.debtSeconds("a")).to.equal(0);
  });

  it("pause a client's streams beyond its bytes, and leave its calls alone", () => {
    const meter = new Meter();
    expect(meter.open("a").transfer(LIMITS.transfer.burst)).to.be.closeTo(0, 1e-6);
    expect(meter.open("a").transfer(100 * LIMITS.transfer.perSecond)).to.be.within(50, 100);
    expect([meter.open("a").wait(), meter.open("b").transfer(MIB)]).to.deep.equal([0, 0]);
  });

  for (const name of ["memory", "connections", "listeners"]) {
    it(`keep ${name} for small clients when large ones have taken all they can`, () => {
      const { perClient, total } = LIMITS[name];
      const [quota, unit] = [new Quota(LIMITS[name]), Math.floor(perClient / 64)];
      const fill = (client) => {
        let held = 0;
        while (quota.take(client, unit)) held += unit;
        return held;
      };
      const large = ["a", "b", "c", "d", "e", "f"].map(fill);
      expect(large[0]).to.be.within(perClient - unit, perClient);
      expect(quota.take("small", unit)).to.equal(true);
      const all = [unit, ...large, ...Array.from({ length: 1000 }, (_, index) => fill(`many${index}`))];
      expect(all.reduce((sum, held) => sum + held)).to.be.within(total - unit, total);
      quota.release("a", large[0]);
      expect(quota.take("late", unit)).to.equal(true);
    });
  }

  it("divide a log query into ranges of at most one block's gas, and read old blocks once", () =>
    fc.assert(
      fc.property(fc.array(fc.nat(8), { minLength: 1 }), fc.nat(3_000), fc.nat(3_000), async (eighths, from, to) => {
        const [head, ranges] = [2_500, new LogRanges()];
        const shares = Array.from({ length: head + 1 }, (_, block) => eighths[block % eighths.length] / 8);
        const asked = [];
        const read = async (first, count) => {
          asked.push(first);
          expect(first + count - 1).to.be.at.most(head);
          return shares.slice(first, first + count);
        };
        const cuts = await ranges.cuts({ from, to, head }, read);
        const gas = (first, next) => shares.slice(first, next).reduce((sum, share) => sum + share, 0);
        const edges = [from, ...cuts, to + 1];
        const parts = edges.slice(1).map((next, index) => gas(edges[index], next));
        expect(Math.max(...parts)).to.be.at.most(1);
        expect(cuts.length).to.be.at.most(2 * gas(from, to + 1));
        expect(await ranges.cuts({ from, to, head }, read)).to.deep.equal(cuts);
        expect(asked.filter((first) => first === 1_024).length).to.be.at.most(1);
      }),
    ));

  it("read each block's gas once while the chain grows, and divide as without a cache", () =>
    fc.assert(
      fc.property(fc.array(fc.tuple(fc.nat(700), fc.nat(1_500)), { minLength: 2 }), async (queries) => {
        const blocks = (first, count) => Array.from({ length: count }, (_, index) => first + index);
        const shares = async (first, count) => blocks(first, count).map((block) => (block % 7) / 8);
        const asked = [];
        const read = (first, count) => {
          asked.push(...blocks(first, count));
          return shares(first, count);
        };
        const ranges = new LogRanges();
        let head = 0;
        for (const [growth, depth] of queries) {
          head += growth;
          const query = { from: Math.max(0, head - depth), to: head, head };
          expect(await ranges.cuts(query, read)).to.deep.equal(await new LogRanges().cuts(query, shares));
        }
        expect(new Set(asked).size).to.equal(asked.length);
      }),
    ));

  describe("on time", () => {
    const stage = (caps, speedup = 1) => {
      const clock = { now: 0 };
      const scheduler = new Scheduler(
        caps,
        () => speedup,
        () => clock.now,
      );
      const running = [];
      const start = (client) => scheduler.run(client, () => new Promise((end) => running.push({ client, end })));
      const use = (client, seconds) => scheduler.run(client, async () => (clock.now += seconds));
      return { running, start, use, clients: () => tick().then(() => running.map(({ client }) => client)) };
    };

    it("give the next turn to the client that has used least", async () => {
      const { running, start, use, clients } = stage({ perClient: 1, total: 1 });
      await use("busy", 2);
      for (const client of ["first", "busy", "busy", "idle"]) start(client);
      await tick();
      running[0].end();
      expect(await clients()).to.deep.equal(["first", "idle"]);
    });

    it("run one long call at a time for all clients over their share, and short ones beside it", async () => {
      const { start, use, clients } = stage({ perClient: 2, total: 8 });
      await use("a", 20);
      await use("b", 20);
      for (let call = 0; call < 200; call++) await use("fleet", 0.05);
      for (const client of ["a", "b", "fleet", "idle"].flatMap((one) => [one, one])) start(client);
      expect(await clients()).to.deep.equal(["a", "fleet", "idle", "idle"]);
    });

    it("queue only long calls on a closed network", async () => {
      const { start, use, clients } = stage({ perClient: 2, total: 8 }, LIMITS.closedSpeedup);
      await use("long", 20);
      for (let call = 0; call < 200; call++) await use("desktops", 0.05);
      for (const client of ["long", "long", "desktops", "desktops"]) start(client);
      expect(await clients()).to.deep.equal(["long", "desktops", "desktops"]);
    });

    it("pause the lane after a long call, and free the turn of a call that fails", async () => {
      const { start, use, clients, running } = stage({ perClient: 1, total: 1 });
      await use("a", 2 * LIMITS.time.burst);
      await use("a", 0.1);
      start("a");
      await Promise.resolve();
      expect(running).to.deep.equal([]);
      await until("the lane is free", async () => (await clients()).length === 1);
      const scheduler = new Scheduler({ perClient: 1, total: 1 });
      await scheduler.run("a", () => Promise.reject(new Error("down"))).catch(() => undefined);
      expect(await scheduler.run("a", async () => 1)).to.equal(1);
    });
  });

  describe("on disk", () => {
    const cheap = (bytes, gas) => ({ bytes, gas, tip: 1_000_000n });
    /** Sends until a transaction is refused. @returns How many were accepted. */
    const flood = async (budget, client, terms, most = 10_000) => {
      for (let count = 0; count < most; count++) {
        const done = budget.admit(client, terms);
        if (done === undefined) return count;
        done("0x1");
        await budget.settle();
      }
      return most;
    };
    const budgetWith = (receipt, now = () => 0) =>
      new DiskBudget(async (hashes) => new Map([...hashes].map((hash) => [hash, receipt])), now);

    for (const [kind, bytes, terms, receipt] of [
      ["calldata", 240_000, cheap(120_000, 4.9e6), { gasUsed: "4821000", logs: [] }],
      ["events", MIB, cheap(120, 11e6), { gasUsed: "10600000", logs: [{ topics: [], data: "00".repeat(MIB) }] }],
      ["code", 72_000, cheap(300, 16e6), { gasUsed: "15000000", logs: [] }],
    ]) {
      it(`bound cheap ${kind} for one client and for all, and recover at the sustained rate`, async () => {
        let now = 0;
        const budget = budgetWith(receipt, () => now);
        let stored = bytes * (await flood(budget, "a", terms));
        expect(stored).to.be.within(0.85 * LIMITS.disk.burst, LIMITS.disk.burst + bytes);
        expect([budget.quote("a"), budget.quote("b")]).to.deep.equal([LIMITS.storageTip, undefined]);
        expect(budget.load).to.equal(25);
        for (const client of "bcdefgh") stored += bytes * (await flood(budget, client, terms));
        expect(stored).to.be.at.most(LIMITS.totalDisk.burst + bytes);
        expect(budget.quote("new")).to.equal(LIMITS.storageTip);
        expect(budget.admit("new", { ...terms, tip: LIMITS.storageTip })).to.be.a("function");
        now += 86_400;
        const daily = bytes * ((await flood(budget, "a", terms)) + (await flood(budget, "new", terms)));
        expect(daily).to.be.within(60e6, 86_400 * LIMITS.totalDisk.perSecond + bytes);
        budget.stop();
      });
    }

    it("leave room for thousands of ordinary transactions, and charge nothing for refused ones", async () => {
      const logs = Array(3).fill({ topics: ["", "", ""], data: "00".repeat(200) });
      const budget = budgetWith({ gasUsed: "200000", logs });
      for (let count = 0; count < 1_000; count++) budget.admit("a", cheap(120_000, 16e6))(undefined);
      expect(await flood(budget, "a", cheap(500, 2e6))).to.equal(10_000);
      expect(budget.quote("a")).to.equal(undefined);
      budget.stop();
    });

    it("read receipts once for each block that has a transaction of theirs", async () => {
      const blocks = [[], ["0xa", "0xb", "0xother"], ["0xforeign"], ["0xc"]];
      const asked = [];
      let number = 2;
      const ask = async (_, block) => {
        asked.push(`block ${Number(block)}`);
        return { transactions: blocks[Number(block)] };
      };
      const rawReceipts = async (block) => {
        asked.push(`receipts ${block}`);
        return blocks[block].map((_, index) => encodeRlp(["0x01", toBeHex(21_000 * (index + 1)), "0x", []]));
      };
      const receiptsOf = newReceipts({ current: { head: () => ({ number }), rpc: { ask }, rawReceipts } });
      expect([...(await receiptsOf(new Set(["0xa", "0xb", "0xc"]))).keys()]).to.deep.equal(["0xa", "0xb"]);
      expect(asked.splice(0).filter((one) => one.includes("receipts"))).to.deep.equal(["receipts 1"]);
      number = 3;
      expect([...(await receiptsOf(new Set(["0xc"]))).keys()]).to.deep.equal(["0xc"]);
      expect(asked).to.deep.equal(["block 3", "receipts 3"]);
    });

    /** Reads a block in which each transaction has used 100 gas. */
    function readBlock(type, logsOfEach) {
      const transactions = logsOfEach.map((_, index) => toBeHex(index));
      const raw = logsOfEach.map((logs, index) => {
        const lists = logs.map(({ topics, data }) => [ZeroAddress, topics, data]);
        return type + encodeRlp(["0x", toBeHex(100 * (index + 1)), new Uint8Array(256), lists]).slice(2);
      });
      const text = JSON.stringify(raw);
      const rpc = { ask: async () => ({ transactions }) };
      const current = { head: () => ({ number: 0 }), rpc, rawReceipts: async () => JSON.parse(text) };
      return async () => [...(await newReceipts({ current })(new Set(transactions))).values()];
    }

    it("read gas and logs of every kind of receipt", async () => {
      const hex = (length) =>
        fc
          .uint8Array({ minLength: length, maxLength: length })
          .map((bytes) => `0x${Buffer.from(bytes).toString("hex")}`);
      const data = fc.constantFrom(0, 1, 2, 55, 56, 255, 256).chain(hex);
      const logs = fc.array(fc.record({ topics: fc.array(hex(32), { maxLength: 4 }), data }), { maxLength: 3 });
      await fc.assert(
        fc.property(fc.constantFrom("0x", "0x02"), fc.array(logs, { maxLength: 3 }), async (type, block) => {
          expect(await readBlock(type, block)()).to.deep.equal(block.map((logs) => ({ gasUsed: "0x64", logs })));
        }),
      );
    });

    it("hold a large log in little more memory than its text", async () => {
      const heap = () => {
        collectGarbage({ type: "major", execution: "sync" });
        return process.memoryUsage().heapUsed;
      };
      const read = readBlock("0x02", [[{ topics: [], data: new Uint8Array(MIB / 2) }]]);
      const before = heap();
      const [{ logs }] = await read();
      expect(heap() - before).to.be.below(4 * MIB);
      expect(logs[0].data).to.have.length(2 + MIB);
    });

    it("refuse a transaction that is too large for geth before it is decoded", () => {
      const refusals = (bytes) =>
        planOf([{ jsonrpc: "2.0", id: 1, method: "eth_sendRawTransaction", params: [`0x${"02".repeat(bytes)}`] }], 0)
          .refused;
      expect(refusals(2 ** 17)).to.deep.equal([]);
      expect(refusals(2 ** 17 + 1)[0].error.message).to.contain("oversized data");
    });

    it("read tip and gas of every kind of transaction", async () => {
      const amount = fc.bigInt(0n, 2n ** 200n);
      const signature = Signature.from({ r: `0x${"11".repeat(32)}`, s: `0x${"11".repeat(32)}`, v: 27 });
      const fields = [
        fc.constantFrom(0, 1, 2, 4),
        fc.nat(),
        fc.nat(),
        amount,
        amount,
        fc.uint8Array({ size: "large" }),
      ];
      await fc.assert(
        fc.property(...fields, (type, nonce, gas, tip, more, data) => {
          const fees = type < 2 ? { gasPrice: tip } : { maxPriorityFeePerGas: tip, maxFeePerGas: tip + more };
          const common = { type, chainId: 4021, nonce, gasLimit: gas, to: ZeroAddress, data, signature };
          const { serialized } = Transaction.from({ ...common, ...fees });
          expect(termsOf(serialized)).to.include({ gas, tip });
        }),
      );
      await fc.assert(
        fc.property(fc.uint8Array(), (bytes) => termsOf(`0x${Buffer.from(bytes).toString("hex")}`).tip >= 0n),
      );
    });
  });

  describe("apply to the address", () => {
    const of = (remoteAddress, forwarded, proxies) =>
      clientOf(
        { socket: { remoteAddress, localAddress: "10.0.0.1" }, headers: { "x-forwarded-for": forwarded } },
        proxies,
      );

    it("that a trusted proxy appends, and never to one that the client names", () => {
      expect(of("127.0.0.1", "1.1.1.1, 192.0.2.1")).to.equal("192.0.2.1");
      expect(of("10.0.0.1", "192.0.2.1")).to.equal("192.0.2.1");
      expect(of("10.0.0.5", "192.0.2.1", ["10.0.0.5"])).to.equal("192.0.2.1");
      for (const peer of ["10.0.0.6", "127.0.0.2", "203.0.113.9"])
        expect(of(peer, "192.0.2.1", ["10.0.0.5"])).to.equal(peer);
      for (const junk of ["", "unknown", "1.2.3", "fe80:::1"]) expect(of("127.0.0.1", junk)).to.equal("127.0.0.1");
    });

    it("however it is spelled", () => {
      const all = (...spellings) => [...new Set(spellings.map((one) => of("127.0.0.1", one)))];
      expect(all("192.0.2.1:5001", "192.0.2.1:5002", "::ffff:192.0.2.1", "[::ffff:c000:201]:80")).to.eql(["192.0.2.1"]);
      expect(all("2001:db8::1", "2001:DB8::2:3", "[2001:0db8:0:0:5::]:443")).to.deep.equal(["2001:db8:0:0::"]);
      expect(all("2001:db8:0:1::1", "2001:db8::1")).to.have.length(2);
    });
  });
});
