import { setTimeout as sleep } from "node:timers/promises";
import { getJobState } from "@conun/sdk";
import { expect } from "chai";
import { pino } from "pino";
import { mattersOf } from "../src/alerts/matters.ts";
import { lateRows } from "../src/commands/dispute-rows.ts";
import { createWorker } from "../src/node.ts";
import type { Worker } from "../src/worker.ts";
import { primesUpTo, Stage } from "./lib/stage.ts";
import { until } from "./lib/wait.ts";

const OWNER = 1;
const OPERATOR = 2;

describe("a worker that wakes when the time for its claims is over", function () {
  this.timeout(300_000);
  let stage: Stage;
  let worker: Worker | undefined;

  before(async () => {
    stage = await Stage.open();
    await stage.staff(OWNER, OPERATOR);
  });
  after(async () => {
    await worker?.stop();
    await stage?.close();
  });

  it("ends them, and says by number what it lost: in its log, its status and its alerts", async () => {
    const errors: { msg: string; batches: number; lost: string }[] = [];
    const log = pino({ level: "error" }, { write: (line: string) => void errors.push(JSON.parse(line)) });
    const dataDir = stage.folder();
    let runs = 0;
    worker = await createWorker(
      {
        ...{ operator: stage.wallet(OPERATOR), rpc: stage.node.url, deployment: stage.deployment },
        ...{ dataDir, lockDir: dataDir, log, config: { work: { cores: 1, short_batch_seconds: 0 } } },
      },
      {
        // The sample is run; then the machine sleeps.
        execute: (honest) => async (task, signal) => {
          if (runs++ > 0) await sleep(3_600_000, undefined, { signal });
          return honest(task, signal);
        },
      },
    );
    await worker.start();
    // The sample is one of two tasks: no batch is done with it.
    const { jobId } = await stage.post({ inputs: primesUpTo(100, 200, 300, 400), batchSize: 2, commitTimeout: 600 });
    const count = (name: string) =>
      until(`2 ${name}`, async () => {
        const { timeline } = await getJobState(stage.requester, { jobId });
        return timeline.filter((event) => event.name === name).length === 2 || undefined;
      });
    await count("BatchClaimed");
    expect(lateRows(worker.status())).to.deep.equal([]);
    await stage.pass(700);
    await count("AssignmentExpired");
    const status = await until("it knows", () => (worker?.status().late?.length === 2 ? worker.status() : undefined));
    expect(status.refuted).to.deep.equal([]);
    const told = /^2 batches ran out of time, and 0\.\d+ CON of the bonds are lost/;
    expect(lateRows(status)[0]?.[1]).to.match(told);
    expect(mattersOf(status, 0n).find(({ key }) => key.startsWith("late:"))?.text).to.match(told);
    expect(errors.map(({ msg }) => msg)).to.include("batches of ours ran out of time");
    expect(errors.reduce((sum, { batches = 0 }) => sum + batches, 0)).to.equal(2);
  });
});
