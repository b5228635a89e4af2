import { randomBytes } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Deployment } from "@conun/contracts";
import {
  type ChainParameters,
  type GameParameters,
  httpProvider,
  parametersOf,
  withInstantBlocks,
} from "@conun/contracts/internal/deploy";
import {
  type Address,
  approve,
  authorise,
  type Client,
  Conun,
  con,
  createClient,
  type Job,
  setMarketCap,
  signOperator,
  stake,
  toUnits,
  transfer,
} from "@conun/sdk";
import type { JobOptions, MarketEvent } from "@conun/sdk/internal";
import { developmentSigner } from "@conun/sdk/node";
import { HDNodeWallet } from "ethers";
import type { Workplace } from "../../cli/src/local/market.ts";
import { type Anvil, asAnvil } from "./anvil.ts";
import { type NodeOptions, startChosenNode } from "./chosen-node.ts";
import { loadDeployed } from "./deployed.ts";
import type { ChainNode } from "./node.ts";
import { mixer } from "./programs.ts";
import { StorageProcess } from "./storage.ts";
import { until } from "./until.ts";
import { WorkerProcess, type WorkerSettings } from "./worker.ts";

/** CON that each owner stakes. */
export const STAKE = con("1000");
/** Until then a consent holds. */
const FAR = 4_000_000_000;
const COINS = 10n ** 20n;

/** A worker to hire. */
export type Hire = Pick<WorkerSettings, "name" | "config" | "lies" | "fault" | "env" | "watches"> & {
  /** Another way to the chain than the direct one. */
  readonly rpc?: string | undefined;
  /** Coins for gas, in wei. */
  readonly gas?: bigint | undefined;
  /** CON that the owner stakes for jobs by votes, in wei. */
  readonly stake?: bigint | undefined;
  /** CON that it stakes for jobs whose results are judged, in wei; none if left out. */
  readonly proofs?: bigint | undefined;
  /** Whose stake it works with; a new account's if left out. */
  readonly owner?: HDNodeWallet | undefined;
};

/** A market with everything real: a chain, contracts, storage and workers, each in processes of their own. */
export class Market {
  readonly node: ChainNode;
  readonly deployment: Deployment;
  readonly storage: StorageProcess;
  /** Everything that any process writes. */
  readonly folder: string;
  /** Keys and passwords that no log and no file may hold. */
  readonly keys: string[] = [];
  readonly password = randomBytes(12).toString("hex");
  readonly #treasury: Client;
  readonly #closing: (() => Promise<unknown>)[] = [];
  readonly #workers: WorkerProcess[] = [];

  private constructor(
    node: ChainNode,
    deployment: Deployment,
    storage: StorageProcess,
    folder: string,
    client: Client,
  ) {
    this.node = node;
    this.deployment = deployment;
    this.storage = storage;
    this.folder = folder;
    this.#treasury = client;
  }

  /**
   * @param chain What the chain's parameters differ in from those of the local chain.
   * @param games What the parameters of games differ in.
   * @param node What the chain itself differs in.
   */
  static async open(
    chain: Partial<ChainParameters> = {},
    games: Partial<GameParameters> = {},
    { blockSeconds, ...node }: Omit<NodeOptions, "mining"> & { readonly blockSeconds?: number } = {},
  ): Promise<Market> {
    // Hundreds of scenarios do not wait for blocks: what several transactions in one do is seen where a pace is given, and on geth.
    const mining = { everySeconds: blockSeconds ?? 1, atOnce: blockSeconds === undefined };
    return Market.on(await startChosenNode({ ...node, mining }), chain, games);
  }

  /** Opens one on a node, which ends with it. Parameters as for {@link Market.open}. */
  static async on(node: ChainNode, chain: Partial<ChainParameters>, games: Partial<GameParameters>): Promise<Market> {
    const folder = mkdtempSync(join(tmpdir(), "conun-scenario-"));
    try {
      const storage = new StorageProcess(folder, "storage");
      const { chainParameters, gameParameters, ...local } = parametersOf.local;
      const parameters = {
        ...local,
        chainParameters: { ...chainParameters, ...chain },
        gameParameters: { ...gameParameters, ...games },
      };
      const [deployment] = await Promise.all([loadDeployed(node.url, parameters), storage.start()]);
      const client = await createClient({ rpc: node.url, deployment, signer: developmentSigner(0), pollingMs: 30 });
      return new Market(node, deployment, storage, folder, client);
    } catch (error) {
      await node.stop();
      throw error;
    }
  }

  /** The market for those who hire workers in this process, as `conun dev` does. */
  get workplace(): Workplace {
    return {
      chain: { rpc: this.node.url },
      deployment: this.deployment,
      storage: this.storage,
      give: (to, amount) => this.give(to, amount),
      giveCoins: (to, amount) => this.node.fund(to, amount),
      setUp: (work) => this.#setUp(work),
    };
  }

  /** The node, for what development chains alone can do. */
  get anvil(): Anvil {
    return asAnvil(this.node);
  }

  /** Ends everything; the folder stays until {@link Market.remove}. */
  async stop(): Promise<void> {
    await Promise.all(this.#workers.map((worker) => worker.stop("SIGKILL")));
    for (const close of this.#closing.splice(0)) await close();
    await this.#treasury.close();
    await this.storage.stop();
    await this.node.stop();
  }

  remove(): void {
    rmSync(this.folder, { recursive: true, force: true });
  }

  /** Something to end with the market. */
  defer(close: () => Promise<unknown>): void {
    this.#closing.push(close);
  }

  request(method: string, ...params: unknown[]): Promise<unknown> {
    return this.node.request(method, ...params);
  }

  async setCoins(account: string, wei: bigint): Promise<void> {
    await this.request("hardhat_setBalance", account, `0x${wei.toString(16)}`);
  }

  /** A new account with coins, whose key nothing may print. */
  async account(coins = COINS): Promise<HDNodeWallet> {
    const wallet = HDNodeWallet.fromSeed(randomBytes(32));
    this.keys.push(wallet.privateKey);
    await this.node.fund(wallet.address, coins);
    return wallet;
  }

  async give(to: string, amount: bigint): Promise<void> {
    await transfer(this.#treasury, { to: to as Address, amount });
  }

  /**
   * A requester with CON.
   *
   * @param pollingMs Milliseconds between two looks at the chain.
   * @param confirmations Blocks until its transactions count.
   */
  async requester(
    amount: bigint,
    storage: string = this.storage.url,
    pollingMs = 50,
    confirmations = 1,
  ): Promise<Conun> {
    const signer = await this.#setUp(async () => {
      const account = await this.account();
      await this.give(account.address, amount);
      return account;
    });
    const { deployment } = this;
    const tx = { confirmations };
    const conun = await Conun.connect({ rpc: this.node.url, deployment, signer, storage, pollingMs, tx });
    this.defer(() => conun.close());
    return conun;
  }

  /** An owner that stakes and authorises an operator, and the operator's worker, not yet started; who watches has no stake. */
  hire(hire: Hire): Promise<WorkerProcess> {
    return this.#setUp(() => this.#hire(hire));
  }

  /** Has what takes many transactions done at once where the chain can do that. */
  #setUp<T>(work: () => Promise<T>): Promise<T> {
    return withInstantBlocks(httpProvider(this.node.url), work);
  }

  async #hire(hire: Hire): Promise<WorkerProcess> {
    const { gas = COINS, watches = false, rpc = this.node.url, ...settings } = hire;
    const { stake: amount = watches ? 0n : STAKE, proofs = 0n } = hire;
    const [owner, operator] = await Promise.all([hire.owner ?? this.account(), this.account(gas)]);
    const { deployment } = this;
    if (amount + proofs > 0n) await this.give(owner.address, amount + proofs);
    const client = await createClient({ rpc: this.node.url, deployment, signer: owner, pollingMs: 30 });
    try {
      if (amount + proofs > 0n) {
        await approve(client, { spender: deployment.registry, amount: amount + proofs });
        await stake(client, { amount: amount + proofs });
      }
      const allotments: [Address | undefined, bigint][] = [
        [deployment.market, amount],
        [deployment.disputeGame, proofs],
      ];
      for (const [market, part] of allotments) {
        if (market === undefined || part === 0n) continue;
        const units = toUnits(part);
        const consent = { signer: operator, owner: owner.address as Address, deadline: FAR, market };
        const signature = await signOperator(client, consent);
        await setMarketCap(client, { capUnits: units, market });
        await authorise(client, { operator: operator.address as Address, units, deadline: FAR, signature, market });
      }
    } finally {
      await client.close();
    }
    const all = { ...settings, watches, owner, operator, rpc, deployment };
    const worker = await WorkerProcess.create(this.folder, all, this.password);
    this.#workers.push(worker);
    return worker;
  }

  /** Hires workers and starts them. */
  async staff(...hires: readonly Hire[]): Promise<WorkerProcess[]> {
    const workers = await this.#setUp(() => Promise.all(hires.map((hire) => this.#hire(hire))));
    await Promise.all(workers.map((worker) => worker.start()));
    return workers;
  }

  /** The logs of all workers: what a failing test is explained by. */
  get logs(): string {
    return this.#workers.map(({ name, log }) => `--- ${name}\n${log.split("\n").slice(-40).join("\n")}`).join("\n");
  }
}

/** Options of jobs of {@link mixer}: enough money, prices one can read, and one trusted worker. */
export const MIXER_JOB = {
  resolver: "votes",
  replicas: 1,
  budget: con("100"),
  price: { taskFee: con("0.1"), stepPrice: con("0.1") },
  limits: { steps: 20_000_000_000n, memoryBytes: 2 ** 17, outputBytes: 64 },
  bond: con("10"),
} as const satisfies JobOptions;

/** Posts a job of {@link mixer}. */
export function post(conun: Conun, inputs: readonly Uint8Array[], options: Partial<JobOptions> = {}): Promise<Job> {
  return conun.map(mixer, inputs, { ...MIXER_JOB, ...options });
}

type EventName = MarketEvent["name"];
export type EventNamed<N extends EventName> = Extract<MarketEvent, { readonly name: N }>;

/** Events of a job by name. */
export async function eventsOf<N extends EventName>(job: Job, name: N): Promise<EventNamed<N>[]> {
  const { timeline } = await job.state();
  return timeline.filter((event): event is EventNamed<N> => event.name === name);
}

/** Waits until a job has a number of events of a name. */
export function whenEvents<N extends EventName>(
  job: Job,
  name: N,
  count = 1,
  market?: Market,
): Promise<EventNamed<N>[]> {
  const context = () => market?.logs ?? "";
  return until(
    `${count} x ${name}`,
    async () => {
      const events = await eventsOf(job, name);
      return events.length >= count ? events : undefined;
    },
    { context },
  );
}
