import { deployNetwork, httpProvider, SUPPLY } from "@conun/contracts/internal/deploy";
import { createStorageService, type StorageService } from "@conun/storage-node";
import { assignmentId, commitment, compileProgram, pin, Runner, toHex } from "@conun/vm";
import { id, Wallet } from "ethers";
import { type Anvil, startAnvil } from "../../../test/lib/anvil.ts";
import { loadDeployed } from "../../../test/lib/deployed.ts";
import type { ClientDeployment } from "../../src/client/client.ts";
import {
  type Address,
  type AllotmentId,
  approve,
  authorise,
  type Client,
  type ClientOptions,
  type ConnectOptions,
  Conun,
  claim,
  claimAndCommit,
  commit,
  con,
  createClient,
  getAssignment,
  type Hex,
  type JobId,
  type PostedJob,
  reveal,
  setMarketCap,
  signOperator,
  stake,
  toUnits,
  transfer,
} from "../../src/index.ts";
import { publishOutputs } from "../../src/storage/publish/objects.ts";
import { openInputs } from "../../src/storage/read/inputs.ts";
import { fetchJobManifest, fetchProgram } from "../../src/storage/read/objects.ts";
import { KEYS } from "./keys.ts";

type Computed = { -readonly [Key in keyof ReturnType<Runner["run"]>]: ReturnType<Runner["run"]>[Key] };

/** Batches in one transaction. */
const BUNDLE = 50;

/** A worker of tests: claims, runs, commits and reveals when it is told to, honestly or not. */
export class TestWorker {
  /** Steps that it bills for each batch on top of those of the results. */
  extraSteps = 0n;
  readonly owner: Client;
  readonly operator: Client;
  readonly allotmentId: AllotmentId;
  readonly #storage: Pick<StorageService, "storage">;
  readonly #openings = new Map<string, Parameters<typeof reveal>[1]["openings"][number]>();

  constructor(owner: Client, operator: Client, allotmentId: AllotmentId, storage: Pick<StorageService, "storage">) {
    this.owner = owner;
    this.operator = operator;
    this.allotmentId = allotmentId;
    this.#storage = storage;
  }

  /** Claims and commits. @param lie Changes outputs before they are committed to. */
  async commit(
    job: Pick<PostedJob, "jobId" | "spec" | "hint">,
    batch: bigint,
    slot: number,
    lie = false,
  ): Promise<void> {
    const { jobId, spec } = job;
    await claim(this.operator, { spec, claims: [{ batch, slot }] });
    const { turn } = await getAssignment(this.operator, { jobId, batch, slot });
    const hash = await this.#publish(job, await this.#load(job), { batch, slot, turn }, lie);
    await commit(this.operator, { jobId, commits: [{ batch, slot, commitment: hash }] });
  }

  /** Claims and commits to wrong results for batches that nobody has claimed before, many in each transaction. */
  async forge(job: Pick<PostedJob, "jobId" | "spec" | "hint">, batches: readonly bigint[]): Promise<void> {
    const run = await this.#load(job);
    const claims = [];
    for (const batch of batches) {
      const place = { batch, slot: 0, turn: 0 };
      claims.push({ ...place, commitment: await this.#publish(job, run, place, true) });
    }
    while (claims.length > 0) await claimAndCommit(this.operator, { spec: job.spec, claims: claims.splice(0, BUNDLE) });
  }

  /** Reveals all that it has committed to in a job. */
  async revealAll(jobId: JobId): Promise<void> {
    const openings = [...this.#openings].filter(([key]) => key.startsWith(jobId)).map(([, opening]) => opening);
    const sent = [];
    while (openings.length > 0) sent.push(reveal(this.operator, { jobId, openings: openings.splice(0, BUNDLE) }));
    await Promise.all(sent);
  }

  /** Stores a batch's outputs. @returns The commitment to them. */
  async #publish(
    { jobId, spec }: Pick<PostedJob, "jobId" | "spec">,
    run: (batch: bigint) => Promise<Computed[]>,
    { batch, slot, turn }: { batch: bigint; slot: number; turn: number },
    lie: boolean,
  ): Promise<Hex> {
    const results = await run(batch);
    if (lie) for (const result of results) result.output = new TextEncoder().encode("a lie");
    const firstTask = Number(batch) * spec.batchSize;
    const { hint, resultRoot, ...published } = await publishOutputs({ firstTask, results }, this.#storage.storage);
    const totalSteps = published.totalSteps + this.extraSteps;
    const { chainId, deployment } = this.operator;
    const salt = toHex(crypto.getRandomValues(new Uint8Array(32)));
    const assignment = assignmentId({ chainId, market: deployment.market, jobId, batch, slot, turn });
    const allotment = `0x${this.allotmentId.toString(16).padStart(64, "0")}` as Hex;
    this.#openings.set(`${jobId} ${batch} ${slot}`, { batch, slot, resultRoot, totalSteps, salt, hint });
    return commitment({ assignmentId: assignment, allotmentId: allotment, resultRoot, totalSteps, salt });
  }

  /** Has the next reveal name a place that has nothing. @returns Where the outputs are. */
  moveOutputs(jobId: JobId, batch: bigint, slot: number): string {
    const key = `${jobId} ${batch} ${slot}`;
    const opening = this.#openings.get(key);
    if (opening === undefined) throw new Error("nothing to reveal");
    const elsewhere = "bafkreigh2akiscaildcqabsyg3dfr6chu3fgpregiymsck7e7aqa4s52zy";
    this.#openings.set(key, { ...opening, hint: elsewhere });
    return opening.hint;
  }

  async reveal(jobId: JobId, batch: bigint, slot: number): Promise<void> {
    const opening = this.#openings.get(`${jobId} ${batch} ${slot}`);
    if (opening === undefined) throw new Error("nothing to reveal");
    await reveal(this.operator, { jobId, openings: [opening] });
  }

  /** @returns A function that runs a batch of the job. */
  async #load({ spec, hint }: Pick<PostedJob, "spec" | "hint">) {
    const { storage } = this.#storage;
    const manifest = await fetchJobManifest(hint, spec.manifestDigest, storage);
    const program = compileProgram(pin(await fetchProgram(manifest.program, storage)).module);
    if (program.id !== spec.programId) throw new Error("another program");
    const inputs = await openInputs(manifest.inputs.cid, spec.tasksRoot, storage);
    const { steps, pages, outputBytes } = spec.limits;
    const limits = { steps, pages: Number(pages), outputBytes: Number(outputBytes) };
    const runner = new Runner();
    return async (batch: bigint) => {
      const from = Number(batch) * spec.batchSize;
      const to = Math.min(Number(spec.taskCount), from + spec.batchSize);
      return (await inputs.tasks(from, to)).map(({ region }) => ({ ...runner.run(program, region, limits) }));
    };
  }
}

/** A local chain with CONUN deployed, a storage service, a requester with CON and workers with stake. */
export class Bench {
  readonly anvil: Anvil;
  readonly deployment: ClientDeployment;
  readonly storage: StorageService;
  readonly #open: { close(): Promise<void> }[] = [];

  private constructor(anvil: Anvil, deployment: ClientDeployment, storage: StorageService) {
    this.anvil = anvil;
    this.deployment = deployment;
    this.storage = storage;
  }

  static start(...args: string[]): Promise<Bench> {
    return Bench.startWith({}, ...args);
  }

  /** @param options Of the storage service. */
  static async startWith(options: { readonly now?: () => number }, ...args: string[]): Promise<Bench> {
    const anvil = await startAnvil(...args);
    const storage = createStorageService({ dataDir: null, ...options });
    const [deployment] = await Promise.all([loadDeployed(anvil.url), storage.start()]);
    return new Bench(anvil, deployment, storage);
  }

  /** With the contracts and parameters of a private network, where CON pays for gas. */
  static async startPrivate(): Promise<Bench> {
    // Anvil refuses its own tip once the base fee has fallen below it.
    const anvil = await startAnvil("--chain-id", "4021", "--gas-limit", "100000000", "--base-fee", `${10n ** 13n}`);
    const account = new Wallet(KEYS[0]).address as Address;
    await anvil.fund(account, 2n * SUPPLY);
    const profile = { name: "test", country: "0x4b52", url: "", consensusPeer: "", executionPeer: "" };
    const deployment = await deployNetwork(httpProvider(anvil.url), {
      members: [{ account, key: id("validator"), profile }],
      grants: [{ account, con: con("10000000") }],
    });
    await anvil.request("anvil_setNextBlockBaseFeePerGas", "0xf4240");
    const storage = createStorageService({ dataDir: null });
    await storage.start();
    return new Bench(anvil, deployment, storage);
  }

  async stop(): Promise<void> {
    for (const one of this.#open.splice(0)) await one.close();
    await this.storage.stop();
    await this.anvil.stop();
  }

  /** A client of one of the development keys. The first one holds all CON. */
  async client(key: number | undefined, options: Partial<ClientOptions> = {}): Promise<Client> {
    const signer = key === undefined ? undefined : new Wallet(KEYS[key] as string);
    const { deployment } = this;
    const client = await createClient({ rpc: this.anvil.url, deployment, signer, pollingMs: 20, ...options });
    this.#open.push(client);
    return client;
  }

  /** A requester on a network without a game: its jobs trust one worker, unless they name replicas or a resolver. */
  async conun(key: number, options: Partial<ConnectOptions> = {}): Promise<Conun> {
    const { storage } = this;
    const { disputeGame: _, ...deployment } = this.deployment;
    const signer = new Wallet(KEYS[key] as string);
    const conun = await Conun.connect({
      rpc: this.anvil.url,
      deployment,
      signer,
      storage: storage.url,
      pollingMs: 20,
      ...options,
    });
    for (const name of conun.client.deployment.disputeGame === undefined ? (["estimate", "prepare"] as const) : []) {
      const plan = conun[name].bind(conun);
      const trusting = (...[program, inputs, given]: Parameters<typeof plan>): unknown =>
        plan(program, inputs, { ...given, replicas: given?.replicas ?? 1 });
      Object.assign(conun, { [name]: trusting });
    }
    this.#open.push(conun);
    return conun;
  }

  /** A worker whose owner has so much stake. @param market A dispute resolver, for optimistic jobs. */
  async worker(ownerKey: number, market: Address = this.deployment.market, amount = con("1000")): Promise<TestWorker> {
    const owner = await this.client(ownerKey);
    const operatorWallet = Wallet.createRandom();
    await this.anvil.request("anvil_setBalance", operatorWallet.address, "0x56bc75e2d63100000");
    const treasury = await this.client(0);
    await transfer(treasury, { to: owner.address as Address, amount });
    await approve(owner, { spender: this.deployment.registry, amount });
    await stake(owner, { amount });
    await setMarketCap(owner, { capUnits: toUnits(amount), market });
    const deadline = 4_000_000_000;
    const signature = await signOperator(owner, {
      signer: operatorWallet,
      owner: owner.address as Address,
      deadline,
      market,
    });
    const operatorAddress = operatorWallet.address as Address;
    const { allotmentId } = await authorise(owner, {
      operator: operatorAddress,
      units: toUnits(amount),
      deadline,
      signature,
      market,
    });
    const operator = await this.client(undefined, { signer: operatorWallet });
    return new TestWorker(owner, operator, allotmentId, this.storage);
  }

  /** Lets time pass on the chain. */
  async pass(seconds: number): Promise<void> {
    await this.anvil.request("evm_increaseTime", seconds);
    await this.anvil.request("evm_mine");
  }
}

/** Runs all batches of a job that is not done: one worker a slot, until every slot has revealed. */
export async function runAll(
  job: Pick<PostedJob, "jobId" | "spec" | "hint">,
  workers: readonly TestWorker[],
): Promise<void> {
  const batches = (job.spec.taskCount + BigInt(job.spec.batchSize) - 1n) / BigInt(job.spec.batchSize);
  for (let batch = 0n; batch < batches; batch++) {
    for (const [slot, worker] of workers.entries()) await worker.commit(job, batch, slot);
    for (const [slot, worker] of workers.entries()) await worker.reveal(job.jobId, batch, slot);
  }
}
