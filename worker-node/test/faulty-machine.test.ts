import { getJobState, type JobId } from "@conun/sdk";
import { expect } from "chai";
import { pino } from "pino";
import { echo } from "../../vm/test/lib/programs.ts";
import { mattersOf } from "../src/alerts/matters.ts";
import { resumeCommand } from "../src/commands/pause.ts";
import { parseConfig } from "../src/config/load.ts";
import { poolCheck } from "../src/doctor/pool.ts";
import { createWorker } from "../src/node.ts";
import type { Execute } from "../src/runtime/execute.ts";
import { obstaclesIn } from "../src/services/status/obstacles.ts";
import type { Worker } from "../src/worker.ts";
import { echoInputs, spoiled } from "./lib/seats.ts";
import { Stage } from "./lib/stage.ts";
import { until } from "./lib/wait.ts";

describe("a machine whose memory fails", function () {
  this.timeout(180_000);
  const logged: string[] = [];
  let stage: Stage;
  let worker: Worker;
  let stateDir: string;
  /** It is wrong the first time that it runs a task of a job, and its self-test sees nothing. */
  let isFaulty = true;

  before(async () => {
    stage = await Stage.open({}, { fillTimeout: 3600 });
    await stage.staff(1, 2);
    stateDir = stage.folder();
    const seen = new Set<string>();
    const hardware =
      (sound: Execute): Execute =>
      async (task, signal) => {
        const outcome = await sound(task, signal);
        const key = `${task.jobId}/${task.index}`;
        const isWrong = isFaulty && task.jobId !== "" && !seen.has(key);
        seen.add(key);
        return isWrong ? spoiled(outcome) : outcome;
      };
    worker = await createWorker(
      {
        ...{ operator: stage.wallet(2), rpc: stage.node.url, deployment: stage.deployment },
        ...{ dataDir: stateDir, lockDir: stage.folder() },
        log: pino({ level: "error" }, { write: (line) => void logged.push(line) }),
        config: { run: { mode: "always" }, work: { cores: 1, short_batch_seconds: 0 } },
      },
      { hardware },
    );
    await worker.start();
  });
  after(async () => {
    await worker?.stop();
    await stage?.close();
  });

  const statusOf = async (jobId: JobId) =>
    (await getJobState(stage.requester, { jobId })).batches.get(0n)?.assignments[0]?.status;
  const alerts = () => mattersOf(worker.status(), 0n).map(({ text }) => text);

  it("gives back what it holds and says so; repaired, it finds what it had committed to wrongly", async () => {
    const waiting = await stage.post({ program: echo, inputs: echoInputs(2), replicas: 2 });
    await until("a result waits for others", async () => (await statusOf(waiting.jobId)) === "committed" || undefined);
    const { jobId } = await stage.post({ program: echo, inputs: echoInputs(60), batchSize: 60, commitTimeout: 600 });
    await until("the batch is given back", async () => (await statusOf(jobId)) === "released" || undefined);

    const told = /This machine computed a wrong result .* in task \d+ of job .*resume --repaired/;
    expect(obstaclesIn(worker.status(), 0n).map(({ what, todo }) => `${what} ${todo}`)[0]).to.match(told);
    expect(alerts().join()).to.match(told);
    expect(logged.join()).to.contain("this machine computed a wrong result");
    const loaded = { config: parseConfig({}), stateDir };
    const [, selfTest] = await poolCheck(loaded as never, new AbortController().signal).run();
    expect(selfTest).to.include({ name: "self-test", level: "fail" });

    isFaulty = false;
    await resumeCommand({ loaded, out: { result: () => undefined } } as never, { repaired: true });
    await until("it knows", () => worker.status().wrong?.[0]);
    // By votes a wrong result costs the price of its batch, not the bond.
    expect(alerts().join()).to.match(
      /wrong result. It is revealed anyway, which can cost 0\.2\d* CON; not revealing it would cost 10 CON/,
    );
    expect(logged.filter((line) => line.includes("a result of ours is wrong"))).to.have.length(1);
    const next = await stage.post({ program: echo, inputs: echoInputs(2) });
    await until("it works again", async () => (await statusOf(next.jobId)) === "paid" || undefined);
  });
});
