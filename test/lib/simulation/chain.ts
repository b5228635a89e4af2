// A development chain on the virtual clock. anvil executes the transactions; this decides when blocks are made and what time
// they carry, and answers a repeated read from memory until the chain changes.
import { randomUUID } from "node:crypto";
import { rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { type Anvil, startAnvil } from "../anvil.ts";
import { type Answer, AnvilLink } from "./anvil-link.ts";
import { everySecond } from "./clock.ts";
import { holdClock } from "./idle.ts";
import { outsideProcesses } from "./process.ts";

const READS = /^(eth_(?!send|sign|newFilter|getFilter)|net_|web3_|anvil_nodeInfo)/;
const SENDS = /^eth_send/;
/** The sender of a transaction waits for the next blocks, which decide lotteries. */
const LIVELY_BLOCKS = 3;
const NULL: Answer = '"result":null';
/** These are not passed on: the simulation decides them, or `startAnvil` adds them again. */
const OWN_OPTIONS = {
  host: { type: "string" },
  port: { type: "string" },
  "max-persisted-states": { type: "string" },
  "block-time": { type: "string" },
  "mixed-mining": { type: "boolean" },
  "no-mining": { type: "boolean" },
} as const;

const unixSeconds = (): number => Math.floor(Date.now() / 1000);

export class SimulatedChain {
  readonly #anvil: Anvil;
  readonly #idleSeconds: number;
  readonly #link: AnvilLink;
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
  /** Seconds that each block adds to the chain's time whatever the clock says, if a test has asked for that. */
  #fixedStep: number | undefined;
  /** The time of the newest block. */
  #newest = 0;
  #last: Promise<unknown> = Promise.resolve();

  private constructor(anvil: Anvil, link: AnvilLink, idleSeconds: number) {
    this.#anvil = anvil;
    this.#link = link;
    this.#idleSeconds = idleSeconds;
  }

  /**
   * @param args anvil's arguments. Its `--block-time` counts seconds of the virtual clock.
   * @param idleSeconds Seconds between two blocks while nobody sends a transaction.
   */
  static async start(args: readonly string[], idleSeconds: number): Promise<SimulatedChain> {
    const { values, tokens } = parseArgs({ args: [...args], options: OWN_OPTIONS, strict: false, tokens: true });
    const own = tokens.flatMap((token) =>
      token.kind === "option" && token.name in OWN_OPTIONS ? [token.index, token.index + (token.value ? 1 : 0)] : [],
    );
    const socketFile = join(tmpdir(), `conun-anvil-${randomUUID()}`);
    const added = ["--no-mining", "--timestamp", `${unixSeconds()}`, "--ipc", socketFile];
    const anvil = await startAnvil(...args.filter((_, at) => !own.includes(at)), ...added);
    const link = await AnvilLink.open(socketFile);
    rmSync(socketFile);
    // Otherwise a block that no request dates would take the system's time.
    await link.send("anvil_setBlockTimestampInterval", [0]);
    const chain = new SimulatedChain(anvil, link, idleSeconds);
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

  async stop(): Promise<void> {
    this.#stopBlocks();
    await this.#inTurn(() => this.#anvil.stop());
    this.#link.close();
  }

  #ask(method: string, params: unknown[]): Promise<Answer> {
    if (!READS.test(method)) return this.#change(() => this.#execute(method, params));
    const key = method + JSON.stringify(params);
    const answer = this.#answers.get(key) ?? this.#inTurn(() => this.#link.send(method, params));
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
        if (method !== "evm_mine") return this.#link.send(method, params);
        if (number > 0) this.#offset = number - unixSeconds();
        return number > 0 ? this.#mineAt(number) : this.#mine(unixSeconds());
      case "setBlockTimestampInterval":
        this.#fixedStep = number;
        return NULL;
      case "loadState": {
        const answer = await this.#link.send(method, params);
        const block = await this.#link.send("eth_getBlockByNumber", ["latest", false]);
        this.#offset = Math.max(0, Number(JSON.parse(`{${block}}`).result.timestamp) - unixSeconds());
        return answer;
      }
      default: {
        if (SENDS.test(method)) this.#wantedBlocks = LIVELY_BLOCKS;
        const answer = await this.#link.send(method, params);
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
    return this.#mineAt(this.#fixedStep === undefined ? time + this.#offset : this.#newest + this.#fixedStep);
  }

  #mineAt(chainTime: number): Promise<Answer> {
    this.#newest = Math.max(this.#newest, chainTime);
    return this.#link.send("evm_mine", [this.#newest]);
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
}
