import { join } from "node:path";
import type { Eip1193Provider, Signer } from "ethers";
import { type Client, LOCAL_CHAIN_ID } from "../client/client.ts";
import { createClient } from "../client/create.ts";
import { failure } from "../errors/failure.ts";
import { hasCode } from "../errors/has-code.ts";
import { enableOperations } from "../outages/context.ts";
import { isOfClosedNetwork, LAB_OUTAGE_SECONDS } from "../outages/limit.ts";
import { asOperation } from "../outages/operation.ts";
import { holdRequest, holdRequestsOf } from "../outages/requests.ts";
import { isOutage } from "../outages/retry.ts";
import { pinBy } from "../pinning.ts";
import { checkPrivateOption } from "../private/option.ts";
import { hasMembers } from "../protocol/own-chain.ts";
import { jobId as checkJobId, type Hex } from "../protocol/primitives.ts";
import { Conun as BrowserConun, type ConnectOptions as RpcOptions } from "../requester/conun.ts";
import type { Job } from "../requester/job.ts";
import { chosenRuntimes, nativeRuntimes } from "../requester/local/chosen-runtime.ts";
import type { EstimateOptions, MapOptions } from "../requester/options.ts";
import type { PipelineScheduler } from "../requester/pipeline/options.ts";
import type { Estimate } from "../requester/plan/estimate.ts";
import type { FileTask, TaskInput, TaskInputs } from "../requester/plan/inputs.ts";
import { namesLocalFiles } from "../requester/plan/inputs.ts";
import type { NamedProgram, Program, ProgramLoader } from "../requester/plan/program.ts";
import { warn } from "../requester/request/accept.ts";
import { OffMarketJob } from "../requester/run/off-market-job.ts";
import type { StreamOptions, TaskStream } from "../requester/streams/open.ts";
import type { PreparedJob } from "../requester/submit/prepare.ts";
import { takeTurnsBy } from "../requester/submit/turns.ts";
import { openStorages, type StorageSource } from "../storage/storages.ts";
import { assertKeyAllowed, developmentSigner } from "./devkeys.ts";
import { type ContainerOptions, containerOptionsIn, withoutContainerOptions } from "./images/options.ts";
import { unlockKeystore } from "./keystore.ts";
import { LocalContainers } from "./local-containers.ts";
import { LocalRuntime } from "./local-runtime.ts";
import { readLogin } from "./login.ts";
import { generatedPassword } from "./login-key.ts";
import { openNetwork } from "./members.ts";
import type { NetworkDefinition } from "./networks.ts";
import { filePassword } from "./passwords.ts";
import { conunPaths } from "./paths.ts";
import { paymentTurn } from "./payment-turn.ts";
import { isQuickToPin, pinCached } from "./pin-cached.ts";
import { useProxy } from "./proxy.ts";
import type { LabScheduler } from "./scheduler/lab-scheduler.ts";
import { buildProgram } from "./scripts/program.ts";

/** A network by its name or definition, in place of addresses. */
export interface NetworkConnectOptions extends Omit<RpcOptions, "rpc" | "deployment"> {
  /** `local`, a name of `networks.json`, the address of any member of a network, an invitation, or a whole definition. */
  readonly network: string | NetworkDefinition;
  /** In place of the network's own. */
  readonly rpc?: RpcOptions["rpc"] | undefined;
  /** @internal For a caller that deals with a lab's scheduler itself: the connection uses only the market. */
  readonly isMarketOnly?: boolean | undefined;
}

interface Resolved extends RpcOptions {
  /** Whether the addresses are those of a closed network that has answered this machine before, and so not mistyped. */
  readonly isJoined?: boolean;
}

type NodeInputs = TaskInputs | readonly (TaskInput | FileTask)[];
type WithContainer<T> = T & ContainerOptions;

/** How to connect from Node. */
export type NodeConnectOptions = RpcOptions | NetworkConnectOptions;

/**
 * Reads programs that are named by a path or a `file:` address; scripts become programs.
 *
 * @public
 */
export const fileLoader: ProgramLoader = async (place, signal) => (await buildProgram(place, { signal })).bytes;

/** The requester's way in, with files, named networks, and a funded account on the local chain. */
export class Conun extends BrowserConun {
  readonly #runtime = new LocalRuntime();
  readonly #containers = new LocalContainers(this.client);
  readonly #closed = new AbortController();
  #isMarketOnly = false;

  /**
   * Connects to a network. Without `network` and `rpc`, it uses the network and the key of `conun login`.
   *
   * On the local chain a signer may be left out: the first development account signs. Publicly known keys are refused
   * everywhere else.
   *
   * @throws ConunError `KEY_PUBLIC`, and what {@link openNetwork} and {@link createClient} throw.
   *
   * @example
   * const conun = await Conun.connect({ network: "local" });
   * const job = await conun.map("./primes.wasm", inputs, { budget: con("5") });
   */
  static override async connect(
    given: NodeConnectOptions | Omit<NetworkConnectOptions, "network" | "rpc"> = {},
  ): Promise<Conun> {
    await useProxy();
    enableOperations();
    const options = "network" in given || "rpc" in given ? given : await withLogin(given);
    const resolved = "network" in options ? await resolve(options) : options;
    const signer: Signer | Eip1193Provider | undefined = resolved.signer;
    const open = (): Promise<Client> => openClient(resolved);
    const isNamed = "network" in options && typeof options.network === "string";
    const client = await (isNamed ? asOperation(options, open) : open());
    try {
      if (signer !== undefined && client.address !== undefined) assertKeyAllowed(client.address, client.chainId);
      if (client.address !== undefined) takeTurnsBy(client, paymentTurn(client));
      pinBy(pinCached, isQuickToPin);
      const storages = holdRequestsOf(client, openStorages(resolved.storage, resolved.storageToken));
      const conun = new Conun(client, storages, resolved.loader ?? fileLoader);
      conun.#isMarketOnly = "isMarketOnly" in given && given.isMarketOnly === true;
      chosenRuntimes.set(client, resolved.runtime ?? conun.#runtime);
      nativeRuntimes.set(client, resolved.nativeRuntimes ?? [conun.#containers]);
      return conun;
    } catch (error) {
      await client.close();
      throw error;
    }
  }

  /**
   * Makes a container program, as {@link buildContainerProgram} does. With `private`, its image is encrypted with keys that follow
   * from a signature of the signer. Its platform and CUDA version default to those of the pool's machines. Without `onNotice`,
   * the warnings of the build go to `onWarning`, or else to the console.
   */
  async buildContainer(place: string | undefined, options: WithContainer<MapOptions> = {}): Promise<NamedProgram> {
    const { buildForTarget } = await import("./images/program.ts");
    const { poolTarget } = await import("./images/target.ts");
    const key = checkPrivateOption(options)
      ? await (await import("../private/index.ts")).stableAccountKeyOf(this.client)
      : undefined;
    const target = await asOperation(options, () => poolTarget(this.client, options));
    const { onNotice = (text: string): void => warn(options, /^warning: (.*)/s.exec(text)?.[1]) } = options;
    return buildForTarget(place, { ...options, onNotice, target, blobKey: key && ((digest) => key.blobKey(digest)) });
  }

  override async estimate(
    program: Program,
    inputs: NodeInputs,
    options: WithContainer<EstimateOptions> = {},
  ): Promise<Estimate> {
    const [staged, tasks] = await this.#staged(program, inputs, options);
    const own = withoutContainerOptions(options);
    const scheduler = await this.#scheduler();
    if (scheduler === undefined) return super.estimate(staged, tasks, own);
    const work = { program: await this.load(staged, own.signal), options: own };
    return asOperation(own, () => scheduler.estimate(work, (chosen) => super.estimate(work.program, tasks, chosen)));
  }

  override async prepare(
    program: Program,
    inputs: NodeInputs,
    options: WithContainer<MapOptions> = {},
  ): Promise<PreparedJob> {
    // An image is encrypted as it is built.
    const own = await this.withPrivacy(withoutContainerOptions(options));
    return super.prepare(...(await this.#staged(program, inputs, { ...options, ...own })), own);
  }

  /**
   * Also runs containers in a pool: a Python or R script with `native`, a conda environment with `env`, or an `image`.
   *
   * @example
   * const job = await conun.map("classify.py", photos, { pool: "lab", native: true, threads: 4 });
   */
  override async map(program: Program, inputs: NodeInputs, options: WithContainer<MapOptions> = {}): Promise<Job> {
    const [staged, tasks] = await this.#staged(program, inputs, options);
    const own = withoutContainerOptions(options);
    const scheduler = await this.#scheduler();
    if (scheduler === undefined) return super.map(staged, tasks, own);
    const work = { program: await this.load(staged, own.signal), options: own };
    const market = {
      post: (rest: TaskInputs) => super.map(work.program, rest, { ...own, private: own.private ?? false }),
      find: (key: string) => this.findOnMarket(key, own),
    };
    return asOperation(own, () => scheduler.map(work, tasks, market));
  }

  override async find(key: string, options: Parameters<BrowserConun["find"]>[1] = {}): Promise<Job | undefined> {
    return (await (await this.#scheduler())?.findByKey(key, options.signal)) ?? super.find(key, options);
  }

  override async attach(jobId: Hex, options: Parameters<BrowserConun["attach"]>[1] = {}): Promise<Job> {
    const find = async () => (await this.#scheduler())?.find(checkJobId(jobId), options.signal);
    // Only a job of the market has a block. Users name their own jobs, so another user's must not hide one of the market.
    const scheduled = options.fromBlock === undefined ? await find() : undefined;
    if (scheduled?.attempts[0].isOwn) return scheduled;
    return super.attach(jobId, options).catch(async (error: unknown) => {
      const job = hasCode(error, "JOB_UNKNOWN") ? (scheduled ?? (await find())) : undefined;
      return job ?? Promise.reject(error);
    });
  }

  override async withReposts(job: Job, options: MapOptions = {}): Promise<Job> {
    return job instanceof OffMarketJob ? job : super.withReposts(job, options);
  }

  /** @internal */
  async pipelineScheduler(): Promise<PipelineScheduler | undefined> {
    const scheduler = await this.#scheduler();
    return scheduler && new (await import("./scheduler/scheduled-pipeline.ts")).ScheduledPipelines(this, scheduler);
  }

  /** @internal */
  protected override async withPrivacy(options: MapOptions): Promise<MapOptions> {
    return this.#isMarketOnly ? options : super.withPrivacy(options);
  }

  /** Undefined where there can be none. */
  async #scheduler(): Promise<LabScheduler | undefined> {
    if (this.#isMarketOnly || !hasMembers(this.client.deployment)) return undefined;
    return new (await import("./scheduler/lab-scheduler.ts")).LabScheduler(this.client, this.#closed.signal);
  }

  /**
   * Opens a stream, for tasks that depend on earlier results. In a trusted lab, they go straight to idle workers and are sealed into
   * jobs afterwards. Elsewhere, tasks that are submitted together form a job.
   *
   * @throws ConunError as {@link load}. `submit` rejects as {@link map} and `Job.gather` do.
   *
   * @example
   * await using stream = await conun.stream("fit.py", { native: true });
   * const first = await stream.submit("0.1");
   * const second = await stream.submit(first.text());
   */
  async stream(program: Program, options: WithContainer<StreamOptions> = {}): Promise<TaskStream> {
    const { openStream } = await import("../requester/streams/open.ts");
    const [built, scheduler] = [await this.#built(program, options), await this.#scheduler()];
    return openStream(this, built, withoutContainerOptions(options), scheduler?.stream.bind(scheduler));
  }

  async #staged(
    given: Program,
    inputs: NodeInputs,
    options: WithContainer<EstimateOptions>,
  ): Promise<[Program, TaskInputs]> {
    const program = await this.#built(given, options);
    if (!Array.isArray(inputs) || !inputs.some(namesLocalFiles)) return [program, inputs];
    const { stageFiles } = await import("./files/stage.ts");
    const staged = await asOperation(options, async () =>
      stageFiles(this, await this.load(program, options.signal), () => inputs, options),
    );
    const tasks: TaskInput[] = [];
    for await (const task of staged.read()) tasks.push(task);
    return [staged.program, tasks];
  }

  async #built(program: Program, options: WithContainer<EstimateOptions>): Promise<Program> {
    const [given] = containerOptionsIn(options);
    if (given === undefined) {
      // The loader of paths takes no options.
      const { allowSecret, signal } = options;
      const isPath =
        (typeof program === "string" || program instanceof URL) && !/^(https?|data|blob):/.test(String(program));
      return isPath && allowSecret !== undefined ? buildProgram(String(program), { allowSecret, signal }) : program;
    }
    if (!options.native && !options.image && !options.env) {
      throw failure("ARGUMENT_INVALID", `${given}: this option needs \`native\` or \`image\`.`);
    }
    if (typeof program === "string" || program instanceof URL) return this.buildContainer(String(program), options);
    throw failure("ARGUMENT_INVALID", `${given}: the program must be the path of a script or of an image.`);
  }

  override async close(): Promise<void> {
    this.#closed.abort(failure("DETACHED", "The connection was closed."));
    await Promise.all([this.#runtime.stop(), this.#containers.close(), super.close()]);
  }
}

/** Adds what `conun login` has saved. CONUN_NETWORK and CONUN_PASSWORD_FILE apply as they do to commands. */
async function withLogin(options: Omit<NetworkConnectOptions, "network">): Promise<NetworkConnectOptions> {
  const { CONUN_NETWORK: named, CONUN_PASSWORD_FILE: passwordFile } = process.env;
  const network = named || readLogin()?.network;
  if (network === undefined) {
    throw failure("NETWORK_UNKNOWN", "No network was given.", { hint: "Give `network`, or run `conun login`." });
  }
  if (options.signer !== undefined || network === "local") return { ...options, network };
  const keystore = join(conunPaths().config, "wallet.json");
  const passwords = [() => generatedPassword(keystore), ...(passwordFile ? [filePassword(passwordFile)] : [])];
  return { ...options, network, signer: await unlockKeystore(keystore, passwords) };
}

async function resolve({ network, ...options }: NetworkConnectOptions): Promise<Resolved> {
  const asking = { onNotice: options.pool?.onNotice, signal: options.signal };
  const definition = typeof network === "string" ? await openNetwork(network, asking) : network;
  const { deployment } = definition;
  const storage: StorageSource | undefined =
    options.storage ?? (definition.storage.length === 0 ? undefined : definition.storage);
  const subgraph = options.subgraph ?? definition.subgraph;
  const signer = options.signer ?? (deployment.chainId === LOCAL_CHAIN_ID ? developmentSigner(0) : undefined);
  const rpc = options.rpc ?? definition.rpc;
  const money = { ...definition.money, ...options.money };
  const isJoined =
    options.rpc === undefined && definition.members !== undefined && definition.rpc.some(isOfClosedNetwork);
  return { ...options, rpc, deployment, storage, subgraph, money, signer, isJoined };
}

function openClient(options: Resolved): Promise<Client> {
  const open = (): Promise<Client> => createClient(options);
  if (options.isJoined !== true) return open();
  const probe = async (): Promise<void> => (await createClient({ ...options, signer: undefined })).close();
  return holdRequest({ probe, mayExplain: isOutage, seconds: LAB_OUTAGE_SECONDS }, open, options.signal);
}
