import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Deployment } from "@conun/contracts";
import {
  type ChainParameters,
  type ConunParameters,
  type GameParameters,
  parametersOf,
} from "@conun/contracts/internal/deploy";
import {
  approve,
  authorise,
  type Client,
  con,
  createClient,
  getJobSpec,
  getTerms,
  type Hex,
  Job,
  type JobId,
  type JobSpec,
  NOBODY,
  post,
  setMarketCap,
  signOperator,
  stake,
  toUnits,
  transfer,
  ZERO_HASH,
} from "@conun/sdk";
import {
  buildManifestUri,
  httpStorage,
  jobManifest,
  publishInputs,
  publishJobManifest,
  publishProgram,
} from "@conun/sdk/storage";
import { createStorageService, type StorageService } from "@conun/storage-node";
import { pin, programId, type TaskInput } from "@conun/vm";
import { HDNodeWallet, type Wallet } from "ethers";
import { type Anvil, asAnvil } from "../../../test/lib/anvil.ts";
import { type NodeOptions, startChosenNode } from "../../../test/lib/chosen-node.ts";
import { loadDeployed } from "../../../test/lib/deployed.ts";
import type { ChainNode } from "../../../test/lib/node.ts";

/** What a test may change of a job. */
export type JobOptions = Partial<JobSpec> & {
  readonly inputs: readonly TaskInput[];
  readonly program?: Uint8Array;
  readonly exclude?: readonly string[];
  readonly continues?: { readonly run: JobId; readonly links: string };
  /** The storage that the job names, in place of the stage's. */
  readonly provider?: string;
};

/** The program that counts primes up to the number on its standard input. */
export const PRIMES: Uint8Array = readFileSync(new URL("../../../examples/primes/primes.wasm", import.meta.url));

/** Inputs for it. */
export function primesUpTo(...limits: readonly number[]): TaskInput[] {
  return limits.map((limit) => ({ stdin: new TextEncoder().encode(String(limit)) }));
}

/** Prices that are tiny beside the bond: nothing of it is audited. */
const CHEAP = {
  ...{ taskFee: 1_000_000n, minStepPrice: 1_000_000n, maxStepPrice: 1_000_000n },
  limits: { steps: 200_000_000n, pages: 64n, outputBytes: 1024n },
};

/** A chain with the contracts, a storage service, a requester with CON, and folders that go away. */
export class Stage {
  readonly node: ChainNode;
  readonly deployment: Deployment;
  readonly storage: StorageService;
  readonly requester: Client;
  readonly #folders: string[] = [];
  #salt = 0;

  private constructor(node: ChainNode, deployment: Deployment, storage: StorageService, requester: Client) {
    this.node = node;
    this.deployment = deployment;
    this.storage = storage;
    this.requester = requester;
  }

  /** @param games and @param chain What parameters differ in from those of the local chain. */
  static async open(
    games: Partial<GameParameters> = {},
    chain: Partial<ChainParameters> = {},
    {
      hardfork,
      now,
      ...more
    }: Pick<NodeOptions, "hardfork"> & { readonly now?: () => number } & Partial<
        Pick<ConunParameters, "seedTick" | "quarantine">
      > = {},
  ): Promise<Stage> {
    const node = await startChosenNode({ hardfork, mining: { everySeconds: 1 } });
    const storage = createStorageService({ dataDir: null, ...(now && { now }) });
    try {
      const { gameParameters, chainParameters, ...local } = parametersOf.local;
      const parameters = {
        ...local,
        ...more,
        chainParameters: { ...chainParameters, ...chain },
        gameParameters: { ...gameParameters, ...games },
      };
      const [deployment] = await Promise.all([loadDeployed(node.url, parameters), storage.start()]);
      const signer = wallet(node, 0);
      const requester = await createClient({ rpc: node.url, signer, deployment });
      await approve(requester, { spender: deployment.market, amount: con("1000000") });
      return new Stage(node, deployment, storage, requester);
    } catch (error) {
      await node.stop();
      throw error;
    }
  }

  /** The node, for what development chains alone can do. */
  get anvil(): Anvil {
    return asAnvil(this.node);
  }

  wallet(index: number): Wallet | HDNodeWallet {
    return wallet(this.node, index);
  }

  folder(): string {
    const folder = mkdtempSync(join(tmpdir(), "conun-worker-test-"));
    this.#folders.push(folder);
    return folder;
  }

  /**
   * An owner that stakes and authorises an operator; both are accounts of the chain, by number.
   *
   * @param votes For jobs by votes.
   * @param proofs For jobs whose results are judged.
   */
  async staff(owner: number, operator: number, votes = con("1000"), proofs = 0n): Promise<void> {
    const { deployment, requester, node } = this;
    const ownerWallet = this.wallet(owner);
    const amount = votes + proofs;
    await transfer(requester, { to: ownerWallet.address as Hex, amount });
    const client = await createClient({ rpc: node.url, signer: ownerWallet, deployment });
    try {
      const operatorWallet = this.wallet(operator);
      const deadline = 4_000_000_000;
      await approve(client, { spender: deployment.registry, amount });
      await stake(client, { amount });
      const allotments: [Hex | undefined, bigint][] = [
        [deployment.market, votes],
        [deployment.disputeGame, proofs],
      ];
      for (const [market, part] of allotments) {
        if (market === undefined || part === 0n) continue;
        const consent = { signer: operatorWallet, owner: ownerWallet.address as Hex, deadline, market };
        const signature = await signOperator(client, consent);
        const units = toUnits(part);
        await setMarketCap(client, { capUnits: units, market });
        await authorise(client, { operator: operatorWallet.address as Hex, units, deadline, signature, market });
      }
    } finally {
      await client.close();
    }
  }

  /** Stores and posts a job. */
  async post({
    inputs,
    program = PRIMES,
    exclude,
    continues,
    provider = this.storage.url,
    ...changes
  }: JobOptions): Promise<{ jobId: JobId; spec: JobSpec }> {
    const { requester, storage } = this;
    const store = httpStorage({ url: storage.url });
    const [stored, published] = await Promise.all([publishProgram(program, store), publishInputs(inputs, store)]);
    const manifest = await publishJobManifest(
      jobManifest({
        exclude: [...(exclude ?? [])],
        name: "test",
        description: "",
        continues,
        program: stored,
        inputs: published.index,
        outputs: { mediaType: "text/plain" },
      }),
      store,
    );
    const now = (await requester.provider.getBlock("latest"))?.timestamp ?? 0;
    const spec: JobSpec = {
      version: 1,
      requester: requester.address as Hex,
      salt: `0x${(++this.#salt).toString(16).padStart(64, "0")}`,
      programId: changes.programId ?? programId(pin(program).module),
      tasksRoot: published.tasksRoot,
      taskCount: BigInt(inputs.length),
      batchSize: 2,
      limits: { steps: 1_000_000_000n, pages: 64n, outputBytes: 1024n },
      budget: con("1000"),
      taskFee: con("0.1"),
      minStepPrice: con("1"),
      maxStepPrice: con("1"),
      rampSeconds: 0,
      replicas: 1,
      maxReplicas: 3,
      onNoQuorum: "refund",
      resolver: NOBODY,
      bond: con("10"),
      auditRate: 0,
      commitTimeout: 60,
      challengeWindow: 1,
      postingDeadline: now + 3600,
      terms: (await getTerms(requester)).number,
      manifestDigest: manifest.digest,
      callback: NOBODY,
      project: ZERO_HASH,
      extension: ZERO_HASH,
      ...changes,
    };
    const hint = buildManifestUri({ cid: manifest.cid, providers: [provider] });
    const { jobId } = await post(requester, { spec, hint });
    return { jobId, spec };
  }

  /** A posted job, for its requester. */
  async attach(jobId: JobId): Promise<Job> {
    const storages = { storage: httpStorage({ url: this.storage.url }), providers: [] };
    return new Job(this.requester, storages, await getJobSpec(this.requester, { jobId }));
  }

  /** Results of this are judged: a job that needs one worker. */
  provable(changes: Partial<JobSpec> = {}): Partial<JobSpec> {
    const resolver = this.deployment.disputeGame as Hex;
    return { resolver, replicas: 1, maxReplicas: 1, challengeWindow: 30, batchSize: 1, ...CHEAP, ...changes };
  }

  /** Lets time go by on the chain. */
  async pass(seconds: number): Promise<void> {
    await this.anvil.request("evm_increaseTime", seconds);
    await this.anvil.request("evm_mine");
  }

  async close(): Promise<void> {
    await this.requester.close();
    await this.storage.stop();
    await this.node.stop();
    for (const folder of this.#folders) rmSync(folder, { recursive: true, force: true });
  }
}

function wallet({ mnemonic }: ChainNode, index: number): HDNodeWallet {
  return HDNodeWallet.fromPhrase(mnemonic, undefined, `m/44'/60'/0'/0/${index}`);
}
