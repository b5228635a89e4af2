import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import {
  type Client,
  concedeGame,
  createClient,
  getAccount,
  getBalance,
  getGameClock,
  getJobState,
  getRestingRewards,
  getWindowEnd,
  type Hex,
  type JobId,
  type JobState,
} from "@conun/sdk";
import { encodeExtension } from "@conun/sdk/protocol";
import { expect } from "chai";
import { pino } from "pino";
import { scriptOf } from "../../test/lib/command.ts";
import { createWorker } from "../src/node.ts";
import { readStatus } from "../src/services/status/status-file.ts";
import { Ledger } from "../src/store/ledger.ts";
import { attack, demandOf, pursue, shownBy, trailOf } from "./lib/challenger.ts";
import { primesUpTo, Stage } from "./lib/stage.ts";
import { until } from "./lib/wait.ts";
import type { ProcessOptions } from "./lib/worker-process.ts";

const SCRIPT = scriptOf("worker-node/test/lib/worker-process.ts");
/** Long enough for a process to be killed and started again; silence is waited for with a jump. */
const GAMES = { answerFloor: 300, gameFloor: 600 };
const WINDOW = 600;
const [HONEST, LIAR, WATCHER, ATTACKER] = [2, 4, 5, 6];

describe("disputes of a worker", function () {
  this.timeout(300_000);
  let stage: Stage;
  let attacker: Client;
  /** Ends when open connections have. */
  let closing: Promise<void> | undefined;
  const children = new Set<ChildProcess>();
  const logs: (() => string)[] = [];

  before(async () => {
    stage = await Stage.open(GAMES, {}, { quarantine: 3_000 });
    await stage.staff(1, HONEST, 0n, 10n ** 21n);
    await stage.staff(3, LIAR, 0n, 10n ** 21n);
    const { node, deployment } = stage;
    attacker = await createClient({ rpc: node.url, deployment, signer: stage.wallet(ATTACKER), pollingMs: 50 });
  });
  afterEach(async function () {
    if (this.currentTest?.state === "failed") for (const log of logs) process.stderr.write(`${log()}\n`);
    logs.length = 0;
    const ended = [...children].map((child) => once(child, "exit"));
    for (const child of children) child.kill("SIGKILL");
    await Promise.all(ended);
  });
  after(async () => {
    await attacker?.close();
    await closing;
    await stage?.close();
  });

  function launch(index: number, folder: string, more: Partial<ProcessOptions> = {}): ChildProcess {
    const options: ProcessOptions = {
      privateKey: stage.wallet(index).privateKey as Hex,
      rpc: stage.node.url,
      deployment: stage.deployment,
      dataDir: folder,
      lockDir: folder,
      kill: undefined,
      ...more,
      config: { ...more.config, work: { cores: 1 } },
    };
    const child = spawn(process.execPath, ["--conditions=conun-source", SCRIPT, JSON.stringify(options)], {
      stdio: ["ignore", "ignore", "pipe"],
    });
    children.add(child);
    let text = "";
    child.stderr?.on("data", (piece) => {
      text += piece;
    });
    logs.push(() => text);
    child.once("exit", () => children.delete(child));
    return child;
  }

  const killed = async (child: ChildProcess): Promise<void> => {
    const [code, signal] = (await once(child, "exit")) as [number | null, string | null];
    expect(signal, String(code)).to.equal("SIGKILL");
  };
  const stateWhen = (jobId: JobId, what: string, name: string) =>
    until(what, async () => {
      const state = await getJobState(stage.requester, { jobId });
      return state.timeline.some((event) => event.name === name) ? state : undefined;
    });
  const stakeOf = async (owner: number) =>
    (await getAccount(stage.requester, { owner: stage.wallet(owner).address as Hex })).stake;
  const names = (state: JobState) => state.timeline.map(({ name }) => name);

  it("a watcher refutes a liar's result, killed with -9 in the middle of its game, and books what it won", async () => {
    const log = pino({ level: "silent" });
    const liar = await createWorker(
      {
        operator: stage.wallet(LIAR),
        ...{ rpc: stage.node.url, deployment: stage.deployment, log, config: { work: { cores: 1 } } },
        ...{ dataDir: stage.folder(), lockDir: stage.folder() },
      },
      {
        execute: (honest) => async (task, signal) => ({ ...(await honest(task, signal)), output: Buffer.from("7\n") }),
      },
    );
    try {
      await liar.start();
      const folder = stage.folder();
      const config = { watch: { enabled: true, share: 1 } };
      const first = launch(WATCHER, folder, { works: false, config, kill: "sent:challenge" });
      const { jobId } = await stage.post({ inputs: primesUpTo(1000), ...stage.provable({ challengeWindow: WINDOW }) });
      await killed(first);
      launch(WATCHER, folder, { works: false, config });
      await stateWhen(jobId, "the result is contested", "ResultContested");
      // What a liar cannot open it does not answer.
      await stage.pass(GAMES.answerFloor + 60);
      const state = await stateWhen(jobId, "the result is refuted", "AssignmentRefuted");
      expect(names(state).filter((name) => name === "ResultContested")).to.have.length(1);
      expect(await stakeOf(3)).to.equal(990_000_000n);
      const booked = (key: "won" | "rewards") =>
        until(`what it has ${key} is booked`, () => {
          const found = readStatus(folder);
          return (found?.disputes.challenged[key] ?? "0") === "0" ? undefined : found;
        });
      const status = await booked("won");
      // Silence proves nothing: the pledge does, once the batch is done again.
      expect(status.disputes.challenged).to.include({ won: "1", lost: "0", running: "0", rewards: "0" });
      expect(BigInt(status.disputes.gasSpent) > 0n).to.equal(true);
      expect(status.watch.looks).to.deep.include.members([{ ...status.watch.looks[0], verdict: "wrong", looks: 1 }]);
      await until("the liar says so", () => (liar.status().refuted.length === 1 ? true : undefined));
      expect(liar.status().refuted[0]).to.include({ job: jobId, slashed: String(10n ** 19n) });
      launch(HONEST, stage.folder());
      await until("it is done again", async () => {
        const again = names(await getJobState(stage.requester, { jobId }));
        return again.filter((name) => name === "ResultRevealed").length === 2 || undefined;
      });
      await stage.pass(WINDOW + 1);
      expect((await booked("rewards")).disputes.challenged.rewards).to.equal(String(5n * 10n ** 18n));
      const address = stage.wallet(WATCHER).address as Hex;
      const [{ releaseAt = 0 } = {}] = await getRestingRewards(stage.requester, { accounts: [address] });
      const held = () => getBalance(stage.requester, { address });
      const before = await held();
      const now = (await stage.requester.provider.getBlock("latest"))?.timestamp ?? 0;
      await stage.pass(releaseAt - now + 1);
      await until("the reward is paid out", async () => (await held()) === before + 5n * 10n ** 18n || undefined);
    } finally {
      await liar.stop();
    }
  });

  it("a worker waits while a challenge holds its other result, and settles both once the hold is lifted", async () => {
    const folder = stage.folder();
    const child = launch(HONEST, folder);
    const limits = { steps: 10n ** 11n, pages: 64n, outputBytes: 1024n };
    const extension = encodeExtension({ replaySpeed: 10n ** 9n });
    const job = stage.provable({ version: 2, extension, limits, challengeWindow: 100 });
    const { jobId, spec } = await stage.post({ inputs: [...primesUpTo(100), ...primesUpTo(200)], ...job });
    const dueAt = (batch: string) =>
      readStatus(folder)?.commitments.find(
        (one) => one.job === jobId && one.batch === batch && one.status === "revealed",
      )?.at;
    const usual = await until("both results wait for their window", () => dueAt("0") && dueAt("1"));
    const { id, game } = await attack(attacker, spec, jobId);
    const held = await getWindowEnd(attacker, { spec, batch: 1n });
    expect(held).to.be.above(usual + 5_000);
    await until("the other result is on hold", () => dueAt("1") === held || undefined);
    const segment = await until("the worker has answered", async () => (await trailOf(attacker, id)).segment);
    await stage.pass(spec.challengeWindow);
    await concedeGame(attacker, { game, spec, segment });
    await until("both are paid", async () => {
      const settled = names(await getJobState(stage.requester, { jobId })).filter((name) => name === "BatchSettled");
      return settled.length === 2 || undefined;
    });
    child.kill("SIGTERM");
    await once(child, "exit");
    // The next test's worker has the same key, and would book a game that has ended only just now.
    await stage.anvil.request("anvil_mine", "0x80", "0x4");
  });

  it("a worker defends its result against a lying challenger, killed with -9 in the middle of the game", async () => {
    const folder = stage.folder();
    let child = launch(HONEST, folder, { kill: "sent:divide" });
    const { jobId, spec } = await stage.post({ inputs: primesUpTo(1500), ...stage.provable() });
    await stateWhen(jobId, "the result is revealed", "ResultRevealed");
    for (const kind of [0, 1, 2]) await demandOf(attacker, spec, kind);
    await until("all demands are answered", async () => ((await shownBy(attacker)) === 3 ? true : undefined));
    const game = await attack(attacker, spec, jobId);
    await pursue(attacker, game, async (round) => {
      if (round !== 0) return;
      await killed(child);
      // Program and inputs are not to be had any more: what it kept is enough.
      closing = stage.storage.stop();
      child = launch(HONEST, folder);
    });
    expect((await getGameClock(attacker, { id: game.id })).state).to.equal("over");
    const state = await getJobState(stage.requester, { jobId });
    expect(names(state)).to.include("ContestEnded").and.not.include("AssignmentRefuted");
    expect(await stakeOf(1)).to.equal(1_000_000_000n);
    // Also the time in which the demands may be followed up.
    await stage.pass(GAMES.answerFloor + 2 * spec.challengeWindow);
    await stateWhen(jobId, "the result is paid", "BatchSettled");
    child.kill("SIGTERM");
    await once(child, "exit");
    const database = new DatabaseSync(join(folder, "worker.db"));
    const books = new Ledger(database).balance("defender");
    database.close();
    expect(books).to.include({ won: 1, lost: 0, running: 0 });
    expect(books.coinsWon > 0n).to.equal(true);
  });
});
