import { parametersOf } from "@conun/contracts/internal/deploy";
import { addPoolMember, type Client, type Conun, con, createPool, fromUnits, getAccount } from "@conun/sdk";
import { expect } from "chai";
import { waitForPoolWorkers } from "../../../cli/src/local/pool-ready.ts";
import { Market, STAKE } from "../../lib/market.ts";
import { preloads } from "../../lib/preloads.ts";
import { openWire, type Wire } from "../../lib/proxy.ts";
import { relayOf } from "../../lib/relay.ts";
import type { StorageProcess } from "../../lib/storage.ts";
import { invitedRpc, openTrustedLab, type TrustedLab } from "../../lib/trusted-lab.ts";
import type { WorkerProcess } from "../../lib/worker.ts";
import type { Fault } from "../../lib/worker-faults.ts";

/** The number of the first pool on a new chain. All workers are its members. */
export const POOL = 1;
/** Seconds that a worker has to commit, and to reveal. A job that waits for a deadline fails its test on any machine. */
export const DEADLINE_SECONDS = 3600;
/** A forger that does not answer loses after about this time, instead of five minutes. */
const GAMES = { answerFloor: 10 };
/** Enough threads to hold the tasks of all cells, each claimed before it is computed. */
const FAULTY_WORK = ["cores = 32", "short_batch_seconds = 0"];

/** What a scenario needs of its network. */
export interface Setting {
  /** Of the worker that is the first to take each job. There is no such worker if left out. */
  readonly fault?: Fault;
  readonly honestWorkers: number;
  /** The chain's shortest challenge window, in seconds. */
  readonly minWindow?: number;
  /** Whether all processes reach the chain through a wire that can be cut. */
  readonly hasRpcWire?: boolean;
  /** Whether the network is closed, and its administrator has declared the pool's machines trusted. */
  readonly isTrusted?: boolean;
}

/** A chain with the rules of a private network, a storage service with a relay, and a pool of workers. */
export class Network {
  market: Market;
  storage: StorageProcess;
  rpcWire: Wire | undefined;
  trustedLab: TrustedLab | undefined;
  /** Reads the chain also during an outage. */
  observer: Conun;
  faulty: WorkerProcess | undefined;
  honest: WorkerProcess[] = [];
  /** Of the pool. */
  #manager: Client;
  readonly #shared = new Map<string, Promise<unknown>>();

  get rpc(): string {
    const { url } = this.rpcWire ?? this.trustedLab ?? this.market.node;
    return this.trustedLab === undefined ? url : invitedRpc(url);
  }

  get workers(): WorkerProcess[] {
    return this.faulty === undefined ? this.honest : [this.faulty, ...this.honest];
  }

  async open({ minWindow, hasRpcWire, isTrusted }: Setting): Promise<void> {
    const chain = {
      ...parametersOf.own.chainParameters,
      ...(minWindow && { minWindow }),
      minCommitTimeout: DEADLINE_SECONDS,
      revealFloor: DEADLINE_SECONDS,
    };
    const market = await Market.open(chain, { ...parametersOf.own.gameParameters, ...GAMES });
    this.market = market;
    this.#manager = (await market.requester(con(1))).client;
    await createPool(this.#manager, { name: "lab" });
    if (isTrusted) this.trustedLab = await openTrustedLab(market.node, this.#manager);
    await this.trustedLab?.adoptPool(POOL);
    if (hasRpcWire) this.rpcWire = await openWire((this.trustedLab ?? market.node).url);
    this.storage = relayOf(market, this.rpc);
    await Promise.all([market.storage.stop(), this.storage.start()]);
    this.observer = await market.requester(con(1), this.storage.url);
  }

  /** Starts the workers. @param requesters Those whose containers they run. */
  async staff({ fault, honestWorkers }: Setting, requesters: readonly string[]): Promise<void> {
    const client = this.#manager;
    const containers =
      requesters.length === 0 ? [] : [`pools = [${POOL}]`, `requesters = ${JSON.stringify(requesters)}`];
    const hire = async (name: string, work: readonly string[], fault?: Fault) => {
      const worker = await this.market.hire({
        name,
        fault,
        rpc: this.rpc,
        proofs: STAKE,
        env: preloads(),
        config: { work, containers },
      });
      await addPoolMember(client, { pool: POOL, owner: worker.owner });
      return worker;
    };
    if (fault !== undefined) this.faulty = await hire("faulty", FAULTY_WORK, fault);
    for (let count = 1; count <= honestWorkers; count++) this.honest.push(await hire(`honest-${count}`, ["cores = 2"]));
    await Promise.all(this.workers.map((worker) => worker.start()));
    const ready = await waitForPoolWorkers(client, POOL, this.workers.length, new AbortController().signal);
    if (requesters.length > 0) expect(ready, "workers that run containers").to.equal(this.workers.length);
  }

  /** Makes something once for all cells. */
  shared<T>(name: string, make: () => Promise<T>): Promise<T> {
    if (!this.#shared.has(name)) this.#shared.set(name, make());
    return this.#shared.get(name) as Promise<T>;
  }

  async skipTime(seconds: number): Promise<void> {
    await this.market.request("evm_increaseTime", seconds);
    await this.market.request("evm_mine");
  }

  /** In wei. Each worker has one stake for jobs with fraud proofs, and one for the others. */
  async stakeLost({ owner }: WorkerProcess): Promise<bigint> {
    return 2n * STAKE - fromUnits((await getAccount(this.observer.client, { owner })).stake);
  }

  async close(): Promise<void> {
    await this.storage?.stop("SIGKILL");
    await this.trustedLab?.stop();
    await this.market?.stop();
    await this.rpcWire?.stop();
  }
}
