// The results of a job whose date check runs beside it, on real connections to the scheduler.
import { rejects } from "node:assert/strict";
import { readTaskReport } from "@conun/sdk/internal/scheduler";
import { listScheduledJobs } from "@conun/sdk/internal/status";
import { watchScheduledJob } from "@conun/sdk/internal/streams";
import { expect } from "chai";
import { until } from "../../test/lib/until.ts";
import { CheckedLab, right, rightOutputs } from "./lib/checked-lab.ts";

const TASKS = 6;
const { signal } = new AbortController();

describe("a scheduler's job whose date check has not ended", function () {
  this.timeout(30_000);
  let lab: CheckedLab;
  let check: PromiseWithResolvers<void>;
  let job: ReturnType<CheckedLab["submit"]>;
  let own: string[];

  const summary = async () => (await listScheduledJobs(lab.as("ada").validator, { limit: 1 }, signal))[0];
  const report = async () => readTaskReport(lab.as("ada").validator, await summary(), 0, signal);
  const into = (outputs: string[]) => async (result) => {
    outputs[result.index] = result.text();
  };

  async function watch() {
    const [outputs, warnings] = [[], []];
    const options = { onWarning: (text) => warnings.push(text) };
    const watching = watchScheduledJob(await summary(), { ...lab.as("ada"), options, onResult: into(outputs) });
    return { outputs, warnings, ended: watching.catch((error) => error) };
  }

  beforeEach(async () => {
    lab = await new CheckedLab().start();
    await lab.addMachines(right);
    [check, own] = [Promise.withResolvers(), []];
    job = lab.submit(TASKS, { onResult: into(own), options: { measured: { checkLongTask: () => check.promise } } });
    job.end();
    await until("the server has all results", async () => (await summary())?.results === TASKS);
  });
  afterEach(() => lab[Symbol.asyncDispose]());

  it("gives every reader its results once the check has passed", async () => {
    const reader = await watch();
    await rejects(report(), /date check has not passed/);
    expect([own, reader.outputs]).to.deep.equal([[], []]);
    expect(reader.warnings.join()).to.contain("repeat that command");
    check.resolve();
    expect(await Promise.all([job.done, reader.ended])).to.deep.equal([undefined, undefined]);
    expect([own, reader.outputs]).to.deep.equal([rightOutputs(TASKS), rightOutputs(TASKS)]);
    expect(await report()).to.have.property("output");
  });

  it("gives no reader a result after a failed check, and frees their quota", async () => {
    const early = await watch();
    check.reject(new Error("The result follows the date."));
    await rejects(job.done, /follows the date/);
    for (const { outputs, ended } of [early, await watch()]) {
      expect([(await ended).code, outputs]).to.deep.equal(["NO_MATCH", []]);
    }
    await rejects(report(), /date check has not passed/);
    const { results, stored } = await summary();
    expect([own, results, stored.unfetched]).to.deep.equal([[], 0, 0]);
  });
});
