// The market of one seed: a chain with the rules of a private network, a storage service, workers and requesters.
import { appendFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parametersOf } from "@conun/contracts/internal/deploy";
import { addPoolMember, type Conun, con, createPool } from "@conun/sdk";
import { waitForPoolWorkers } from "../../cli/src/local/pool-ready.ts";
import { POOL } from "../guarantees/lib/network.ts";
import { User } from "../guarantees/lib/user.ts";
import { Market, STAKE } from "../lib/market.ts";
import { relayOf } from "../lib/relay.ts";
import { MarketLog } from "../lib/simulation/market-log.ts";
import { RpcEndpoint } from "../lib/simulation/rpc-endpoint.ts";
import type { StorageProcess } from "../lib/storage.ts";
import { invitationAt, openTrustedLab, type TrustedLab } from "../lib/trusted-lab.ts";
import type { WorkerProcess } from "../lib/worker.ts";
import { Pace } from "./pace.ts";
import type { Plan, WorkerPlan } from "./plan.ts";
import { Traffic } from "./traffic.ts";

/** Disputes end after a minute or two instead of ten, which saves most of a seed's CPU time. */
const GAMES = { answerFloor: 30, gameFloor: 120 };
const LOOK_MS = 250;

export class World {
  readonly plan: Plan;
  readonly market: Market;
  storage: StorageProcess;
  /** Manages the pool, and reads the chain also during an outage. */
  observer: Conun;
  log: MarketLog;
  readonly workers = new Map<string, WorkerProcess>();
  readonly users = new Map<string, User>();
  /** The way to the chain of each worker and user, and of `storage`. */
  readonly endpoints = new Map<string, RpcEndpoint>();
  readonly traffic = new Traffic();
  readonly pace = new Pace();
  readonly #closing = new AbortController();
  #lab: TrustedLab | undefined;
  #began = Date.now();

  private constructor(plan: Plan, market: Market) {
    this.plan = plan;
    this.market = market;
  }

  static async open(plan: Plan): Promise<World> {
    const { chainParameters, gameParameters } = parametersOf.own;
    const node = plan.hasInstantBlocks ? {} : { blockSeconds: 1 };
    return new World(plan, await Market.open(chainParameters, { ...gameParameters, ...GAMES }, node));
  }

  /** Aborted when the run is over, also by a failure. */
  get signal(): AbortSignal {
    return this.#closing.signal;
  }

  async populate(): Promise<void> {
    const { market, plan } = this;
    this.storage = relayOf(market, await this.#connect("storage"));
    await Promise.all([market.storage.stop(), this.storage.start()]);
    const observer = await market.requester(con(1), this.storage.url, LOOK_MS);
    this.observer = observer;
    await market.workplace.setUp(async () => {
      await createPool(observer.client, { name: "lab" });
      if (plan.isTrusted) await this.#declareTrust();
      for (const { user } of plan.jobs) {
        const network = { market, observer, storage: this.storage, rpc: await this.#connect(user) };
        this.users.set(user, await User.create(network, user));
      }
      for (const worker of plan.workers) await this.#hire(worker);
    });
    await Promise.all(this.workers.values().map((worker) => worker.start()));
    await waitForPoolWorkers(observer.client, POOL, this.workers.size, this.signal);
    this.log = new MarketLog(observer.client, await observer.client.provider.getBlockNumber());
    this.#began = Date.now();
    void this.#traceEvents().catch(() => undefined);
  }

  /** How many events of this name the market has had. */
  countOf(event: string): number {
    return this.log.events.filter(({ name }) => name === event).length;
  }

  nameOf(address: string): string {
    const worker = this.workers.values().find(({ owner, operator }) => [owner, operator].includes(address));
    return worker?.name ?? this.users.entries().find(([, { key }]) => key.address === address)?.[0] ?? address;
  }

  /** Adds a line to the trace, with the seconds since the first job began and the time that the logs show. */
  note(text: string): void {
    const seconds = ((Date.now() - this.#began) / 1000).toFixed(2).padStart(8);
    appendFileSync(join(this.market.folder, "trace.txt"), `${seconds} ${new Date().toISOString()} ${text}\n`);
  }

  async close(): Promise<void> {
    this.#closing.abort();
    this.pace.stop();
    this.traffic.stop();
    await Promise.all([this.storage?.stop("SIGKILL"), ...this.users.values().map((user) => user.kill())]);
    for (const endpoint of this.endpoints.values()) endpoint.close();
    await this.#lab?.stop();
    await this.market.stop();
  }

  async #connect(name: string): Promise<string> {
    const chain = RpcEndpoint.at(this.market.node.url);
    const endpoint = await RpcEndpoint.open((body) => {
      if (body.includes("eth_sendRawTransaction")) this.pace.noteActivity();
      // Only a validator's own methods pass its gate, which costs two sockets.
      const server = (body.includes('"conun_') && this.#lab) || chain;
      return this.traffic.toChain(body, () => server.answer(body));
    });
    this.endpoints.set(name, endpoint);
    return this.plan.isTrusted ? invitationAt(endpoint.url) : endpoint.url;
  }

  /** The directory never changes in a run, so the gate is asked only once. */
  async #declareTrust(): Promise<void> {
    const lab = await openTrustedLab(this.market.node, this.observer.client);
    this.#lab = lab;
    await lab.adoptPool(POOL);
    this.traffic.directory = await lab.directory();
  }

  async #hire({ name, cores, misbehaviour: fault }: WorkerPlan): Promise<void> {
    const config = { work: [`cores = ${cores}`] };
    const rpc = await this.#connect(name);
    const worker = await this.market.hire({ name, fault, rpc, proofs: STAKE, config });
    await addPoolMember(this.observer.client, { pool: POOL, owner: worker.owner });
    this.workers.set(name, worker);
  }

  async #traceEvents(): Promise<void> {
    for (let noted = 0; ; await sleep(LOOK_MS, undefined, { signal: this.signal })) {
      await this.log.update();
      for (const { name, jobId, batch, slot, owner, requester, log } of this.log.events.slice(noted)) {
        const party = owner ?? requester;
        const place = [jobId?.slice(0, 10), batch, slot].filter((part) => part !== undefined).join("/");
        this.note(`block ${log.blockNumber}: ${name} ${place} ${party === undefined ? "" : this.nameOf(party)}`);
      }
      noted = this.log.events.length;
    }
  }
}
