import { readFileSync, writeFileSync } from "node:fs";
import { parametersOf } from "@conun/contracts/internal/deploy";
import { expect } from "chai";
import { at } from "../../scripts/lib/workspace.ts";
import { ASSUMPTIONS } from "./lib/assumptions.ts";
import { Reference } from "./lib/batch.ts";
import { knowing, overtaken } from "./lib/challenges.ts";
import { type Courses, MANY_NAMES, playAll } from "./lib/courses.ts";
import { tablesOf } from "./lib/figures.ts";
import { average, earnedOf, expiryPenalty, leastBond, MILLION, mostPaid, partOf } from "./lib/formulas.ts";
import { planJobs } from "./lib/jobs.ts";
import * as runs from "./lib/runs.ts";
import { refused, Stage, UNIT } from "./lib/stage.ts";
import { differences, pageWith } from "./lib/table.ts";
import { judge, type Verdicts, watchedByAudits } from "./lib/verdicts.ts";
import { inCon, type Profit } from "./lib/wealth.ts";

const PAGE = at("docs/design/figures.md");
/** What a figure of the page may be off by: gas of transactions changes by little without anybody meaning it. */
const SHARE = 0.03;

const paying = ({ dishonest }: Verdicts): string[] =>
  dishonest.filter(({ expected }) => expected >= 0n).map(({ name, expected }) => `${name}: ${expected}`);

for (const assumptions of ASSUMPTIONS) {
  const { network } = assumptions;
  describe(`economics on ${network}`, function () {
    this.timeout(300_000);
    let stage: Stage;
    let courses: Courses;

    before(async () => {
      stage = await Stage.open(assumptions);
      courses = await playAll(stage);
    });
    after(() => stage?.close());

    it("honest work pays", () => {
      const { profit } = judge(courses).honest;
      expect(profit > 0n, String(profit)).to.equal(true);
    });

    it("every dishonest strategy loses on average", () => {
      expect(paying(judge(courses))).to.deep.equal([]);
    });

    it("lies pay where nobody ever looks: the check above can fail", () => {
      const nobody = { fresh: 0n, recorded: 0n };
      expect(paying(judge(courses, nobody))).to.have.length(8);
    });

    it("a record would pay for a lie if it took half off the audits: the check would say so", () => {
      const audits = watchedByAudits(courses);
      const names = paying(judge(courses, { ...audits, recorded: audits.fresh / 2n }));
      expect(names.join()).to.match(/with an earned track record/);
    });

    it("nothing that requester, workers, sponsors and challengers try together brings them anything", () => {
      const successes = judge(courses).tried.filter(({ profit }) => profit > 0n);
      expect(successes.map(({ name, profit }) => `${name}: ${profit}`)).to.deep.equal([]);
    });

    it("nor does it cost anybody else more than gas, but a voter without a quorum the price of a result", () => {
      const most = (spoilsVote = false) => (spoilsVote ? mostPaid(courses.job) : 0n);
      const victims = courses.tried.filter(({ others, spoilsVote }) => others.con < -most(spoilsVote));
      expect(victims.map(({ name, others }) => `${name}: ${others.con}`)).to.deep.equal([]);
    });

    it("whoever found a lie gets more than that cost, however many friends the liar has, where the batch is settled again or nobody else contests", () => {
      const watchers = judge(courses).watchers.filter(({ profit }) => profit <= 0n);
      expect(watchers.map(({ name, profit }) => `${name}: ${profit}`)).to.deep.equal([]);
    });

    it("a liar with the number of pledges that pays best for it leaves who found it what the tables say, and loses no less than they reckon", async () => {
      const { dishonest, watchers, names } = judge(courses);
      const { job } = courses;
      const { worker, watcher } = await knowing(job, job.work.lazy, { names: Number(names), isFirst: true });
      const worth = (profit: Profit) => Number(inCon(profit, assumptions.conPerCoin));
      const said = Number(watchers.find(({ name }) => name.startsWith("Knew the correct result"))?.profit);
      expect(Math.abs(worth(watcher) / said - 1) < SHARE, "the watcher").to.equal(true);
      expect(worth(worker) < Number(dishonest[0]?.found), "the liar").to.equal(true);
    });

    if (parametersOf[network].chainParameters.lotteryBlocks > 0) {
      it("a friend is not let into the audit beside an empty slot before a lottery has drawn it", () =>
        stage.aside(async () => {
          const { pair: job } = await planJobs(courses.job);
          await job.post();
          await job.commit("worker", job.work.greedy);
          await job.passFilling();
          await refused("NotDrawnYet", () => job.commit("second", job.work.greedy, { slot: 2 }));
        }));
    }

    it("what CON changed hands is what the rules say, to the last wei", () => {
      const { job, lazy, greedy, treeless, twins, grieved } = courses;
      const { bond } = job.spec;
      const { honest, ...lies } = job.work;
      const { providerFee } = stage.parameters.terms;
      const earned = (result: { totalSteps: bigint }) => earnedOf(job.priceOf(result), providerFee);
      expect(courses.honest.con, "honest").to.equal(earned(honest));
      expect(lazy.stands.con, "lazy").to.equal(earned(lies.lazy));
      expect(greedy.stands.con, "greedy").to.equal(earned(lies.greedy));
      for (const [what, { ends }] of Object.entries({ lazy, greedy, treeless })) {
        for (const [end, { worker, watcher }] of Object.entries(ends)) {
          const saved = end === "overtaken" ? bond / 2n : 0n;
          const reward = end === "unrewarding" ? 0n : bond / 2n - saved;
          expect([worker.con, watcher.con], `${what}, ${end}`).to.deep.equal([saved - bond, reward]);
        }
      }
      const one = partOf(bond, 1n);
      const left = {
        after: bond / 4n + one,
        crowded: bond / 4n + partOf(bond, BigInt(MANY_NAMES)),
        first: one,
        fleeced: one,
      };
      for (const [end, { worker, watcher }] of Object.entries(lazy.knowing)) {
        const con = left[end as keyof typeof left];
        expect([worker.con, watcher.con], `it knows, ${end}`).to.deep.equal([-bond / 2n - con, con]);
      }
      const { worker: away, copier } = courses.silenced;
      const price = (job.priceOf(honest) / UNIT) * UNIT;
      expect([away.con, copier.con], "a silenced result").to.deep.equal([price - bond, earned(honest)]);
      expect(twins.stand.con, "two replicas").to.equal(2n * earned(lies.greedy));
      expect(twins.found.con, "two replicas, found").to.equal(-bond);
      expect(courses.lonely.con, "alone").to.equal(earned(lies.greedy));
      expect(courses.selfChallenged.con, "self-challenge").to.equal(-bond / 2n);
      const { answered, withheld } = courses.demanded;
      expect([withheld.worker.con, withheld.watcher.con], "withheld output").to.deep.equal([-bond, bond / 2n]);
      expect([answered.worker.con, answered.watcher.con], "shown output").to.deep.equal([earned(honest), 0n]);
      for (const [how, { worker, watcher }] of Object.entries(courses.fished)) {
        expect([worker.con, watcher.con], `away at a ${how}`).to.deep.equal([-bond, 0n]);
      }
      expect(courses.unrevealed.con, "no reveal").to.equal(-bond);
      for (const { worker, watcher } of Object.values(grieved)) {
        expect([worker.con, watcher.con], "griefing").to.deep.equal([earned(honest), 0n]);
      }
    });

    it("audits are as frequent as the rules say, and a record takes a sixth off them", () => {
      const { job, rates } = courses;
      const breakEven = (mostPaid(job) * MILLION) / (mostPaid(job) + job.spec.bond / 2n);
      const near = (rate: bigint, hundredths: bigint) => Math.abs(Number(rate - (breakEven * hundredths) / 100n)) <= 2;
      expect(near(rates.fresh, 150n), `without a record: ${rates.fresh}`).to.equal(true);
      expect(near(rates.recorded, 125n), `with a full one: ${rates.recorded}`).to.equal(true);
    });

    it("a worker in the slot of an audit is paid whoever was wrong, and no liar besides", () => {
      const { audited, job } = courses;
      const { bond } = job.spec;
      const earned = earnedOf(job.priceOf(job.work.honest), stage.parameters.terms.providerFee);
      const { honest, ...lies } = audited;
      expect([honest.worker.con, honest.auditor.con], "both are honest").to.deep.equal([earned, earned]);
      for (const [what, { worker, auditor }] of Object.entries(lies)) {
        expect(worker.con <= -bond, `the first one lied, ${what}`).to.equal(true);
        expect(auditor.con, what).to.equal(earned + bond / 2n);
      }
    });

    it("an audit is paid the highest price, whatever the first one was content with", () => {
      const { early, job } = courses;
      const { worker, auditor } = early.audited;
      expect(auditor.con).to.equal(earnedOf(job.priceOf(job.work.honest), stage.parameters.terms.providerFee));
      expect(worker.con < auditor.con, `${worker.con}`).to.equal(true);
    });

    it("who claims and does nothing pays for the time and the budget that it held", async () => {
      const { job, idle, released } = courses;
      const reserved = await stage.market.call<bigint>("worstCase", job.argument, 0);
      const { commitTimeout } = job.spec;
      expect(idle.con).to.equal(-expiryPenalty(job, reserved, commitTimeout));
      const held = (-released.con / UNIT) * 4n * UNIT;
      const least = expiryPenalty(job, reserved, commitTimeout - 10);
      expect(held >= least && held <= expiryPenalty(job, reserved, commitTimeout) + 4n * UNIT, String(held)).to.equal(
        true,
      );
    });

    it("the bond that a lie breaks even with is the one found: a tenth more loses, a tenth less pays", async () => {
      const rarely = 20_000n;
      const worth = (profit: { con: bigint; coin: bigint }) => inCon(profit, assumptions.conPerCoin);
      const { job, greedy } = courses;
      const besides = -worth(greedy.ends.overtaken.worker) - job.spec.bond / 2n;
      const edge = leastBond(worth(greedy.stands), rarely, besides);
      for (const [bond, sign] of [
        [(edge * 11n) / 10n, -1],
        [(edge * 9n) / 10n, 1],
      ] as const) {
        const other = job.with({ bond: (bond / (2n * UNIT)) * 2n * UNIT });
        const unseen = worth((await runs.paid(other, other.work.greedy)).worker);
        const found = worth((await overtaken(other, other.work.greedy, false)).worker);
        expect(Math.sign(Number(average(unseen, found, rarely))), `with a bond of ${bond}`).to.equal(sign);
      }
    });

    it("batches add up: cheating in some of them is worth what each of them is", async () => {
      const course = ["honest", "stands", "honest", "found", "stands", "honest", "stands", "found"] as const;
      const job = await Reference.prepare(stage, { batches: course.length });
      const { worker } = await runs.mixedRun(job, course);
      const of = { honest: courses.honest, stands: courses.lazy.stands, found: courses.selfChallenged };
      const sum = course.map((what) => of[what]).reduce((a, b) => ({ con: a.con + b.con, coin: a.coin + b.coin }));
      expect(worker.con).to.equal(sum.con);
      const share = Number(worker.coin) / Number(sum.coin);
      expect(share, "gas of a row beside that of each alone").to.be.within(0.9, 1.01);
    });

    it("docs/design/figures.md has these figures", () => {
      const written = readFileSync(PAGE, "utf8");
      const found = pageWith(written, network, tablesOf(courses, judge(courses)));
      if (process.env.CONUN_UPDATE_SNAPSHOTS === "1") return writeFileSync(PAGE, found);
      expect(differences(written, found, SHARE), "run it with CONUN_UPDATE_SNAPSHOTS=1 if this is meant").to.deep.equal(
        [],
      );
    });
  });
}

describe("economics under other parameters", function () {
  this.timeout(300_000);

  it("where expiry costs nothing, claiming and idling is free but for gas: the check says so", async () => {
    const [local] = ASSUMPTIONS;
    if (local === undefined) throw new Error("nothing is assumed");
    const terms = { ...parametersOf.local.terms, expiryFloor: 0, expiryRate: 0 };
    const stage = await Stage.open(local, { ...parametersOf.local, terms });
    try {
      const job = await Reference.prepare(stage, { bond: 10n ** 18n });
      expect((await runs.idle(job, false)).worker.con).to.equal(0n);
    } finally {
      await stage.close();
    }
  });
});
