import { type Address, con, type JobSpec } from "@conun/sdk";
import { expect } from "chai";
import { priceAtSpeed } from "../../../sdk/src/protocol/speeds.ts";
import { parseConfig } from "../../src/config/load.ts";
import type { ConfigInput } from "../../src/config/schema.ts";
import { adviceOn } from "../../src/simulate/advice.ts";
import { wholeText } from "../../src/simulate/describe.ts";
import type { PaidWork } from "../../src/simulate/paid-work.ts";
import { ALWAYS_FREE } from "../../src/simulate/share.ts";
import { type SimulatedWeek, weekOf } from "../../src/simulate/week.ts";
import { account, batchOf, jobOf, word } from "../lib/samples.ts";

const HOUR = 3600;
const FROM = 1_800_000_000 - (1_800_000_000 % HOUR);
const BILLION = 10n ** 9n;
const LOCAL = { chainId: 31_337, deployment: {} };
/** A machine that takes 10^9 steps a second, 3.6 * 10^12 an hour. */
const SPEED = { version: "1", cores: 1, stepsPerSecond: 1e9, measuredAt: 0 };

/** Results of an hour by one operator, each of 10^12 steps in ten tasks that bring 1 CON. */
function workIn(hour: number, operator: number, count = 1, changes: Partial<JobSpec> = {}): PaidWork[] {
  const job = { ...jobOf({ replicas: 1, commitTimeout: 10_000, taskFee: 0n, ...changes }), id: word(hour) };
  const batch = { ...batchOf([]), count: 10 };
  const paid = { job, batch, stepPrice: con("0.001"), providerFee: 0, pay: con("1"), steps: 1000n * BILLION };
  return Array.from({ length: count }, () => ({ ...paid, operator: account(operator), at: FROM + hour * HOUR + 7 }));
}

function simulate(work: readonly PaidWork[], config: ConfigInput = {}, share = 1, self?: Address): SimulatedWeek {
  const free = { ...ALWAYS_FREE, shareOf: () => share };
  const past = { work, feePerResult: 10n ** 14n, from: FROM, to: FROM + 168 * HOUR };
  return weekOf(past, { config: parseConfig(config), network: LOCAL, speed: SPEED, free, self, resolvers: [] });
}
const textOf = (week: SimulatedWeek, place = { isStaked: false, hasKey: true }) =>
  wholeText(week, adviceOn(week, place));

describe("simulation of a week", () => {
  it("gives a machine an equal part among those who were there, whoever got the few results of an hour", () => {
    const week = simulate([...workIn(3, 1), ...workIn(3, 2), ...workIn(50, 1)]);
    expect(week.hours[3]?.share).to.be.closeTo(1 / 3, 1e-9);
    expect(week.hours[50]?.share).to.be.closeTo(1 / 3, 1e-9);
    expect(Number(week.earned) / 1e18).to.be.closeTo(1, 1e-5);
    expect(simulate(workIn(3, 1), {}, 1, account(1)).earned).to.equal(con("1"));
    expect(week.market).to.include({ workers: 2, results: 3, median: con("1"), most: con("2") });
  });

  it("an hour with many results tells by itself who was there", () => {
    const tiny = workIn(3, 1, 100).map((one) => ({ ...one, steps: 1000n }));
    const week = simulate([...tiny, ...workIn(4, 2)]);
    expect(week.hours[3]?.share).to.equal(1 / 2);
    expect(week.hours[4]?.share).to.be.closeTo(1 / 3, 1e-9);
  });

  it("gives it no more than it can do, and less where it is not free", () => {
    const work = workIn(3, 1, 36);
    const whole = simulate(work);
    expect(whole.hours[3]?.share).to.be.closeTo(1 / 10, 1e-9);
    expect(whole.hours[3]?.busySeconds).to.be.closeTo(HOUR, 1e-6);
    expect(simulate(work, {}, 0.5).hours[3]?.share).to.be.closeTo(1 / 20, 1e-9);
    expect(simulate(workIn(3, 1), {}, 0.5).hours[3]?.share).to.be.closeTo(1 / 3, 1e-9);
    expect(simulate(work, {}, 0).earned).to.equal(0n);
  });

  it("counts less time for the steps of a program that was priced as a fast one", () => {
    const fast = workIn(3, 1, 36).map((one) => ({ ...one, stepPrice: priceAtSpeed(con("0.004"), 12e9) }));
    expect(simulate(fast, { work: { max_task_seconds: 50 } }).hours[3]?.share).to.be.closeTo(4 / 10, 1e-9);
  });

  it("judges by the worker's own rules, and says what held it back most", () => {
    const work = [...workIn(3, 1, 2), ...workIn(4, 1, 1, { requester: account(9) })];
    const week = simulate(work, { refuse: { requesters: [account(9)] }, work: { max_task_seconds: 50 } });
    expect(week.earned).to.equal(0n);
    expect(week.heldBack.map(({ reason, pay }) => [reason, pay])).to.deep.equal([
      ["task-too-long", con("2")],
      ["requester-refused", con("1")],
    ]);
    expect(textOf(week)).to.match(
      /task-too-long: 2 results of 1 job.*a task took 100\.0 s of 50 s.*Change what holds/s,
    );
    const slow = simulate(workIn(3, 1, 1, { commitTimeout: 60 }));
    expect(slow.heldBack.map(({ reason }) => reason)).to.deep.equal(["too-slow"]);
  });

  it("takes off what is known of gas and electricity, and asks for the rest", () => {
    const work = workIn(3, 1, 2);
    const plain = simulate(work);
    expect(plain.kept).to.equal(plain.earned);
    expect(textOf(plain)).to.match(/before gas and electricity.*--coins-per-con.*--watts/s);
    expect(textOf(plain)).to.contain("If gas and electricity cost you less than this, stake:");
    const cost = { watts: 360, per_kwh: "0.5 EUR", con_price: "0.1 EUR" };
    const known = simulate(work, { cost, watch: { coins_per_con: "0.01" } });
    // One of the two results: 1000 s of 360 W are 0.1 kWh, 0.05 EUR, 0.5 CON.
    expect(Number(known.costs.electricity) / 1e18).to.be.closeTo(0.5, 1e-6);
    expect(Number(known.costs.gas) / 1e18).to.be.closeTo(0.01, 1e-6);
    expect(Number(known.kept) / 1e18).to.be.closeTo(0.49, 1e-6);
    expect(textOf(known)).to.match(
      /earned about 0\.49 CON here, after gas and electricity.*worth 0\.049 EUR.*To earn this, stake:/s,
    );
    const hungry = { cost: { ...cost, watts: 3600 } };
    expect(simulate(work, hungry).earned).to.equal(0n);
    expect(textOf(simulate(work, hungry))).to.match(/at-a-loss: 2 results.*Do not stake now/s);
    const anyway = simulate(work, { ...hungry, price: { at_a_loss: true } });
    expect([anyway.kept < 0n, textOf(anyway).includes("Do not stake now")]).to.deep.equal([true, true]);
  });

  it("says what to do next", () => {
    const week = simulate(workIn(3, 1, 2, { bond: con("15") }));
    expect(textOf(week)).to.match(/about 30 CON would have been enough.*stake setup 30 --votes 30$/s);
    expect(textOf(week, { isStaked: false, hasKey: false })).to.match(/conun-worker init$/);
    expect(textOf(week, { isStaked: true, hasKey: true })).to.match(/conun-worker earnings$/);
    expect(textOf(simulate([]))).to.match(/^In the last 7 days no worker.*no reason to stake yet/s);
  });
});
