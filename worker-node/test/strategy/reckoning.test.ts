import { batchCount, batchRange, con, DEFAULT_PRICES, type JobSpec, NOBODY, ZERO_HASH } from "@conun/sdk";
import type { GasTariff } from "@conun/sdk/internal";
import { expect } from "chai";
import * as fc from "fast-check";
import { planJob } from "../../../sdk/src/requester/plan/plan.ts";
import { costBasisOf, type PricedNetwork } from "../../src/config/cost-basis.ts";
import { parseConfig } from "../../src/config/load.ts";
import type { ConfigInput } from "../../src/config/schema.ts";
import { cannotTell, profitOf, takesText } from "../../src/services/status/profit.ts";
import { isTimeToRefund, isTimeToSettle, isTimeToWithdraw } from "../../src/strategy/putting-off.ts";
import { countsCosts, loadOf, netOf, reckon, reckonFewest } from "../../src/strategy/reckoning.ts";
import { account, jobOf } from "../lib/samples.ts";

const LOCAL: PricedNetwork = { chainId: 31_337, deployment: {} };
const UNKNOWN: PricedNetwork = { chainId: 1337, deployment: {} };
const BASE: PricedNetwork = { chainId: 8453, deployment: {} };
const OWN: PricedNetwork = { chainId: 4242, deployment: { exchange: account(7) }, money: { coinsPerCon: 1 } };
/** Base on a usual day. */
const TARIFF: GasTariff = { gasPrice: 5_000_000n, wordGas: 22_100n, coinsPerCon: con("0.00001") };
const basisOn = (network: PricedNetwork, config: ConfigInput = {}) => costBasisOf(parseConfig(config), network);
const dearer = (times: bigint): GasTariff => ({ ...TARIFF, gasPrice: TARIFF.gasPrice * times });

describe("the prices that a worker goes by", () => {
  it("are none on play money and where nobody knows any; only the latter is warned of", () => {
    for (const network of [LOCAL, UNKNOWN, { ...OWN, money: { coinsPerCon: 1, playMoney: true } }]) {
      expect(countsCosts(basisOn(network))).to.equal(false);
      expect(cannotTell(profitOf(basisOn(network))) !== undefined).to.equal(network === UNKNOWN);
    }
    expect(countsCosts(basisOn(LOCAL, { cost: { per_kwh: "0.2 USD" } }))).to.equal(false);
  });

  it("are the network's, and the owner's before these; where CON pays for gas a coin is a CON", () => {
    const own = { watch: { coins_per_con: "0.5" } };
    const rates = [basisOn(BASE), basisOn(BASE, own), basisOn(LOCAL, own), basisOn(OWN, own)];
    expect(rates.map(({ coinsPerCon }) => coinsPerCon)).to.deep.equal(
      ["0.00001", "0.5", "0.5", "1"].map((one) => con(one)),
    );
    expect(countsCosts(basisOn(BASE, { price: { at_a_loss: true } }))).to.equal(false);
  });

  it("count electricity in the owner's currency, and never by the rate of another", () => {
    const hour = (cost: NonNullable<ConfigInput["cost"]>) => {
      const { perCoreHour } = basisOn(BASE, { cost, work: { cores: 4 } });
      return perCoreHour && Number(perCoreHour) / 1e18;
    };
    expect(hour({ per_kwh: "132 KRW" })).to.be.closeTo(0.0315, 1e-9);
    expect(hour({ per_kwh: "132 KRW", con_price: "66 KRW", watts: 80 })).to.be.closeTo(0.04, 1e-9);
    expect([hour({ per_kwh: "0.3 EUR" }), hour({ per_kwh: 0.3 }), hour({})]).to.deep.equal([
      undefined,
      undefined,
      undefined,
    ]);
  });
});

describe("the reckoning of batches", () => {
  const spec: JobSpec = {
    ...jobOf().spec,
    taskCount: 100n,
    batchSize: 1,
    replicas: 1,
    maxReplicas: 1,
    bond: con("10"),
  };
  const dealAt = (fee: string) => ({ spec: { ...spec, taskFee: con(fee) }, providerFee: 30_000, claimsFirst: false });
  const empty = loadOf(1, { steps: 0n, seconds: 0 }, 0n);

  it("finds the fewest that pay together", () => {
    const fewest = (fee: string) => reckonFewest(dealAt(fee), empty, basisOn(BASE), TARIFF);
    expect(["0.18", "0.11", "0.05"].map((fee) => [fewest(fee).batches, netOf(fewest(fee)) >= 0n])).to.deep.equal([
      [1, true],
      [4, true],
      [16, false],
    ]);
  });

  it("tells by the hour what electricity asks for, and counts a bond's risk with its gas", () => {
    const basis = { ...basisOn(UNKNOWN, { cost: { per_kwh: "1 USD", con_price: "0.03 USD" } }), risk: 0.001 };
    const load = loadOf(1, { steps: 10n ** 9n, seconds: 3600 }, con("0.1"));
    const reckoning = reckon(dealAt("0"), [load], basis, undefined);
    expect(reckoning).to.include({ gas: 0n, risk: 0n });
    expect(reckon(dealAt("0"), [load], basis, TARIFF).risk).to.equal(con("0.01"));
    expect(takesText(profitOf(basis, { job: ZERO_HASH, reckoning }))).to.equal(
      "waits for jobs above 0.0105 USD per core-hour; the best now pays 0.00291",
    );
  });

  it("puts off settlement, withdrawal and refund while gas is dear, and no bond for ever", () => {
    const deal = dealAt("0.3");
    const settles = (times: bigint, waited: number) => isTimeToSettle(deal, [empty], waited, dearer(times));
    expect([settles(1n, 0), settles(100n, 0), settles(100n, 86_400), settles(1000n, 86_400)]).to.deep.equal([
      true,
      false,
      true,
      false,
    ]);
    expect([1n, 100n].map((times) => isTimeToWithdraw(con("10"), dearer(times)))).to.deep.equal([true, false]);
    expect([1n, 100n].map((times) => isTimeToRefund(deal, [empty], dearer(times)))).to.deep.equal([true, false]);
    expect(isTimeToRefund(dealAt("0.14"), [empty], TARIFF)).to.equal(false);
  });
});

describe("a job at the default price and plan", () => {
  const parameters = { minCommitTimeout: 5, revealFloor: 60, fillTimeout: 60, maxPosting: 2_592_000, lotteryBlocks: 0 };
  const any = fc.record({
    network: fc.constantFrom(BASE, OWN),
    gasPrice: fc.oneof(fc.bigInt(0n, 20_000_000n), fc.bigInt(0n, 10n ** 11n)),
    wordGas: fc.constantFrom(22_100n, 110_020n),
    taskCount: fc.oneof(fc.integer({ min: 1, max: 30 }), fc.integer({ min: 1, max: 1_000_000 })),
    steps: fc.option(
      fc.integer({ min: 0, max: 11 }).map((digits) => 10n ** BigInt(digits)),
      { nil: undefined },
    ),
    options: fc.record(
      { replicas: fc.integer({ min: 1, max: 3 }), batchSize: fc.integer({ min: 1, max: 1000 }) },
      { requiredKeys: [] },
    ),
    resolver: fc.constantFrom(account(8), undefined),
    keeper: fc.constantFrom(account(9), undefined),
    providerFee: fc.integer({ min: 0, max: 100_000 }),
    expiryFloor: fc.constantFrom(10_000n, 1_000_000n),
    minWindow: fc.constantFrom(1, 43_200),
    claimsFirst: fc.boolean(),
  });

  it("pays a worker with defaults for each batch alone, even if its tasks take no steps and gas rises by a sixth", async () => {
    const property = fc.property(any, ({ network, steps, providerFee, claimsFirst, ...given }) => {
      const basis = basisOn(network);
      const gas = { gasPrice: given.gasPrice, wordGas: given.wordGas, coinsPerCon: basis.coinsPerCon ?? 0n };
      const measured =
        steps === undefined ? undefined : { tasks: 1, maxSteps: steps, meanSteps: steps, seconds: 1, cut: false };
      const hashes = { programId: ZERO_HASH, tasksRoot: ZERO_HASH, manifestDigest: ZERO_HASH };
      const terms = {
        number: 0,
        requesterFee: 0,
        providerFee,
        expiryFloor: given.expiryFloor,
        expiryRate: 0,
        lonelyShare: 0,
      };
      const quote = { stepPrice: DEFAULT_PRICES.stepPrice, source: "reference", gas } as const;
      const spec = planJob(
        given.options,
        { ...hashes, taskCount: given.taskCount, measured, keeper: given.keeper },
        { terms, parameters: { ...parameters, minWindow: given.minWindow }, now: 0, resolver: given.resolver, quote },
        { requester: NOBODY, salt: ZERO_HASH },
      );
      const later = { ...gas, gasPrice: gas.gasPrice + gas.gasPrice / 6n };
      const net = (batch: bigint) => {
        const load = loadOf(batchRange(spec, batch).count, { steps: 0n, seconds: 0 }, spec.minStepPrice);
        return netOf(reckon({ spec, providerFee, claimsFirst }, [load], basis, later));
      };
      const last = batchCount(spec) - 1n;
      const isShort = 2 * batchRange(spec, last).count < batchRange(spec, 0n).count;
      expect(net(0n) >= 0n).to.equal(true);
      expect(net(last) + (isShort ? net(0n) : 0n) >= 0n).to.equal(true);
    });
    await fc.assert(property, { numRuns: 1000, seed: 1 });
  });
});
