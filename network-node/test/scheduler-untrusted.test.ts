// The default checks of a lab whose machines are not trusted, on real connections to the scheduler.
import { listScheduledJobs } from "@conun/sdk/internal/status";
import { watchScheduledJob } from "@conun/sdk/internal/streams";
import { expect } from "chai";
import * as fc from "fast-check";
import { until } from "../../test/lib/until.ts";
import { volume } from "../../test/lib/volume.ts";
import { CheckedLab, FAILURE, right, rightOutputs, wrong } from "./lib/checked-lab.ts";

/** The checks of each machine for a confidence of 0.99. */
const CHECKS = 44;
const { signal } = new AbortController();

describe("a scheduler whose machines are not trusted", function () {
  this.timeout(30_000);
  let lab: CheckedLab;

  async function open() {
    lab = await new CheckedLab().start();
    lab.isTrusted = false;
  }
  beforeEach(open);
  afterEach(() => lab[Symbol.asyncDispose]());

  /** `all` has every delivery, so a wrong result shows even if it is corrected later. */
  function reader() {
    const seen = { all: [], warnings: [], verdicts: [] };
    const check = { onVerdict: ({ outcome }) => seen.verdicts.push(outcome) };
    const options = { onWarning: (text) => seen.warnings.push(text) };
    return { seen, parts: { check, options, onResult: async (result) => void seen.all.push(result) } };
  }

  async function run(tasks, more = {}) {
    const { seen, parts } = reader();
    const job = lab.submit(tasks, { ...parts, ...more });
    job.end();
    return { job, ...seen, error: await job.done.catch((error) => error) };
  }

  async function read({ id }, user = "ada") {
    const { seen, parts } = reader();
    const [job] = await listScheduledJobs(lab.as(user).validator, { prefix: id, limit: 1 }, signal);
    await watchScheduledJob(job, { ...lab.as(user), ...parts });
    return seen;
  }

  const textsOf = ({ all }) => all.toSorted((a, b) => a.index - b.index).map((result) => result.text());
  const marksOf = ({ all }) => [...new Set(all.map(({ check }) => check))];
  const totalStarts = () => lab.starts.reduce((sum, starts) => sum + starts, 0);

  it("checks each task of a small job while its first run goes on", async () => {
    await lab.addMachines(right, right);
    lab.holds = (task) => lab.starts[task] < 2;
    const ran = await run(2);
    expect([textsOf(ran), marksOf(ran), ran.verdicts]).to.deep.equal([rightOutputs(2), ["sampled"], ["passed"]]);
    expect(lab.starts).to.deep.equal([2, 2]);
  });

  it("hands out nothing before its check has ended", async () => {
    await lab.addMachines(right, right);
    lab.holds = (_, count) => count > 1;
    const { seen, parts } = reader();
    const job = lab.submit(1, parts);
    job.end();
    await until("the first run has ended", () => job.micros > 0);
    expect(seen.all).to.deep.equal([]);
    lab.holds = () => false;
    await job.done;
    expect(textsOf(seen)).to.deep.equal(rightOutputs(1));
  });

  it("checks a sample of a large job once, whoever reads it later", async () => {
    const tasks = 500;
    await lab.addMachines(right, right);
    const { job } = await run(tasks);
    const starts = totalStarts();
    expect(starts - tasks).to.be.within(2 * CHECKS, 2 * CHECKS + 0.02 * tasks + 2);
    const later = await read(job);
    expect([textsOf(later), marksOf(later), later.verdicts]).to.deep.equal([
      rightOutputs(tasks),
      ["sampled"],
      ["passed"],
    ]);
    expect(totalStarts()).to.equal(starts);
  });

  it("leaves the checks of a detached job to its next reader", async () => {
    await lab.addMachines(right, wrong, right);
    lab.holds = () => true;
    const leaving = new AbortController();
    const job = lab.submit(12, {
      onResult: async () => undefined,
      options: { signal: leaving.signal },
      isDetachable: true,
    });
    job.end();
    await job.stored();
    leaving.abort();
    await job.done.catch(() => undefined);
    lab.holds = () => false;
    expect(textsOf(await read(job))).to.deep.equal(rightOutputs(12));
  });

  it("checks nothing if the job's user says so", async () => {
    await lab.addMachines(right, right);
    const ran = await run(5, { isChecked: false });
    expect([marksOf(ran), totalStarts()]).to.deep.equal([["unchecked"], 5]);
  });

  it("gives an open job its results although a task never ends, and stops the check of a withdrawn task", async () => {
    const tasks = 300;
    await lab.addMachines(right, right);
    const { seen, parts } = reader();
    lab.holds = (task) => task === tasks - 1 || task === tasks;
    const job = lab.submit(tasks, parts);
    await until("the others' results", () => seen.all.length === tasks - 1);
    job.withdraw(tasks - 1);
    job.add({ stdin: Buffer.from(`<${tasks}>`) });
    await until("the last task's check runs", () => lab.starts[tasks] === 2);
    job.withdraw(tasks);
    const unfinished = () => lab.database.all("SELECT id FROM tasks WHERE status != 'finished'");
    await until("nothing runs", () => unfinished().length === 0);
    job.end();
    await job.done;
    expect(textsOf(seen)).to.deep.equal(rightOutputs(tasks - 1));
  });

  it("catches a machine that invents the result of a task which fails", async () => {
    const failing = (task) => (task % 2 === 0 ? FAILURE : right(task));
    await lab.addMachines(failing, right, failing);
    const { all, warnings } = await run(12);
    expect(all.filter(({ code }) => code === 0).map(({ index }) => index)).to.have.members([1, 3, 5, 7, 9, 11]);
    expect(warnings.join()).to.contain("Machine pc1 gave a wrong result");
  });

  it("does not blame a machine that only fails its checks", async () => {
    await lab.addMachines(right, () => FAILURE, right);
    const { all, warnings, error } = await run(12);
    expect([all.length, warnings, error]).to.deep.equal([12, [], undefined]);
  });

  it("hands out no wrong result that claims to have resumed from a checkpoint", async () => {
    await lab.addMachines(right, right);
    lab.isResumed = (task, count) => task === 150 && count === 1;
    const { all, error } = await run(400);
    expect(error.message).to.contain("Task 150 resumed from a checkpoint");
    expect(all.filter(({ index }) => index === 150)).to.deep.equal([]);
  });

  it("says at once that a single machine's results are unchecked", async () => {
    await lab.addMachines(right);
    const ran = await run(3);
    expect([textsOf(ran), marksOf(ran), ran.verdicts]).to.deep.equal([rightOutputs(3), ["unchecked"], ["incomplete"]]);
    expect(ran.job.checks.gap).to.equal("incomplete");
  });

  it("hands out only right results beside a dishonest machine", async function () {
    this.timeout(0);
    // With a third of its results wrong, a round misses such a machine less than once in ten million times.
    const liars = fc.record({
      every: fc.integer({ min: 1, max: 3 }),
      isHonestAtFirst: fc.boolean(),
      lie: fc.constantFrom(wrong, Math.random, (task) => (lab.starts[task] > 1 ? right(task) : wrong(task))),
    });
    const shapes = fc.record({ tasks: fc.integer({ min: 1, max: 200 }), place: fc.nat(2), isOpen: fc.boolean() });
    const property = fc.asyncProperty(
      liars,
      shapes,
      async ({ every, isHonestAtFirst, lie }, { tasks, place, isOpen }) => {
        await lab[Symbol.asyncDispose]();
        await open();
        let runs = 0;
        const liar = (task) => (++runs % every === 0 && (!isHonestAtFirst || runs > 5) ? lie(task) : right(task));
        await lab.addMachines(...[right, right].toSpliced(place, 0, liar));
        const { seen, parts } = reader();
        const job = lab.submit(tasks, parts);
        if (isOpen) await until("all results", () => new Set(seen.all.map(({ index }) => index)).size === tasks);
        job.end();
        await job.done;
        for (const { all } of [seen, await read(job)]) {
          expect(all.filter((result) => result.text() !== `${right(result.index)}`)).to.deep.equal([]);
          expect(new Set(all.map(({ index }) => index)).size).to.equal(tasks);
        }
      },
    );
    await fc.assert(property, { numRuns: volume(5, 200) });
  });
});
