import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Settings } from "@conun/cli-kit/internal";
import { type ConunError, con, getAccount, getJobState, type Hex, type JobId, transfer } from "@conun/sdk";
import { filePassword, writeKeystore } from "@conun/sdk/node";
import { expect } from "chai";
import { pino } from "pino";
import type { CommandContext } from "../../src/commands/context.ts";
import { type LoadedConfig, loadConfig } from "../../src/config/load.ts";
import { createWorker } from "../../src/node.ts";
import type { Worker } from "../../src/worker.ts";
import { primesUpTo, Stage } from "./stage.ts";
import { until } from "./wait.ts";

const [OWNER, OPERATOR, SECOND_OWNER, SECOND] = [1, 2, 3, 4];
const DAY = 86_400;
const WINDOW = 3_000;
/** Results that wait for a second vote. */
export const HIDDEN = 2;

/** A worker with results open, two committed and not shown and one that can be challenged, and its owner at the command line. */
export class Scene {
  readonly stage: Stage;
  readonly folder: string;
  /** The configuration, by dotted key. */
  settings: Settings;
  /** What commands printed, and what the worker logged. */
  readonly printed: string[] = [];
  readonly logged: Record<string, unknown>[] = [];
  worker: Worker | undefined;
  #jobs: JobId[] = [];
  #stake = 0n;

  private constructor(stage: Stage) {
    this.stage = stage;
    this.folder = stage.folder();
    this.settings = {
      ...{ rpc: [stage.node.url], deployment: join(this.folder, "deployment.json"), "work.cores": 1 },
      "key.password_file": join(this.folder, "password"),
      "accept.without_spare": true,
    };
  }

  static async open(): Promise<Scene> {
    return new Scene(await Stage.open({ answerFloor: DAY }, { fillTimeout: DAY, revealFloor: DAY }));
  }

  /** Makes keys and funds, and stakes nothing. */
  async prepare(): Promise<void> {
    const { folder, stage, wallet } = this;
    writeFileSync(join(folder, "deployment.json"), JSON.stringify(stage.deployment));
    writeFileSync(wallet.walletPasswordFile, "correct horse", { mode: 0o600 });
    const write = (file: string, index: number) =>
      writeKeystore(file, stage.wallet(index).privateKey, [filePassword(wallet.walletPasswordFile)], { scryptN: 4096 });
    await Promise.all([write(wallet.wallet, OWNER), write(this.loaded.keyFile, OPERATOR)]);
    await Promise.all([this.fund("2000"), stage.staff(SECOND_OWNER, SECOND)]);
  }

  /** Has the worker, which has stake, make the results. */
  async work(): Promise<void> {
    const { stage } = this;
    const voted = await stage.post({ inputs: primesUpTo(10, 20), batchSize: 1, replicas: 2, maxReplicas: 2 });
    const judged = await stage.post({ inputs: primesUpTo(30), ...stage.provable({ challengeWindow: WINDOW }) });
    this.#jobs = [voted.jobId, judged.jobId];
    await this.start();
    await this.holdsAll();
    this.#stake = await this.#staked();
  }

  get owner(): Hex {
    return this.stage.wallet(OWNER).address as Hex;
  }

  get operator(): Hex {
    return this.stage.wallet(OPERATOR).address as Hex;
  }

  get wallet() {
    return { wallet: join(this.folder, "wallet.json"), walletPasswordFile: join(this.folder, "password") };
  }

  get loaded(): LoadedConfig {
    return loadConfig({ env: { CONUN_CONFIG_DIR: this.folder, CONUN_DATA_DIR: this.folder }, flags: this.settings });
  }

  get context(): CommandContext {
    const print = (text: string) => void this.printed.push(text);
    const out: CommandContext["out"] = {
      ...{ format: "text", live: false, raw: async () => undefined, error: () => undefined },
      ...{ result: (_, text) => print(text), note: print },
    };
    return { loaded: this.loaded, out, yes: true, signal: new AbortController().signal };
  }

  /** What a command prints. */
  async said(command: (context: CommandContext) => Promise<unknown>): Promise<string> {
    this.printed.length = 0;
    await command(this.context);
    return this.printed.join("\n");
  }

  async fund(amount: string): Promise<void> {
    await transfer(this.stage.requester, { to: this.owner, amount: con(amount) });
  }

  /** A worker with the operator's key, as `start` makes it. */
  async launch({ stateDir, lockDir, values } = this.loaded, index = OPERATOR): Promise<Worker> {
    const { node, deployment } = this.stage;
    const log = pino({}, { write: (line) => void this.logged.push(JSON.parse(line)) });
    const places = { rpc: node.url, deployment, dataDir: stateDir, lockDir };
    const worker = await createWorker({ ...places, operator: this.stage.wallet(index), config: values, log });
    await worker.start().catch(async (error) => {
      await worker.stop();
      throw error;
    });
    return worker;
  }

  async start(loaded?: LoadedConfig): Promise<Worker> {
    this.worker = await this.launch(loaded);
    return this.worker;
  }

  async stop(): Promise<void> {
    await this.worker?.stop();
    this.worker = undefined;
  }

  /** Starts it anew, with these settings from now on. */
  async restart(more: Settings = {}): Promise<void> {
    await this.stop();
    this.settings = { ...this.settings, ...more };
    await this.start();
  }

  /** The error of something that has to fail with this code. */
  async fails(code: string, act: () => Promise<unknown>): Promise<ConunError> {
    const error = await act().then(
      () => expect.fail(`no ${code}`),
      (thrown: ConunError) => thrown,
    );
    expect(error.code, error.message).to.equal(code);
    return error;
  }

  /** Waits until the worker runs with all of its results in hand, each with its opening and its deadline. */
  async holdsAll(): Promise<void> {
    await until("the worker answers for all open results", () => {
      const { commitments = [], unopened } = this.worker?.status() ?? {};
      const hidden = commitments.filter(({ unshown }) => unshown?.due !== undefined);
      const shown = commitments.filter(({ status, at }) => status === "revealed" && at !== undefined);
      return (unopened === 0 && hidden.length === HIDDEN && shown.length === 1) || undefined;
    });
  }

  /** Lets a second worker vote and the window end. Resolves when the owner was paid for all, and has all of its stake. */
  async finish(): Promise<void> {
    const { stage } = this;
    const results = async () => {
      const states = await Promise.all(this.#jobs.map((jobId) => getJobState(stage.requester, { jobId })));
      const all = states.flatMap(({ batches }) => [...batches.values()].flatMap(({ assignments }) => assignments));
      return all.filter(({ owner }) => owner === this.owner).map(({ status }) => status);
    };
    const values = { work: { cores: 1 }, accept: { without_spare: true } };
    const second = await this.launch({ ...this.loaded, stateDir: stage.folder(), values }, SECOND);
    try {
      await until("all are shown", async () => !(await results()).includes("committed") || undefined);
      await stage.pass(WINDOW);
      await until("all are paid", async () => (await results()).every((status) => status === "paid") || undefined);
    } finally {
      await second.stop();
    }
    expect(await results()).to.have.length(HIDDEN + 1);
    expect(await this.#staked()).to.equal(this.#stake + this.added);
  }

  /** Units that were staked since the results are open. */
  added = 0n;

  async #staked(): Promise<bigint> {
    return (await getAccount(this.stage.requester, { owner: this.owner })).stake;
  }

  async close(): Promise<void> {
    await this.stop();
    await this.stage.close();
  }
}
