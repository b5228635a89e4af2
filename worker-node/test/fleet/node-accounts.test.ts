import { con, decodeJobSpec } from "@conun/sdk";
import { DAY_MS, sum } from "@conun/sdk/internal";
import { expect } from "chai";
import { getAddress, toBeHex } from "ethers";
import * as fc from "fast-check";
import { volume } from "../../../test/lib/volume.ts";
import { NodeAccounts } from "../../src/fleet/public/accounts.ts";
import { BURN_ADDRESS, totalOf } from "../../src/fleet/public/pay/balance.ts";
import { dividePay, sharesOf } from "../../src/fleet/public/pay/batch-pay.ts";
import { listedNodes, totalsOf } from "../../src/fleet/public/pay/report.ts";
import { minPayout, PAYOUT_GAS, pauseMs, planPayout } from "../../src/fleet/public/pay/schedule.ts";
import { Recorder, rebuild } from "../../src/store/shared/image.ts";
import { journal } from "../lib/phones.ts";

const nodeOf = (number) => getAddress(toBeHex(0xabc000 + number, 20));
const NODE = nodeOf(0);
const JOB = {
  id: toBeHex(1, 32),
  spec: decodeJobSpec(`0x${"00".repeat(32 * 40)}`),
  batches: new Map(),
  mine: new Map(),
};
const PAYOUT = { payer: NODE, number: 0, remainderAt: 0, payments: [] };
const BASE_GAS_PRICE = con("0.0000005");

describe("the accounts of public nodes", () => {
  let database: ReturnType<typeof journal>;
  let accounts: NodeAccounts;
  let now: number;
  let unchecked: number | undefined;
  const open = (sharePercent = 20) =>
    new NodeAccounts({ database, sharePercent, oldestUnchecked: () => unchecked, now: () => now });
  const record = (node, pay, batch = 0n, job = JOB) =>
    accounts.record(job, batch, [{ node, tasks: 1, steps: 1n, pay }]);
  const credit = (batch = 0n) => accounts.credit(JOB.id, batch, ({ pay }) => pay);
  const earn = (node, pay) => {
    record(node, pay);
    credit();
  };
  const plan = (gasPrice, remainderAt = 0) => planPayout(accounts.store.accounts.values(), gasPrice, remainderAt, now);
  const reset = () => {
    now = 20_000.5 * DAY_MS;
    unchecked = undefined;
    database = journal();
    accounts = open();
  };
  beforeEach(reset);

  it("credit once, at the share that was published for the work", () => {
    record(NODE, 1000n);
    accounts = open(90);
    expect(accounts.statement(NODE)).to.include({ tasks: 1, pending: 800n, earned: 0n });
    credit();
    credit();
    expect(open().statement(NODE)).to.include({ tasks: 1, pending: 0n, earned: 800n, heldBack: 400n, due: 400n });
  });

  it("ignore a batch that is computed again after its commitment or payment", () => {
    const viewOf = (batch) => ({ ...JOB, batches: new Map([[0n, batch]]), mine: new Map([[0n, 0]]) });
    record(NODE, 1000n);
    accounts.record(viewOf({ status: "open", assignments: [{ slot: 0, status: "committed" }] }), 0n, []);
    credit();
    record(NODE, 1000n, 0n, viewOf({ status: "settled", assignments: [] }));
    credit();
    expect(accounts.statement(NODE).earned).to.equal(800n);
  });

  it("hold back for 14 days, and while an answer from that time is unchecked", () => {
    earn(NODE, 1000n);
    now += 14 * DAY_MS;
    accounts.age();
    expect(accounts.standing(NODE).collateral).to.equal(400n);
    unchecked = now;
    now += DAY_MS;
    accounts.age();
    expect(accounts.standing(NODE).collateral).to.equal(0n);
    expect(accounts.statement(NODE).heldBack).to.equal(400n);
    unchecked = now;
    accounts.age();
    expect(accounts.statement(NODE)).to.include({ heldBack: 0n, due: 800n });
  });

  it("do not count as forfeited what is being paid", () => {
    earn(NODE, 1000n);
    accounts.store.apply({ payout: { ...PAYOUT, payments: plan(0n).payments } });
    expect(accounts.exclude(NODE, "wrong")).to.equal(400n);
  });

  it("store nothing for unknown nodes, and forget absent ones only if nothing is owed", () => {
    accounts.exclude(nodeOf(1), "wrong");
    accounts.passedCheck(nodeOf(1));
    expect(accounts.standing(nodeOf(1)).isExcluded).to.equal(true);
    expect(open().store.accounts.size).to.equal(0);
    accounts.passedCheck(nodeOf(2));
    earn(NODE, 10n);
    now += 1000 * DAY_MS;
    accounts.age();
    accounts.age();
    expect([...open().store.accounts.keys()]).to.eql([NODE]);
  });

  it("burn forfeits after the hold-back, apart from what covers a loss", () => {
    earn(NODE, 1000n);
    record(NODE, 100n, 1n);
    expect(accounts.exclude(NODE, "wrong")).to.equal(800n);
    credit(1n);
    expect([plan(0n).payments, totalsOf(accounts.store)]).to.eql([
      [],
      { accounts: 1, excluded: 1, pending: "0", heldBack: "0", due: "0", toBurn: "880" },
    ]);
    expect(accounts.keepForfeits(300n)).to.equal(300n);
    now += 15 * DAY_MS;
    accounts.age();
    expect([accounts.keepForfeits(300n), plan(0n).payments]).to.eql([0n, [{ to: BURN_ADDRESS, amount: 580n }]]);
  });

  it("give two nodes that agree half of a task's pay each", () => {
    const [a, b] = [0, 1].map(nodeOf);
    const tasks = [[a], [a, b], [b, a], []].map((nodes) => ({ nodes, outcome: { steps: 10n ** 9n } }));
    const shares = sharesOf(tasks, () => 1100n);
    accounts.record(JOB, 0n, shares);
    const stored = open().store.batches.values().next().value.shares;
    const spec = { ...JOB.spec, taskFee: 100n };
    const payOf = dividePay(
      { spec, tasks: 4, steps: 4n * 10n ** 9n, stepPrice: 1000n, providerFee: 0, gas: 0n },
      stored,
    );
    expect(stored.map((share) => [share.tasks, share.pay, payOf(share)])).to.eql([
      [3, 2200n, 2200n],
      [2, 1100n, 1100n],
    ]);
  });

  it("change nothing if a write fails halfway", () => {
    record(NODE, 1000n);
    database.exec("CREATE TRIGGER fail BEFORE DELETE ON node_batch BEGIN SELECT RAISE(ABORT, 'disk full'); END");
    expect(() => credit()).to.throw("disk full");
    for (const one of [accounts, open()]) expect(one.statement(NODE)).to.include({ pending: 800n, earned: 0n });
  });

  it("reach a standby coordinator through the shared journal's changes", async () => {
    const recorder = new Recorder(database);
    const whole = await recorder.whole();
    earn(NODE, 1000n);
    record(NODE, 10n);
    accounts.bookPayout(PAYOUT, plan(0n).payments);
    database = await rebuild(whole, [recorder.changes()]);
    recorder.close();
    expect(open().statement(NODE)).to.eql(accounts.statement(NODE));
    expect(open().store.payout.number).to.equal(1);
  });

  it("conserve every wei through any history", async () => {
    const kinds = [
      "record",
      "record",
      "credit",
      "credit",
      "discard",
      "exclude",
      "keep",
      "admit",
      "pay",
      "wait",
      "restart",
    ];
    const step = fc.tuple(fc.constantFrom(...kinds), fc.nat(2), fc.bigInt(0n, 2n), fc.bigInt(0n, con("9")));
    const nodes = [0, 1, 2].map(nodeOf);
    const holds = (steps) => {
      reset();
      const recorded = new Map();
      let owed = 0n;
      let paid = 0n;
      for (const [kind, index, batch, pay] of steps) {
        const node = nodes[index];
        if (kind === "credit") owed += recorded.get(batch)?.amount ?? 0n;
        if (["record", "credit", "discard"].includes(kind)) recorded.delete(batch);
        if (kind === "record") {
          record(node, pay, batch);
          recorded.set(batch, { amount: (pay * 4n) / 5n });
        } else if (kind === "exclude") {
          accounts.exclude(node, "wrong");
          expect(accounts.statement(node)).to.include({ pending: 0n, heldBack: 0n, due: 0n });
        } else if (kind === "keep") {
          const kept = accounts.keepForfeits(pay);
          expect(kept <= pay).to.equal(true);
          owed -= kept;
        } else if (kind === "pay") {
          const { payments } = plan(0n);
          accounts.bookPayout(PAYOUT, payments);
          owed -= totalOf(payments);
          paid += totalOf(payments);
        } else if (kind === "credit") credit(batch);
        else if (kind === "discard") accounts.discard(JOB.id, batch);
        else if (kind === "admit") accounts.admit(node);
        else if (kind === "restart") accounts = open();
        else now = Math.min(now + 8 * DAY_MS, 20_080 * DAY_MS);
        accounts.age();
        const total = (field) => sum([...nodes, BURN_ADDRESS].map((one) => accounts.statement(one)[field]));
        expect([accounts.owed, total("paid"), total("pending")]).to.eql([owed, paid, totalOf([...recorded.values()])]);
      }
      expect(
        sum(
          database
            .prepare("SELECT amount FROM node_hour")
            .all()
            .map(({ amount }) => BigInt(amount)),
        ),
      ).to.equal(owed + paid);
    };
    await fc.assert(fc.property(fc.array(step, { minLength: 30, maxLength: 60 }), holds), {
      numRuns: volume(30, 1000),
    });
  });

  it("leave reimbursed gas to the coordinator, and never divide more than was paid", () => {
    const result = { spec: { taskFee: 100n }, tasks: 2, steps: 1000n, stepPrice: 10n ** 9n, providerFee: 0, gas: 60n };
    const share = { tasks: 1, steps: 300n };
    expect(dividePay(result, [share])(share)).to.equal(370n);
    expect(dividePay({ ...result, gas: 9999n }, [share])(share)).to.equal(300n);
    const inflated = { tasks: 2, steps: 5000n };
    expect(dividePay(result, [inflated, inflated])(inflated)).to.equal(570n);
  });

  it("pay a busy newcomer at once, and daily in the end", () => {
    const hours = [];
    for (let hour = 0; hour < 100; hour++, now += DAY_MS / 24) {
      earn(NODE, 1000n);
      const { payments } = plan(0n);
      accounts.bookPayout(PAYOUT, payments);
      if (payments.length > 0) hours.push(hour);
    }
    expect(hours).to.eql([0, 1, 2, 4, 8, 12, 24, 36, 60, 84]);
  });

  it("bound lists and reports, and put a newcomer first", () => {
    for (let i = 1; i <= 100; i++) {
      earn(nodeOf(i), 1000n);
      accounts.bookPayout(PAYOUT, [{ to: nodeOf(i), amount: 1n }]);
    }
    now += 600_000;
    earn(NODE, 1000n);
    expect(plan(0n).payments).to.have.length(32);
    expect(plan(0n).payments[0].to).to.equal(NODE);
    expect((32 * DAY_MS) / pauseMs(32)).to.equal(28_800);
    expect(listedNodes(accounts.store)).to.have.length(20);
  });

  it("pay a lone node that has the published minimum", () => {
    earn(NODE, (minPayout(BASE_GAS_PRICE) * 5n) / 2n);
    expect(plan(BASE_GAS_PRICE).payments).to.eql([{ to: NODE, amount: con("7.5") }]);
  });

  it("wait until gas is 4 %, but for one list of old remainders a day", () => {
    earn(nodeOf(1), 1000n);
    while (plan(BASE_GAS_PRICE).payments.length === 0) earn(NODE, con("1"));
    const { payments } = plan(BASE_GAS_PRICE);
    expect(25n * (PAYOUT_GAS.list + PAYOUT_GAS.row) * BASE_GAS_PRICE <= totalOf(payments)).to.equal(true);
    accounts.bookPayout(PAYOUT, payments);
    now += 7 * DAY_MS;
    expect(plan(BASE_GAS_PRICE)).to.eql({ payments: [{ to: nodeOf(1), amount: 400n }], isRemainder: true });
    expect(plan(BASE_GAS_PRICE, now - DAY_MS / 2).payments).to.eql([]);
  });
});
