import { expect } from "chai";
import { useSimulation } from "../../test/lib/simulation/mocha.ts";
import { echo } from "../../vm/test/lib/programs.ts";
import { con, runJob } from "../src/index.ts";
import { shareOfEachMember, shareOfJob } from "../src/requester/pools/draws.ts";
import { decodeRecord } from "../src/requester/pools/record.ts";
import { outputWith } from "./support/outputs.ts";
import { exact, garbage, honest, isRight, numbers, poolScene } from "./support/pool-scene.ts";
import { printed } from "./support/scripted-pool.ts";
import { inTrustedLab } from "./support/trusted-lab.ts";

useSimulation();

describe("the draws of a running job", () => {
  function drawAll(rule, members) {
    const draws = [];
    for (const [round, results] of rule.rounds.entries()) {
      const arrived = Map.groupBy(Array(Math.ceil(results)).keys(), (task) => task % members);
      draws.push(...rule.draw(arrived, draws, round));
    }
    return draws;
  }

  it("cover 2% of a trusted lab's job, rounded down, and leave members to answer", () => {
    for (const tasks of [1, 49, 50, 99, 160, 400, 10_007]) {
      for (const members of [2, 3, 16]) {
        const draws = drawAll(shareOfJob(tasks), members);
        expect(new Set(draws.flatMap((draw) => draw.tasks)).size).to.equal(Math.floor(tasks / 50));
        for (const draw of draws) {
          expect(draw.members.length).to.be.below(members);
          expect(draw.members).to.include.members(draw.tasks.map((task) => task % members));
        }
      }
    }
  });

  it("give each result of a member one chance elsewhere, which is the share", () => {
    const draws = drawAll(shareOfEachMember(5_000, 0.02), 3);
    const passed = draws.flatMap(({ among }) => among);
    expect(new Set(passed).size).to.equal(passed.length).and.be.above(4_000);
    for (const { tasks, among } of draws)
      expect(among)
        .to.have.length(50 * tasks.length)
        .and.include.members(tasks);
  });
});

describe("checks beside a job", function () {
  this.timeout(120_000);
  const scene = poolScene();
  const isCheck = ({ rerun }) => rerun?.purpose === "check";
  const checked = () => scene.lab.jobs.filter(isCheck).map((job) => decodeRecord(job.id, job).tasks);
  const inBackground = () => scene.lab.jobs.filter(isCheck).filter(({ rerun }) => rerun.background);
  const post = (scripts, count, options = {}) =>
    scene.post(
      scripts.map((script) => ({ ...script, pauseMs: 1_000 })),
      count,
      { batchSize: 10, trial: false, ...options },
    );

  async function run(job, check = {}) {
    const events = [];
    const running = runJob(scene.conun, job, { policy: { check }, onEvent: (event) => void events.push(event) });
    const summary = await Promise.race([running, scene.lab.failed]);
    const results = [];
    for (const { type, result } of events) if (type === "result") results[result.index] = result;
    return { summary, results, verdict: summary.verdicts[0], order: events.map(({ type }) => type) };
  }

  it("begin before the last result, and still catch a member that turns dishonest after them", async () => {
    const turning = { run: (stdin, job) => (stdin > 60 && !isCheck(job) ? garbage : honest).run(stdin) };
    const { results, verdict, order } = await run(await post([turning, honest, honest], 70), { share: 0.1 });
    expect(order.slice(0, order.indexOf("checking")).filter((type) => type === "result")).to.have.length.below(50);
    expect(
      checked()
        .flat()
        .filter((task) => task >= 60),
    ).to.have.length.above(0);
    expect(verdict).to.deep.include({ outcome: "corrected", liars: [scene.lab.owners[0]] });
    expect(results.filter(isRight)).to.have.length(70);
    expect(inBackground()).to.deep.equal([]);
  });

  describe("in a trusted lab", () => {
    inTrustedLab(scene);

    it("leave a small job unchecked, unless a share is named", async () => {
      const job = await post([honest, honest], 49);
      const { verdict, results, summary } = await run(job);
      expect(verdict).to.include({ outcome: "unchecked", isTrusted: true });
      expect([checked(), summary.checked.unchecked, results[0].check]).to.deep.equal([[], 0, "unchecked"]);
      expect((await run(job, { share: 0.02 })).verdict)
        .to.include({ outcome: "passed" })
        .and.not.have.property("isTrusted");
      expect(checked()).to.have.length(2);
    });

    it("hold no result back, and fit into a budget that the job could nearly use up", async () => {
      const before = await scene.conun.balance();
      const job = await post([honest, honest], 100, { budget: con("3"), limits: { seconds: 600 } });
      const { verdict, summary, order } = await run(job, { wait: true });
      expect(order.indexOf("result")).to.be.below(order.indexOf("checking"));
      expect([verdict.outcome, summary.bought]).to.deep.equal(["passed", 2]);
      expect(before - (await scene.conun.balance())).to.equal(summary.settled.spent);
      expect((await run(job)).summary.bought).to.equal(2);
      expect(inBackground()).to.have.length(2);
      expect(checked()).to.have.length(2);
    });

    it("are closed and refunded if nobody has taken them by the job's end", async () => {
      const [busy, before] = [{ ...honest, joins: (job) => !isCheck(job) }, await scene.conun.balance()];
      const { verdict, summary } = await run(await post([busy, busy], 50), { patience: 1e6 });
      expect([verdict.outcome, checked().length]).to.deep.equal(["unchecked", 1]);
      expect(before - (await scene.conun.balance())).to.equal(summary.settled.spent);
    });

    it("still have a faulty machine's results replaced", async () => {
      const { verdict, results } = await run(await post([garbage, honest, honest], 150), { wait: true });
      expect(verdict).to.deep.include({ outcome: "corrected", liars: [scene.lab.owners[0]] });
      expect(results.filter(isRight)).to.have.length(150);
    });

    it("pass a sweep that writes into dated folders with one more run, and still find a faulty machine", async () => {
      let runs = 0;
      const dated = (metricOf) => ({
        async run(seed) {
          const time = new Date(Date.now() + 1000 * runs++).toISOString().slice(0, 19);
          const folder = `logs/${time.replace("T", "_").replaceAll(":", "-")}`;
          const files = { [`${folder}/metric.txt`]: `${metricOf(Number(seed))}\n` };
          return { ...printed(""), output: await outputWith(`output folder: ${folder}\n`, files) };
        },
      });
      const [right, wrong] = [dated((seed) => seed * seed), dated(() => 0)];
      const { verdict } = await run(await post([right, right], 60));
      expect([verdict.outcome, scene.purposes()]).to.deep.equal(["passed", ["job", "check"]]);
      await scene.lab.stop();
      const faulty = await run(await post([wrong, right, right], 150), { wait: true });
      expect(faulty.verdict).to.deep.include({ outcome: "corrected", liars: [scene.lab.owners[0]] });
    });

    it("run on this machine for private WebAssembly", async () => {
      const { verdict, summary } = await run(await post([exact, exact], 50, { program: echo, private: true }));
      expect([verdict.outcome, summary.checked.recomputed, checked()]).to.deep.equal(["passed", 1, []]);
    });

    it("have a faulty machine's private results replaced", async () => {
      const job = await post([garbage, exact], 50, { program: echo, private: true });
      const { verdict, results } = await run(job);
      expect(verdict).to.deep.include({ outcome: "corrected", liars: [scene.lab.owners[0]] });
      expect(results.map((result) => result.text())).to.deep.equal(numbers(50));
    });
  });
});
