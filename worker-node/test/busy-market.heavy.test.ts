import { con, getJobState, getMarketEvents } from "@conun/sdk";
import { expect } from "chai";
import { pino } from "pino";
import { undo } from "../../test/lib/reorg.ts";
import { useSimulation } from "../../test/lib/simulation/mocha.ts";
import { createWorker } from "../src/node.ts";
import { primesUpTo, Stage } from "./lib/stage.ts";
import { until } from "./lib/wait.ts";

useSimulation();

const BATCHES = 280;

describe("workers that follow only a sample of a busy job", function () {
  this.timeout(600_000);
  let stage: Stage;
  const workers = [];
  const said: string[] = [];

  async function start(n: number, dataDir = stage.folder()) {
    const log = pino({ level: "info" }, { write: (line: string) => void said.push(`${n} ${JSON.parse(line).msg}`) });
    const options = {
      ...{ operator: stage.wallet(2 * n + 2), rpc: stage.node.url, deployment: stage.deployment },
      ...{ dataDir, lockDir: dataDir, log, config: { work: { cores: 1 } } },
    };
    const worker = await createWorker(options, { maxEventsPerSecond: 0.1 });
    workers.push(worker);
    await worker.start();
    return { worker, dataDir };
  }
  const times = (words: string) => said.filter((line) => line.includes(words)).length;
  async function eventsOf(jobId, ...names) {
    const ranges = await Array.fromAsync(getMarketEvents(stage.requester, { jobId, names }));
    return ranges.flatMap(({ events }) => events);
  }
  const reach = (jobId, name, count) =>
    until(`${count} times ${name}`, async () => (await eventsOf(jobId, name)).length >= count || undefined, 300);

  before(async () => {
    stage = await Stage.open();
    for (const n of [0, 1]) await stage.staff(2 * n + 1, 2 * n + 2, 0n, con("20000"));
  });
  after(async () => {
    await Promise.all(workers.map((worker) => worker.stop()));
    await stage?.close();
  });

  it("finish it with its audits and a small job beside it, across a reorg and a restart", async () => {
    const [, second] = [await start(0), await start(1)];
    const inputs = primesUpTo(...Array.from({ length: BATCHES }, (_, i) => 100 + i));
    const { jobId } = await stage.post({ inputs, ...stage.provable({ auditRate: 100_000 }) });
    await until("both sample", () => times("only a sample") === 2 || undefined);
    await reach(jobId, "ResultRevealed", 60);
    await undo(stage.anvil, Number(await stage.anvil.request("eth_blockNumber")) - 1);
    await until("both see the reorg", () => times("blocks were reorganised") >= 2 || undefined);
    const small = await stage.post({ inputs: inputs.slice(0, 2), ...stage.provable() });
    await reach(small.jobId, "ResultRevealed", 2);
    await second.worker.stop();
    await start(1, second.dataDir);
    await reach(jobId, "BatchSettled", BATCHES);

    const { batches } = await getJobState(stage.requester, { jobId });
    // A tenth of the batches is drawn: fewer than 8 of 280 has a probability below one in a million.
    expect([...batches.values()].filter(({ slots }) => slots === 2).length).to.be.at.least(8);
    expect(await eventsOf(jobId, "AssignmentExpired", "AssignmentRefuted")).to.deep.equal([]);
    expect(times("ahead of its events")).to.equal(0);
  });
});
