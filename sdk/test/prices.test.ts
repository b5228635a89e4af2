import { readFileSync } from "node:fs";
import { expect } from "chai";
import {
  type ConnectOptions,
  ConunError,
  con,
  DEFAULT_PRICES,
  type Estimate,
  type EstimateOptions,
  NOBODY,
} from "../src/index.ts";
import { PRICED_STEPS } from "../src/protocol/amounts.ts";
import { referencePriceOf } from "../src/protocol/network-prices.ts";
import { ratesOf, worthOf } from "../src/protocol/rates.ts";
import { ORDINARY_STEPS, ordinaryPrice, priceAtSpeed, pricePerHour, speedOfPrice } from "../src/protocol/speeds.ts";
import { sameSettings } from "../src/requester/children/same.ts";
import { medianPrice } from "../src/requester/plan/median.ts";
import { planBatchPrices, planPrices, quoteFor } from "../src/requester/plan/prices.ts";
import { Loopback } from "./history/loopback.ts";
import { Bench } from "./support/bench.ts";

const PROGRAM = readFileSync(new URL("../../examples/primes/primes.wasm", import.meta.url));
const REFERENCE = DEFAULT_PRICES.stepPrice;
const BASE = { gasPrice: 5_000_000n, wordGas: 22_100n, coinsPerCon: con("0.00001") };
const PROJECT = `0x${"11".repeat(32)}` as const;

describe("the price of a job", () => {
  it("is a cent for an hour of a thread, whether its tasks take milliseconds or minutes", () => {
    for (const seconds of [0.01, 1, 600]) {
      const steps = BigInt(seconds * Number(ORDINARY_STEPS));
      const task = DEFAULT_PRICES.taskFee + (steps * REFERENCE) / PRICED_STEPS;
      const tasksAnHour = 3_600 / (seconds + 0.002);
      expect(worthOf(task, ratesOf(1), "en").amount * tasksAnHour, `${seconds} s`).to.be.closeTo(0.01, 0.0005);
    }
  });

  describe("by the speed of its program", () => {
    const measuredAt = (speed: number, more = {}) => ({ speed, ...more });
    const pricesAt = (speed: number, options: EstimateOptions = {}, more = {}) =>
      planPrices(options, quoteFor(options, measuredAt(speed, more)));

    it("is the same by the hour within a tenth, with the same task fee, and tells that speed", () => {
      for (let speed = 0.375e9; speed <= 96e9; speed *= 1.07) {
        const { stepPrice, taskFee } = pricesAt(speed);
        const hour = (Number(stepPrice) * speed * 3_600) / 1e27;
        expect(hour / 0.324, `${speed}`).to.be.within(0.91, 1.1);
        expect(speedOfPrice(stepPrice) / speed).to.be.within(0.91, 1.1);
        expect(pricePerHour(stepPrice)).to.equal(con("0.324"));
        expect(taskFee).to.equal(DEFAULT_PRICES.taskFee);
      }
    });

    it("is from a 32nd to eight times the price of ordinary steps, and at most twice in an early posting", () => {
      const factor = (speed: number, more = {}) => Number(pricesAt(speed, {}, more).stepPrice) / Number(REFERENCE);
      expect(factor(1e15)).to.be.closeTo(1 / 32, 1e-6);
      expect(factor(1)).to.be.closeTo(8, 1e-6);
      expect(factor(1, { trial: {} })).to.be.within(1.999, 2);
      expect(pricesAt(3.1e9).stepPrice).to.equal(REFERENCE);
      expect(priceAtSpeed(1_000n, 12e9)).to.equal(1_000n);
    });

    it("follows no measurement with a named price or speed, a key or a project", () => {
      expect(pricesAt(12e9, { price: { stepPrice: 7_051n } }).stepPrice).to.equal(7_051n);
      expect(ordinaryPrice(7_051n)).to.equal(7_051n);
      expect(pricesAt(12e9, { key: "a" }).stepPrice).to.equal(REFERENCE);
      expect(pricesAt(12e9, { project: PROJECT }).stepPrice).to.equal(REFERENCE);
      expect(pricesAt(12e9, { key: "a", price: { stepsPerSecond: 6e9 } })).to.deep.equal(pricesAt(6e9));
      for (const stepsPerSecond of [0, -1, Number.NaN, Number.POSITIVE_INFINITY]) {
        expect(() => pricesAt(12e9, { price: { stepsPerSecond } })).to.throw(ConunError, "price.stepsPerSecond");
      }
    });

    it("stays when tasks are posted again under a key", () => {
      const { stepPrice } = pricesAt(12e9);
      const unset = { programId: `0x${"0".repeat(64)}`, extension: `0x${"0".repeat(64)}` };
      const spec = { ...unset, maxStepPrice: stepPrice, limits: { pages: 1n, outputBytes: 1n }, replicas: 1 };
      expect(pricesAt(3e9, sameSettings(spec, { key: "again" })).stepPrice).to.equal(stepPrice);
    });
  });

  describe("median", () => {
    const deal = (stepPrice: string, spent: string) => ({ stepPrice: con(stepPrice), spent: con(spent) });
    const market = [deal("0.00002", "4000"), deal("0.00004", "9000"), deal("0.00005", "5000")];

    it("is where half of the money was spent, once a market outweighs the reference", () => {
      expect(medianPrice([], REFERENCE)).to.equal(REFERENCE);
      expect(medianPrice([deal("0.00005", "3000")], REFERENCE)).to.equal(REFERENCE);
      expect(medianPrice(market, REFERENCE)).to.equal(con("0.00004"));
    });

    it("compares jobs by the hour, so fast programs do not pull it down", () => {
      const fast = market.map((one, i) => ({ ...one, stepPrice: priceAtSpeed(one.stepPrice, 9e9 * (i + 1)) }));
      expect(medianPrice(fast, REFERENCE)).to.equal(con("0.00004"));
    });

    it("does not move for many small jobs, however dear or cheap", () => {
      for (const price of ["1000", "0.000000000000000001"]) {
        const flood = Array.from({ length: 997 }, () => deal(price, "1"));
        expect(medianPrice(flood, REFERENCE)).to.equal(REFERENCE);
        expect(medianPrice([...market, ...flood], REFERENCE)).to.equal(con("0.00004"));
      }
    });

    it("stays between half and twice the reference, whatever is spent", () => {
      expect(medianPrice([...market, deal("1000", "1000000")], REFERENCE)).to.equal(2n * REFERENCE);
      expect(medianPrice([...market, deal("0.000000001", "1000000")], REFERENCE)).to.equal(REFERENCE / 2n);
    });
  });

  describe("gas", () => {
    const quote = { stepPrice: REFERENCE, source: "reference", gas: BASE } as const;
    const shape = { taskCount: 1n, batchSize: 1, resolver: NOBODY, replicas: 1, maxReplicas: 1 };
    const prices = (options: EstimateOptions) => planBatchPrices(options, shape, () => con("10"), 30_000, quote);

    it("of a batch on Base is added to the fee, and is about a cent", () => {
      expect(worthOf(prices({}).taskFee, ratesOf(8453), "en").amount).to.be.closeTo(0.01, 0.002);
      expect(planBatchPrices({}, shape, () => con("10"), 30_000)).to.deep.equal(DEFAULT_PRICES);
    });

    it("is not added to a fee that was named, nor for a research project", () => {
      expect(prices({ price: { taskFee: 7n } }).taskFee).to.equal(7n);
      expect(prices({ project: PROJECT }).taskFee).to.equal(0n);
      expect(planPrices({ price: { stepPrice: 9n } }, quote).stepPrice).to.equal(9n);
    });
  });

  it("is told in the reader's currency, and an assumed rate is called so", () => {
    const hour = pricePerHour(REFERENCE);
    expect(ratesOf(31_337)).to.include({ assumed: true, playMoney: true });
    expect(worthOf(con("2"), ratesOf(31_337), "ko-KR")).to.deep.equal({ amount: 88, currency: "KRW" });
    expect(worthOf(hour, ratesOf(31_337), "kok").currency).to.equal("USD");
    const named = ratesOf(4_242, { price: { EUR: 0.5 } });
    expect(named).to.include({ assumed: false, playMoney: false });
    expect(worthOf(con("3"), named, "ko")).to.deep.equal({ amount: 1.5, currency: "EUR" });
  });

  it("refuses a reference price that is none", () => {
    expect(referencePriceOf({ referencePrice: 0.00007 })).to.equal(con("0.00007"));
    for (const referencePrice of [0, -1, Number.NaN, 1e-30]) {
      expect(() => referencePriceOf({ referencePrice })).to.throw(ConunError, "referencePrice");
    }
  });
});

describe("the price of a job on a chain", function () {
  this.timeout(90_000);
  let bench: Bench;

  before(async () => {
    bench = await Bench.start();
  });
  after(() => bench.stop());

  const estimate = async (options: Partial<ConnectOptions>): Promise<Estimate> =>
    (await bench.conun(0, { deployment: bench.deployment, ...options })).estimate(PROGRAM, ["1000", "2000"]);

  it("is the network's reference price, by the hour and by the job in its currencies", async () => {
    const { price, spec, expected } = await estimate({ money: { referencePrice: 0.0001, price: { USD: 2 } } });
    expect(spec).to.include({ maxStepPrice: con("0.0001"), taskFee: con("0.0000006") });
    expect(price).to.include({ source: "reference", perHour: con("1.08"), workersGas: 0n });
    expect(price.worth).to.deep.equal({ USD: { job: (Number(expected) / 1e18) * 2, hour: 2.16 } });
  });

  it("follows the speed that a real task shows, unless the job has a key", async () => {
    const conun = await bench.conun(0, { deployment: bench.deployment });
    const { measured, spec, price } = await conun.estimate(PROGRAM, ["40000000"]);
    expect(measured?.speed).to.be.above(0);
    expect(spec.maxStepPrice).to.equal(priceAtSpeed(REFERENCE, measured?.speed ?? 0));
    expect(price).to.include({ perHour: con("0.324"), workersGas: 0n });
    const again = { measured: { ...measured, speed: 12e9 } };
    expect((await conun.estimate(PROGRAM, ["1"], again)).spec.maxStepPrice).to.equal(priceAtSpeed(REFERENCE, 12e9));
    expect((await conun.estimate(PROGRAM, ["1"], { ...again, key: "a" })).spec.maxStepPrice).to.equal(REFERENCE);
  });

  it("fits the budget of an earlier estimate that measured a somewhat higher speed", async () => {
    const conun = await bench.conun(0, { deployment: bench.deployment });
    const task = { tasks: 1, maxSteps: 10n ** 10n, meanSteps: 10n ** 10n, seconds: 1, cut: false };
    const estimateAt = (speed: number, budget?: bigint) =>
      conun.estimate(PROGRAM, ["1"], { measured: { ...task, speed }, budget });
    const { suggestedBudget: budget, spec } = await estimateAt(12e9);
    expect((await estimateAt(7e9, budget)).spec.maxStepPrice).to.equal(spec.maxStepPrice);
    expect((await estimateAt(7e9, con("1"))).spec.maxStepPrice).to.equal(priceAtSpeed(REFERENCE, 7e9));
    expect((await estimateAt(3e9, budget)).spec.maxStepPrice).to.equal(REFERENCE);
  });

  it("pays for gas where a coin is worth something, says how much, and the bond grows with it", async () => {
    const { price, spec, expected, batches } = await estimate({ money: { coinsPerCon: 0.001 } });
    const { gasPrice } = await (await bench.client(0)).provider.getFeeData();
    const gas = 241_000n * (gasPrice ?? 0n) * 1_000n;
    expect(price.workersGas > batches * gas && price.workersGas < expected).to.equal(true);
    expect(spec.maxStepPrice).to.equal(REFERENCE);
    expect(spec.bond / 2n > 50n * gas).to.equal(true);
  });

  it("is the median that a subgraph tells, and the reference where it fails", async () => {
    const block = await (await bench.client(0)).provider.getBlock("latest");
    const status = {
      _meta: {
        block: { number: block?.number, hash: block?.hash, timestamp: block?.timestamp },
        hasIndexingErrors: false,
      },
      market: { address: bench.deployment.market.toLowerCase() },
    };
    const job = {
      minStepPrice: String(con("0.00004")),
      maxStepPrice: String(con("0.00006")),
      spent: String(con("5000")),
    };
    const subgraph = await Loopback.start(({ query }) => ({
      data: query.includes("_meta") ? status : { jobs: [job] },
    }));
    try {
      const told = await estimate({ subgraph: subgraph.url });
      expect([told.price.source, told.spec.maxStepPrice]).to.deep.equal(["median", con("0.00005")]);
      subgraph.behaviour = () => "no JSON";
      const failed = await estimate({ subgraph: subgraph.url });
      expect([failed.price.source, failed.spec.maxStepPrice]).to.deep.equal(["reference", REFERENCE]);
    } finally {
      await subgraph.stop();
    }
  });
});
