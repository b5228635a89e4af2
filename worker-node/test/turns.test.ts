import { iJobMarketAbi } from "@conun/contracts/internal";
import { getJobState } from "@conun/sdk";
import { expect } from "chai";
import { Interface } from "ethers";
import { pino } from "pino";
import { reverted, transactionsOf } from "../../test/lib/rpc/sent.ts";
import { useSimulation } from "../../test/lib/simulation/mocha.ts";
import { createWorker } from "../src/node.ts";
import type { Worker } from "../src/worker.ts";
import { primesUpTo, Stage } from "./lib/stage.ts";
import { until } from "./lib/wait.ts";

useSimulation();

const WORKERS = 3;
const BATCHES = 8;
const DUTIES = ["settle", "reveal", "announce"].map((name) => new Interface(iJobMarketAbi).getFunction(name)?.selector);

describe("workers that hold the same batches", function () {
  this.timeout(600_000);
  let stage: Stage;
  const workers: Worker[] = [];

  before(async () => {
    stage = await Stage.open();
    for (let n = 0; n < WORKERS; n++) await stage.staff(2 * n + 1, 2 * n + 2);
    // Transactions of several workers share a block from now on, and some polls go by before the next one.
    await stage.anvil.request("evm_setIntervalMining", 3);
  });
  after(async () => {
    await Promise.all(workers.map((worker) => worker.stop()));
    await stage?.close();
  });

  it("take turns: none reveals or settles for nothing", async () => {
    const warnings: string[] = [];
    const log = pino({ level: "warn" }, { write: (line: string) => void warnings.push(line) });
    for (let n = 0; n < WORKERS; n++) {
      const dataDir = stage.folder();
      const worker = await createWorker({
        ...{ operator: stage.wallet(2 * n + 2), rpc: stage.node.url, deployment: stage.deployment },
        ...{ dataDir, lockDir: dataDir, log, config: { work: { cores: 1 } } },
      });
      workers.push(worker);
      await worker.start();
    }
    const inputs = primesUpTo(...Array.from({ length: BATCHES }, (_, i) => 100 + i));
    const { jobId } = await stage.post({ inputs, batchSize: 1, replicas: 2, maxReplicas: 3, challengeWindow: 5 });
    await until("all is settled", async () => {
      const { batches } = await getJobState(stage.requester, { jobId });
      return [...batches.values()].filter(({ status }) => status === "settled").length === BATCHES || undefined;
    });
    const market = { request: stage.anvil.request } as never;
    for (const { operator } of workers) {
      const failed = await reverted(market, await transactionsOf(market, operator));
      expect(failed.filter((one) => DUTIES.some((selector) => one.endsWith(String(selector))))).to.deep.equal([]);
    }
    expect(warnings.filter((line) => line.includes("a duty is tried again"))).to.deep.equal([]);
  });
});
