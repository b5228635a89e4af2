import { con } from "@conun/sdk";
import { encodeExtension } from "@conun/sdk/protocol";
import { expect } from "chai";
import * as fc from "fast-check";
import { useFakeClock } from "../../../test/lib/fake-clock.ts";
import { checkRate } from "../../src/fleet/public/check-rules.ts";
import { OwnWorkLimit } from "../../src/fleet/public/own-work-limit.ts";
import { Drafts } from "../../src/services/work/drafts.ts";
import { stakeOf } from "../../src/strategy/trust.ts";
import { account, assignmentOf, batchOf, word } from "../lib/samples.ts";
import {
  forgeryOf,
  isForged,
  LIMITS,
  publicJob,
  runClock,
  SEGMENT,
  SimulatedFleet,
  truthOf,
  wait,
} from "../lib/simulated-fleet.ts";

const ESTABLISHED = { history: 100_000 };
/** Only the checks that are certain happen. */
const UNLUCKY = { draw: () => 0.999 };

describe("a public coordinator", function () {
  this.timeout(60_000);
  const clock = useFakeClock();
  const run = (work) => runClock(clock.advance, work);
  const wrongOf = (results) => results.filter(({ isWrong }) => isWrong).length;
  const isExcluded = (fleet, { address }) => fleet.accounts.standing(address).isExcluded;
  const forgesFirst = (task) => (task.index % 4n === 0n ? forgeryOf(task) : truthOf(task));

  it("checks so often that a forgery forfeits, on average, what it can cost", async () => {
    const wei = fc.bigInt(1n, con("10000"));
    await fc.assert(
      fc.property(wei, wei, fc.nat(), (stake, collateral, checksPassed) => {
        const rate = checkRate(stake, { collateral, checksPassed });
        expect(rate * Number(collateral + stake)).to.be.at.least(Number(stake) * (1 - 1e-9));
        expect(checkRate(stake, { collateral: 2n * collateral, checksPassed: checksPassed + 1 })).to.be.within(
          0.05,
          rate,
        );
        expect(checkRate(stake, { collateral: 0n, checksPassed })).to.equal(1);
        expect(checkRate(stake, { collateral, checksPassed: 0 })).to.equal(1);
      }),
    );
  });

  it("believes no number of new nodes that agree", async () => {
    const fleet = new SimulatedFleet(UNLUCKY);
    const nodes = Array.from({ length: 12 }, () => fleet.join({ answer: forgeryOf }));
    expect(wrongOf(await run(fleet.reveal(publicJob(), 20)))).to.equal(0);
    expect(nodes.map((node) => [node.tasks, isExcluded(fleet, node)])).to.deep.equal(Array(12).fill([1, true]));
  });

  it("checks few answers of established nodes, and credits each task once", async () => {
    const fleet = new SimulatedFleet();
    const job = publicJob();
    const nodes = Array.from({ length: 6 }, () => fleet.join(ESTABLISHED));
    await run(fleet.reveal(job, 200));
    const answers = nodes.reduce((sum, { tasks }) => sum + tasks, 0);
    expect((answers + fleet.ownRuns) / 800).to.be.within(1.04, 1.2);
    expect(fleet.exposure.atRisk > 0n).to.equal(true);
    fleet.settle(job);
    expect(fleet.exposure.atRisk).to.equal(0n);
    for (const { address, tasks } of nodes) expect(fleet.accounts.statement(address).tasks).to.equal(100_000 + tasks);
  });

  it("gets nothing wrong from a node that defects for good, however the draws fall", async () => {
    for (const from of [0n, 3n, 22n]) {
      const fleet = new SimulatedFleet({ ...UNLUCKY, cores: 1 });
      const node = fleet.join({ ...ESTABLISHED, answer: (task) => (task.index < from ? truthOf : forgeryOf)(task) });
      expect(wrongOf(await run(fleet.reveal(publicJob(), 8)))).to.equal(0);
      expect(fleet.accounts.statement(node.address)).to.include({ heldBack: 0n, due: 0n, pending: 0n });
    }
  });

  it("checks every failure and every answer beyond the limits", async () => {
    const odd = [{ kind: "trapped" }, { code: 1 }, { steps: 0n }, { steps: 10n ** 9n }, { output: Buffer.alloc(600) }];
    for (const changes of odd) {
      const fleet = new SimulatedFleet(UNLUCKY);
      fleet.join({ ...ESTABLISHED, answer: (task) => ({ ...truthOf(task), ...(task.index === 0n && changes) }) });
      const [first] = await run(fleet.compute(publicJob(), 0n, { maxOutputBytes: 500 }));
      expect(first).to.deep.equal(truthOf({ index: 0n }));
    }
  });

  it("finishes a check although its batch is dropped", async () => {
    const fleet = new SimulatedFleet({ draw: () => 0 });
    const node = fleet.join({ ...ESTABLISHED, answer: forgeryOf });
    const abort = new AbortController();
    setTimeout(() => abort.abort(new Error("dropped")), 12_000);
    const ended = fleet.compute(publicJob(), 0n, { signal: abort.signal }).catch(({ message }) => message);
    await run(wait(60));
    expect([await ended, isExcluded(fleet, node)]).to.deep.equal(["dropped", true]);
  });

  it("blames no node for a fault of its own machine", async () => {
    const fleet = new SimulatedFleet();
    const node = fleet.join();
    fleet.execute = (task) => (fleet.ownRuns === 1 ? forgeryOf : truthOf)(task);
    const code = await run(fleet.compute(publicJob({ batchSize: 1 }), 0n).catch((error) => error.code));
    expect([code, isExcluded(fleet, node)]).to.deep.equal(["HOST_FAILURE", false]);
  });

  const withheld = {
    "a pool's job": () => publicJob({ version: 2, extension: encodeExtension({ pool: 1 }) }),
    "a private job": () => publicJob({}, { isPrivate: true }),
    "a container": () => publicJob({}, { executable: { traits: { isDeterministic: false } } }),
    "a quorum job": () => publicJob({ resolver: account(0) }),
    "a job with replicas": () => publicJob({ replicas: 2 }),
    "a confirmation": () => publicJob(SEGMENT, { manifest: { exclude: [account(9)] } }),
    "an unclaimed audit": () => ({ ...publicJob(), batches: new Map([[0n, batchOf([assignmentOf()])]]) }),
    "a task that needs more memory": () => publicJob({ limits: { ...LIMITS, pages: 2n ** 15n } }),
    "a closed network's job": (fleet) => Object.assign(fleet, { isClosed: true }) && publicJob(),
  };
  for (const [name, jobFor] of Object.entries(withheld)) {
    it(`gives nodes nothing of ${name}`, async () => {
      const fleet = new SimulatedFleet();
      const node = fleet.join(ESTABLISHED);
      const { length } = await run(fleet.compute(jobFor(fleet), 0n));
      expect([node.tasks, fleet.ownRuns]).to.deep.equal([0, length]);
    });
  }

  it("takes only as much of such work as its own cores can run", () => {
    const fleet = new SimulatedFleet({ cores: 8 });
    fleet.join({ ...ESTABLISHED, cores: 40 });
    const material = { executable: { traits: { isDeterministic: true } }, manifest: {} };
    const known = (job) => ({ job, material });
    const drafts = new Drafts();
    const limit = new OwnWorkLimit({ policy: fleet.policy, drafts, preparer: { known } });
    const job = publicJob({ replicas: 2 });
    for (const batch of [0n, 1n]) {
      expect(limit.batches(known(job))).to.equal(2 - Number(batch));
      drafts.add({ job, batch, tasks: 4, mode: "claim-first" });
    }
    expect([limit.batches(known(job)), limit.batches(known(publicJob()))]).to.deep.equal([0, Infinity]);
    expect(fleet.computer.fallbackCores).to.equal(4);
  });

  it("computes a result again before it serves as an audit", async () => {
    const fleet = new SimulatedFleet(UNLUCKY);
    const job = publicJob();
    fleet.join({ ...ESTABLISHED, answer: forgesFirst });
    const isDoubtful = () => fleet.review.isDoubtful(job.id, 0n);
    const race = async () => {
      expect([(await fleet.compute(job, 0n)).some(isForged), isDoubtful()]).to.deep.equal([true, false]);
      job.batches.set(0n, batchOf([assignmentOf()]));
      expect(isDoubtful()).to.equal(true);
      expect([(await fleet.compute(job, 0n)).some(isForged), isDoubtful()]).to.deep.equal([false, false]);
    };
    await run(race());
  });

  it("ends a batch in time although all nodes stall or fail, and pauses their address", async () => {
    for (const answer of [() => new Promise(() => {}), () => Promise.reject(new Error("gone"))]) {
      const fleet = new SimulatedFleet();
      const nodes = Array.from({ length: 50 }, () => fleet.join({ answer, client: "one" }));
      const began = Date.now();
      await run(fleet.reveal(publicJob(), 1));
      expect(Date.now() - began).to.be.at.most(90_000);
      await run(fleet.reveal(publicJob(), 30));
      expect(nodes.reduce((sum, { tasks }) => sum + tasks, 0)).to.be.at.most(24);
    }
  });

  it("lets instant forgeries queue only a few checks", async () => {
    const fleet = new SimulatedFleet();
    let answers = 0;
    for (let i = 0; i < 100; i++) fleet.join({ run: async (task) => ++answers && { outcome: forgeryOf(task) } });
    const results = fleet.reveal(publicJob(), 10);
    for (let second = 0; second < 9; second++) await clock.advance(1_000);
    expect(answers).to.be.within(1, 8);
    expect(wrongOf(await run(results))).to.equal(0);
  });

  it("keeps established nodes busy in a flood of newcomers", async () => {
    const fleet = new SimulatedFleet();
    const flood = Array.from({ length: 200 }, () => fleet.join({ cores: 4096 }));
    const node = fleet.join({ ...ESTABLISHED, cores: 16 });
    expect(fleet.computer.cores).to.equal(19);
    await run(fleet.reveal(publicJob(), 45));
    expect(node.tasks).to.be.above(130);
    expect(flood.filter(({ tasks }) => tasks === 1).length).to.be.above(10);
  });

  it("lets some newcomers of a crowd build collateral, and tries the others too", async () => {
    const fleet = new SimulatedFleet();
    const job = publicJob();
    const crowd = Array.from({ length: 200 }, () => fleet.join());
    for (let round = 0; round < 10; round++) {
      await run(fleet.reveal(job, 5));
      fleet.settle(job);
    }
    expect(Math.max(...crowd.map(({ tasks }) => tasks))).to.be.above(25);
    expect(crowd.filter(({ tasks }) => tasks > 0).length).to.be.above(15);
  });

  it("lets a PC of a third of its speed finish a segment", async () => {
    const fleet = new SimulatedFleet(UNLUCKY);
    const node = fleet.join({ ...ESTABLISHED, answer: (task) => wait(350).then(() => truthOf(task)) });
    await run(fleet.compute(publicJob({ ...SEGMENT, commitTimeout: 780 }), 0n, { taskSeconds: 120 }));
    expect([fleet.ownRuns, fleet.accounts.statement(node.address).tasks]).to.deep.equal([0, 100_001]);
  });

  const disputes = {
    challenged: [{ contests: 1 }],
    "contradicted by an audit": [{}, [assignmentOf({ slot: 1, status: "revealed", resultRoot: word(1) })]],
    "refuted while it was down": [{ status: "refuted" }],
  };
  for (const [name, shown] of Object.entries(disputes)) {
    it(`excludes only the forger of a result that was ${name}`, async () => {
      const fleet = new SimulatedFleet(UNLUCKY);
      const job = publicJob();
      const nodes = [forgesFirst, truthOf].map((answer) => fleet.join({ ...ESTABLISHED, cores: 2, answer }));
      expect(wrongOf(await run(fleet.reveal(job, 1)))).to.equal(1);
      fleet.restart();
      expect(fleet.exposure.oldestUnchecked(nodes[0].address)).to.be.below(Date.now());
      fleet.show(job, 0n, ...shown);
      await run(wait(60));
      expect(nodes.map((node) => isExcluded(fleet, node))).to.deep.equal([true, false]);
      expect([fleet.statusOf(job, 0n), fleet.exposure.atRisk, fleet.exposure.loss]).to.deep.equal(["refuted", 0n, 0n]);
    });
  }

  it("blames nobody for a right result that it failed to defend", async () => {
    const fleet = new SimulatedFleet(UNLUCKY);
    const job = publicJob();
    const node = fleet.join(ESTABLISHED);
    await run(fleet.reveal(job, 1));
    fleet.show(job, 0n, { status: "refuted" });
    await run(wait(60));
    expect([isExcluded(fleet, node), fleet.exposure.atRisk, fleet.exposure.loss]).to.deep.equal([false, 0n, 0n]);
  });

  it("loses no more than max_loss, also across restarts and with the worst luck", async () => {
    const fleet = new SimulatedFleet({ ...UNLUCKY, maxLoss: con("3.5") });
    const job = publicJob();
    for (let round = 0; round < 3; round++) {
      fleet.join({ history: 100, answer: forgesFirst });
      for (let batch = 0; batch < 5; batch++) await run(fleet.reveal(job, 1));
      await run(wait(120));
      fleet.restart();
    }
    expect(fleet.retracted).to.have.members([0n, 1n, 2n]);
    expect(fleet.exposure.loss).to.equal(3n * (stakeOf(job.spec) - con("0.085")));
  });
});
