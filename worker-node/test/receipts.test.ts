import { getJobState, type JobId } from "@conun/sdk";
import { pino } from "pino";
import { RpcService } from "../../test/lib/rpc/service.ts";
import { createWorker } from "../src/node.ts";
import type { Worker } from "../src/worker.ts";
import { primesUpTo, Stage } from "./lib/stage.ts";
import { until } from "./lib/wait.ts";

const OWNER = 1;
const OPERATOR = 2;

describe("a worker whose endpoint shows no receipts", function () {
  this.timeout(600_000);
  let stage: Stage;
  let service: RpcService;
  const workers = new Set<Worker>();

  before(async () => {
    stage = await Stage.open();
    await stage.staff(OWNER, OPERATOR);
    service = await RpcService.open(stage.node.url, { receiptsAfterMs: 3_600_000 });
  });
  after(async () => {
    await Promise.all([...workers].map((worker) => worker.stop()));
    await service?.stop();
    await stage?.close();
  });

  async function hire(dataDir: string): Promise<Worker> {
    const worker = await createWorker({
      ...{ operator: stage.wallet(OPERATOR), rpc: service.url, deployment: stage.deployment },
      ...{ dataDir, lockDir: dataDir, log: pino({ level: process.env.LOG_LEVEL ?? "silent" }) },
      config: { work: { cores: 1, short_batch_seconds: 0 } },
    });
    workers.add(worker);
    await worker.start();
    return worker;
  }

  const seen = (jobId: JobId, name: string) =>
    until(name, async () => {
      const { timeline } = await getJobState(stage.requester, { jobId });
      return timeline.some((event) => event.name === name) || undefined;
    });

  it("goes on by what the chain shows, also after a restart", async () => {
    const dataDir = stage.folder();
    const first = await hire(dataDir);
    const { jobId } = await stage.post({ inputs: primesUpTo(100), batchSize: 1, challengeWindow: 5 });
    await seen(jobId, "ResultRevealed");
    await first.stop();
    await hire(dataDir);
    await seen(jobId, "BatchSettled");
  });
});
