import { con } from "@conun/sdk";
import { sum } from "@conun/sdk/internal";
import { expect } from "chai";
import * as fc from "fast-check";
import { useFakeClock } from "../../../test/lib/fake-clock.ts";
import { outlookText } from "../../src/commands/node-shown.ts";
import { Backlog } from "../../src/fleet/public/backlog.ts";
import { CheckerDraw } from "../../src/fleet/public/checker-draw.ts";
import { summaryOf } from "../../src/fleet/public/evidence.ts";
import { BURN_ADDRESS } from "../../src/fleet/public/pay/balance.ts";
import { stakeOf } from "../../src/strategy/trust.ts";
import { assignmentOf, batchOf, SELF, word } from "../lib/samples.ts";
import { seeded } from "../lib/seeded.ts";
import {
  forgeryOf,
  isForged,
  publicJob,
  runClock,
  SimulatedFleet,
  TASK_PAY,
  truthOf,
  wait,
} from "../lib/simulated-fleet.ts";

const ESTABLISHED = { history: 100_000 };
/** Past its first checks, with nothing to lose. */
const POOR = { history: 30 };
const crowd = (fleet, count, options = ESTABLISHED) => Array.from({ length: count }, () => fleet.join(options));
/** A job in whose first batches the coordinator has claimed the audit. */
const auditsOf = (count) => ({
  ...publicJob({ batchSize: 1 }),
  mine: new Map(Array.from({ length: count }, (_, batch) => [BigInt(batch), 1])),
});
const tasksOf = (nodes) => nodes.reduce((total, { tasks }) => total + tasks, 0);

describe("public nodes that check each other", function () {
  this.timeout(60_000);
  const clock = useFakeClock();
  const run = (work) => runClock(clock.advance, work);
  const isExcluded = (fleet, { address }) => fleet.accounts.standing(address).isExcluded;
  /** Keeps the coordinator's cores busy, or they would audit by themselves. */
  const occupy = (fleet, tasks) => fleet.compute(publicJob({ batchSize: tasks }, { isPrivate: true }), 0n);

  it("keep one core of the coordinator enough for 80 threads, and share the pay of each checked task", async () => {
    const fleet = new SimulatedFleet({ cores: 1 });
    const job = publicJob();
    const nodes = crowd(fleet, 20);
    const earned = () => sum(nodes.map(({ address }) => fleet.accounts.statement(address).earned));
    const [before, began] = [earned(), Date.now()];
    await run(fleet.reveal(job, 400));
    expect(Date.now() - began).to.be.below(330_000);
    expect(fleet.ownRuns).to.be.within(1, 20);
    expect(tasksOf(nodes) / 1600).to.be.within(1.05, 1.2);
    fleet.settle(job);
    expect(Number((earned() - before) / TASK_PAY) / 0.85).to.be.within(1590, 1600);
  });

  it("are drawn by collateral, and a third of it wins at most half of the draws whoever is available", async () => {
    const candidate = fc.record({ collateral: fc.bigInt(0n, 1000n), isAvailable: fc.boolean() });
    const holds = (honest, parts, stake) => {
      const third = sum(honest.map(({ collateral }) => collateral)) / 2n;
      const group = Array(parts).fill({ node: "group", collateral: third / BigInt(parts) });
      const all = [...group, ...honest.map((one, node) => ({ ...one, node }))];
      const draw = new CheckerDraw(all, stake, (node) => honest[node]?.isAvailable ?? true);
      const picks = Array.from({ length: 200 }, (_, i) => draw.pick((i + 0.5) / 200));
      expect(picks.filter((node) => node === "group").length).to.be.at.most(100);
      for (const node of picks.filter(Number.isInteger)) {
        expect(honest[node].isAvailable && honest[node].collateral > stake).to.equal(true);
      }
      expect(picks.includes(undefined) && draw.isCovered).to.equal(false);
    };
    await fc.assert(fc.property(fc.array(candidate), fc.integer({ min: 1, max: 5 }), fc.bigInt(1n, 300n), holds));
    const nodes = [1n, 3n].map((collateral, node) => ({ node, collateral }));
    expect([0.24, 0.26].map((random) => new CheckerDraw(nodes, 0n, () => true).pick(random))).to.eql([0, 1]);
  });

  const ownChecks = {
    "nobody has collateral": [POOR, POOR],
    "the others share the answer's IP address": [
      { ...POOR, client: "one" },
      { ...ESTABLISHED, client: "one" },
    ],
    "the others lack the memory": [POOR, { ...ESTABLISHED, memoryBytes: 0 }],
    "the answer is among its key's first": [{}, ESTABLISHED],
  };
  for (const [name, [author, others]] of Object.entries(ownChecks)) {
    it(`leave a check to the coordinator if ${name}`, async () => {
      const fleet = new SimulatedFleet({ draw: () => 0.5 });
      const nodes = [author, others, others].map((options) => fleet.join({ ...options, answer: forgeryOf }));
      const outcomes = await run(fleet.compute(publicJob({ batchSize: 1 }), 0n));
      expect([outcomes.some(isForged), nodes.map(({ tasks }) => tasks)]).to.eql([false, [1, 0, 0]]);
    });
  }

  for (const liar of ["answer", "check"]) {
    it(`lose only the node with the wrong ${liar}, which gets the evidence`, async () => {
      const fleet = new SimulatedFleet({ draw: () => 0.5 });
      const job = publicJob({ batchSize: 1 });
      const first = fleet.join({ ...POOR, answer: liar === "answer" ? forgeryOf : truthOf });
      const second = fleet.join({ ...ESTABLISHED, answer: liar === "check" ? forgeryOf : truthOf });
      const [wrong, right] = liar === "answer" ? [first, second] : [second, first];
      const { earned } = fleet.accounts.statement(wrong.address);
      expect(await run(fleet.compute(job, 7n))).to.eql([truthOf({ index: 7n })]);
      expect([fleet.ownRuns, isExcluded(fleet, wrong), isExcluded(fleet, right)]).to.eql([1, true, false]);
      fleet.restart();
      const { evidence } = fleet.accounts.statement(wrong.address);
      expect(evidence).to.deep.include({ job: job.id, task: 7, right: summaryOf(truthOf({ index: 7n })) });
      expect(fleet.accounts.statement(right.address).pending).to.equal((TASK_PAY * 85n) / 100n);
      expect(fleet.accounts.statement(BURN_ADDRESS).heldBack).to.equal(earned);
    });
  }

  it("get a check exactly as they get a task", async () => {
    const fleet = new SimulatedFleet({ draw: () => 0.5 });
    const orders = [];
    const listen = async (task, program) => {
      orders.push(structuredClone({ task, program }));
      return { outcome: truthOf(task) };
    };
    for (const options of [POOR, ESTABLISHED]) fleet.join({ ...options, run: listen });
    await run(fleet.compute(publicJob({ batchSize: 1 }), 0n));
    expect([orders.length, fleet.ownRuns, orders[1]]).to.eql([2, 0, orders[0]]);
  });

  it("are both excluded if the coordinator's sample finds that they agreed on a forgery", async () => {
    const fleet = new SimulatedFleet({ draw: () => 0 });
    const nodes = [POOR, ESTABLISHED].map((options) => fleet.join({ ...options, answer: forgeryOf }));
    const outcomes = await run(fleet.compute(publicJob({ batchSize: 1 }), 0n));
    expect([outcomes.some(isForged), ...nodes.map((node) => isExcluded(fleet, node))]).to.eql([false, true, true]);
  });

  for (const caught of [0, 1]) {
    it(`are both excluded later if the ${["forger", "accomplice"][caught]} is caught, and pay only for the loss`, async () => {
      const fleet = new SimulatedFleet({ draw: () => 0.5 });
      const job = publicJob({ batchSize: 1 });
      const nodes = [POOR, ESTABLISHED].map((options) => fleet.join({ ...options, answer: forgeryOf }));
      const earned = sum(nodes.map(({ address }) => fleet.accounts.statement(address).earned));
      expect((await run(fleet.reveal(job, 1)))[0].isWrong).to.equal(true);
      fleet.restart();
      fleet.accounts.exclude(nodes[caught].address, "another answer was wrong");
      await run(wait(60));
      expect([fleet.retracted, ...nodes.map((node) => isExcluded(fleet, node))]).to.eql([[0n], true, true]);
      expect([fleet.exposure.loss, fleet.accounts.owed]).to.eql([0n, earned - stakeOf(job.spec)]);
    });
  }

  for (const [name, changes] of Object.entries({ wrong: {}, failed: { code: 1 } })) {
    it(`cost the coordinator few runs if a free key makes up many ${name} answers at once`, async () => {
      const fleet = new SimulatedFleet();
      const node = fleet.join({ history: 1_000, cores: 64, answer: (task) => ({ ...forgeryOf(task), ...changes }) });
      crowd(fleet, 20);
      const results = await run(fleet.reveal(publicJob(), 16));
      expect([results.some(({ isWrong }) => isWrong), node.tasks > 40, fleet.ownRuns < 10]).to.eql([false, true, true]);
    });
  }

  it("recompute a caught node's open answers for its pay, and find its forgery", async () => {
    const fleet = new SimulatedFleet({ cores: 1, draw: seeded(3) });
    const job = publicJob();
    const answer = (task) => (task.index === 50n ? forgeryOf : truthOf)(task);
    const caught = fleet.join({ history: 1_000_000, cores: 16, answer });
    expect((await run(fleet.reveal(job, 40)))[12].isWrong).to.equal(true);
    const [others, ownRuns] = [crowd(fleet, 20), fleet.ownRuns];
    const { pending } = fleet.accounts.statement(caught.address);
    fleet.accounts.exclude(caught.address, "another answer was wrong");
    await run(wait(150));
    expect([fleet.retracted, fleet.ownRuns - ownRuns < 12, tasksOf(others) > 100]).to.eql([[12n], true, true]);
    const pendingOf = (address) => fleet.accounts.statement(address).pending;
    const toOthers = sum(others.map(({ address }) => pendingOf(address)));
    expect(toOthers).to.equal((BigInt(tasksOf(others)) * TASK_PAY * 85n) / 100n);
    expect(toOthers + pendingOf(BURN_ADDRESS)).to.equal(pending);
  });

  for (const [name, answer] of Object.entries({ stalls: () => new Promise(() => {}), fails: () => Promise.reject() })) {
    it(`do not hold up a batch if the checker ${name}`, async () => {
      const fleet = new SimulatedFleet({ draw: () => 0.5 });
      const nodes = [fleet.join(POOR), fleet.join({ ...ESTABLISHED, answer })];
      const began = Date.now();
      await run(fleet.compute(publicJob({ batchSize: 1 }), 0n));
      expect([Date.now() - began <= 95_000, fleet.ownRuns, tasksOf(nodes)]).to.eql([true, 1, 2]);
      expect([fleet.policy.nodes.slots.running, ...nodes.map((node) => isExcluded(fleet, node))]).to.eql([
        0,
        false,
        false,
      ]);
    });
  }

  it("leave half of the own cores to their checks, however many free keys are on probation", async () => {
    const fleet = new SimulatedFleet({ cores: 8 });
    crowd(fleet, 20, { ...ESTABLISHED, cores: 1 });
    const keys = crowd(fleet, 20, {});
    const results = fleet.reveal(publicJob(), 10);
    await run(wait(1));
    expect(tasksOf(keys)).to.be.within(1, 4);
    await run(results);
  });

  it("check nothing once max_loss is reached", async () => {
    const fleet = new SimulatedFleet({ maxLoss: 0n });
    const nodes = crowd(fleet, 6);
    await run(fleet.reveal(publicJob(), 10));
    expect([fleet.ownRuns, tasksOf(nodes) <= 40, fleet.exposure.atRisk]).to.eql([40, true, 0n]);
  });

  it("get audits by collateral, however many cores free keys offer", async () => {
    const fleet = new SimulatedFleet({ cores: 2 });
    const poor = crowd(fleet, 10, { ...POOR, cores: 64 });
    const [rich, richer] = [1, 3].map((times) => fleet.join({ history: times * 200_000, cores: 64 }));
    const job = auditsOf(100);
    await run(Promise.all([occupy(fleet, 1), fleet.reveal(job, 100)]));
    expect(tasksOf(poor)).to.equal(0);
    expect(richer.tasks / rich.tasks).to.be.within(2, 4.5);
  });

  it("are drawn only once for an audit", async () => {
    const fleet = new SimulatedFleet({ cores: 2, draw: () => 0.1 });
    const nodes = [() => Promise.reject(), forgeryOf].map((answer) => fleet.join({ ...ESTABLISHED, answer }));
    fleet.join(ESTABLISHED);
    const job = auditsOf(1);
    await run(Promise.all([occupy(fleet, 1), fleet.compute(job, 0n)]));
    expect([nodes.map(({ tasks }) => tasks), fleet.ownRuns]).to.eql([[1, 0], 2]);
  });

  it("get a claimed audit, whose forger is found when the first result contradicts it", async () => {
    const fleet = new SimulatedFleet({ cores: 2, draw: () => 0.999 });
    const job = publicJob();
    const node = fleet.join({ ...ESTABLISHED, answer: (task) => (task.index === 0n ? forgeryOf : truthOf)(task) });
    job.mine.set(0n, 1);
    const commit = () => fleet.show(job, 0n, { slot: 1, status: "committed" });
    const [, outcomes] = await run(Promise.all([occupy(fleet, 1), fleet.compute(job, 0n).finally(commit)]));
    expect([outcomes.some(isForged), fleet.review.isDoubtful(job.id, 0n)]).to.eql([true, false]);
    const retracted = [];
    fleet.review.parts.results.retract = async (_, { slot, task }) => void retracted.push([slot, task]);
    const own = assignmentOf({ ...SELF, slot: 1, status: "revealed", resultRoot: word(2) });
    job.batches.set(0n, batchOf([assignmentOf({ status: "revealed", resultRoot: word(1) }), own]));
    await run(wait(30));
    expect([isExcluded(fleet, node), retracted[0]]).to.eql([true, [1, 0]]);
  });

  it("get the tasks of batches that began before any node had connected", async () => {
    const fleet = new SimulatedFleet({ cores: 1 });
    const results = fleet.reveal(publicJob(), 25);
    await run(wait(30));
    const nodes = crowd(fleet, 4);
    await run(results);
    expect(tasksOf(nodes)).to.be.above(90);
  });

  it("tell a newcomer what to expect", async () => {
    const fleet = new SimulatedFleet({ maxLoss: con("100000") });
    const text = () => outlookText({ outlook: fleet.policy.outlook.figures }, 8);
    expect(text()).to.contain("cannot estimate");
    crowd(fleet, 6);
    fleet.join();
    await run(wait(120));
    expect(text()).to.contain("almost no work");
    await run(fleet.reveal(publicJob(), 200));
    // A busy thread earns 360 times 0.00085 CON an hour, less the checks.
    expect(text()).to.match(
      /^While there was work, new nodes waited about 1 s.* would earn about 1\.[34]\d* CON an hour on its first day \(6\d % busy\)\.$/,
    );
  });
});

describe("the unchecked answers of a node", () => {
  const clock = useFakeClock();

  it("are checked at random, and count only up to the checked one", async () => {
    const [forced, counted] = [[], []];
    const force = (item, earlier) => {
      forced.push(item);
      counted.push(...earlier, item);
      expect(Math.max(...earlier, -1)).to.be.below(item);
    };
    let isBusy = true;
    const backlog = new Backlog({ draw: seeded(1), isBusy: () => isBusy, force });
    // A forger's last answer before each deadline is a right one: here the odd ones.
    for (let item = 0; item < 400; item += 2) {
      for (const one of [item, item + 1]) backlog.add(one, 6_000);
      await clock.advance(1_000);
      expect(counted.length).to.be.at.least(item - 10);
    }
    expect(forced.filter((item) => item % 2 === 0).length / forced.length).to.be.within(0.25, 0.6);
    isBusy = false;
    await clock.advance(2_000);
    expect([forced.at(-1), counted]).to.eql([399, [...Array(400).keys()]]);
  });
});
