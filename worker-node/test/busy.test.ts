import {
  type Client,
  con,
  createClient,
  getAccount,
  getGameClock,
  getJobState,
  type Hex,
  type JobId,
} from "@conun/sdk";
import { expect } from "chai";
import { pino } from "pino";
import { mixer, mixerInput } from "../../test/lib/programs.ts";
import { useSimulation } from "../../test/lib/simulation/mocha.ts";
import { replayRows } from "../src/commands/dispute-rows.ts";
import { createWorker } from "../src/node.ts";
import type { Worker } from "../src/worker.ts";
import { attack, pursue } from "./lib/challenger.ts";
import { Stage } from "./lib/stage.ts";
import { until } from "./lib/wait.ts";

useSimulation();

const GAMES = { answerFloor: 300, gameFloor: 600 };
const [OWNER, OPERATOR, ATTACKER] = [1, 2, 3];
const RESULTS = 8;

describe("a busy worker", function () {
  this.timeout(300_000);
  let stage: Stage;
  let attacker: Client;
  let worker: Worker;

  before(async () => {
    stage = await Stage.open(GAMES);
    await stage.staff(OWNER, OPERATOR, 0n, con("1000"));
    const { node, deployment } = stage;
    attacker = await createClient({ rpc: node.url, deployment, signer: stage.wallet(ATTACKER), pollingMs: 50 });
    const dataDir = stage.folder();
    worker = await createWorker({
      ...{ operator: stage.wallet(OPERATOR), rpc: node.url, deployment, dataDir, lockDir: dataDir },
      ...{ log: pino({ level: process.env.LOG_LEVEL ?? "silent" }), config: { work: { cores: 2 } } },
    });
    await worker.start();
  });
  after(async () => {
    await worker?.stop();
    await attacker?.close();
    await stage?.close();
  });

  const counted = (jobId: JobId, name: string, count: number) =>
    until(`${count} times ${name}`, async () => {
      const { timeline } = await getJobState(stage.requester, { jobId });
      return timeline.filter((event) => event.name === name).length === count ? timeline : undefined;
    });

  it("loses no bond to one game against each of its results, begun at once", async () => {
    const inputs = Array.from({ length: RESULTS }, (_, i) => ({ stdin: mixerInput(2_000_000, i) }));
    const { jobId, spec } = await stage.post({ program: mixer, inputs, ...stage.provable({ challengeWindow: 600 }) });
    await counted(jobId, "ResultRevealed", RESULTS);
    const [row] = await until("it knows what it has to defend", () => {
      const status = worker.status();
      return status.replays?.results === RESULTS ? replayRows(status) : undefined;
    });
    expect(row?.[1]).to.match(/^8 results; disputes over all their tasks would take [1-9]\d* s of replays at worst$/);

    const games = await Promise.all(inputs.map((_, batch) => attack(attacker, spec, jobId, BigInt(batch))));
    const [played, ...left] = games as [(typeof games)[number], ...typeof games];
    await until("all are opened", async () => {
      const clocks = await Promise.all(left.map(({ id }) => getGameClock(attacker, { id })));
      return clocks.every(({ state }) => state === "picking") || undefined;
    });
    await pursue(attacker, played);
    const clocks = await Promise.all(left.map(({ id }) => getGameClock(attacker, { id })));
    await stage.pass(Math.max(...clocks.map(({ challengerLeft }) => challengerLeft)) + 2 * spec.challengeWindow);
    const timeline = await counted(jobId, "BatchSettled", RESULTS);
    expect(timeline.map(({ name }) => name)).to.not.include("AssignmentRefuted");
    const { stake } = await getAccount(stage.requester, { owner: stage.wallet(OWNER).address as Hex });
    expect(stake).to.equal(1_000_000_000n);
    await until("all are booked", () => worker.status().disputes.defended.won === String(RESULTS) || undefined);
  });
});
