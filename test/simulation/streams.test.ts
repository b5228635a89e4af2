import { setTimeout as sleep } from "node:timers/promises";
import { con } from "@conun/sdk";
import { isProvable } from "@conun/sdk/protocol";
import { expect } from "chai";
import { suspendMachine } from "../lib/simulation/power.ts";
import { outputOf } from "../lib/simulation/waiting-program.ts";
import { until } from "../lib/until.ts";
import { LeaseLab, PUBLIC, WRONG_OUTPUT } from "./lease-lab.ts";
import { nothingHasCrashed } from "./rules.ts";

const SEND = "POST /v0/mailbox/*/messages";
const codeOf = (promise) =>
  promise.then(
    () => "ok",
    (error) => error.code ?? error.name,
  );

describe("a task stream in a trusted lab", function () {
  this.timeout(300_000);
  const lab = new LeaseLab();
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

    it("runs dependent rounds while the chain mines nothing, and then records each task once", async () => {
      const run = await lab.stream();
      await lab.withoutBlocks(async () => {
        for (let round = 0; round < 3; round++) await run.round(8, 0.4);
      });
      const { states, assurance, audits } = await run.expectOnce();
      expect(states).to.have.length(2);
      expect(assurance.message).to.match(/^Nothing is ruled out for \d workers?, whose results had no secret check/);
      expect(audits).to.deep.equal({ drawn: 0, answered: 0 });
      expect(run.starts.slice(1)).to.include.members(["ada", "bob"]);
      expect(run.warnings).to.deep.equal([]);
    });

    it("posts a backlog and a long task as ordinary jobs", async () => {
      const run = await lab.stream();
      await run.round(20, 3);
      await run.round(1, 15);
      await run.expectOnce();
    });

    it("leaves the machines to another user's job", async () => {
      const run = await lab.stream();
      const other = await lab.post([3, 3, 3, 3], {}, "ben");
      const chain = async () => {
        while (other.starts.length < 4 && run.names.length < 100) await run.round(1, 0.8);
      };
      await Promise.all(Array.from({ length: 8 }, chain));
      expect(run.names).to.have.length.below(100);
      await Promise.all([other.expectOnce(), run.expectOnce()]);
    });

    it("starts no task that its budget does not cover", async () => {
      // A task reserves 0.6 CON, and costs 0.24.
      const budget = con("1.2");
      const price = { taskFee: 0n, stepPrice: con("0.01") };
      const run = await lab.stream({ budget, price, limits: { steps: 3n * 10n ** 10n, outputBytes: 4096 } });
      const ends = await Promise.all(Array.from({ length: 6 }, () => codeOf(run.submit(8))));
      const done = ends.filter((code) => code === "ok").length;
      expect(done).to.be.within(1, 4);
      expect(run.starts).to.have.length(1 + done);
      expect((await run.stream.close()).cost <= budget).to.equal(true);
    });

    it("stops a withdrawn task, and does not pay for it", async () => {
      const run = await lab.stream();
      expect(await codeOf(run.submit(9, AbortSignal.timeout(2_000)))).not.to.equal("ok");
      await sleep(1_000);
      expect(lab.running("ada") + lab.running("bob")).to.equal(0);
      await run.expectOnce({ tasks: 1, repeats: 1 });
    });

    it("shows as running between its jobs, and as done once it is closed", async () => {
      const run = await lab.stream();
      const first = lab.world.log.named("JobPosted").at(-1).jobId;
      await sleep(45_000);
      expect(await shown(first)).to.deep.equal({ listed: "running", described: "open", isQueued: true });
      await run.expectOnce();
      await sleep(1_000);
      expect(await shown(first)).to.deep.equal({ listed: "done", described: undefined, isQueued: false });
    });

    it("ends after `job cancel`, and still pays for its results", async () => {
      const run = await lab.stream();
      const { log, users } = lab.world;
      const first = log.named("JobPosted").at(-1).jobId;
      await run.round(1, 1);
      const running = codeOf(run.submit(9.5));
      expect(await users.get("ann").conun("job", "cancel", first, "--yes").ended).to.equal(0);
      expect([await running, await codeOf(run.submit(1)), await codeOf(run.stream.close())]).to.deep.equal(
        Array(3).fill("NO_MATCH"),
      );
      const seal = log.named("JobPosted").at(-1).jobId;
      expect(seal).not.to.equal(first);
      await until("the payment", () => log.named("AssignmentPaid").some(({ jobId }) => jobId === seal));
      expect(await shown(first)).to.include({ listed: "cancelled", described: "cancelled" });
    });

    it("loses no task when the service restarts, drops messages or repeats them", async () => {
      const run = await lab.stream();
      await Promise.all([run.round(4, 2), sleep(1_000).then(() => lab.withoutStorage(3))]);
      let messages = 0;
      lab.world.traffic.intercept = async (_service, kind, send) => {
        if (kind !== SEND) return send();
        return ++messages % 3 === 0 ? Response.json({}) : send().then(send);
      };
      for (let round = 0; round < 3; round++) await run.round(4, 0.5);
      await run.expectOnce({ repeats: 12 });
    });

    it("is a series of jobs if the service has no mailbox", async () => {
      const error = { code: "STORAGE_NOT_FOUND", message: "There is no such route." };
      lab.world.traffic.intercept = async (_service, kind, send) =>
        kind.includes("/mailbox/") ? Response.json({ error }, { status: 404 }) : send();
      const run = await lab.stream();
      await run.round(2, 1);
      expect((await run.expectOnce({ repeats: 3 })).states).to.have.length(2);
    });

    it("gets no more work done while its seal cannot be posted", async () => {
      const run = await lab.stream();
      let late: Promise<void>;
      await lab.withoutBlocks(async () => {
        await run.round(4, 1);
        await sleep(32_000);
        late = run.round(1, 1);
        await sleep(3_000);
        expect(run.starts).to.have.length(5);
      });
      await late;
      await run.expectOnce();
    });

    it("posts its seal again if that was refused", async () => {
      const run = await lab.stream();
      // No refund must come in later.
      await lab.untilRefunded();
      await run.round(2, 1);
      let closed: Promise<unknown>;
      await lab.withoutMoney(async () => {
        closed = run.expectOnce();
        expect(await Promise.race([closed, sleep(12_000, "open")])).to.equal("open");
      });
      await closed;
    });

    it("moves the running tasks of a worker that dies, and has its results computed again", async () => {
      const run = await lab.stream();
      await run.round(4, 1);
      await Promise.all([run.round(4, 3), sleep(1_500).then(() => lab.staff("ada"))]);
      await run.expectOnce({ repeats: 4 });
    });

    it("moves the running tasks of a machine that goes to sleep, before its silence is noticed", async () => {
      const run = await lab.stream();
      await run.round(4, 1);
      const round = run.round(4, 6);
      await until("bob computes", () => lab.running("bob") > 0);
      const wake = await suspendMachine("bob");
      expect(await Promise.race([round.then(() => "done"), sleep(20_000, "waiting")]).finally(wake)).to.equal("done");
      await run.expectOnce({ repeats: 4 });
    });
  });

  describe("with one worker", () => {
    beforeEach(() => lab.staff("bob"));

    it("names a member that commits another result than it has sent, and replaces that", async () => {
      const run = await lab.stream();
      lab.isMiscomputing = true;
      expect((await run.submit(1)).text()).to.equal(WRONG_OUTPUT);
      lab.isMiscomputing = false;
      await lab.staff();
      await lab.staff("bob");
      await run.expectOnce({ repeats: 1, replaced: 1 });
      expect(run.replaced[0].text()).to.equal(outputOf(run.names[1]));
      expect(run.warnings.join()).to.include(
        `${lab.worker("bob").operator.toLowerCase().slice(0, 10)} sent a result for task 1`,
      );
    });

    it("seals public tasks into a job with fraud proofs, beside a worker without streams", async () => {
      const run = await lab.stream({ ...PUBLIC, timeouts: undefined });
      await lab.staff("bob", "old");
      await lab.withoutBlocks(() => run.round(4, 0.5));
      const { states } = await run.expectOnce({ repeats: 4 });
      expect(states.map(({ spec }) => isProvable(spec))).to.deep.equal([true, true]);
    });
  });
});
