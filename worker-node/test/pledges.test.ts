import {
  type Address,
  type Client,
  con,
  createClient,
  getBalance,
  getJobState,
  getRestingRewards,
  type JobId,
  timeoutGame,
} from "@conun/sdk";
import { expect } from "chai";
import { pino } from "pino";
import { useSimulation } from "../../test/lib/simulation/mocha.ts";
import { createWorker } from "../src/node.ts";
import { Rewards } from "../src/services/disputes/rewards.ts";
import type { Worker } from "../src/worker.ts";
import { attack } from "./lib/challenger.ts";
import { primesUpTo, Stage } from "./lib/stage.ts";
import { until } from "./lib/wait.ts";

useSimulation();

const GAMES = { answerFloor: 300, gameFloor: 600 };
const [WINDOW, QUARANTINE] = [600, 3_000];
const [HONEST, OTHER, WATCHER, BOT] = [2, 4, 5, 6];
const PRICE = con("0.001");

describe("rewards for what a worker knew", function () {
  this.timeout(300_000);
  let stage: Stage;
  let bot: Client;
  const running = new Set<Worker>();
  const said: string[] = [];

  before(async () => {
    stage = await Stage.open(GAMES, {}, { quarantine: QUARANTINE });
    for (const operator of [HONEST, OTHER]) await stage.staff(operator - 1, operator, 0n, con("1000"));
    const { node, deployment } = stage;
    bot = await createClient({ rpc: node.url, deployment, signer: stage.wallet(BOT), pollingMs: 50 });
  });
  afterEach(async function () {
    if (this.currentTest?.state === "failed") process.stderr.write(said.join(""));
    for (const worker of running) await stop(worker);
    // Only now: what a worker says while it stops would be heard by the next test.
    said.length = 0;
  });
  after(async () => {
    await bot?.close();
    await stage?.close();
  });

  async function start(index: number, { folder = stage.folder(), lies = false, least = "0" } = {}): Promise<Worker> {
    const config = { work: { cores: 1 }, watch: { enabled: index === WATCHER, share: 1, min_profit: least } };
    const log = pino({}, { write: (line) => void said.push(line) });
    const where = { rpc: stage.node.url, deployment: stage.deployment, dataDir: folder, lockDir: folder };
    const worker = await createWorker(
      { operator: stage.wallet(index), ...where, config, log, works: index !== WATCHER },
      {
        execute: (honest) => async (task, signal) => {
          const outcome = await honest(task, signal);
          return lies ? { ...outcome, output: Buffer.from("7\n") } : outcome;
        },
      },
    );
    running.add(worker);
    await worker.start();
    return worker;
  }
  async function stop(worker: Worker): Promise<void> {
    running.delete(worker);
    await worker.stop();
  }
  const post = (upTo: number) =>
    stage.post({ inputs: primesUpTo(upTo), ...stage.provable({ challengeWindow: WINDOW, taskFee: PRICE }) });
  const happened = (jobId: JobId, name: string, times = 1) =>
    until(`${name} has happened ${times} times`, async () => {
      const { timeline } = await getJobState(stage.requester, { jobId });
      return timeline.filter((event) => event.name === name).length >= times || undefined;
    });
  const heard = (text: string) => until(text, () => said.some((line) => line.includes(text)) || undefined);
  const addressOf = (index: number) => stage.wallet(index).address as Address;
  const held = (index: number) => getBalance(stage.requester, { address: addressOf(index) });
  const resting = async (index: number) =>
    (await getRestingRewards(stage.requester, { accounts: [addressOf(index)] })).map(({ amount }) => amount);

  /** Another worker brings the batch's result, and is paid. */
  async function redo(jobId: JobId, index: number): Promise<void> {
    await start(index);
    await happened(jobId, "ResultRevealed", 2);
    await stage.pass(WINDOW + 1);
    await happened(jobId, "BatchSettled");
  }

  it("a watcher has the reward, not a bot that challenged first, though it was away when the batch was settled", async () => {
    const liar = await start(OTHER, { lies: true });
    const { jobId, spec } = await post(1000);
    await happened(jobId, "ResultRevealed");
    await stop(liar);
    const { game } = await attack(bot, spec, jobId);
    const folder = stage.folder();
    const watcher = await start(WATCHER, { folder });
    await heard("sent a challenger commitment to the correct result");
    await stop(watcher);
    await stage.pass(GAMES.answerFloor + 60);
    await timeoutGame(bot, { game, spec });

    await redo(jobId, HONEST);
    await start(WATCHER, { folder });
    await heard("revealed a challenger commitment");
    expect([await resting(BOT), await resting(WATCHER)]).to.deep.equal([[], [spec.bond / 2n]]);
    await stage.pass(QUARANTINE);
    await heard("a reward was paid out");
    expect([await held(BOT), await held(WATCHER)]).to.deep.equal([0n, spec.bond / 2n]);
  });

  it("a worker whose right result was refuted while it was away has its price, and the challenger nothing", async () => {
    const folder = stage.folder();
    const away = await start(HONEST, { folder });
    const { jobId, spec } = await post(1200);
    await happened(jobId, "ResultRevealed");
    await stop(away);
    const { game } = await attack(bot, spec, jobId);
    await stage.pass(GAMES.answerFloor + 60);
    await timeoutGame(bot, { game, spec });
    expect(await resting(BOT), "whether or not the batch is done again").to.deep.equal([]);

    await redo(jobId, OTHER);
    await start(HONEST, { folder });
    await heard("an overturned result of ours was correct");
    expect([await resting(BOT), await resting(HONEST - 1)]).to.deep.equal([[], [PRICE]]);
    await stage.pass(QUARANTINE);
    await heard("a reward was paid out");
    expect(await resting(HONEST - 1)).to.deep.equal([]);
  });

  it("a worker challenges the result that spoils its batch, though the reward is less than it asks of others", async () => {
    await Promise.all([start(OTHER, { lies: true }), start(HONEST, { least: "1000" })]);
    const both = stage.provable({ challengeWindow: WINDOW, replicas: 2, maxReplicas: 2 });
    const { jobId } = await stage.post({ inputs: primesUpTo(1300), ...both });
    await heard("challenged a result");
    await stage.pass(GAMES.answerFloor + 60);
    await happened(jobId, "AssignmentRefuted");
    const { timeline } = await getJobState(stage.requester, { jobId });
    expect(timeline.find(({ name }) => name === "AssignmentRefuted")).to.include({ owner: addressOf(OTHER - 1) });
  });

  it("a receipt is read again after a request has failed", async () => {
    const client = await createClient({ rpc: stage.node.url, deployment: stage.deployment });
    const { provider } = client;
    const [{ transactionHash }] = await provider.getLogs({ fromBlock: 0 });
    const sent: string[] = [];
    const send = provider.send.bind(provider);
    provider.send = (method, params) =>
      sent.push(method) === 1 ? Promise.reject(new Error("the node is down")) : send(method, params);
    const rewards = new Rewards({ client, notes: new Map(), signal: new AbortController().signal });
    expect(await rewards.book(transactionHash, addressOf(BOT)).finally(client.close)).to.equal(0n);
    expect(sent).to.deep.equal(["eth_getTransactionReceipt", "eth_getTransactionReceipt"]);
  });
});
