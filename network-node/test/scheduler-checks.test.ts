// The spot checks of a job's readers, on real connections to the scheduler.
import { rejects } from "node:assert/strict";
import { weiOfThreadMicros } from "@conun/sdk/internal";
import { readTaskReport } from "@conun/sdk/internal/scheduler";
import { listScheduledJobs, shareScheduledJob } from "@conun/sdk/internal/status";
import { watchScheduledJob } from "@conun/sdk/internal/streams";
import { expect } from "chai";
import { until } from "../../test/lib/until.ts";
import { TaskTable } from "../src/scheduler/table.ts";
import { CheckedLab, right, rightOutputs, TASK_MICROS, wrong } from "./lib/checked-lab.ts";

const TASKS = 200;
const FEW = 12;
const { signal } = new AbortController();

describe("the spot checks of a scheduler's job", function () {
  this.timeout(30_000);
  let lab: CheckedLab;

  beforeEach(async () => {
    lab = await new CheckedLab().start();
  });
  afterEach(() => lab[Symbol.asyncDispose]());

  /** What one reader is given. `all` also has the results that were replaced. */
  function reader(options = {}) {
    const seen = { outputs: [], all: [], warnings: [], error: undefined };
    const onResult = async (result) => {
      if (result.index in seen.outputs) expect(result.check, "only a correction comes again").to.equal("corrected");
      seen.outputs[result.index] = result.text();
      seen.all.push(result);
    };
    const parts = { onResult, options: { ...options, onWarning: (text) => seen.warnings.push(text) } };
    const awaited = async (ending) => ({ ...seen, error: await ending.catch((error) => error) });
    return { seen, parts, awaited };
  }

  /** The job stays open until `mayEnd` is true. */
  async function run(tasks, { options, mayEnd = () => true, ...more } = {}) {
    const { seen, parts, awaited } = reader(options);
    const job = lab.submit(tasks, { ...parts, ...more });
    await until("the checks", () => mayEnd(job, seen));
    job.end();
    return { job, ...(await awaited(job.done)) };
  }

  function read({ id }, check = {}, user = "ada") {
    const { parts, awaited } = reader();
    return awaited(
      watchScheduledJob({ user: "ada", name: id, isPrivate: false }, { ...lab.as(user), ...parts, check }),
    );
  }

  const textsOf = ({ all }) => all.toSorted((a, b) => a.index - b.index).map((result) => result.text());
  const totalStarts = () => lab.starts.reduce((sum, starts) => sum + starts);

  describe("by default", () => {
    it("repeats one task in 50 on another machine, in a job that lists leave out", async () => {
      await lab.addMachines(right, right);
      const { job, outputs, warnings, error } = await run(TASKS, { mayEnd: ({ checks }) => checks.checked >= 4 });
      expect([outputs, warnings, error]).to.deep.equal([rightOutputs(TASKS), [], undefined]);
      expect(job.checks).to.deep.equal({ checked: 4, corrected: 0, micros: 4 * TASK_MICROS, suspects: [] });
      const listed = await listScheduledJobs(lab.as("ada").validator, { limit: 9 }, signal);
      expect(listed.map(({ name, micros }) => [name, micros])).to.deep.equal([[job.id, (TASKS + 4) * TASK_MICROS]]);
      await read(job);
      expect(lab.database.all("SELECT id FROM jobs"), "a second reading draws none").to.have.length(2);
    });

    it("ends without waiting for a check", async () => {
      await lab.addMachines(right, right);
      lab.holds = (_, count) => count > 1;
      const { job, outputs } = await run(60, { mayEnd: () => lab.starts.includes(2) });
      expect([outputs, job.checks.checked]).to.deep.equal([rightOutputs(60), 0]);
    });

    it("opens no further job in a lab with one machine", async () => {
      await lab.addMachines(right);
      const { outputs } = await run(60);
      expect([outputs, lab.database.all("SELECT id FROM jobs").length]).to.deep.equal([rightOutputs(60), 1]);
    });

    it("is made by a reader that comes while the job runs", async () => {
      await lab.addMachines(right, right);
      lab.holds = () => true;
      const leaving = new AbortController();
      const job = lab.submit(60, { ...reader({ signal: leaving.signal }).parts, isDetachable: true });
      job.end();
      await job.stored();
      leaving.abort();
      await rejects(job.done);
      lab.holds = (task) => task === 59 && lab.starts[18] < 2;
      expect([(await read(job)).outputs, lab.starts[18]]).to.deep.equal([rightOutputs(60), 2]);
    });
  });

  describe("after a difference", () => {
    it("replaces all results of an outvoted machine, also on the server", async () => {
      await lab.addMachines(right, wrong, right);
      const { job, outputs, warnings, error } = await run(TASKS, { check: { share: 0.01 } });
      expect([outputs, error]).to.deep.equal([rightOutputs(TASKS), undefined]);
      expect(warnings.join()).to.match(/^Machine pc1 gave a wrong result.*differ in standard output/);
      expect(textsOf(await read(job))).to.deep.equal(rightOutputs(TASKS));
    });

    it("redoes the tasks that other machines have continued from checkpoints", async () => {
      await lab.addMachines(right, wrong, right);
      lab.isResumed = (task, run) => task % 5 === 4 && run === 1;
      const { job, outputs, error } = await run(30, { check: { share: 0.01 } });
      expect([outputs, error]).to.deep.equal([rightOutputs(30), undefined]);
      expect(textsOf(await read(job))).to.deep.equal(rightOutputs(30));
    });

    it("blames the one of two machines that cannot repeat its result, and gives it no further task", async () => {
      await lab.addMachines(right, Math.random);
      const { parts, seen } = reader();
      const job = lab.submit(FEW, { ...parts, check: { share: 0.01 } });
      await until("the corrections", () => job.checks.corrected > 0);
      for (const task of [12, 13, 14, 15]) job.add({ stdin: Buffer.from(`<${task}>`) });
      job.end();
      await job.done;
      expect([seen.outputs, lab.starts.slice(FEW)]).to.deep.equal([rightOutputs(16), [1, 1, 1, 1]]);
      expect(seen.warnings[0]).to.contain("Machine pc1 gave a wrong result");
      const { kept_bytes: kept, id } = lab.database.get("SELECT * FROM jobs WHERE name = ?", job.id);
      const inputs = lab.database.get("SELECT total(length(bytes)) AS size FROM inputs").size;
      expect(kept).to.equal(inputs + new TaskTable(lab.database).outputBytes(id, 0, 16));
    });

    it("blames no machine for a program whose results change", async () => {
      await lab.addMachines(Math.random, Math.random, Math.random);
      const { job, outputs, warnings, error } = await run(FEW, { check: { share: 1, wait: true } });
      expect([outputs.length, warnings.length, error]).to.deep.equal([FEW, 1, undefined]);
      expect(warnings[0]).to.contain("change from run to run");
      expect((await read(job)).all).to.have.length(FEW);
    });

    const STAGES = {
      "the difference is decided": (_, count) => count > 2,
      "the faulty machine's tasks are redone": (task, count) => count > 1 && task % 37 !== 18,
    };
    for (const [stage, isHeld] of Object.entries(STAGES)) {
      it(`gives a later reader no wrong result if the first has left while ${stage}`, async () => {
        // The third machine joins after the first check has begun, so that this check finds a difference.
        await lab.addMachines(right, wrong);
        const leaving = new AbortController();
        const third = Promise.withResolvers();
        lab.holds = (task, count) => {
          if (count === 2) third.resolve();
          if (isHeld(task, count)) leaving.abort();
          return isHeld(task, count) || task === TASKS - 1 || (count === 2 && !hasThird);
        };
        let hasThird = false;
        const job = lab.submit(TASKS, { ...reader({ signal: leaving.signal }).parts, isDetachable: true });
        job.end();
        await third.promise;
        await lab.addMachines(right);
        hasThird = true;
        await rejects(job.done, { name: "AbortError" });
        lab.holds = () => false;
        const later = await read(job, { share: 0 });
        expect([textsOf(later), later.error]).to.deep.equal([rightOutputs(TASKS), undefined]);
      });
    }

    describe("that no third machine decides", () => {
      let job: Awaited<ReturnType<typeof run>>["job"];
      const close = (task) => 1_000.5 + task;

      beforeEach(async () => {
        await lab.addMachines(close, (task) => close(task) + 0.3);
        const first = await run(FEW, { check: { share: 0.01, wait: true } });
        expect([first.error.code, first.all]).to.deep.equal(["RESULTS_UNVERIFIED", []]);
        expect(first.error.details.suspects).to.have.members(["pc0", "pc1"]);
        job = first.job;
      });

      it("withholds the results from every reader, until there is a third machine", async () => {
        const key = { user: "ada", name: job.id };
        const { validator } = lab.as("ada");
        await shareScheduledJob(validator, key, signal);
        for (const { all, error } of [await read(job, { post: false }), await read(job, {}, "bob")])
          expect([all, error.code]).to.deep.equal([[], "RESULTS_UNVERIFIED"]);
        await rejects(readTaskReport(validator, key, 0, signal), /in doubt/);

        await lab.addMachines(close);
        expect(textsOf(await read(job))).to.deep.equal([...Array(FEW).keys()].map((task) => `${close(task)}`));
        expect((await read(job, {}, "bob")).all).to.have.length(FEW);
      });

      it("accepts the results within a larger tolerance", async () => {
        const before = totalStarts();
        expect((await read(job, { tolerance: 0.01 })).all).to.have.length(FEW);
        expect([(await read(job)).all.length, totalStarts()]).to.deep.equal([FEW, before]);
      });
    });
  });

  describe("for a reader that cannot take a result back", () => {
    it("hands a chosen result out when its own check has passed, while the job goes on", async () => {
      await lab.addMachines(right, right);
      lab.holds = (task, run) => task === 1 && run === 2;
      const { parts, seen } = reader();
      const job = lab.submit(3, { ...parts, check: { mustConfirm: (task) => task === 1 } });
      await until("the check runs", () => lab.starts[1] === 2 && seen.all.length === 2);
      expect(seen.outputs[1]).to.equal(undefined);
      lab.holds = () => false;
      await until("the checked result", () => seen.all.length === 3);
      job.end();
      await job.done;
      expect([seen.outputs, lab.starts, job.checks.checked]).to.deep.equal([rightOutputs(3), [1, 2, 1], 1]);
    });

    it("hands out only right results if all are chosen", async () => {
      await lab.addMachines(right, wrong, right);
      const { all, error } = await run(FEW, { check: { mustConfirm: () => true } });
      expect([textsOf({ all }), error]).to.deep.equal([rightOutputs(FEW), undefined]);
    });

    it("fails if it has handed out an unchecked result of a faulty machine", async () => {
      await lab.addMachines(right, wrong, right);
      const { parts, seen } = reader();
      const job = lab.submit(FEW, { ...parts, check: { mustConfirm: (task) => task >= FEW } });
      await until("the first results", () => seen.all.length === FEW);
      for (let task = FEW; task < 2 * FEW; task++) job.add({ stdin: Buffer.from(`<${task}>`) });
      await rejects(job.done, { code: "RESULTS_UNVERIFIED", message: /pc1 .* were used without a check/ });
    });

    it("says so if no other machine can check a chosen result", async () => {
      await lab.addMachines(right);
      const { outputs, warnings } = await run(1, { check: { mustConfirm: () => true } });
      expect(outputs).to.deep.equal(rightOutputs(1));
      expect(warnings.join()).to.contain("Task 0 was not checked");
    });
  });

  describe("on request", () => {
    it("checks for the confidence that the job was submitted with, and again only on request", async () => {
      await lab.addMachines(right, right);
      const { job } = await run(FEW, { options: { confidence: 0.99 } });
      expect(job.checks.checked).to.equal(FEW);
      await read(job);
      expect(totalStarts()).to.equal(2 * FEW);
      await read(job, { confidence: 0.99 });
      expect(totalStarts()).to.equal(3 * FEW);
    });

    it("finds a single wrong result with a share of 1, and hands out none before that", async () => {
      const oddOnce = (task) => (task === 7 && lab.starts[7] === 1 ? wrong(task) : right(task));
      await lab.addMachines(oddOnce, oddOnce, oddOnce);
      const all = await run(FEW, { check: { share: 1, wait: true } });
      expect([textsOf(all), all.error]).to.deep.equal([rightOutputs(FEW), undefined]);
      expect(new Set(all.all.map(({ check }) => check))).to.deep.equal(new Set(["sampled", "corrected"]));
    });

    it("checks a job that has ended, with enough results of each machine for a confidence", async () => {
      await lab.addMachines(right, right);
      const { job } = await run(60, { isChecked: false });
      const verdicts = [];
      await read(job, { confidence: 0.5, onVerdict: ({ outcome }) => verdicts.push(outcome) });
      // Each machine has one check for the default share, and seven for the confidence.
      expect([totalStarts(), verdicts]).to.deep.equal([60 + 2 * 8, ["passed"]]);
      expect((await read(job, { share: 2 })).error.message).to.contain("check.share");
    });

    it("compares with the user's function, which a later reader must give again", async () => {
      await lab.addMachines(right, wrong);
      const compare = (a, b) => a.text() % 1_000 === b.text() % 1_000;
      const { job, error } = await run(FEW, { options: { compare }, check: { share: 1 } });
      expect([error, job.checks.checked]).to.deep.equal([undefined, FEW]);
      expect((await read(job, { share: 1 })).error.message).to.contain("must be given again");
    });

    it("says how many checks it could not make without a second machine, a budget or the inputs", async () => {
      const check = { share: 1, wait: true };
      await lab.addMachines(right);
      const alone = await run(FEW, { check });
      expect([alone.outputs, alone.all[0].check]).to.deep.equal([rightOutputs(FEW), "unchecked"]);
      expect(alone.warnings[0]).to.contain(`${FEW} of the requested checks were not made`);

      await lab.addMachines(right);
      const budget = (FEW + 2) * TASK_MICROS;
      const { job } = await run(FEW, { options: { budget: weiOfThreadMicros(budget) } });
      expect((await read(job, check)).warnings[0]).to.contain("requested checks were not made");
      const [{ micros }] = await listScheduledJobs(lab.as("ada").validator, { prefix: job.id, limit: 1 }, signal);
      expect(micros).to.equal(budget);

      lab.database.run("DELETE FROM inputs");
      expect((await read(alone.job, check)).warnings[0]).to.contain(`${FEW} of the requested checks`);
    });
  });
});
