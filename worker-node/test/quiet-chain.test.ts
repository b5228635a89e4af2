import { con, getJobState } from "@conun/sdk";
import { expect } from "chai";
import { pino } from "pino";
import { useSimulation } from "../../test/lib/simulation/mocha.ts";
import { createWorker } from "../src/node.ts";
import type { Worker } from "../src/worker.ts";
import { primesUpTo, Stage } from "./lib/stage.ts";
import { until } from "./lib/wait.ts";

useSimulation();

const OWNER = 1;
const OPERATOR = 2;

describe("a worker on a chain that makes blocks only for transactions", function () {
  this.timeout(300_000);
  let stage: Stage;
  let worker: Worker | undefined;

  before(async () => {
    stage = await Stage.open({}, { lotteryBlocks: 1 });
    await stage.staff(OWNER, OPERATOR, con("100"), con("1000"));
    await stage.anvil.request("evm_setIntervalMining", 0);
    await stage.anvil.request("evm_setAutomine", true);
  });
  after(async () => {
    await worker?.stop();
    await stage?.close();
  });

  it("brings a job to its end through its lottery and its window though nobody else sends anything, and sends little for that", async () => {
    const dataDir = stage.folder();
    worker = await createWorker({
      ...{ operator: stage.wallet(OPERATOR), rpc: stage.node.url, deployment: stage.deployment },
      ...{ dataDir, lockDir: dataDir, log: pino({ level: process.env.LOG_LEVEL ?? "silent" }) },
      config: { work: { cores: 1 } },
    });
    await worker.start();
    const { jobId } = await stage.post({ inputs: primesUpTo(100), ...stage.provable({ challengeWindow: 20 }) });
    const state = await until("the job is settled", async () => {
      const now = await getJobState(stage.requester, { jobId });
      return now.batches.get(0n)?.status === "settled" ? now : undefined;
    });
    const events = new Set(state.timeline.map(({ log }) => log.blockNumber));
    const blocks = (await stage.requester.provider.getBlockNumber()) - state.postedBlock + 1;
    expect(blocks - events.size, "blocks without an event").to.be.at.most(4);
  });
});
