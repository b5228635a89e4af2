import { isResumable, isSuspended } from "@conun/vm";
import { abortable } from "../abort.ts";
import { getJobSpec } from "../client/actions/market/getJobSpec.ts";
import type { Client } from "../client/client.ts";
import { SHALLOW } from "../client/events/depth.ts";
import type { PostedJob } from "../client/events/jobs.ts";
import { blockAt, newestBlock } from "../client/head.ts";
import { chainTime } from "../client/time.ts";
import { signing, type WriteOptions, type Written } from "../client/write.ts";
import type { PlayedGame } from "../dispute/player/player-types.ts";
import { cachedSource, type DisputeSource, storageSource } from "../dispute/source.ts";
import { ConunError } from "../errors/error.ts";
import { failure } from "../errors/failure.ts";
import type { PrivateJob } from "../private/private-job.ts";
import { isPrivate } from "../private/spec.ts";
import type { AssignmentRef } from "../protocol/dispute.ts";
import { keeperOf } from "../protocol/keeper.ts";
import type { JobSpec } from "../protocol/market.ts";
import { hasMembers } from "../protocol/own-chain.ts";
import { type JobId, sameAddress, ZERO_HASH } from "../protocol/primitives.ts";
import { batchOf } from "../protocol/spec.ts";
import type { JobState } from "../protocol/state.ts";
import { nextLook, pollUntilFound, TOGETHER_MS } from "../rpc/poll.ts";
import { MAX_CONTAINER_PROGRAM_BYTES } from "../runtimes/container-program.ts";
import { describeProgram, WASM_TRAITS } from "../runtimes/describe.ts";
import { type Guarantee, guaranteeOf, mayRestOnPool } from "../runtimes/guarantee.ts";
import type { Executable, ProgramTraits } from "../runtimes/runtime.ts";
import type { JobManifest } from "../storage/codec/manifest.ts";
import { parseManifestUri } from "../storage/manifest-uri.ts";
import { type InputsReader, openInputs } from "../storage/read/inputs.ts";
import { fetchJobManifest } from "../storage/read/objects.ts";
import type { Storages } from "../storage/storages.ts";
import type { TaskRuntime } from "./local/chosen-runtime.ts";
import type { TriedTask } from "./local/measure.ts";
import type { Replay } from "./local/replay.ts";
import type { Forgeries } from "./loop/challenge-types.ts";
import type { FraudGuard } from "./loop/fraud-guard.ts";
import type { PoolJob } from "./pools/job.ts";
import type { FollowedJob } from "./results/read.ts";
import { type ClaimOptions, Claims } from "./settle/claims.ts";
import { billOf, type JobReceipt, receiptOf } from "./settle/receipt.ts";
import { closeOnce, refundAll, Settling } from "./settle/settling.ts";
import type { TrialFollower } from "./submit/early.ts";
import { payAndFund } from "./submit/pay.ts";
import type { ChunkOptions, RequestedData } from "./track/data-request.ts";
import { type Explanation, explainTask } from "./track/explain.ts";
import { fetchResults } from "./track/fetch-results.ts";
import { getJobState } from "./track/job-state.ts";
import { type Candidate, candidatesOf, mayHaveSegments, Places, type TaskResult } from "./track/outputs.ts";
import { type Progress, progressOf } from "./track/progress.ts";
import type { RequestedOutputs, RequestOutputsOptions } from "./track/request-outputs.ts";
import { Sponsoring } from "./track/sponsoring.ts";
import { unsolvedError } from "./track/unsolved.ts";
import { Silence, StallTimeouts } from "./track/waiting.ts";
import type { LongRun } from "./types/long-run.ts";
import type { GatherOptions, ResultsOptions, WaitOptions } from "./types/results-options.ts";
import type { Accused } from "./verify/challenge.ts";
import type { Contestable } from "./verify/contest.ts";
import type { CheckOptions } from "./verify/options.ts";
import type { PledgeOptions } from "./verify/pledge.ts";
import type { Recheck, RecheckOptions } from "./verify/recheck.ts";
import type { Verification, VerifyOptions } from "./verify/verify.ts";

export type { GatherOptions, ResultsOptions, WaitOptions };

/** What a finished job cost. */
export interface Settled {
  /**
   * Wei that left the budget, fees included. With `refunded`, it counts all segments of long tasks, and a container job's trial and
   * checks; the receipt counts only the job itself.
   */
  readonly spent: bigint;
  /** Wei that went back to all payers. */
  readonly refunded: bigint;
  readonly receipt: JobReceipt;
  /** Of the job that ran tasks of it again: `spent` and `refunded` count it, the receipt does not. */
  readonly repost?: Settled;
  /** What became of the wrong batches that `results` or `gather` of this object found, if any. A repost has its own. */
  readonly forgeries?: Forgeries;
}

/** What cancelling gave. */
export interface Cancelled {
  /** Wei that went back to all payers so far. */
  readonly refunded: bigint;
  /** Tasks that somebody still works on; what they reserved and do not spend comes back by `settle`. */
  readonly running: number;
  /** With `now`: tasks that workers have not handed back, also of checks, backups and reposts. */
  readonly unstopped?: number;
}

type Posted = Omit<PostedJob, "log"> &
  Partial<Pick<PostedJob, "log">> & { readonly comparing?: Pick<CheckOptions, "tolerance" | "compare"> | undefined };

/** What a look at the chain tells of a job; the same object as long as that is the same. */
interface Look {
  readonly state: JobState;
  readonly progress: Progress;
  /** Unix seconds of the chain. */
  readonly now: number;
}

/** Seconds, from any start. */
const clock = (): number => performance.now() / 1000;

const privateJobs = () => import("../private/index.ts");

/** Missing tasks that an error lists. */
const LISTED = 100;

/** A job on the chain: its results, its progress, its bill. */
export class Job {
  readonly id: JobId;
  readonly spec: JobSpec;
  /** URI of its manifest. */
  readonly hint: string;
  readonly #client: Client;
  readonly #storages: Storages | undefined;
  /** Block from which on there is something about it, as far as that is known. */
  readonly #fromBlock: number | undefined;
  readonly #sponsoring: Sponsoring | undefined;
  readonly #posted: Posted;
  readonly #tried: readonly TriedTask[] | undefined;
  readonly #trial: TrialFollower | undefined;
  /** The last ending that was begun: two at once would send the same transactions. */
  #ending: Promise<unknown> = Promise.resolve();
  #state: JobState | undefined;
  #traits: ProgramTraits | undefined;
  #guard: FraudGuard | undefined;
  #opened: PrivateJob | undefined;
  #run: Promise<LongRun | undefined> | undefined;
  /** The last look, and when it began, in milliseconds from any start. */
  #look: { readonly at: number; readonly found: Promise<Look> } | undefined;
  #found: Look | undefined;
  /** Program and inputs, which can be large: kept for the next question, unless memory is short. */
  #material: WeakRef<DisputeSource> | undefined;

  constructor(
    client: Client,
    storages: Storages | undefined,
    posted: Posted,
    tried?: readonly TriedTask[],
    trial?: TrialFollower,
  ) {
    const { jobId, spec, hint, log } = posted;
    this.#posted = posted;
    this.#tried = tried;
    this.#trial = trial;
    this.#client = client;
    this.#storages = storages;
    this.id = jobId;
    this.spec = spec;
    this.hint = hint;
    this.#sponsoring = spec.project === ZERO_HASH ? undefined : new Sponsoring(client, spec);
    // Where blocks are undone it may be posted again in an earlier one.
    this.#fromBlock = log && Math.max(client.deployment.block, log.blockNumber - SHALLOW);
  }

  /** The connection to its market, which may be one that an upgrade has replaced. */
  get client(): Client {
    return this.#client;
  }

  /** What a job was made of, for a subclass that stands for the same one. */
  protected static originOf(
    job: Job,
  ): [posted: Posted, tried: readonly TriedTask[] | undefined, trial: TrialFollower | undefined] {
    return [job.#posted, job.#tried, job.#trial];
  }

  /** Its whole state, read from the chain; only new blocks are read again. */
  async state(options: { signal?: AbortSignal | undefined } = {}): Promise<JobState> {
    const known = { from: this.#state, fromBlock: this.#fromBlock };
    this.#state = await getJobState(this.#client, { jobId: this.id, ...known, signal: options.signal });
    return this.#state;
  }

  /** The state as far as it is about one batch: whoever follows the job has all, others read no more than they need. */
  #stateOf(batch: bigint, signal: AbortSignal | undefined): Promise<JobState> {
    if (this.#state !== undefined) return this.state({ signal });
    return getJobState(this.#client, { jobId: this.id, batch, fromBlock: this.#fromBlock, signal });
  }

  /** The run that continues its tasks from their checkpoints; undefined unless it is the first job of one. */
  async longRun({ signal }: { signal?: AbortSignal | undefined } = {}): Promise<LongRun | undefined> {
    if (!mayHaveSegments(this.spec)) return undefined;
    const storages = this.#requireStorages();
    const parts = { storages, jobOf: (client: Client, posted: Posted) => new Job(client, storages, posted) };
    this.#run ??= import("./segments/long-run.ts").then(({ openLongRun }) => openLongRun(this, parts));
    const finding = this.#run;
    // It may be started later.
    const forget = (): void => {
      if (this.#run === finding) this.#run = undefined;
    };
    finding.then((run) => run ?? forget(), forget);
    return abortable(finding, signal);
  }

  /**
   * What it is made of, and what its requester calls it. A private job shows its name, description and media type to its
   * requester only. Throws StorageError where nobody serves it.
   */
  async manifest(options: { signal?: AbortSignal | undefined } = {}): Promise<JobManifest> {
    const { storage, providers } = this.#requireStorages();
    const { signal } = options;
    const manifest = await fetchJobManifest(this.hint, this.spec.manifestDigest, storage, { providers, signal });
    if (!isPrivate(this.spec) || !this.#isRequester) return manifest;
    const { name, description, mediaType } = (await this.#open(signal)).labels;
    return { ...manifest, name, description, outputs: { mediaType } };
  }

  /** The keys of a private job. Throws `JOB_PRIVATE` unless the client's account is its requester. */
  async #open(signal?: AbortSignal): Promise<PrivateJob> {
    this.#opened ??= await (await privateJobs()).openOwnJob(this.#client, this.#requireStorages(), this, signal);
    return this.#opened;
  }

  /** Why its results can be believed, and who can read its data. Throws StorageError where nobody serves a pool job's manifest. */
  async guarantee(options: { signal?: AbortSignal | undefined } = {}): Promise<Guarantee> {
    const { spec } = this;
    // This needs no key, so anyone can ask.
    if (mayRestOnPool(spec) && isPrivate(spec)) return guaranteeOf(spec, { ...WASM_TRAITS, isPrivate: true });
    return guaranteeOf(spec, await this.traits(options));
  }

  /** Whether its program is deterministic, and what a task occupies. Throws as {@link guarantee}, and `JOB_PRIVATE`. */
  async traits(options: { signal?: AbortSignal | undefined } = {}): Promise<ProgramTraits> {
    if (!mayRestOnPool(this.spec)) return WASM_TRAITS;
    if (this.#traits !== undefined) return this.#traits;
    const size = isPrivate(this.spec)
      ? (await this.#open(options.signal)).programSize
      : (await this.manifest(options)).program.size;
    // A script's engine is large, and need not be downloaded for this.
    this.#traits =
      size > MAX_CONTAINER_PROGRAM_BYTES ? WASM_TRAITS : describeProgram(await this.program(options)).traits;
    return this.#traits;
  }

  /** Its program, as its author wrote it. Throws StorageError where nobody serves it. */
  async program(options: { signal?: AbortSignal | undefined } = {}): Promise<Uint8Array> {
    return (await this.#source().job(this.id, options)).program;
  }

  /**
   * What its tasks were asked, read and checked as it is looked at: `parseInputRegion` of `@conun/vm` takes a task's region
   * apart. Throws StorageError where nobody serves it.
   *
   * @example const [task] = await (await job.inputs()).tasks(0, 1);
   */
  async inputs(options: { signal?: AbortSignal | undefined } = {}): Promise<InputsReader> {
    const { storage, providers } = this.#inputStorages();
    const { inputs } = await this.manifest(options);
    const opened = isPrivate(this.spec) ? await this.#open(options.signal) : undefined;
    const reader = await openInputs(inputs.cid, this.spec.tasksRoot, storage, { providers });
    if (opened === undefined) return reader;
    return { taskCount: reader.taskCount, tasksRoot: reader.tasksRoot, ...opened.decryptInputs(reader) };
  }

  /**
   * The results as batches complete, each one compared with what the chain holds. Ends when no further result can come; tasks
   * of batches that ended without one are left out. Outputs that are not served yet are waited for: workers hand out those
   * of votes once a quorum has revealed the same.
   *
   * Some of each worker's tasks are computed again here, and all of one who has lied. In the place of a wrong result comes the
   * right one, with `check: "corrected"`; if the wrong one was handed out before, its task comes a second time.
   *
   * The job's requester challenges wrong results as `runJob` does by default, unless `check.onWrong` is given. Leaving the loop
   * waits for running disputes; the signal and the timeouts abandon them.
   *
   * In a container job, other members of the pool do the checking once all batches are revealed, and redo the tasks of a member that
   * they outvote. The requester pays for that out of the budget; `check.onVerdict` hears what was found.
   *
   * A task that saves checkpoints is followed through its segments, and comes once it has ended.
   *
   * @throws ConunError `RUN_OUT_OF_BUDGET`, `TASK_CONTINUES`, `SEGMENT_FORGED` for such tasks;
   * `STORAGE_*` if outputs cannot be had, `NO_MATCH`, `EXECUTE_TIMED_OUT`, `VERIFY_TIMED_OUT`,
   * `TIMED_OUT` by the timeouts given here, `CHAIN_UNAVAILABLE`; the signal's reason.
   */
  async *results(options: ResultsOptions = {}): AsyncGenerator<TaskResult, void, undefined> {
    if (await this.#restsOnPool(options)) {
      const { check = {} } = options;
      const { tolerance, compare } =
        (check && (check.tolerance ?? check.compare) !== undefined ? check : this.#posted.comparing) ?? {};
      const { poolResults } = await import("./on-demand.ts");
      return yield* poolResults(this.#poolJob(), { ...options, check: check && { ...check, tolerance, compare } });
    }
    if (!this.#isRequester) return yield* this.#recomputableResults(options, false);
    const { FraudGuard } = await import("./on-demand.ts");
    this.#guard ??= new FraudGuard({
      job: this,
      attach: async (jobId) => {
        const posted = await getJobSpec(this.#client, { jobId, fromBlock: this.#state?.postedBlock });
        return new Job(this.#client, this.#storages, posted);
      },
      close: async (write) => {
        if ((await this.longRun(write)) === undefined) await this.leave(write);
      },
    });
    yield* this.#guard.results((reading, checksEarly) => this.#recomputableResults(reading, checksEarly), options);
  }

  async *#recomputableResults(
    options: ResultsOptions,
    checksEarly: boolean,
  ): AsyncGenerator<TaskResult, void, undefined> {
    const run = await this.longRun(options);
    if (run !== undefined) {
      const { readLongResults } = await import("./on-demand.ts");
      const { drive = this.#isRequester } = options;
      return yield* readLongResults(run, (first) => this.#ownResults(first, checksEarly), { ...options, drive });
    }
    for await (const result of this.#ownResults(options, checksEarly)) {
      if (isSuspended(result)) await this.#refuseCheckpoint(result.index, options.signal);
      yield result;
    }
  }

  async #restsOnPool(options: { signal?: AbortSignal | undefined }): Promise<boolean> {
    return (await this.guarantee(options)).kind === "pool";
  }

  /** Throws `JOB_NOT_PROVABLE` for a container job or a private one. */
  async #requireRecomputable(options: { signal?: AbortSignal | undefined }): Promise<void> {
    if (!(await this.#restsOnPool(options))) return;
    const kind = isPrivate(this.spec) ? "private" : "container";
    throw failure(
      "JOB_NOT_PROVABLE",
      `Job ${this.id} is a ${kind} job: it rests on trust in its pool, and cannot be audited or challenged.`,
      {
        hint: `Its requester can check all results with \`conun job get ${this.id} --check 1\`.`,
      },
    );
  }

  #poolJob(): PoolJob {
    const storages = this.#requireStorages();
    return {
      job: this,
      source: this.#source(),
      jobOf: (client, posted) => new Job(client, storages, posted),
      published: async (job, batch, signal) => {
        const own = job as Job;
        const place = await own.#published(batch, signal);
        return place && own.#fetch(...place, true, signal);
      },
      unchecked: (options) => this.#ownResults({ ...options, check: false, outputs: true }),
      load: (program, signal) => this.#load(program, signal),
    };
  }

  /** Makes its program ready to run on this machine. @param threads For WebAssembly, in place of the client's. */
  async #load(program: Uint8Array, signal: AbortSignal | undefined, threads?: TaskRuntime): Promise<Executable> {
    const { loadHere } = await import("./on-demand.ts");
    return loadHere(this.#client, program, { ...this.#inputStorages(), signal }, threads);
  }

  /** The storages, with the places that the job's hint names. */
  #inputStorages(): Storages {
    const { storage, providers } = this.#requireStorages();
    return { storage, providers: [...new Set([...parseManifestUri(this.hint).providers, ...providers])] };
  }

  get #isRequester(): boolean {
    return sameAddress(this.#client.address, this.spec.requester);
  }

  /** Throws `TASK_CONTINUES`, unless the exit code of a checkpoint is just the choice of an ordinary program. */
  async #refuseCheckpoint(task: number, signal: AbortSignal | undefined): Promise<void> {
    if (!isResumable(await this.program({ signal }))) return;
    throw (await import("./on-demand.ts")).taskContinues(this.id, task, false);
  }

  /** A batch's results. Checkpoints are not downloaded where the storage allows it, nor other outputs unless they are wanted. */
  async #fetch(
    candidate: Candidate,
    hints: readonly string[],
    wanted: boolean,
    signal: AbortSignal = new AbortController().signal,
  ): Promise<readonly TaskResult[]> {
    const storages = this.#requireStorages();
    if (isPrivate(this.spec)) {
      const opened = await this.#open(signal);
      const published = await fetchResults(this.spec, candidate, hints, storages, signal);
      return (await privateJobs()).decryptResults(opened, candidate, published);
    }
    if (!wanted || mayHaveSegments(this.spec)) {
      const { fetchWithoutOutputs } = await import("./on-demand.ts");
      const described = await fetchWithoutOutputs(candidate, hints, storages.storage, signal);
      const isCheckpoint = async () => described?.every(isSuspended) && (await this.longRun({ signal })) !== undefined;
      if (described !== undefined && (!wanted || (await isCheckpoint()))) return described;
    }
    return fetchResults(this.spec, candidate, hints, storages, signal);
  }

  /** The results of this job alone, in which a checkpoint is a result like others. */
  async *#ownResults(options: ResultsOptions, checksEarly = false): AsyncGenerator<TaskResult, void, undefined> {
    const { final = true, check = {}, untilRevealed = false, signal, timeouts = {} } = options;
    this.#requireStorages();
    const { readResults, runtimeOf } = await import("./on-demand.ts");
    const { id, spec } = this;
    const job: FollowedJob = {
      ...{ id, spec, source: this.#source(), runtime: runtimeOf(this.#client) },
      looks: (either) => this.#follow({ ...options, signal: either }, true),
      fetch: (candidate, hints, either) => this.#fetch(candidate, hints, options.outputs !== false, either),
    };
    const checking = check && {
      ...check,
      tried: check.tried ?? this.#tried,
      running: check.running ?? this.#trial?.running,
    };
    yield* readResults(job, { final, checksEarly, untilRevealed, check: checking, timeout: timeouts.outputs, signal });
  }

  /**
   * The results of one batch, checked as those of {@link results}, for whoever looks at some of very many. They are `final`
   * once the batch is settled; undefined while nothing is revealed, and where it ended without a result.
   *
   * @throws ConunError `ARGUMENT_INVALID` beyond the job, `STORAGE_*` if its outputs cannot be had, `CHAIN_UNAVAILABLE`;
   * `TASK_CONTINUES` while one of its tasks goes on from a checkpoint.
   *
   * @example const [first] = (await job.resultsOf(0n)) ?? [];
   */
  async resultsOf(
    batch: bigint,
    options: { signal?: AbortSignal | undefined } = {},
  ): Promise<readonly TaskResult[] | undefined> {
    const { signal } = options;
    if (await this.#restsOnPool(options))
      return (await import("./on-demand.ts")).poolBatch(this.#poolJob(), batch, signal);
    const published = await this.#published(batch, signal);
    const run = await this.longRun(options);
    // The first job's result may have been outvoted, even if it is final.
    if (run?.confirms) return (await import("./on-demand.ts")).confirmedResults(run, Number(batch), signal);
    const results = published && (await this.#fetch(...published, true, signal));
    const ending = async (first: TaskResult): Promise<TaskResult> => {
      if (!isSuspended(first)) return first;
      if (run === undefined) return this.#refuseCheckpoint(first.index, signal).then(() => first);
      return (await import("./on-demand.ts")).lastResult(run, first.index, signal);
    };
    return results?.some(isSuspended) ? Promise.all(results.map(ending)) : results;
  }

  /** The root of a batch that is accepted or leads, and where its outputs are said to be. */
  async #published(
    batch: bigint,
    signal: AbortSignal | undefined,
  ): Promise<[candidate: Candidate, hints: readonly string[]] | undefined> {
    this.#requireTask(Number(batch) * this.spec.batchSize);
    this.#requireStorages();
    const isSettled = this.#state?.batches.get(batch)?.status === "settled"; // which ends it
    const known = isSettled ? this.#state : undefined;
    const { batches, ...state } = known ?? (await this.#stateOf(batch, signal));
    const found = batches.get(batch);
    const only = new Map(found && [[batch, found]]);
    const [candidate] = candidatesOf({ ...state, batches: only }, false);
    if (candidate === undefined) return undefined;
    const events = state.timeline.filter((event) => "batch" in event && event.batch === batch);
    return [candidate, new Places(events).of(batch, candidate.root)];
  }

  /**
   * All results in the order of the tasks, final, and checked as those of {@link results}.
   *
   * @throws ConunError `NO_MATCH` where tasks waited for a worker to the end, given up by others or not, else
   * `TASKS_UNSOLVED`; with `details.missing` (the first hundred) and `details.results`; and what {@link results} throws.
   */
  async gather(options: GatherOptions = {}): Promise<TaskResult[]> {
    const results: TaskResult[] = [];
    for await (const result of this.results(options)) results[result.index] = result;
    const tasks = Number(this.spec.taskCount);
    const missing: number[] = [];
    for (let i = 0; i < tasks && missing.length < LISTED; i++) if (results[i] === undefined) missing.push(i);
    if (missing.length === 0) return results;
    const found = results.filter((result) => result !== undefined);
    throw await this.#unsolved(tasks - found.length, { missing, results: found }, options.signal);
  }

  /** Why so many tasks have no result although the job is over, as the error that {@link gather} throws. */
  async unsolved(missing: number, options: { signal?: AbortSignal | undefined } = {}): Promise<ConunError> {
    return this.#unsolved(missing, {}, options.signal);
  }

  async #unsolved(count: number, details: Record<string, unknown>, signal?: AbortSignal): Promise<ConunError> {
    const segments = await (await this.longRun({ signal }))?.state({ signal });
    const stopped = segments && (await import("./on-demand.ts")).stoppedRun(this.id, segments, details);
    return stopped ?? unsolvedError(this.#client, await this.state({ signal }), count, details);
  }

  /** How far this job alone is, now and whenever that changes; ends when it is done. Throws as {@link results}. */
  async *progress(options: WaitOptions = {}): AsyncGenerator<Progress, void, undefined> {
    let last = "";
    for await (const { progress } of this.#follow(options)) {
      const { block: _, ...shown } = progress;
      const text = Object.values(shown).join(" ");
      if (text !== last) yield progress;
      last = text;
    }
  }

  /**
   * Resolves when no further result can come, which for long tasks is when their run has ended or is paused. With `until`, it
   * follows this job alone, and also resolves at the first poll for which that holds. Throws as {@link results}.
   */
  async wait(
    options: WaitOptions & { readonly until?: (progress: Progress, state: JobState) => boolean } = {},
  ): Promise<Progress> {
    let last: Progress | undefined;
    for await (const { progress, state } of this.#follow(options)) {
      last = progress;
      if (options.until?.(progress, state) === true) break;
    }
    if (last === undefined) throw failure("UNEXPECTED", "The job was never read.");
    if (options.until === undefined) await this.#runEnded(options);
    return last;
  }

  /**
   * Waits until no further result can come, moving on what can move, then closes the job and has all payers refunded. What
   * is left of a job that was posted out of the requester's prepaid balance goes back there. Workers whose outputs are with the
   * job's keeper, and who brought no receipt, are paid with it. The account's pledges are opened as by {@link claimRewards}.
   * Long tasks are waited for until they have ended, or their run is paused.
   *
   * A container job's trial, and the checks that {@link results} has posted so far, are settled and billed with it, unless `checks`
   * is false, which also leaves out `forgeries`.
   *
   * @throws ConunError as {@link results}, and what sending transactions throws.
   */
  async settle(options: WaitOptions & ClaimOptions & { readonly checks?: boolean } = {}): Promise<Settled> {
    const { timeouts, onAnswer, onClaim: _, checks = true, ...write } = options;
    signing(this.#client);
    const settling = new Settling(this.#client, write);
    const claims = new Claims(this.#client, options);
    const silence = new Silence(timeouts?.chain, true);
    for await (const { state, now, progress } of this.#follow({ timeouts, onAnswer, signal: write.signal })) {
      // At the end the payers' money goes first.
      const claim = () => (progress.done ? undefined : claims.moveOn(state));
      await silence.bear(settling.moveOn(state, now).then(claim), clock);
    }
    const state = await this.#end(write);
    await claims.moveOn(state);
    const receipt = receiptOf(this.#client, state);
    const bill = await billOf(receipt, await this.#runEnded({ timeouts, signal: write.signal }), write.signal);
    if (!checks) return bill;
    const forgeries = await this.#guard?.settle(options);
    const reported = forgeries === undefined ? bill : { ...bill, forgeries };
    if (!mayRestOnPool(this.spec)) return reported;
    const { settleChecks } = await import("./on-demand.ts");
    const jobOf = (posted: Posted): Job => new Job(this.#client, this.#storages, posted);
    return settleChecks(this, jobOf, reported, { ...write, timeouts });
  }

  /** Its run, if it has one, once that has ended or is paused. */
  async #runEnded({ timeouts, signal }: WaitOptions): Promise<LongRun | undefined> {
    const run = await this.longRun({ signal });
    const waiting = { timeouts, signal, drive: this.#isRequester };
    if (run !== undefined) await (await import("./on-demand.ts")).runEnded(run, waiting);
    return run;
  }

  /** Its run, if it has one that the client's account controls. */
  async #ownRun({ signal }: WriteOptions): Promise<LongRun | undefined> {
    return this.#isRequester ? this.longRun({ signal }) : undefined;
  }

  /**
   * For whoever has the results and does not wait for their windows: nothing more is claimed, and what is not reserved goes
   * back. Workers settle their batches and send back the rest, unless it is for a prepaid balance: {@link settle} does that.
   * A result that is refuted from then on is not computed by another worker. The run of its long tasks is cancelled, unless
   * `closeOnly` is set.
   *
   * @throws ConunError ContractError `PostingStillOpen` unless the client's account is the requester.
   */
  async leave({ closeOnly, ...options }: WriteOptions & { readonly closeOnly?: boolean } = {}): Promise<void> {
    if (closeOnly !== true) await (await this.#ownRun(options))?.cancel({ signal: options.signal, wait: false });
    await this.#inTurn(options, async () => {
      return this.#stateSince(await closeOnce(this.#client, await this.state(options), options), options);
    });
  }

  /** Closes the job, ends what is over, and has the money paid back that can be. Returns the state that tells of it all. */
  #end(options: WriteOptions): Promise<JobState> {
    return this.#inTurn(options, () => this.#endNow(options));
  }

  #inTurn({ signal }: WriteOptions, end: () => Promise<JobState>): Promise<JobState> {
    const ended = abortable(this.#ending, signal).then(end);
    this.#ending = Promise.allSettled([this.#ending, ended]);
    return ended;
  }

  async #endNow(options: WriteOptions): Promise<JobState> {
    const settling = new Settling(this.#client, options);
    let state = await this.state(options);
    for (let movedAt = 1; movedAt > 0; ) {
      // Of a job that was posted out of the prepaid balance, this brings back there what came free since.
      state = await this.#stateSince(await closeOnce(this.#client, state, options), options);
      movedAt = await settling.moveOn(state, await chainTime(this.#client, options.signal));
      state = await this.#stateSince(movedAt, options);
    }
    const refundedAt = await refundAll(this.#client, state, options);
    const stateSince = (block: number) => this.#stateSince(block, options);
    state = await stateSince(refundedAt);
    if (keeperOf(this.spec) === undefined) return state;
    const { bringReceipts } = await import("./on-demand.ts");
    return bringReceipts({ client: this.#client, storages: this.#storages, stateSince }, state, options);
  }

  /** The state at a block or later: a node that lags tells an older one. */
  async #stateSince(block: number, { signal }: WriteOptions): Promise<JobState> {
    const look = async (): Promise<JobState | undefined> => {
      const state = await this.state({ signal });
      return state.block >= block ? state : undefined;
    };
    return (await pollUntilFound(look, this.#client.pollingMs, signal)) ?? this.state({ signal });
  }

  /**
   * Closes the job at once: nothing more is claimed, and what is not reserved goes back. Batches that are claimed run on.
   * With `now`, workers abandon those too, and they are refunded; it waits up to 20 seconds for that.
   * The run of its long tasks is cancelled with it.
   * The account's pledges are opened as by {@link claimRewards}.
   *
   * @throws ConunError ContractError `PostingStillOpen` unless the client's account is the requester.
   */
  async cancel({
    now: stops,
    ...options
  }: ClaimOptions & { readonly now?: boolean | undefined } = {}): Promise<Cancelled> {
    const { signal } = options;
    const run = await this.#ownRun(options);
    let { returned = 0n, unstopped } = (await run?.cancel({ signal, wait: false, now: stops })) ?? {};
    if (stops && run === undefined) {
      const { stopWithChildren } = await import("./on-demand.ts");
      unstopped = await stopWithChildren(this, (posted) => new Job(this.#client, this.#storages, posted), options);
    }
    const state = await this.#end(options);
    await new Claims(this.#client, options).moveOn(state);
    const now = await chainTime(this.#client);
    // The run's jobs are listed by its storage, which a cancellation must not depend on.
    const later = (await run?.state({ signal }).catch(() => undefined))?.jobs.slice(1) ?? [];
    const states = [state, ...(await Promise.all(later.map((job) => job.state({ signal }))))];
    const running = states.map((one) => progressOf(one, now)).map((one) => one.claimed + one.committed + one.revealed);
    return {
      refunded: receiptOf(this.#client, state).refunded + returned,
      running: running.reduce((all, some) => all + some),
      ...(unstopped !== undefined && { unstopped }),
    };
  }

  /**
   * Adds to the budget; anyone may, if results are judged by proofs. A job's money is spent in the order in which it came:
   * this pays for what is claimed once all that came before is spent or reserved, and what is not reached comes back.
   * The requester of long tasks adds to the budget of their run, which continues if it was paused.
   *
   * @throws ConunError `BALANCE_TOO_LOW`, `JOB_NOT_PROVABLE`, ContractError `JobIsClosed`, `PostingIsOver`,
   * `JobPaidByPot`; `ARGUMENT_INVALID` for a run that has finished.
   */
  async fund(amount: bigint, options: WriteOptions = {}): Promise<Written<"market">> {
    const run = await this.#ownRun(options);
    if ((await run?.state(options))?.status === "finished") {
      throw failure("ARGUMENT_INVALID", `Job ${this.id} has finished; nothing was sent.`);
    }
    const sent = await run?.topUp(amount, options);
    return sent === undefined ? payAndFund(this.#client, this.spec, amount, options) : { ...sent, events: [] };
  }

  /** What happened to a task, with transactions, times and costs. Throws `ARGUMENT_INVALID` beyond the job. */
  async explain(task: number, options: { signal?: AbortSignal | undefined } = {}): Promise<Explanation> {
    this.#requireTask(task);
    const state = await this.#stateOf(batchOf(this.spec, task), options.signal);
    return explainTask(this.#client, state, task, options.signal);
  }

  /**
   * Runs a task here, to see what it writes to standard error: WebAssembly in this thread, a container with Podman.
   *
   * @throws ConunError `ARGUMENT_INVALID` beyond the job, `STORAGE_*` if program or inputs cannot be had.
   */
  async replay(task: number, options: { signal?: AbortSignal | undefined } = {}): Promise<Replay> {
    this.#requireTask(task);
    const { signal } = options;
    const { replayOf, THREAD_RUNTIME } = await import("./on-demand.ts");
    return replayOf(this.#source(), this.id, task, (program) => this.#load(program, signal, THREAD_RUNTIME), signal);
  }

  /**
   * Computes one task again and compares with the result that the chain has accepted, or with what was revealed so far;
   * undefined where there is none. `run` computes it elsewhere than in this thread.
   *
   * @throws ConunError `ARGUMENT_INVALID` beyond the job, `STORAGE_*` if program, inputs or outputs cannot be had;
   * `TASK_CONTINUES` for a task that runs in segments, unless `segment` is set; what `run` throws; the signal's reason.
   *
   * @example const { isEqual } = (await job.recheck(7)) ?? {};
   */
  async recheck(task: number, options: RecheckOptions = {}): Promise<Recheck | undefined> {
    this.#requireTask(task);
    await this.#requireRecomputable(options);
    const place = await this.#published(batchOf(this.spec, task), options.signal);
    if (place === undefined) return undefined;
    const published = await fetchResults(this.spec, ...place, this.#requireStorages(), options.signal);
    const { recheckTask, onlyFirstSegment } = await import("./on-demand.ts");
    const isPart = options.segment !== true && published.some(isSuspended);
    if (isPart && (await this.longRun(options)) !== undefined) throw onlyFirstSegment(this.id, task);
    return recheckTask(this.#source(), this.id, published, task, options);
  }

  /**
   * The results that {@link recheck} found to be wrong, as far as they can be challenged now: {@link challenge} takes them.
   *
   * @throws ConunError `CHAIN_UNAVAILABLE`; the signal's reason.
   *
   * @example
   * const found = await job.recheck(7);
   * if (found !== undefined) await job.challenge(await job.contestable(found));
   */
  async contestable(
    found: Pick<Recheck, "task" | "batch" | "root" | "isEqual">,
    options: { signal?: AbortSignal | undefined } = {},
  ): Promise<readonly Contestable[]> {
    const state = await this.#stateOf(found.batch, options.signal);
    const { contestable } = await import("./on-demand.ts");
    return contestable(this.#client, state, found, options.signal);
  }

  /**
   * Computes revealed results again, all or a share of their tasks, and says which are wrong. With `challenge` it
   * challenges those that can still be, and plays the games to their end; that takes bonds of the client's account.
   * Of long tasks it computes all segments; one whose checkpoint is no longer stored counts as `withheld`.
   *
   * @throws ConunError `STORAGE_*` if program or inputs cannot be had, `SIGNER_MISSING` with `challenge` and no signer;
   * the signal's reason.
   */
  async verify(options: VerifyOptions = {}): Promise<Verification> {
    const { share = 1 } = options;
    if (!(share > 0 && share <= 1)) {
      throw failure("ARGUMENT_INVALID", `share: ${share} is not above 0 and at most 1.`);
    }
    if (options.challenge === true) signing(this.#client);
    await this.#requireRecomputable(options);
    const storages = this.#requireStorages();
    const { verifyJob, verifyLaterSegments } = await import("./on-demand.ts");
    const own = await verifyJob(this.#client, storages, this.#source(), await this.state(options), options);
    const run = options.segment === true ? undefined : await this.longRun(options);
    return run === undefined ? own : verifyLaterSegments(run, own, options);
  }

  /**
   * Challenges results where they are wrong, as {@link verify} found them or as somebody else knows, and plays the games
   * to their end. What cannot be challenged any more is left out. Each is pledged against first, as {@link pledge} does.
   *
   * @throws ConunError `SIGNER_MISSING`; the signal's reason.
   *
   * @example
   * await job.challenge([{ jobId: job.id, batch: 0n, slot: 0, turn: 0, wrong: [3n] }]);
   */
  async challenge(
    results: readonly Accused[],
    options: Pick<VerifyOptions, "play" | "pledge" | "atOnce" | "onProgress" | "signal"> = {},
  ): Promise<readonly PlayedGame[]> {
    signing(this.#client);
    await this.#requireRecomputable(options);
    const { challengeResults } = await import("./on-demand.ts");
    return challengeResults(this.#client, this.#source(), this.spec, results, options);
  }

  /**
   * Computes the batch of a wrong result and pledges its right root, as the reward takes it. Once the batch is settled,
   * {@link claimRewards} opens the pledge. Computing is given up when half of the time for a challenge is over.
   *
   * @returns Whether a pledge was sent.
   * @throws ConunError `SIGNER_MISSING`, `STORAGE_*`; the signal's reason.
   *
   * @example
   * for (const wrong of await job.contestable(found)) await job.pledge(wrong);
   */
  async pledge(result: Omit<AssignmentRef, "jobId">, options: PledgeOptions = {}): Promise<boolean> {
    signing(this.#client);
    await this.#requireRecomputable(options);
    const { pledgeAgainst } = await import("./on-demand.ts");
    return (await pledgeAgainst(this.#client, this.#source(), { ...result, jobId: this.id }, options)) !== undefined;
  }

  /**
   * Opens the account's pledges against refuted results whose batches are settled, as the reward takes it before their
   * slashes leave quarantine. With `wait` it goes on until the job is done. {@link settle} and {@link cancel} do it too.
   *
   * @throws ConunError `SIGNER_MISSING`, as {@link results}, and what sending transactions throws.
   *
   * @example
   * await job.claimRewards({ wait: true, onClaim: ({ releaseAt }) => remind(releaseAt) });
   */
  async claimRewards(options: WaitOptions & ClaimOptions & { readonly wait?: boolean } = {}): Promise<void> {
    signing(this.#client);
    const claims = new Claims(this.#client, options);
    if (options.wait !== true) return claims.moveOn(await this.state(options));
    const silence = new Silence(options.timeouts?.chain, true);
    for await (const { state } of this.#follow(options)) await silence.bear(claims.moveOn(state), clock);
  }

  /**
   * Pays the holder of a revealed result to show 4096 bytes of an output, an input, or the code, and waits for them. Who
   * does not show them in time is refuted for that, and the client's account has the reward.
   *
   * @throws ConunError `SIGNER_MISSING`, `ARGUMENT_INVALID` where results are judged by votes, and as `demandChunk`; the
   * signal's reason.
   *
   * @example
   * const shown = await job.requestData({ batch: 0n, slot: 0, position: 3n });
   * if (shown.kind === "chunk") save(shown.data);
   */
  async requestData(options: ChunkOptions): Promise<RequestedData> {
    signing(this.#client);
    await this.#requireRecomputable(options);
    const { requestData } = await import("./on-demand.ts");
    return requestData(this.#client, { jobId: this.id, spec: this.spec }, options);
  }

  /**
   * Has all outputs shown on the chain that no storage serves, at the price of their gas, and waits for them. Nothing is paid
   * for a result until then, and one that is not shown in time is refuted. Ask before its window is over.
   *
   * @throws ConunError `SIGNER_MISSING`, `STORAGE_MISSING`, `ARGUMENT_INVALID` where results are judged by votes; the
   * signal's reason.
   *
   * @example
   * const { results, unshown } = await job.requestOutputs({ maxCoins: 10n ** 16n });
   */
  async requestOutputs(options: RequestOutputsOptions): Promise<RequestedOutputs> {
    signing(this.#client);
    await this.#requireRecomputable(options);
    const { requestOutputs } = await import("./track/request-outputs.ts");
    return requestOutputs(this.#client, await this.state(options), this.#requireStorages(), options);
  }

  /** @deprecated Use {@link requestData}. */
  demand(options: ChunkOptions): Promise<RequestedData> {
    return this.requestData(options);
  }

  /** The bill as it stands. */
  async receipt(options: { signal?: AbortSignal | undefined } = {}): Promise<JobReceipt> {
    return receiptOf(this.#client, await this.state(options));
  }

  /**
   * Its state now and whenever there are new blocks, until it is done.
   *
   * @param goesOn Whether to go on after that.
   */
  async *#follow(options: WaitOptions, goesOn = false): AsyncGenerator<Look, void, undefined> {
    const { signal, timeouts = {} } = options;
    const stalls = new StallTimeouts(timeouts, clock());
    const silence = new Silence(timeouts.chain);
    const end = clock() + (timeouts.total ?? Infinity);
    for (; ; await nextLook(this.#client.pollingMs, signal)) {
      const look = await silence.bear(this.#lookTogether(signal), clock).catch((error: unknown) => {
        // Members undo no block. One that lacks the job's is behind, and stays so while their network stands still.
        const isBehind =
          error instanceof ConunError && error.code === "JOB_UNKNOWN" && hasMembers(this.#client.deployment);
        if (!isBehind || clock() > end) throw error;
      });
      await this.#trial?.throwIfRefused();
      if (look === undefined) continue;
      options.onAnswer?.();
      yield look;
      const { state, progress } = look;
      if (progress.done && !goesOn) return;
      if (!progress.done) await this.#sponsoring?.moveOn(look.now, signal);
      if (!progress.done) await this.#guard?.moveOn(state, signal);
      const late = stalls.check(progress, state, clock());
      if (late !== undefined) throw late;
    }
  }

  /** One look for all who follow the job at this moment. */
  #lookTogether(signal: AbortSignal | undefined): Promise<Look> {
    const at = performance.now();
    if (this.#look === undefined || at - this.#look.at >= TOGETHER_MS) this.#look = { at, found: this.#lookOnce() };
    return abortable(this.#look.found, signal);
  }

  async #lookOnce(): Promise<Look> {
    const state = await this.state();
    const newest = await newestBlock(this.#client, this.#client.pollingMs); // that of the state, mostly
    // By a later time what was done in between would seem to have run out.
    const block = newest.number === state.block ? newest : await blockAt(this.#client, state.block);
    const now = block?.timestamp ?? this.#found?.now ?? newest.timestamp;
    if (this.#found?.state !== state || this.#found.now !== now) {
      this.#found = { state, now, progress: progressOf(state, now) };
    }
    return this.#found;
  }

  #requireTask(task: number): void {
    if (Number.isInteger(task) && task >= 0 && BigInt(task) < this.spec.taskCount) return;
    throw failure("ARGUMENT_INVALID", `task: ${task} is not one of ${this.spec.taskCount}, which are counted from 0.`);
  }

  #source(): DisputeSource {
    const source: DisputeSource = this.#material?.deref() ?? {
      ...this.#storedSource(),
      run: async (...task) => {
        const { runOn, runtimeOf } = await import("./on-demand.ts");
        return runOn(runtimeOf(this.#client))(...task);
      },
    };
    this.#material = new WeakRef(source);
    return source;
  }

  #storedSource(): DisputeSource {
    const stored = storageSource(this.#client, this.#requireStorages());
    if (!isPrivate(this.spec)) return stored;
    return cachedSource(async (jobId) => {
      const opened = await this.#open();
      const { program, inputs } = await stored.job(jobId);
      const plain = await opened.decryptProgram(program);
      return { spec: opened.plainSpec, program: plain, inputs: opened.decryptInputs(inputs) };
    });
  }

  #requireStorages(): Storages {
    if (this.#storages === undefined)
      throw failure("STORAGE_MISSING", "Results are fetched from storage, and none is named.");
    return this.#storages;
  }
}
