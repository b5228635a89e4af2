// The web app's retry, on real connections to the scheduler.
import { rejects } from "node:assert/strict";
import { Payloads, readRetryPage } from "@conun/sdk/internal/scheduler";
import { freeScheduledJobs, listScheduledJobs, prepareScheduledRetry } from "@conun/sdk/internal/status";
import { watchScheduledJob } from "@conun/sdk/internal/streams";
import { expect } from "chai";
import { until } from "../../test/lib/until.ts";
import { CheckedLab, right } from "./lib/checked-lab.ts";
import { dial, QUOTA } from "./lib/scheduler-sockets.ts";

const [TASKS, FINISHED] = [5, 2];
const { signal } = new AbortController();

describe("a browser's retry of a scheduler's job", function () {
  this.timeout(30_000);
  const [{ WebSocket }, { micros }] = [globalThis, QUOTA];
  let lab: CheckedLab;
  let validator: string;

  const newest = async () => (await listScheduledJobs(validator, { limit: 1 }, signal))[0];

  async function cancelledJob(options = {}) {
    lab.holds = (task) => task >= FINISHED;
    const job = lab.submit(TASKS, { onResult: async () => undefined, options });
    job.end();
    await until("some tasks have results", async () => (await newest())?.results === FINISHED);
    job.cancel(new Error("The user has stopped it."));
    await rejects(job.done, /stopped/);
    lab.holds = () => false;
    return newest();
  }

  beforeEach(async () => {
    lab = await new CheckedLab().start();
    ({ validator } = lab.as("ada"));
    await lab.addMachines(right);
    // Node's own class does not accept the lab's pinned certificate.
    globalThis.WebSocket = new Proxy(WebSocket, { construct: (_, [url]) => dial(url) });
  });
  afterEach(() => {
    globalThis.WebSocket = WebSocket;
    QUOTA.micros = micros;
    return lab[Symbol.asyncDispose]();
  });

  it("runs the dropped tasks in a job that continues the first one's checkpoints", async () => {
    const first = await cancelledJob();
    const retry = await prepareScheduledRetry(validator, first, signal);
    expect(retry.tasks).to.deep.equal([2, 3, 4]);
    const name = await retry.submit();
    const [job, outputs] = [await newest(), []];
    const onResult = async (result) => {
      outputs[result.index] = Number(result.text());
    };
    await watchScheduledJob(job, { ...lab.as("ada"), options: {}, onResult });
    expect([job.name, outputs]).to.deep.equal([name, retry.tasks.map(right)]);
    const { description } = await readRetryPage(validator, job, 0, signal);
    const { head } = await new Payloads(undefined).decode("job", Buffer.from(description, "base64"), signal);
    expect(head.continues).to.deep.equal([first.name]);
  });

  it("is cancelled if the quota does not cover a task", async () => {
    const retry = await prepareScheduledRetry(validator, await cancelledJob(), signal);
    QUOTA.micros = 1;
    await rejects(retry.submit(), { code: "QUOTA_EXCEEDED" });
    await until("the retry is cancelled", async () => (await newest()).status === "cancelled");
    expect(await newest()).to.include({ tasks: TASKS - FINISHED, micros: 0 });
  });

  it("is refused once the inputs are freed", async () => {
    const job = await cancelledJob();
    await freeScheduledJobs(validator, job.user, [job.name], signal);
    expect(await prepareScheduledRetry(validator, job, signal)).to.equal("expired");
  });

  it("is refused if the job's date check has not passed", async () => {
    const job = await cancelledJob({ measured: { checkLongTask: () => new Promise(() => undefined) } });
    expect(await prepareScheduledRetry(validator, job, signal)).to.equal("webAssembly");
  });
});
