import { isSuspended } from "@conun/vm/internal";
import { abortable } from "../abort.ts";
import type { Client } from "../client/client.ts";
import type { PostedJob } from "../client/events/jobs.ts";
import { chainTime } from "../client/time.ts";
import { signing, type WriteOptions, type Written } from "../client/write.ts";
import type { PlayedGame } from "../dispute/player/player-types.ts";
import type { ConunError } from "../errors/error.ts";
import { failure } from "../errors/failure.ts";
import { asOperation, iterateAsOperation } from "../outages/operation.ts";
import { isPrivate } from "../private/spec.ts";
import type { AssignmentRef } from "../protocol/dispute.ts";
import type { JobSpec } from "../protocol/market.ts";
import { hasMembers } from "../protocol/own-chain.ts";
import type { JobId } from "../protocol/primitives.ts";
import { batchOf } from "../protocol/spec.ts";
import type { JobState } from "../protocol/state.ts";
import type { Guarantee } from "../runtimes/guarantee.ts";
import type { Executable, ProgramTraits } from "../runtimes/runtime.ts";
import type { JobManifest } from "../storage/codec/manifest.ts";
import type { JobSeed } from "../storage/publish/seeds.ts";
import type { InputsReader } from "../storage/read/inputs.ts";
import type { Storages } from "../storage/storages.ts";
import type { TriedTask } from "./local/measure.ts";
import type { Replay } from "./local/replay.ts";
import type { LogEntry, LogOptions } from "./logs/types.ts";
import type { JobEngine } from "./loop/engine.ts";
import type { ClaimOptions } from "./settle/claims.ts";
import { type JobReceipt, receiptOf } from "./settle/receipt.ts";
import type { JobGuard } from "./submit/early.ts";
import { payAndFund } from "./submit/pay.ts";
import type { ChunkOptions, RequestedData } from "./track/data-request.ts";
import type { Explanation } from "./track/explain.ts";
import { fetchResults } from "./track/fetch-results.ts";
import { JobData } from "./track/job-data.ts";
import type { NodeExclusions } from "./track/node-exclusions.ts";
import { mayHaveSegments, type TaskResult } from "./track/outputs.ts";
import { type Progress, progressOf } from "./track/progress.ts";
import type { RequestedOutputs, RequestOutputsOptions } from "./track/request-outputs.ts";
import { JobTracker } from "./track/tracker.ts";
import { unsolvedError } from "./track/unsolved.ts";
import type { WaitOptions } from "./track/waiting.ts";
import type { Cancelled, Settled } from "./types/bill.ts";
import type { LongRun } from "./types/long-run.ts";
import type { GatherOptions, ResultsOptions } from "./types/results-options.ts";
import type { Accused } from "./verify/challenge.ts";
import type { Contestable } from "./verify/contest.ts";
import type { CheckOptions } from "./verify/options.ts";
import type { PledgeOptions } from "./verify/pledge.ts";
import type { Recheck, RecheckOptions } from "./verify/recheck.ts";
import type { Verification, VerifyOptions } from "./verify/verify.ts";

export type { Cancelled, GatherOptions, ResultsOptions, Settled, WaitOptions };

type Posted = Omit<PostedJob, "log"> &
  Partial<Pick<PostedJob, "log">> & {
    readonly seed?: JobSeed | undefined;
    readonly comparing?: Pick<CheckOptions, "tolerance" | "compare" | "compareIgnore"> | undefined;
  };

/** Missing tasks that an error lists. */
const LISTED = 100;

/** A job on the chain: its results, its progress, its bill. */
export class Job {
  readonly id: JobId;
  readonly spec: JobSpec;
  /** URI of its manifest. */
  readonly hint: string;
  /** The `seed` that repeats its random numbers. The chain does not record it, so only the call that posts the job knows it. */
  readonly seed: JobSeed | undefined;
  readonly #client: Client;
  readonly #storages: Storages | undefined;
  readonly #posted: Posted;
  readonly #tried: readonly TriedTask[] | undefined;
  readonly #trial: JobGuard | undefined;
  readonly #tracker: JobTracker;
  readonly #data: JobData;
  #loaded: JobEngine | undefined;
  #run: Promise<LongRun | undefined> | undefined;

  constructor(
    client: Client,
    storages: Storages | undefined,
    posted: Posted,
    tried?: readonly TriedTask[],
    trial?: JobGuard,
  ) {
    const { jobId, spec, hint } = posted;
    this.#posted = posted;
    this.#tried = tried;
    this.#trial = trial;
    this.#client = client;
    this.#storages = storages;
    this.id = jobId;
    this.spec = spec;
    this.hint = hint;
    this.seed = posted.seed;
    this.#tracker = new JobTracker(client, posted, async (options) => {
      const mayBeStopped = this.#data.isRequester && hasMembers(client.deployment);
      if (!trial && !mayBeStopped) return;
      const { answeringDuring, lab } = await import("./on-demand.ts");
      await answeringDuring(client, options, async () => {
        await trial?.throwIfRefused(async (...asked) => (await this.#engine()).reader.batch(...asked));
        if (mayBeStopped) await lab.cancelIfStopped(this, () => this.cancel({ now: true }));
      });
    });
    this.#data = new JobData(client, storages, posted, async (...task) => {
      const { runOn, runtimeOf } = await import("./on-demand.ts");
      return runOn(runtimeOf(client))(...task);
    });
  }

  /** The connection to its market, which may be one that an upgrade has replaced. */
  get client(): Client {
    return this.#client;
  }

  /** What a job was made of, for a subclass that stands for the same one. */
  protected static originOf(
    job: Job,
  ): [posted: Posted, tried: readonly TriedTask[] | undefined, trial: JobGuard | undefined] {
    return [job.#posted, job.#tried, job.#trial];
  }

  /** Its whole state, read from the chain; only new blocks are read again. */
  async state(options: { signal?: AbortSignal | undefined } = {}): Promise<JobState> {
    return this.#tracker.state(options);
  }

  /** The run that continues its tasks from their checkpoints; undefined unless it is the first job of one. */
  async longRun({ signal }: { signal?: AbortSignal | undefined } = {}): Promise<LongRun | undefined> {
    if (!mayHaveSegments(this.spec)) return undefined;
    const storages = this.#data.storages();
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
    return this.#data.manifest(options);
  }

  /** Why its results can be believed, and who can read its data. Throws StorageError where nobody serves a pool job's manifest. */
  async guarantee(options: { signal?: AbortSignal | undefined } = {}): Promise<Guarantee> {
    return this.#data.guarantee(options);
  }

  /** Whether its program is deterministic, and what a task occupies. Throws as {@link guarantee}, and `JOB_PRIVATE`. */
  async traits(options: { signal?: AbortSignal | undefined } = {}): Promise<ProgramTraits> {
    return this.#data.traits(options);
  }

  /** Its program, as its author wrote it. Throws StorageError where nobody serves it. */
  async program(options: { signal?: AbortSignal | undefined } = {}): Promise<Uint8Array> {
    return this.#data.program(options);
  }

  /**
   * What its tasks were asked, read and checked as it is looked at: `parseInputRegion` of `@conun/vm` takes a task's region
   * apart. Throws StorageError where nobody serves it.
   *
   * @example const [task] = await (await job.inputs()).tasks(0, 1);
   */
  async inputs(options: { signal?: AbortSignal | undefined } = {}): Promise<InputsReader> {
    return this.#data.inputs(options);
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
    const engine = await this.#engine();
    yield* iterateAsOperation(options, engine.results(options));
  }

  /** Throws `JOB_NOT_PROVABLE` for a container job or a private one. */
  async #requireRecomputable(options: { signal?: AbortSignal | undefined }): Promise<void> {
    if ((await this.guarantee(options)).kind !== "pool") return;
    const kind = isPrivate(this.spec) ? "private" : "container";
    throw failure(
      "JOB_NOT_PROVABLE",
      `Job ${this.id} is a ${kind} job: it rests on trust in its pool, and cannot be audited or challenged.`,
      {
        hint: `Its requester can check all results with \`conun job get ${this.id} --check 1\`.`,
      },
    );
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
    options: Pick<GatherOptions, "signal" | "stream"> = {},
  ): Promise<readonly TaskResult[] | undefined> {
    this.requireTask(Number(batch) * this.spec.batchSize);
    this.#data.storages();
    return (await this.#engine()).resultsOf(batch, options);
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
    throw await this.whyUnsolved(tasks - found.length, { missing, results: found }, options.signal);
  }

  /** Why so many tasks have no result although the job is over, as the error that {@link gather} throws. */
  async unsolved(missing: number, options: { signal?: AbortSignal | undefined } = {}): Promise<ConunError> {
    return this.whyUnsolved(missing, {}, options.signal);
  }

  /** @internal */
  protected async whyUnsolved(
    count: number,
    details: Record<string, unknown>,
    signal?: AbortSignal,
  ): Promise<ConunError> {
    const segments = await (await this.longRun({ signal }))?.state({ signal });
    const stopped = segments && (await import("./on-demand.ts")).stoppedRun(this.id, segments, details);
    return stopped ?? unsolvedError(this.#client, await this.state({ signal }), count, details);
  }

  /** How far this job alone is, now and whenever that changes; ends when it is done. Throws as {@link results}. */
  async *progress(options: WaitOptions = {}): AsyncGenerator<Progress, void, undefined> {
    let last = "";
    for await (const { progress } of iterateAsOperation(options, this.#tracker.follow(options))) {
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
    for await (const { progress, state } of iterateAsOperation(options, this.#tracker.follow(options))) {
      last = progress;
      if (options.until?.(progress, state) === true) break;
    }
    if (last === undefined) throw failure("UNEXPECTED", "The job was never read.");
    const run = options.until === undefined ? await asOperation(options, () => this.longRun(options)) : undefined;
    if (run !== undefined) await asOperation(options, async () => (await this.#engine()).runEnded(run, options));
    return last;
  }

  /**
   * Waits until no further result can come, moving on what can move, then closes the job and has all payers refunded. What
   * is left of a job that was posted out of the requester's prepaid balance goes back there. Workers whose outputs are with the
   * job's keeper, and who brought no receipt, are paid with it. The account's pledges are opened as by {@link claimRewards}.
   * Long tasks are waited for until they have ended, or their run is paused. A worker whose tasks {@link results} has delivered from
   * a backup job is not waited for: what its claim reserves comes back with a later call.
   *
   * A container job's trial, and the checks that {@link results} has posted so far, are settled and billed with it, unless `checks`
   * is false, which also leaves out `forgeries`.
   *
   * @throws ConunError as {@link results}, and what sending transactions throws.
   */
  async settle(options: WaitOptions & ClaimOptions & { readonly checks?: boolean } = {}): Promise<Settled> {
    signing(this.#client);
    return asOperation(options, async () => (await this.#engine()).settle(options));
  }

  /** Its run, if it has one that the client's account controls. */
  async #ownRun({ signal }: WriteOptions): Promise<LongRun | undefined> {
    return this.#data.isRequester ? this.longRun({ signal }) : undefined;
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
    await (await this.#engine()).settlement.close(options);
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
    if (stops) {
      const { stopWithChildren } = await import("./on-demand.ts");
      unstopped = await stopWithChildren(
        this,
        (posted) => new Job(this.#client, this.#storages, posted),
        options,
        unstopped,
      );
    }
    const state = await (await this.#engine()).settlement.end(options);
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

  /**
   * The nodes of public fleets that computed results of this job and were excluded since, with their tasks. Checked readings
   * compute those tasks again. A repost or a later segment is a job of its own.
   *
   * @throws StorageError if no storage service of the job answers.
   * @example const { nodes } = await job.exclusions();
   */
  async exclusions({ signal }: { signal?: AbortSignal | undefined } = {}): Promise<NodeExclusions> {
    const state = await this.state({ signal });
    const { excludedAmong, fetchExcludedNodes, nodesOfTasks } = await import("./on-demand.ts");
    return excludedAmong(nodesOfTasks(state), await fetchExcludedNodes(this.#client.chainId, [state], signal));
  }

  /** @internal Whether a checked reading would compute results again, because their worker or node was wrong elsewhere. */
  async hasSuspects({ signal }: { signal?: AbortSignal | undefined } = {}): Promise<boolean> {
    return (await import("./on-demand.ts")).hasSuspects(this.#client, await this.state({ signal }), signal);
  }

  /** What happened to a task, with transactions, times and costs. Throws `ARGUMENT_INVALID` beyond the job. */
  async explain(task: number, options: { signal?: AbortSignal | undefined } = {}): Promise<Explanation> {
    this.requireTask(task);
    const state = await this.#tracker.stateOf(batchOf(this.spec, task), options.signal);
    const { explainTask } = await import("./on-demand.ts");
    return explainTask(this.#client, state, task, options.signal);
  }

  /**
   * What the tasks of a container job write to standard error, and the time and peak memory of each. Trials, checks, backups and
   * retries appear under the task that they run.
   *
   * @throws ConunError `ARGUMENT_INVALID` for a WebAssembly job or a task beyond the job, `JOB_PRIVATE`, `STORAGE_*`.
   *
   * @example for await (const entry of job.logs({ follow: true })) if (entry.kind === "line") console.log(entry.text);
   */
  async *logs(options: LogOptions = {}): AsyncGenerator<LogEntry, void, undefined> {
    this.requireTask(options.task ?? 0);
    const { readLogs } = await import("./on-demand.ts");
    const open = (posted: Posted): Job => new Job(this.#client, this.#storages, posted);
    yield* readLogs(this, { open, keysOf: (job) => (job as Job).#data.keys(options.signal) }, options);
  }

  /**
   * Runs a task here, to see what it writes to standard error: WebAssembly in this thread, a container with Podman.
   *
   * @throws ConunError `ARGUMENT_INVALID` beyond the job, `STORAGE_*` if program or inputs cannot be had.
   */
  async replay(task: number, options: { signal?: AbortSignal | undefined } = {}): Promise<Replay> {
    this.requireTask(task);
    const { signal } = options;
    const { loadHere, replayOf, THREAD_RUNTIME } = await import("./on-demand.ts");
    const { storesFiles } = (await this.manifest({ signal })).outputs;
    const loading = { ...this.#data.inputStorages(), storesFiles, signal };
    const load = (program: Uint8Array): Promise<Executable> => loadHere(this.#client, program, loading, THREAD_RUNTIME);
    return replayOf(this.#data.source(), this.id, task, load, signal);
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
    this.requireTask(task);
    await this.#requireRecomputable(options);
    const place = await this.#tracker.published(batchOf(this.spec, task), options.signal);
    if (place === undefined) return undefined;
    const published = await fetchResults(this.spec, ...place, this.#data.storages(), options.signal);
    const { recheckTask, onlyFirstSegment } = await import("./on-demand.ts");
    const isPart = options.segment !== true && published.some(isSuspended);
    if (isPart && (await this.longRun(options)) !== undefined) throw onlyFirstSegment(this.id, task);
    return recheckTask(this.#data.source(), this.id, published, task, options);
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
    const state = await this.#tracker.stateOf(found.batch, options.signal);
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
    const storages = this.#data.storages();
    const { verifyJob, verifyLaterSegments } = await import("./on-demand.ts");
    const own = await verifyJob(this.#client, storages, this.#data.source(), await this.state(options), options);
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
    return challengeResults(this.#client, this.#data.source(), this.spec, results, options);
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
    return (
      (await pledgeAgainst(this.#client, this.#data.source(), { ...result, jobId: this.id }, options)) !== undefined
    );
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
    await (await this.#engine()).settlement.claimRewards(options);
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
    return requestOutputs(this.#client, await this.state(options), this.#data.storages(), options);
  }

  /** The bill as it stands. */
  async receipt(options: { signal?: AbortSignal | undefined } = {}): Promise<JobReceipt> {
    return receiptOf(this.#client, await this.state(options));
  }

  /** Loaded on demand: pages that only show a job do without it. */
  async #engine(): Promise<JobEngine> {
    const { JobEngine } = await import("./on-demand.ts");
    this.#loaded ??= new JobEngine({
      job: this,
      storages: this.#storages,
      tracker: this.#tracker,
      data: this.#data,
      tried: this.#tried,
      trial: this.#trial,
      comparing: this.#posted.comparing,
      open: (posted) => new Job(this.#client, this.#storages, posted),
      readerOf: async (job) => (await (job as Job).#engine()).reader,
    });
    return this.#loaded;
  }

  /** @internal */
  protected requireTask(task: number): void {
    if (Number.isInteger(task) && task >= 0 && BigInt(task) < this.spec.taskCount) return;
    throw failure("ARGUMENT_INVALID", `task: ${task} is not one of ${this.spec.taskCount}, which are counted from 0.`);
  }
}
