import { setTimeout as sleep } from "node:timers/promises";
import { con } from "@conun/sdk";
import { isProvable } from "@conun/sdk/protocol";
import { expect } from "chai";
import { until } from "../lib/until.ts";
import { MarketLab, PUBLIC } from "./market-lab.ts";
import { nothingHasCrashed } from "./rules.ts";

const codeOf = (promise) =>
  promise.then(
    () => "ok",
    (error) => error.code ?? error.name,
  );

describe("a task stream on the market", function () {
  this.timeout(120_000);
  const lab = new MarketLab();
  let hasFailed = false;

  before(() => lab.open());
  beforeEach(function () {
    lab.world.note(`SCENARIO ${this.currentTest.title}`);
  });
  afterEach(async function () {
    hasFailed ||= this.currentTest.state === "failed";
    await lab.reset();
  });
  after(async () => {
    await lab.close();
    nothingHasCrashed(lab);
    if (hasFailed) process.stdout.write(`The trace and the logs are in ${lab.world.market.folder}\n`);
    else lab.world.market.remove();
  });

  /** What the commands say of the newest stream. */
  async function shown(first: string) {
    const json = async (...args: string[]) => {
      const program = lab.world.users.get("ann").conun(...args, "--output", "json");
      expect(await program.ended, program.log).to.equal(0);
      return JSON.parse(program.out);
    };
    return {
      listed: (await json("job", "list", "--limit", "1")).jobs[0].state,
      described: (await json("job", "describe", first)).stream.state,
      isQueued: (await json("status")).queue.some(({ jobs }) => jobs.some(({ jobId }) => jobId === first)),
    };
  }

  describe("with two workers", () => {
    beforeEach(() => lab.staff("ada", "bob"));

    it("posts each of its dependent rounds as one job, and records each task once", async () => {
      const run = await lab.stream();
      for (let round = 0; round < 2; round++) await run.round(4, 1);
      const { states, audits } = await run.expectOnce({ repeats: 4 });
      expect(states.map(({ spec }) => spec.taskCount)).to.deep.equal([1n, 4n, 4n]);
      expect(audits).to.deep.equal({ drawn: 0, answered: 0 });
      expect(run.warnings).to.deep.equal([]);
    });

    it("posts public tasks as jobs with fraud proofs", async () => {
      const run = await lab.stream(PUBLIC);
      await run.round(2, 0.5);
      const { states } = await run.expectOnce({ repeats: 3 });
      expect(states.map(({ spec }) => isProvable(spec))).to.deep.equal([true, true]);
    });

    it("fails the tasks that its budget does not cover", async () => {
      // A task reserves 0.6 CON, and costs 0.24.
      const budget = con("1.2");
      const price = { taskFee: 0n, stepPrice: con("0.01") };
      const run = await lab.stream({ budget, price, limits: { steps: 3n * 10n ** 10n, outputBytes: 4096 } });
      const ends = await Promise.all(Array.from({ length: 6 }, () => codeOf(run.submit(8))));
      const done = ends.filter((code) => code === "ok").length;
      expect(done).to.be.within(1, 4);
      expect(ends.filter((code) => code === "BUDGET_TOO_SMALL")).to.have.length(6 - done);
      expect((await run.stream.close()).cost <= budget).to.equal(true);
    });

    it("does not post a task that is withdrawn at once", async () => {
      const run = await lab.stream();
      expect(await codeOf(run.submit(9, AbortSignal.timeout(50)))).to.equal(DOMException.TIMEOUT_ERR);
      await run.expectOnce({ tasks: 1, repeats: 1 });
    });

    it("leaves the queue some time after its last job", async () => {
      const run = await lab.stream();
      const first = lab.world.log.named("JobPosted").at(-1).jobId;
      await run.expectOnce({ repeats: 1 });
      await sleep(45_000);
      expect(await shown(first)).to.deep.equal({ listed: "done", described: undefined, isQueued: false });
    });

    it("ends after `job cancel`", async () => {
      const run = await lab.stream();
      const { log, users } = lab.world;
      const first = log.named("JobPosted").at(-1).jobId;
      const running = codeOf(run.submit(60));
      await until("its start", () => lab.running("ada") + lab.running("bob") > 0);
      expect(await users.get("ann").conun("job", "cancel", first, "--now", "--yes").ended).to.equal(0);
      expect(await running).not.to.equal("ok");
      await sleep(3_000);
      expect([await codeOf(run.submit(1)), await codeOf(run.stream.close())]).to.deep.equal(["NO_MATCH", "NO_MATCH"]);
      expect((await shown(first)).described).to.equal("cancelled");
    });

    it("loses no task when the storage service restarts", async () => {
      const run = await lab.stream();
      await Promise.all([run.round(4, 2), sleep(2_000).then(() => lab.withoutStorage(3))]);
      await run.expectOnce({ repeats: 4 });
    });
  });
});
