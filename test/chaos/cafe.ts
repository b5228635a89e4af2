import { mkdirSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type Conun, con } from "@conun/sdk";
import type { SeatStatus } from "../../worker-node/src/services/status/extension-status.ts";
import { readStatus } from "../../worker-node/src/services/status/status-file.ts";
import { Market } from "../lib/market.ts";
import { until } from "../lib/until.ts";
import { WorkerProcess } from "../lib/worker.ts";
import { Disk } from "./fleet/disk.ts";
import { Endpoint } from "./fleet/endpoint.ts";
import { GasPrice } from "./fleet/gas-price.ts";
import { Hub, type LogLine } from "./fleet/hub.ts";
import { Owner } from "./fleet/owner.ts";
import { PasserBy } from "./fleet/passer-by.ts";
import { nameOf, Seats } from "./fleet/seats.ts";
import { Stream } from "./fleet/stream.ts";
import { PRICE_TABLES } from "./prices.ts";

const SEATS = 50;
/** Computes wrongly from the start. */
const FAULTY_SEAT = 1;
const HOUR = 3600;
/** Seconds of the chain in each second: a day in ten minutes. */
export const PACE = 144;
/** A public chain's times, but for windows: results have to be paid within the run. */
const CHAIN = { minCommitTimeout: 300, minWindow: HOUR, revealFloor: 8 * HOUR, fillTimeout: HOUR, lotteryBlocks: 0 };
/** No chain of this number exists: the hub treats it as any public one. */
const CHAIN_ID = 424_242;
/** Blocks that a fork undoes at most. */
export const DEEPEST_FORK = 6;
const STAKE = con("5000");
const COINS = 10n ** 20n;
const START_SECONDS = 120;
const FINISH_SECONDS = 240;
/** Seats always compute, but for the one with a display, whose only rule is that nobody sits there. */
const GROUPS = `[groups.default]
mode = "always"
cores = 1

[groups.desk]
idle_minutes = 0.02
max_other_load = 1
max_temperature = 1000
on_battery = true
cores = 1
`;

/** A café of fifty seats with its hub, on a market of its own where a day passes in ten minutes. */
export class Cafe {
  readonly market: Market;
  readonly endpoint: Endpoint;
  readonly owner: Owner;
  readonly requester: Conun;
  readonly seats: Seats;
  readonly stream: Stream;
  readonly gas: GasPrice;
  readonly #passerBy: PasserBy;
  /** All hubs that it had, the present one last. */
  readonly hubs: Hub[] = [];
  readonly #disks: (Disk | undefined)[] = [];
  readonly #port: number;
  /** Hubs that only finish what they began. */
  readonly #retiring: Promise<void>[] = [];
  #turn: Promise<void> = Promise.resolve();

  private constructor(market: Market, endpoint: Endpoint, owner: Owner, requester: Conun, seats: Seats, port: number) {
    this.market = market;
    this.endpoint = endpoint;
    this.owner = owner;
    this.requester = requester;
    this.seats = seats;
    this.stream = new Stream(requester);
    this.gas = new GasPrice(market);
    this.#passerBy = new PasserBy(market);
    this.#port = port;
  }

  static async open(): Promise<Cafe> {
    const market = await Market.open(CHAIN, {}, { chainId: CHAIN_ID });
    const endpoint = await Endpoint.open(market.node.url);
    market.defer(() => endpoint.stop());
    const port = await freePort();
    const seats = await Seats.open(SEATS, port);
    market.defer(() => seats.stop());
    seats.setFaulty([FAULTY_SEAT]);
    // A job counts as posted only when no fork undoes it any more.
    const requester = await market.requester(con("1000000"), market.storage.url, 200, DEEPEST_FORK + 1);
    const cafe = new Cafe(market, endpoint, await Owner.create(market), requester, seats, port);
    await cafe.hire();
    await market.request("evm_setAutomine", false);
    await market.request("evm_setIntervalMining", 1);
    await market.request("anvil_setBlockTimestampInterval", PACE);
    return cafe;
  }

  get hub(): Hub {
    return this.hubs.at(-1) as Hub;
  }

  /** That of the hub; undefined where none can be mounted. */
  get disk(): Disk | undefined {
    return this.#disks.at(-1);
  }

  /** Has a new hub with a key of its own, not yet started. */
  async hire(): Promise<Hub> {
    const { deployment, folder, password } = this.market;
    const name = `hub-${this.hubs.length + 1}`;
    const state = join(folder, name, "state");
    mkdirSync(state, { recursive: true });
    this.#disks.push(Disk.mount(state));
    const groups = join(folder, "fleet.toml");
    writeFileSync(groups, GROUPS);
    const fleet = ["enabled = true", `port = ${this.#port}`, `file = ${JSON.stringify(groups)}`];
    const work = ["cores = 1", "short_batch_seconds = 4"];
    const operator = await this.market.account();
    await this.#byOwner(() => this.owner.employ(operator, STAKE));
    const settings = { name, owner: this.owner.wallet, operator, rpc: this.endpoint.url, deployment };
    const config = { run: ['mode = "never"'], work, fleet, ...PRICE_TABLES };
    const hub = new Hub(folder, await WorkerProcess.create(folder, { ...settings, config }, password));
    this.hubs.push(hub);
    await this.fund();
    return hub;
  }

  /** A hub with another operator's key takes the seats over; the one before finishes what it began. */
  async succeed(): Promise<void> {
    const before = this.hub;
    const next = await this.hire();
    await before.stop();
    this.seats.leave();
    await before.retire();
    this.#retiring.push(this.#dismiss(before));
    await this.work();
    if (this.hub !== next) throw new Error("two hubs followed at once");
  }

  /** Resolves when hubs that were followed by others owe nothing any more, and have given their stake back. */
  async retired(): Promise<void> {
    await Promise.all(this.#retiring);
  }

  async #dismiss(hub: Hub): Promise<void> {
    const owes = () => {
      const status = this.#statusOf(hub);
      return status?.commitments.length !== 0 || status.claimed !== undefined;
    };
    await until("the hub before owes nothing", () => !owes(), {
      seconds: FINISH_SECONDS,
      context: () => hub.log.slice(-3000),
    });
    await hub.stop();
    await this.#byOwner(() => this.owner.dismiss(hub.worker.operator));
  }

  /** One thing at a time of what changes the chain itself, and of what the owner does on it by hand. */
  inTurn(act: () => Promise<void>): Promise<void> {
    const done = this.#turn.then(act);
    this.#turn = done.catch(() => undefined);
    return done;
  }

  /** The owner is not what is tried here: its transactions meet no dear gas, and no fork undoes them. */
  #byOwner(act: () => Promise<void>): Promise<void> {
    return this.inTurn(async () => {
      await act();
      await sleep((DEEPEST_FORK + 1) * 1000);
    });
  }

  #statusOf({ worker }: Hub) {
    return readStatus(join(this.market.folder, worker.name, "state"));
  }

  /** Gives operators their coins again: they came from nowhere, and go where blocks are undone. */
  async fund(): Promise<void> {
    for (const { worker } of this.hubs) await this.market.setCoins(worker.operator, COINS);
  }

  /** @returns What all hubs log from now on. */
  listen(): () => readonly LogLine[] {
    const before = new Map(this.hubs.map((hub) => [hub, hub.log.length]));
    return () => this.hubs.flatMap((hub) => hub.since(before.get(hub) ?? 0));
  }

  /** Starts the hub, and waits for the seats to come back. */
  async work(): Promise<void> {
    await this.hub.start();
    if (this.seats.groups === 0) this.seats.join(this.hub.joinCode);
    await this.whole();
  }

  /** Resolves when all seats compute for the hub, but for those that are out. */
  whole(): Promise<void> {
    const isThere = ({ hold }: SeatStatus) => hold === undefined || hold.reason === "wrong";
    return this.#seen("all seats compute", (seats) => seats.filter(isThere).length === this.seats.count);
  }

  /** Resolves when the hub says that a seat computes. */
  computes(seat: number): Promise<void> {
    const does = ({ name, hold }: SeatStatus) => name === nameOf(seat) && hold === undefined;
    return this.#seen(`seat ${seat} computes`, (seats) => seats.some(does));
  }

  /** Resolves when the hub says it of its seats anew: a killed hub's status still has them all. */
  async #seen(what: string, holds: (seats: readonly SeatStatus[]) => boolean): Promise<void> {
    const before = this.#statusOf(this.hub)?.updatedAt;
    const isSaid = () => {
      const status = this.#statusOf(this.hub);
      return status?.updatedAt !== before && holds(status?.fleet?.seats ?? []);
    };
    await until(what, isSaid, { seconds: START_SECONDS, context: () => this.hub.log.slice(-3000) });
  }

  async close(): Promise<void> {
    this.gas.stop();
    this.#passerBy.stop();
    for (const hub of this.hubs) await hub.stop("SIGKILL");
    await this.market.stop();
    for (const disk of this.#disks) disk?.unmount();
  }
}

function freePort(): Promise<number> {
  return new Promise((resolve, reject) => {
    const server = createServer();
    server.once("error", reject);
    server.listen(0, "127.0.0.1", () => {
      const { port } = server.address() as { port: number };
      server.close(() => resolve(port));
    });
  });
}
