// A development chain on the virtual clock. anvil executes the transactions; this decides when blocks are made and what time
// they carry, and answers a repeated read from memory until the chain changes.
import { randomUUID } from "node:crypto";
import { rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { type Anvil, startAnvilAt } from "../anvil.ts";
import { type Answer, AnvilLink } from "./anvil-link.ts";
import { everySecond } from "./clock.ts";
import { holdClock } from "./idle.ts";
import { outsideProcesses } from "./process.ts";

const READS = /^(eth_(?!send|sign|newFilter|getFilter)|net_|web3_|anvil_nodeInfo)/;
const SENDS = /^eth_send/;
/** The sender of a transaction waits for the next blocks, which decide lotteries. */
const LIVELY_BLOCKS = 3;
const NULL: Answer = '"result":null';
const MINING_OPTIONS = {
  "block-time": { type: "string" },
  "mixed-mining": { type: "boolean" },
  "no-mining": { type: "boolean" },
} as const;

const unixSeconds = (): number => Math.floor(Date.now() / 1000);

export class SimulatedChain {
  readonly #anvil: Anvil;
  readonly #socketFile: string;
  readonly #idleSeconds: number;
  #link: AnvilLink | undefined;
  /** How many more blocks follow the last transaction without a rest. */
  #wantedBlocks = 0;
  /** Unix seconds of the last block that the clock has made. */
  #timedAt = 0;
  readonly #answers = new Map<string, Promise<Answer>>();
  readonly #stopBlocks = everySecond((time) => this.#mineIfDue(time));
  /** Seconds between two blocks; undefined if only transactions or requests make them. */
  #interval: number | undefined;
  /** Whether each transaction gets a block at once. */
  #isInstant = false;
  /** Seconds by which tests have set the chain's time ahead. */
  #offset = 0;
  /** The time of the newest block. */
  #newest = 0;
  #last: Promise<unknown> = Promise.resolve();

  private constructor(anvil: Anvil, socketFile: string, idleSeconds: number) {
    this.#anvil = anvil;
    this.#socketFile = socketFile;
    this.#idleSeconds = idleSeconds;
  }

  /**
   * @param args anvil's arguments. Its `--block-time` counts seconds of the virtual clock.
   * @param idleSeconds Seconds between two blocks while nobody sends a transaction.
   */
  static async start(args: readonly string[], idleSeconds: number): Promise<SimulatedChain> {
    const { values } = parseArgs({ args: [...args], options: MINING_OPTIONS, strict: false });
    const isOfMining = (arg: string, at: number) => arg.slice(2) in MINING_OPTIONS || args[at - 1] === "--block-time";
    const socketFile = join(tmpdir(), `conun-anvil-${randomUUID()}`);
    const own = ["--no-mining", "--timestamp", `${unixSeconds()}`, "--ipc", socketFile];
    const anvil = await holdClock(startAnvilAt(0, ...args.filter((arg, at) => !isOfMining(arg, at)), ...own));
    const chain = new SimulatedChain(anvil, socketFile, idleSeconds);
    await chain.#inTurn(() => chain.#connect());
    chain.#interval = Number(values["block-time"]) || undefined;
    chain.#isInstant = values["mixed-mining"] === true || (chain.#interval === undefined && !values["no-mining"]);
    return chain;
  }

  /** Answers the body of a JSON-RPC request, or of a batch of them. */
  async answer(body: string): Promise<string> {
    const given = JSON.parse(body);
    const answerOne = async ({ id, method, params = [] }: { id: number; method: string; params?: unknown[] }) =>
      `{"jsonrpc":"2.0","id":${JSON.stringify(id)},${await this.#ask(method, params)}}`;
    return Array.isArray(given) ? `[${await Promise.all(given.map(answerOne))}]` : answerOne(given);
  }

  get mnemonic(): string {
    return this.#anvil.mnemonic;
  }

  /** See {@link Anvil.restart}. */
  restart(saved?: unknown): Promise<void> {
    return this.#change(async () => {
      await this.#anvil.restart(saved);
      await this.#connect();
    });
  }

  async stop(): Promise<void> {
    this.#stopBlocks();
    await this.#inTurn(() => this.#anvil.stop());
    this.#link?.close();
    rmSync(this.#socketFile, { force: true });
  }

  #ask(method: string, params: unknown[]): Promise<Answer> {
    if (!READS.test(method)) return this.#change(() => this.#execute(method, params));
    const key = method + JSON.stringify(params);
    const answer = this.#answers.get(key) ?? this.#inTurn(() => this.#send(method, params));
    this.#answers.set(key, answer);
    return answer;
  }

  async #execute(method: string, params: unknown[]): Promise<Answer> {
    const number = Number(params[0]);
    switch (method.replace(/^(anvil|evm|hardhat)_/, "")) {
      case "getAutomine":
        return `"result":${this.#isInstant}`;
      case "setAutomine":
        this.#isInstant = params[0] === true;
        if (this.#isInstant) this.#interval = undefined;
        return NULL;
      case "getIntervalMining":
        return `"result":${(!this.#isInstant && this.#interval) || null}`;
      case "setIntervalMining":
        this.#isInstant = false;
        this.#interval = number || undefined;
        return NULL;
      case "increaseTime":
        this.#offset += number;
        return `"result":${this.#offset}`;
      case "setNextBlockTimestamp":
        this.#offset = number - unixSeconds();
        return NULL;
      case "mine":
        if (method !== "evm_mine") return this.#send(method, params);
        if (number > 0) this.#offset = number - unixSeconds();
        return this.#mine(unixSeconds());
      default: {
        if (SENDS.test(method)) this.#wantedBlocks = LIVELY_BLOCKS;
        const answer = await this.#send(method, params);
        // anvil's own instant mining answers before the block exists.
        if (this.#isInstant && SENDS.test(method) && answer.startsWith('"result"')) await this.#mine(unixSeconds());
        return answer;
      }
    }
  }

  async #mineIfDue(time: number): Promise<void> {
    if (this.#interval === undefined) return;
    const pause = this.#wantedBlocks > 0 ? this.#interval : Math.max(this.#interval, this.#idleSeconds);
    if (time < this.#timedAt + pause) return;
    this.#timedAt = time;
    this.#wantedBlocks--;
    await this.#change(() => this.#mine(time));
  }

  #mine(time: number): Promise<Answer> {
    this.#newest = Math.max(this.#newest, time + this.#offset);
    return this.#send("evm_mine", [this.#newest]);
  }

  #change<T>(work: () => Promise<T>): Promise<T> {
    this.#answers.clear();
    return this.#inTurn(work);
  }

  /** Requests reach anvil in the order in which they were made. */
  #inTurn<T>(work: () => Promise<T>): Promise<T> {
    const done = outsideProcesses(() => this.#last.then(work));
    this.#last = done.catch(() => undefined);
    return holdClock(done);
  }

  #send(method: string, params: unknown[]): Promise<Answer> {
    return (this.#link as AnvilLink).send(method, params);
  }

  async #connect(): Promise<void> {
    this.#link = await AnvilLink.open(this.#socketFile);
    // Otherwise a block that no request dates would take the system's time.
    await this.#send("anvil_setBlockTimestampInterval", [0]);
  }
}
