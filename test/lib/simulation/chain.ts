// A development chain on the virtual clock. anvil executes the transactions; this decides when blocks are made and what time
// they carry, and answers a repeated read from memory until the chain changes.
import { Agent, request as httpRequest } from "node:http";
import { parseArgs } from "node:util";
import { type Anvil, startAnvilAt } from "../anvil.ts";
import { everySecond } from "./clock.ts";
import { holdClock } from "./idle.ts";
import { outsideProcesses } from "./process.ts";

/** An answer as JSON, without its braces, id and version: `"result":…` or `"error":…`. */
type Answer = string;

const READS = /^(eth_(?!send|sign|newFilter|getFilter)|net_|web3_|anvil_nodeInfo)/;
const SENDS = /^eth_send/;
const NULL: Answer = '"result":null';
const MINING_OPTIONS = {
  "block-time": { type: "string" },
  "mixed-mining": { type: "boolean" },
  "no-mining": { type: "boolean" },
} as const;

const unixSeconds = (): number => Math.floor(Date.now() / 1000);

export class SimulatedChain {
  readonly #anvil: Anvil;
  readonly #agent = new Agent({ keepAlive: true });
  readonly #answers = new Map<string, Promise<Answer>>();
  readonly #stopBlocks = everySecond((time) => this.#mineIfDue(time));
  /** Seconds between two blocks; undefined if only transactions or requests make them. */
  #interval: number | undefined;
  /** Whether each transaction gets a block at once. */
  #isInstant: boolean;
  /** Seconds by which tests have set the chain's time ahead. */
  #offset = 0;
  /** The time of the newest block. */
  #newest = 0;
  #last: Promise<unknown> = Promise.resolve();

  private constructor(anvil: Anvil, interval: number | undefined, isInstant: boolean) {
    this.#isInstant = isInstant;
    this.#anvil = anvil;
    this.#interval = interval;
  }

  /** @param args anvil's arguments. Its `--block-time` counts seconds of the virtual clock. */
  static async start(args: readonly string[]): Promise<SimulatedChain> {
    const { values } = parseArgs({ args: [...args], options: MINING_OPTIONS, strict: false });
    const interval = values["block-time"] === undefined ? undefined : Number(values["block-time"]);
    const isInstant = values["mixed-mining"] === true || (interval === undefined && values["no-mining"] !== true);
    const isOfMining = (arg: string, at: number) => arg.slice(2) in MINING_OPTIONS || args[at - 1] === "--block-time";
    const others = args.filter((arg, at) => !isOfMining(arg, at));
    const anvil = await holdClock(startAnvilAt(0, ...others, "--no-mining", "--timestamp", `${unixSeconds()}`));
    const chain = new SimulatedChain(anvil, interval, isInstant);
    await chain.#inTurn(() => chain.#send("anvil_setBlockTimestampInterval", [0]));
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
      await this.#send("anvil_setBlockTimestampInterval", [0]);
    });
  }

  async stop(): Promise<void> {
    this.#stopBlocks();
    await this.#inTurn(() => this.#anvil.stop());
    this.#agent.destroy();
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
        const answer = await this.#send(method, params);
        // anvil's own instant mining answers before the block exists.
        if (this.#isInstant && SENDS.test(method) && answer.startsWith('"result"')) await this.#mine(unixSeconds());
        return answer;
      }
    }
  }

  async #mineIfDue(time: number): Promise<void> {
    if (this.#interval !== undefined && time % this.#interval === 0) await this.#change(() => this.#mine(time));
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
    return new Promise((resolve, reject) => {
      const options = { method: "POST", agent: this.#agent, headers: { "content-type": "application/json" } };
      const request = httpRequest(this.#anvil.url, options, (response) => {
        let text = "";
        response.setEncoding("utf8").on("data", (part: string) => {
          text += part;
        });
        response.once("end", () => resolve(text.slice(text.search(/"(result|error)":/), -1)));
      });
      request.once("error", reject).end(JSON.stringify({ jsonrpc: "2.0", id: 0, method, params }));
    });
  }
}
