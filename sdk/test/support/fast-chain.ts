import { Interface, toQuantity } from "ethers";
import { RpcService, type ServiceFaults } from "../../../test/lib/rpc/service.ts";
import { type Client, contractEvents, EventReader, type Page } from "../../src/index.ts";
import type { TokenEvent } from "../../src/protocol/events.ts";
import type { Bench } from "./bench.ts";

const TOKEN = new Interface(["function approve(address, uint256)"]);
const SENDER = "0x00000000000000000000000000000000000000a1";
/** Blocks in a second, as on Base. */
export const PER_SECOND = 5;
const LAG = 30 * PER_SECOND;

/** A chain with a block every 0.2 s by its own clock, on which numbered events happen. */
export class FastChain {
  /** Numbers of all events so far. */
  readonly happened: number[] = [];
  readonly #bench: Bench;
  readonly #token: string;
  readonly #services: RpcService[] = [];
  readonly #first: number;
  readonly #began: number;
  #blocks = 0;

  private constructor(bench: Bench, token: string, { number, timestamp }: { number: number; timestamp: number }) {
    this.#bench = bench;
    this.#token = token;
    this.#first = number + 1;
    this.#began = timestamp + 1;
  }

  static async on(bench: Bench): Promise<FastChain> {
    const { provider, deployment } = await bench.client(undefined);
    await bench.anvil.request("anvil_impersonateAccount", SENDER);
    await bench.anvil.request("anvil_setBalance", SENDER, toQuantity(10n ** 24n));
    await bench.anvil.request("evm_setAutomine", false);
    // Nodes that lag have the contracts too.
    await bench.anvil.request("anvil_mine", toQuantity(LAG), "0x0");
    const head = await provider.getBlock("latest");
    if (head === null) throw new Error("no block");
    return new FastChain(bench, deployment.token, head);
  }

  /** One more block, with so many events. */
  async mine(events = 0): Promise<void> {
    const { anvil } = this.#bench;
    for (let i = 0; i < events; i++) {
      const data = TOKEN.encodeFunctionData("approve", [this.#token, this.happened.length]);
      await anvil.request("eth_sendTransaction", { from: SENDER, to: this.#token, data, gas: "0x20000" });
      this.happened.push(this.happened.length);
    }
    await anvil.request("evm_mine", this.#began + Math.floor(this.#blocks++ / PER_SECOND));
  }

  /** A reader of the events behind services with these faults, one address each. */
  async reader(...faults: readonly ServiceFaults[]): Promise<Follower> {
    const services = await Promise.all(faults.map((one) => RpcService.open(this.#bench.anvil.url, one)));
    this.#services.push(...services);
    const pool = { timeoutMs: 10_000, backoffMs: 2 };
    const client = await this.#bench.client(undefined, { rpc: services.map(({ url }) => url), pool, pollingMs: 10 });
    return new Follower(client, services, this.#first);
  }

  async stop(): Promise<void> {
    await Promise.all(this.#services.map((service) => service.stop()));
  }
}

/** Folds over a reader's pages. */
export class Follower {
  readonly client: Client;
  readonly services: readonly RpcService[];
  readonly pages: Page<TokenEvent>[] = [];
  events: readonly TokenEvent[] = [];
  readonly #reader: EventReader<TokenEvent>;

  constructor(client: Client, services: readonly RpcService[], fromBlock: number) {
    this.client = client;
    this.services = services;
    this.#reader = new EventReader(client, contractEvents(client, "token"), { fromBlock });
  }

  /** Numbers of the events that it believes in. */
  get numbers(): number[] {
    return this.events.map((event) => (event.name === "Approval" ? Number(event.value) : -1));
  }

  async read(): Promise<void> {
    for await (const page of this.#reader.read()) {
      const { rewoundTo = Infinity } = page;
      this.events = [...this.events.filter(({ log }) => log.blockNumber <= rewoundTo), ...page.events];
      this.pages.push(page);
    }
  }

  /** As a watcher does: what failed is read at the next look. */
  async look(): Promise<void> {
    await this.read().catch((error) => {
      if (error.code !== "CHAIN_UNAVAILABLE") throw error;
    });
  }
}

/**
 * Events in some of the blocks, read through addresses behind each of which one of two nodes lags by 30 s.
 *
 * @returns What each reader believes in the end.
 */
export async function readWithLag(chain: FastChain, runs: number, events: number, seed = 0): Promise<number[][]> {
  const readers = await Promise.all(
    Array.from({ length: runs }, (_, run) =>
      chain.reader({ lag: LAG, seed: seed + 7_919 * (run + 1), noBlooms: run % 2 === 0 }),
    ),
  );
  const second = async (eventsIn: (block: number) => number) => {
    for (let block = 0; block < PER_SECOND; block++) await chain.mine(eventsIn(block));
  };
  const look = () => Promise.all(readers.map((reader) => reader.look()));
  while (chain.happened.length < events) {
    // None in the newest block, whose header would tell.
    await second((block) => Math.min(block % 2 === 1 ? 2 : 0, events - chain.happened.length));
    await look();
  }
  for (let quiet = 1; quiet <= 64; quiet++) {
    await second(() => 0);
    if (quiet % 4 === 0) await look();
  }
  return readers.map(({ numbers }) => numbers);
}
