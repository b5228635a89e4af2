/** Tells whoever follows a job why it is held up. */

import { setBounded } from "../bounded-map.ts";
import type { Client } from "../client/client.ts";
import type { PostedJob } from "../client/events/jobs.ts";
import { newestBlock } from "../client/head.ts";
import type { WaitingListeners, WaitingObserver } from "../extensions/lab.ts";
import { postingsIn } from "../history/postings.ts";
import { decodeExtension } from "../protocol/extension.ts";
import type { Address, JobId } from "../protocol/primitives.ts";
import type { JobState } from "../protocol/state.ts";
import { DEPENDENT_ROLES, JobTree } from "../requester/children/tree.ts";
import { reopenedBatches } from "../requester/pools/backup-plan.ts";
import { getJobState } from "../requester/track/job-state.ts";
import { holdersIn, LIVENESS_POLL_MS, watchOffline } from "../requester/track/liveness.ts";
import { isDone } from "../requester/track/progress.ts";
import type { JobView } from "../requester/types/job-view.ts";
import { parseManifestUri } from "../storage/manifest-uri.ts";
import { reportedId } from "../storage/service/worker-report.ts";
import { readWaitingReasons } from "./job-waiting.ts";
import { stateOf } from "./machines.ts";
import { type Names, readNames } from "./names.ts";
import { describeReason } from "./reasons.ts";
import { hearWorkers, Roster } from "./roster.ts";
import { stallWarning } from "./stall.ts";
import { reportedTasks, taskCounts } from "./tasks.ts";
import type { QueuedJob, WaitingReason } from "./types.ts";

/** The newest checks, backups, reposts and segments of a job that are looked at. */
const MAX_CHILDREN = 4;

/** How often the reports of workers that hold tasks are read. */
const STORAGE_POLL_MS = 10_000;

export class WaitingWatch implements WaitingObserver {
  readonly #client: Client;
  readonly #listeners: WaitingListeners;
  readonly #over = new AbortController();
  readonly #roster: Roster;
  readonly #offlineIn: (state: JobState) => ReadonlySet<Address>;
  readonly #children = new Map<JobId, JobState | undefined>();
  readonly #tree = new JobTree<PostedJob>();
  /** The first block that was not searched for children. */
  #nextBlock: number | undefined;
  #state: JobState | undefined;
  #names: Names | undefined;
  #offline: ReadonlySet<Address> = new Set();
  #queuedId: JobId | undefined;
  /** `performance.now()` when that job was first seen waiting. */
  #queuedAt = 0;
  #line: string | undefined;
  #stall: { readonly causes: string; readonly since: number; isReported: boolean } | undefined;
  #storage = { askedAt: performance.now(), isFull: false };
  #timer: NodeJS.Timeout | undefined;

  constructor(job: Pick<JobView, "client" | "hint">, listeners: WaitingListeners) {
    this.#client = job.client;
    this.#listeners = listeners;
    this.#roster = new Roster(job.client);
    this.#offlineIn = watchOffline(job, this.#over.signal);
  }

  see(state: JobState): void {
    if (this.#state === undefined) this.#schedule();
    const isQueuedJob = this.#line !== undefined && this.#queuedId === state.jobId;
    // A claim ends the wait before the next look.
    if (isQueuedJob && state.timeline.slice(this.#state?.timeline.length).some(({ name }) => name === "BatchClaimed"))
      this.#tell(undefined);
    this.#state = state;
    const offline = this.#offlineIn(state);
    const gone = new Set(offline.size === 0 ? [] : holdersIn(state).filter((operator) => offline.has(operator)));
    for (const operator of gone) if (!this.#offline.has(operator)) this.#warnOfOffline(operator).catch(() => undefined);
    this.#offline = gone;
  }

  /** Jobs of the same account are found anyway. */
  follow(jobId: JobId): void {
    if (!this.#children.has(jobId)) setBounded(this.#children, jobId, undefined, MAX_CHILDREN);
  }

  stop(): void {
    this.#over.abort();
    clearTimeout(this.#timer);
  }

  async #warnOfOffline(operator: Address): Promise<void> {
    const name = (await readNames(this.#client, this.#over.signal)).machine(operator) ?? operator;
    this.#listeners.onWarning(
      `Worker ${name} is offline. The tasks that it holds wait until they are backed up, it returns, or its claims expire.`,
    );
  }

  #tell(line: string | undefined): void {
    if (line !== this.#line) this.#listeners.onQueued(line);
    this.#line = line;
  }

  #schedule(): void {
    if (this.#over.signal.aborted) return;
    // The reason is only advice; whoever follows the job notices an outage too.
    const look = (): Promise<void> => this.#look().catch(() => undefined);
    this.#timer = setTimeout(() => void look().then(() => this.#schedule()), LIVENESS_POLL_MS);
  }

  async #look(): Promise<void> {
    const { signal } = this.#over;
    const own = this.#state as JobState;
    if (this.#names?.directory === undefined) this.#names = await readNames(this.#client, signal);
    if (decodeExtension(own.spec).pool === 0 && this.#names.directory?.closed !== true) return;
    await this.#warnOfFullStorage(own, this.#names);
    const queued = await this.#findQueued(own);
    if (this.#queuedId !== queued?.jobId) this.#queuedAt = performance.now();
    const reasons = queued === undefined ? [] : await this.#reasonsOf(queued);
    signal.throwIfAborted();
    if (queued === own && own.timeline.length !== this.#state?.timeline.length) return;
    const isFirstLook = this.#queuedId !== queued?.jobId;
    this.#queuedId = queued?.jobId;
    // Workers report every few seconds, so one that says nothing of a job at the first look may only be late.
    const shown = reasons.filter(({ cause }) => !isFirstLook || cause !== "no-report");
    this.#tell(shown.map(describeReason).join("; ") || undefined);
    const causes = reasons.map(({ cause }) => cause).join();
    if (this.#stall?.causes !== causes) this.#stall = { causes, since: performance.now(), isReported: false };
    if (queued === undefined || this.#stall.isReported) return;
    const warning = stallWarning(queued, reasons, (performance.now() - this.#stall.since) / 1000, this.#names);
    this.#stall.isReported = warning !== undefined;
    if (warning !== undefined) this.#listeners.onWarning(warning);
  }

  async #warnOfFullStorage(own: JobState, names: Names): Promise<void> {
    if (performance.now() - this.#storage.askedAt < STORAGE_POLL_MS || decodeExtension(own.spec).pool === 0) return;
    const ids = [own.jobId, ...this.#children.keys()].map(reportedId);
    const isFull = (await this.#hear(own, names)).some(({ report }) =>
      report?.jobs.some(({ id, refusal }) => refusal === "storage-full" && ids.includes(id)),
    );
    if (isFull && !this.#storage.isFull) {
      this.#listeners.onWarning(
        "Storage or a quota is full, so finished outputs wait on their machines. The job continues once there is room: free some with `conun job storage`, or ask the administrator.",
      );
    }
    this.#storage = { askedAt: performance.now(), isFull };
  }

  async #hear({ spec, hint }: JobState, names: Names): ReturnType<typeof hearWorkers> {
    const { signal } = this.#over;
    const known = await this.#roster.workersOf(decodeExtension(spec).pool, names, signal);
    return hearWorkers(known, names, parseManifestUri(hint).providers, signal);
  }

  /** The job or child whose tasks wait while none of them runs. */
  async #findQueued(own: JobState): Promise<JobState | undefined> {
    const { signal } = this.#over;
    const { timestamp: now, number: head } = await newestBlock(this.#client, LIVENESS_POLL_MS, signal);
    const isQueued = ({ waiting, running }: QueuedJob["tasks"]): boolean => waiting > 0 && running === 0;
    const ownTasks = taskCounts(own, now);
    // Whoever has handed a batch back may not take it again, so only its backup shows the cause.
    if (isQueued(ownTasks) && reopenedBatches(own).length === 0) return own;
    // A check that waits behind the job's own tasks holds nothing up.
    if (ownTasks.waiting > 0 && reopenedBatches(own).length + this.#offline.size === 0) return undefined;
    await this.#findChildren(own, head);
    let isChildRunning = false;
    for (const [jobId, from] of [...this.#children].reverse()) {
      if (from !== undefined && isDone(from, now)) continue;
      const state = await getJobState(this.#client, { jobId, from, fromBlock: own.postedBlock, signal });
      if (this.#children.has(jobId)) this.#children.set(jobId, state);
      const tasks = taskCounts(state, now);
      if (isQueued(tasks)) return state;
      isChildRunning ||= tasks.running > 0;
    }
    return isQueued(ownTasks) && !isChildRunning ? own : undefined;
  }

  async #findChildren(own: JobState, toBlock: number): Promise<void> {
    const span = { fromBlock: this.#nextBlock ?? own.postedBlock, toBlock, signal: this.#over.signal };
    this.#tree.add(await postingsIn(this.#client, own.spec.requester, span));
    for (const { job } of this.#tree.descendantsOf(own, DEPENDENT_ROLES)) {
      if (job.log.blockNumber >= span.fromBlock) this.follow(job.jobId);
    }
    this.#nextBlock = toBlock + 1;
  }

  /** Empty if a worker computes tasks before it claims them, or the administrator has stopped the job. */
  async #reasonsOf(state: JobState): Promise<WaitingReason[]> {
    const { signal } = this.#over;
    const names = await readNames(this.#client, signal);
    if (names.withStop(state).closed) return [];
    const workers = await this.#hear(state, names);
    if (workers.some((worker) => stateOf(worker) === "busy" && reportedTasks(worker, state.jobId) > 0)) return [];
    const seconds = (performance.now() - this.#queuedAt) / 1000;
    return readWaitingReasons(this.#client, state, { workers, names, seconds }, signal);
  }
}
