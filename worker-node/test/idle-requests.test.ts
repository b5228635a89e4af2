import { con, getJobState } from "@conun/sdk";
import { fetchLiveness } from "@conun/sdk/internal/pools";
import { expect } from "chai";
import { pino } from "pino";
import { openWire, type Wire } from "../../test/lib/proxy.ts";
import { createWorker } from "../src/node.ts";
import type { Worker } from "../src/worker.ts";
import { primesUpTo, Stage } from "./lib/stage.ts";
import { until } from "./lib/wait.ts";

const [OWNER, OPERATOR] = [1, 2];

describe("a worker with nothing to do on a development chain", function () {
  this.timeout(300_000);
  let stage: Stage;
  let wire: Wire;
  let worker: Worker;
  const said: string[] = [];

  before(async () => {
    stage = await Stage.open();
    await stage.staff(OWNER, OPERATOR, 0n, con("1000"));
    wire = await openWire(stage.node.url);
    const dataDir = stage.folder();
    worker = await createWorker({
      ...{ operator: stage.wallet(OPERATOR), rpc: wire.url, deployment: stage.deployment, dataDir, lockDir: dataDir },
      log: pino({}, { write: (line) => void said.push(JSON.parse(line).msg) }),
      storage: [stage.storage.url],
      config: { work: { cores: 1 } },
    });
    await worker.start();
  });
  after(async () => {
    await worker?.stop();
    await wire?.stop();
    await stage?.close();
  });

  async function rests(): Promise<void> {
    let since = { asked: -1, block: 0 };
    await until("it knows of two blocks without having asked for any", () => {
      const now = { asked: wire.seen("eth_getBlockByNumber"), block: worker.status().chain.block };
      if (now.asked !== since.asked) since = now;
      return now.block >= since.block + 2 || undefined;
    });
  }
  const liveness = async () =>
    (await fetchLiveness([stage.storage.url], [worker.operator])).get(worker.operator).status;
  const seen = (jobId: Parameters<typeof getJobState>[1]["jobId"], name: string) =>
    until(name, async () => (await getJobState(stage.requester, { jobId })).timeline.find((one) => one.name === name));

  it("reads no empty blocks, and misses neither a job that came while it was cut off nor a leap of time", async () => {
    await rests();
    expect(await liveness()).to.equal("unknown");
    wire.cut();
    const { jobId } = await stage.post({ inputs: primesUpTo(100), ...stage.provable({ challengeWindow: 900 }) });
    wire.mend();
    await seen(jobId, "ResultRevealed");
    await until("its heartbeat", async () => (await liveness()) === "online" || undefined);
    await rests();
    await stage.pass(901);
    await seen(jobId, "AssignmentPaid");
  });

  it("does not call it a reorganisation where its endpoint has lost blocks", async () => {
    await stage.anvil.request("evm_setIntervalMining", 0);
    const snapshot = await stage.anvil.request("evm_snapshot");
    await stage.anvil.request("anvil_mine", "0x8", "0x3c");
    const head = await stage.requester.provider.getBlockNumber();
    await until("it has read them", () => worker.status().chain.block === head || undefined);
    await stage.anvil.request("evm_revert", snapshot);
    await stage.anvil.request("evm_mine");
    await until("it says so", () => said.find((line) => line.startsWith("the endpoint has fewer blocks")));
    expect(said.join()).to.not.include("reorganised");
  });
});
