import type { Eip1193Provider, Signer } from "ethers";
import { getPrepaid, withdrawPrepaid } from "../client/actions/market/accounts.ts";
import { getJobSpec } from "../client/actions/market/getJobSpec.ts";
import { getJob } from "../client/actions/market/jobs.ts";
import { getBalance } from "../client/actions/token.ts";
import type { Client, ClientOptions } from "../client/client.ts";
import { createClient } from "../client/create.ts";
import { earlierClients } from "../client/earlier.ts";
import { type EventSpan, getMarketEvents } from "../client/events/get.ts";
import { type PostedJob, postedJob } from "../client/events/jobs.ts";
import { signing, type WriteOptions, type Written } from "../client/write.ts";
import { collectEvidence, type Evidence } from "../dispute/evidence/evidence.ts";
import { type DisputeExplanation, explainDispute } from "../dispute/evidence/explain.ts";
import type { GameQuery } from "../dispute/evidence/game-record.ts";
import { type DisputesFilter, type ListedDispute, listDisputes } from "../dispute/list.ts";
import type { DisputePlayer } from "../dispute/player/player.ts";
import { storageSource } from "../dispute/source.ts";
import { failure } from "../errors/failure.ts";
import { withDefaultPrivacy } from "../extensions/privacy.ts";
import { History } from "../history/history.ts";
import { asOperation } from "../outages/operation.ts";
import { checkPrivateOption } from "../private/option.ts";
import { isPrivate } from "../private/spec.ts";
import type { JobSpec } from "../protocol/market.ts";
import { type Address, jobId as checkJobId, type Hex, sameAddress } from "../protocol/primitives.ts";
import { jobIdOf } from "../protocol/spec.ts";
import type { Runtime } from "../runtimes/runtime.ts";
import { openStorages, type StorageSource, type Storages } from "../storage/storages.ts";
import { connections } from "./children/connection.ts";
import { Job } from "./job.ts";
import { chosenRuntimes, nativeRuntimes, type TaskRuntime } from "./local/chosen-runtime.ts";
import type { EstimateOptions, MapOptions } from "./options.ts";
import type { CancelledPipeline, CancelPipelineOptions, PipelineOptions, PipelineStage } from "./pipeline/options.ts";
import type { JoinOptions } from "./pipeline/outputs.ts";
import type { PipelineStep } from "./pipeline/step.ts";
import type { Estimate } from "./plan/estimate.ts";
import type { TaskInputs } from "./plan/inputs.ts";
import { type LoadedProgram, loadProgram, type Program, type ProgramLoader } from "./plan/program.ts";
import type { Submission, SubmitOptions } from "./posting/poster.ts";
import { RepostingJob } from "./reposting-job.ts";
import type { RunParts } from "./segments/long-run.ts";
import { type Solvency, solvency } from "./settle/solvency.ts";
import { payAndDeposit } from "./submit/pay.ts";
import type { PreparedJob } from "./submit/prepare.ts";
import type { PreparedRepost } from "./submit/prepare-repost.ts";
import type { LongRun, LongRunOptions, StartLongRunOptions } from "./types/long-run.ts";
import type { ChallengerOptions } from "./verify/challenger.ts";

const onDemand = () => import("./on-demand.ts");
const longRuns = () => import("./segments/long-run.ts");
const pipelines = () => import("./pipeline/pipeline.ts");

/** How to connect as a requester. */
export interface ConnectOptions extends Omit<ClientOptions, "signer"> {
  /** Who posts and pays: any ethers signer or browser wallet. Without it, jobs can be read and estimated. */
  readonly signer?: Signer | Eip1193Provider | undefined;
  /** Where programs, inputs and outputs are. */
  readonly storage?: StorageSource | undefined;
  /** Bearer token of the first storage service, where it asks for one; adapters bring their own. */
  readonly storageToken?: string | undefined;
  /** Reads programs that are named by a path; the Node entry brings one for files. */
  readonly loader?: ProgramLoader | undefined;
  /** Runs trial tasks, spot checks and backups. By default, processes on all cores in Node, and this thread in a browser. */
  readonly runtime?: TaskRuntime | undefined;
  /** Run other programs than WebAssembly here, to break ties and to replay tasks. In Node by default Podman, if it is installed. */
  readonly nativeRuntimes?: readonly Runtime[] | undefined;
}

export type { SubmitOptions };

/** Which jobs to list. */
export interface JobsFilter extends EventSpan {
  /** Only jobs of this account. */
  readonly requester?: Address | undefined;
}

/** The requester's way in: post jobs, come back to them, collect what was found. */
export class Conun {
  /** The connection, for all actions of `@conun/sdk`. */
  readonly client: Client;
  /** Jobs, earnings, prices and disputes of the past: from the subgraph where there is one, else from the chain. */
  readonly history: History;
  readonly #storages: Storages | undefined;
  readonly #loader: ProgramLoader | undefined;
  readonly #posting = new Map<string, Promise<Job>>();

  protected constructor(client: Client, storages: Storages | undefined, loader: ProgramLoader | undefined) {
    this.client = client;
    this.history = new History(client);
    this.#storages = storages;
    this.#loader = loader;
    connections.set(client, this);
  }

  /**
   * Connects to a chain and a storage.
   *
   * @throws ConunError as {@link createClient}, `ARGUMENT_INVALID` for malformed storage addresses.
   *
   * @example
   * const conun = await Conun.connect({ rpc: ["https://one.example", "https://two.example"], signer, storage });
   * const job = await conun.map(program, inputs, { budget: con("5"), replicas: 2 });
   * for await (const result of job.results()) save(result.index, result.output);
   * const { spent, refunded } = await job.settle();
   */
  static async connect(options: ConnectOptions): Promise<Conun> {
    const storages = openStorages(options.storage, options.storageToken);
    const requests = globalThis.process && (await import("../outages/requests.ts"));
    const client = await createClient(options);
    chosenRuntimes.set(client, options.runtime);
    nativeRuntimes.set(client, options.nativeRuntimes);
    return new Conun(client, requests?.holdRequestsOf(client, storages) ?? storages, options.loader);
  }

  /** The signer's account; undefined without signer. */
  get address(): Address | undefined {
    return this.client.address;
  }

  /** Reads and pins a program. Throws `PROGRAM_UNREADABLE`, `PROGRAM_REFUSED` with `details.problems`. */
  load(program: Program, signal?: AbortSignal): Promise<LoadedProgram> {
    return loadProgram(program, this.#loader, signal);
  }

  /** What a job would cost; nothing is stored, signed or posted. The first WebAssembly tasks are run here, and the largest. */
  async estimate(program: Program, inputs: TaskInputs, options: EstimateOptions = {}): Promise<Estimate> {
    checkPrivateOption(options);
    const { estimateJob } = await onDemand();
    return asOperation(options, async () =>
      estimateJob(this.client, await this.load(program, options.signal), inputs, options),
    );
  }

  /**
   * Stores and plans a job without posting it: a dry run, or to be looked at before {@link submit}.
   * Long tasks get checkpoints only if `checkpoints` is given, such as `{}`; `submit` and `resume` then need `runBudget` too.
   */
  async prepare(program: Program, inputs: TaskInputs, given: MapOptions = {}): Promise<PreparedJob> {
    checkPrivateOption(given);
    const options = await this.withPrivacy(given);
    const { checkpoints = false } = options;
    const loaded = await this.load(program, options.signal);
    const requester = signing(this.client).address;
    const { storage } = this.#requireStorages();
    const { prepareJob, saltOf, searchedInputs, linkedSalt } = await onDemand();
    const requireKey = async (): Promise<void> => (await longRuns()).requireStableKey(this.client);
    const salt = linkedSalt(saltOf(requester, options.key), options);
    return asOperation(options, () =>
      prepareJob(
        this.client,
        storage,
        loaded,
        searchedInputs(inputs, options),
        { ...options, checkpoints },
        salt,
        requireKey,
      ),
    );
  }

  /**
   * Posts a prepared job, or any specification with the place of its manifest.
   *
   * What ends it after the posting was sent, an abort too, is thrown as a ConunError with `details.jobId`: the job may
   * stand on the chain, and {@link attach} comes back to it.
   *
   * @throws ConunError `HINT_UNREACHABLE` before anything is sent, and as {@link map}; `DETACHED` if the signal aborts after the posting was sent.
   */
  async submit(job: Submission, options: SubmitOptions = {}): Promise<Job> {
    const { spec, hint, seed, tried, comparing } = job;
    const { submitJob } = await onDemand();
    return asOperation(options, () =>
      submitJob(
        this,
        job,
        options,
        (jobId, follower) =>
          new Job(this.client, this.#storages, { jobId, spec, hint, seed, comparing }, tried, follower),
      ),
    );
  }

  /**
   * Runs a program once for each input: stores, posts, and returns as soon as the job stands on the chain. Without a `budget`
   * it is what {@link estimate} suggests, of which what is not spent comes back. Tasks that run out of steps are posted again
   * within it while the results are read. With a `budget`, long tasks run with checkpoints for as long as it lasts.
   *
   * With a `key` the same account never posts twice: a job posted with it before is returned, unless its work, privacy or pool
   * is another, or it can cost more than the `budget`. A failure after the posting was sent has `details.jobId`, as in {@link submit}.
   *
   * @throws ConunError `PROGRAM_REFUSED`, `TASK_TOO_LONG`, `BUDGET_TOO_SMALL`, `BALANCE_TOO_LOW` or with `prepaid` `PREPAID_TOO_LOW`,
   * `KEY_REUSED`, `SECRET_FOUND`, `STORAGE_*`, `HINT_UNREACHABLE`, `SIGNER_MISSING`, `GAS_TOO_LOW`, `CHAIN_UNAVAILABLE`, and ContractErrors of `post`.
   */
  async map(program: Program, inputs: TaskInputs, given: MapOptions = {}): Promise<Job> {
    checkPrivateOption(given);
    const options = await this.withPrivacy(given);
    if (options.repost === false || options.limits?.steps !== undefined) return this.#map(program, inputs, options);
    return this.withReposts(await this.#map(program, inputs, options), options);
  }

  /**
   * The same job as {@link map} gives it: its `results` have tasks that ran out of steps posted again, and give what these
   * come to then. For jobs of {@link submit}, {@link resume} and {@link attach}.
   *
   * @param options Those that it was posted with. With `repost: false` nothing is posted, but what was is found.
   */
  async withReposts(job: Job, options: MapOptions = {}): Promise<Job> {
    checkPrivateOption(options);
    const { Reposts } = await onDemand();
    return new RepostingJob(this.client, this.#requireStorages(), job, (same) => new Reposts(this, same, options));
  }

  /**
   * Measures tasks of a job that ran out of steps, and stores and plans a job for them with a budget of its own: for pages,
   * whose readers agree to each payment. {@link submit} posts it, and {@link withReposts} finds it. Throws as {@link map}.
   */
  async prepareRepost(job: Job, tasks: readonly number[], options: MapOptions = {}): Promise<PreparedRepost> {
    checkPrivateOption(options);
    return (await onDemand()).prepareRepost(this, job, tasks, options);
  }

  /** @internal A trusted lab's jobs are not public by default, also on its market. */
  protected withPrivacy(options: MapOptions): Promise<MapOptions> {
    return asOperation(options, () => withDefaultPrivacy(this.client, options));
  }

  #map(program: Program, inputs: TaskInputs, options: MapOptions): Promise<Job> {
    const { key, signal } = options;
    const post = async (): Promise<Job> => {
      const { Posting, searchedInputs } = await onDemand();
      const searched = searchedInputs(inputs, options);
      const work = { program: await this.load(program, signal), inputs: () => searched, options };
      return asOperation(options, () => new Posting(this, work).post());
    };
    if (key === undefined) return post();
    // Calls with one key take turns, so that each later one finds the job and compares it with its own request.
    const turn = (this.#posting.get(key)?.then(post, post) ?? post()).finally(() => {
      if (this.#posting.get(key) === turn) this.#posting.delete(key);
    });
    this.#posting.set(key, turn);
    return turn;
  }

  /** The job that the account has posted with a key; undefined if there is none. */
  async find(
    key: string,
    options: Pick<MapOptions, "signal" | "tolerance" | "compare" | "compareIgnore"> = {},
  ): Promise<Job | undefined> {
    return this.findOnMarket(key, options);
  }

  /** @internal */
  async findOnMarket(key: string, options: Parameters<Conun["find"]>[1] = {}): Promise<Job | undefined> {
    const found = await (await onDemand()).findByKey(this.client, key, options.signal);
    return found && new Job(found.client, this.#storages, { ...found.posted, comparing: options });
  }

  /**
   * Runs a program on the outputs of another job, or of several, one behind another; they are waited for and checked. Where a task
   * failed, its group is left out.
   *
   * @throws ConunError `PIPELINE_STOPPED` if no task gave anything, and as {@link map}.
   *
   * @example
   * const counts = await conun.map(count, texts, { budget: con("1") });
   * const sums = await conun.mapOutputs(counts, sum, { group: 100, budget: con("1") });
   */
  async mapOutputs(
    jobs: Job | readonly Job[],
    program: Program,
    { group, reads, onLeftOut, ...options }: MapOptions & JoinOptions = {},
  ): Promise<Job> {
    checkPrivateOption(options);
    const sources = jobs instanceof Job ? [jobs] : jobs;
    if (options.private === undefined && sources.some(({ spec }) => isPrivate(spec))) {
      throw failure("ARGUMENT_INVALID", "The outputs of a private job would become the inputs of a public one.", {
        hint: "Give `private: true` and a pool, or `private: false` to publish them.",
      });
    }
    const { checkedOutputs } = await pipelines();
    const joining = { ...options, group, reads, onLeftOut };
    const source = await asOperation(options, () => checkedOutputs(this, sources, this.#requireStorages(), joining));
    return this.map(program, source.read(), { ...source.stored, ...options, ...(await onDemand()).SEARCHED });
  }

  /**
   * Runs jobs whose inputs are outputs of others, and settles them: each reads the one before, or what its `from` names.
   * Called again with the same key, after a crash too, it goes on where it was.
   *
   * @param inputs Gives the pipeline's inputs, anew each time.
   * @returns The jobs, with what each cost, in the order of the steps.
   * @throws ConunError `PIPELINE_STOPPED` if nothing was left for a step, once all that do not need it are over;
   * `BUDGET_TOO_SMALL` if too little is left for one, and as {@link map}.
   */
  async runPipeline(
    inputs: () => TaskInputs,
    steps: readonly PipelineStep[],
    options: PipelineOptions,
  ): Promise<readonly PipelineStage[]> {
    const { runPipeline } = await pipelines();
    const { searchedInputs } = await onDemand();
    return asOperation({ signal: options.signal }, () =>
      runPipeline(this, this.#requireStorages(), () => searchedInputs(inputs(), options), steps, options),
    );
  }

  /**
   * The jobs of each step of a pipeline: its own, then those that ran tasks of it again, because their outputs were gone,
   * they were cancelled, or they had run out of steps. None where none was posted yet.
   */
  async pipelineJobs(
    steps: readonly PipelineStep[],
    options: Pick<PipelineOptions, "key" | "signal">,
  ): Promise<readonly (readonly Job[])[]> {
    const { pipelineJobs } = await pipelines();
    return pipelineJobs(this, steps, options);
  }

  /** Cancels the jobs of all steps of a pipeline. Abort its {@link runPipeline} first; calling that again resumes it. */
  async cancelPipeline(steps: readonly PipelineStep[], options: CancelPipelineOptions): Promise<CancelledPipeline> {
    return (await pipelines()).cancelPipeline(this, steps, options);
  }

  /**
   * Comes back to a job that was prepared by a run that ended since: undefined if it was never posted. Whatever the account
   * still has on its way is waited for first.
   */
  async resume(
    job: Pick<PreparedJob, "spec" | "hint" | "seed" | "runBudget" | "checkpoints">,
    options: { signal?: AbortSignal | undefined } = {},
  ): Promise<Job | undefined> {
    const { chainId, deployment } = this.client;
    const jobId = jobIdOf({ chainId, market: deployment.market, spec: job.spec });
    const { isPosted, startRun } = await onDemand();
    if (!(await asOperation(options, () => isPosted(this.client, job.spec, jobId, options.signal)))) return undefined;
    const posted = new Job(this.client, this.#storages, { jobId, ...job });
    await asOperation(options, () => startRun(this, posted, job, options.signal));
    return posted;
  }

  /** Whether a job is what {@link map} would post for a program and inputs, which are read and hashed for it. A private job needs its `hint`. */
  async isSameWork(
    job: Pick<PreparedJob, "spec" | "seed"> & Partial<Pick<PreparedJob, "hint">>,
    program: Program,
    inputs: TaskInputs,
    options: Pick<MapOptions, "seed" | "key" | "signal"> = {},
  ): Promise<boolean> {
    const loaded = await this.load(program, options.signal);
    const { client } = job instanceof Job ? job : this;
    const { isSameWork } = await onDemand();
    return isSameWork(client, () => this.#requireStorages(), job, { program: loaded, inputs, options });
  }

  /**
   * Comes back to a job, by its id alone. Throws `JOB_UNKNOWN`, `SPEC_MISMATCH`.
   *
   * @param options `fromBlock`: the block that it was posted in, if that is known, or an earlier one: it is found sooner.
   */
  async attach(
    jobId: Hex,
    options: { fromBlock?: number | undefined; signal?: AbortSignal | undefined } = {},
  ): Promise<Job> {
    const asked = { ...options, jobId: checkJobId(jobId) };
    let { client } = this;
    for (const earlier of await earlierClients(client))
      if ((await getJob(earlier, asked)).postedAt !== 0) client = earlier;
    return new Job(client, this.#storages, await getJobSpec(client, asked));
  }

  /**
   * Funds a run key that continues the suspended tasks of a job, and hands it to the storage service's relay if there is one.
   * Called again, it sends only what is missing of the budget.
   *
   * @param job Posted by this signer, with a resumable program. All later segments have its limits, prices and timeouts.
   * @throws ConunError `ARGUMENT_INVALID`, `RUN_KEY_INVALID`, `BALANCE_TOO_LOW`, and what sending transactions throws.
   */
  async startLongRun(job: Job, options: StartLongRunOptions): Promise<LongRun> {
    return (await longRuns()).startLongRun(job, this.#runParts(), options);
  }

  /** The long run that starts with a job; undefined if none was started. Reading it needs no signer. */
  async longRun(job: Job, options: LongRunOptions = {}): Promise<LongRun | undefined> {
    return (await longRuns()).openLongRun(job, this.#runParts(), options);
  }

  /** Whether the storage service has a relay, so that long runs continue without this process. */
  async hasRelay(options: { signal?: AbortSignal | undefined } = {}): Promise<boolean> {
    return (await longRuns()).hasRelay(this.client, this.#requireStorages(), options);
  }

  /** Wei of gas that a long run with this first job and budget gets by default, in addition to the budget. */
  async longRunGas(spec: JobSpec, budget: bigint, options: { signal?: AbortSignal | undefined } = {}): Promise<bigint> {
    return (await longRuns()).gasFor(this.client, spec, budget, options.signal);
  }

  #runParts(): RunParts {
    const storages = this.#requireStorages();
    return { storages, jobOf: (client, posted) => new Job(client, storages, posted) };
  }

  /** The markets that upgrades have replaced, oldest first, with their jobs and prepaid balances. They share this connection. */
  async earlier(): Promise<Conun[]> {
    return (await earlierClients(this.client)).map((client) => new Conun(client, this.#storages, this.#loader));
  }

  /** Jobs that were posted, oldest first. */
  async *jobs(filter: JobsFilter = {}): AsyncGenerator<PostedJob, void, undefined> {
    const { requester, ...span } = filter;
    for await (const { events } of getMarketEvents(this.client, { ...span, names: ["JobPosted"] })) {
      for (const event of events) {
        const job = postedJob(this.client, event);
        if (job !== undefined && (requester === undefined || sameAddress(requester, job.spec.requester))) yield job;
      }
    }
  }

  /** Games that were begun, oldest first. */
  disputes(filter: DisputesFilter = {}): AsyncGenerator<ListedDispute, void, undefined> {
    return listDisputes(this.client, filter);
  }

  /**
   * All about a game: who said what, and which instruction decided. Where there is a storage, the task is computed again.
   *
   * @throws ConunError `GAME_UNKNOWN`, `STORAGE_*`.
   */
  explainDispute(id: Hex, options: Omit<GameQuery, "id"> = {}): Promise<DisputeExplanation> {
    const source = this.#storages && storageSource(this.client, this.#storages);
    return explainDispute(this.client, { ...options, id, source });
  }

  /** Everything by which a third party sees offline what a game was about. Throws `GAME_UNKNOWN`, `STORAGE_*`. */
  collectEvidence(id: Hex, options: Omit<GameQuery, "id"> = {}): Promise<Evidence> {
    const storages = this.#requireStorages();
    const source = storageSource(this.client, storages);
    return collectEvidence(this.client, { ...options, id, source, storages });
  }

  /**
   * A player that challenges results with the client's account, as `accuse` names them, and plays its games to their end.
   * What other programs play with the same account is left to them, unless they stand still.
   *
   * @throws ConunError `SIGNER_MISSING`, `STORAGE_MISSING`.
   *
   * @example
   * const player = await conun.challenger({ resolver: job.spec.resolver });
   * await player.start();
   * for (const wrong of await job.contestable(found)) {
   *   await job.pledge(wrong);
   *   player.accuse(wrong);
   * }
   */
  async challenger(options: ChallengerOptions): Promise<DisputePlayer> {
    const source = storageSource(this.client, this.#requireStorages());
    const { challengerOf } = await onDemand();
    return challengerOf(this.client, source, options);
  }

  /** Wei of CON that an account holds; the signer's if none is named. */
  async balance(address: Address = signing(this.client).address): Promise<bigint> {
    return getBalance(this.client, { address });
  }

  /** Wei of CON that an account has prepaid in the market, to post jobs from; the signer's if none is named. */
  async prepaid(requester: Address = signing(this.client).address): Promise<bigint> {
    return getPrepaid(this.client, { requester });
  }

  /**
   * Adds to the account's prepaid balance. Jobs that are posted with `prepaid` need no transfer and no approval of their own.
   *
   * @param amount Wei of CON.
   * @throws ConunError `BALANCE_TOO_LOW`, `SIGNER_MISSING`, and what sending transactions throws.
   */
  deposit(amount: bigint, options: WriteOptions = {}): Promise<Written<"market">> {
    return payAndDeposit(this.client, amount, options);
  }

  /** Pays out of the account's prepaid balance. Throws ContractError `PrepaidTooLow`, and as {@link deposit}. */
  withdrawPrepaid(amount: bigint, options: WriteOptions = {}): Promise<Written<"market">> {
    return withdrawPrepaid(this.client, { amount, ...options });
  }

  /** What the contracts hold and owe, recomputed from the chain. */
  solvency(options: { signal?: AbortSignal | undefined } = {}): Promise<Solvency> {
    return solvency(this.client, options);
  }

  /** Ends the connection; what is on its way stays on its way. */
  close(): Promise<void> {
    return this.client.close();
  }

  /** For `await using`. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  #requireStorages(): Storages {
    if (this.#storages === undefined)
      throw failure("STORAGE_MISSING", "A job's data has to be stored, and no storage is named.");
    return this.#storages;
  }
}
