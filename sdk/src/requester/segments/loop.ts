import { sleep } from "../../abort.ts";
import { backoffDelay } from "../../backoff.ts";
import { transfer } from "../../client/actions/token.ts";
import { ConunError } from "../../errors/error.ts";
import type { JobId } from "../../protocol/primitives.ts";
import { nextLook } from "../../rpc/poll.ts";
import type { Storages } from "../../storage/storages.ts";
import { closeOnce, Settling } from "../settle/settling.ts";
import { holdersOf } from "../track/liveness.ts";
import { OUTPUTS_KEPT_SECONDS } from "../track/outputs.ts";
import { isDone, progressOf } from "../track/progress.ts";
import type { DriveOptions, SegmentJob } from "../types/long-run.ts";
import type { Chain } from "./chain.ts";
import type { Chains, RunReading } from "./chains.ts";
import type { LinkedJob } from "./conduct.ts";
import { returnGas } from "./funds.ts";
import { GroupRelease } from "./group-release.ts";
import { KEPT_SECONDS, type RunJob, type RunJobs, type RunView } from "./jobs.ts";
import { OfflineWatch } from "./offline.ts";
import { Poster } from "./post.ts";
import { type Posting, postingsOf } from "./postings.ts";
import { keepRun, takeObsolete } from "./retention.ts";
import { stateOf } from "./state.ts";
import { uncheckedRequests } from "./unchecked.ts";

export interface LoopOptions extends DriveOptions {
  /** For a relay: it waits for a top-up while the run is paused, and for a cancellation after a forged link. */
  readonly stays?: boolean | undefined;
  /** Ends a cancelled run without waiting for the segments that are running. */
  readonly leaves?: boolean | undefined;
  /** Removes content that the run no longer needs. Without it, only a storage group removes old checkpoints. */
  readonly release?: ((cid: string) => Promise<void>) | undefined;
}

const RETRY_MS = { first: 250, longest: 30_000 } as const;
const SETTLE_FIRST = "settle the first job";
const SETTLE_PAUSE_MS = 20;
const RENEW_MS = 3_600_000;
/** A paused run looks at the chain this many times less often. */
const PAUSED_PACE = 10;

/**
 * Takes a long run to its end with the run key. It keeps no state of its own: each step starts from the chain and the stored
 * links, so it can be killed at any moment, and several can run at once.
 */
export class Loop {
  readonly #jobs: RunJobs;
  readonly #chains: Chains;
  readonly #storages: Storages;
  readonly #options: LoopOptions;
  readonly #poster: Poster;
  readonly #groupRelease: GroupRelease;
  readonly #offline = new OfflineWatch();
  readonly #seed = crypto.getRandomValues(new Uint8Array(32));
  readonly #over = new AbortController();
  readonly #signal: AbortSignal;
  readonly #settling = new Map<JobId, Settling>();
  /** What runs beside the steps, by name. */
  readonly #background = new Map<string, Promise<void>>();
  #settledAt = -Infinity;
  #renewedAt = -Infinity;
  /** No view of an earlier block shows what this loop has sent. */
  #sentAt = 0;
  /** `isWaiting`: nothing can be posted or closed before the run changes. */
  #lastStep: { readonly view: RunView; readonly isPaused: boolean; readonly isWaiting: boolean } | undefined;
  #reading: RunReading | undefined;
  #hasFailed = false;

  /** @param jobs With a client that signs with the run key. */
  constructor(jobs: RunJobs, chains: Chains, storages: Storages, options: LoopOptions) {
    this.#jobs = jobs;
    this.#chains = chains;
    this.#storages = storages;
    this.#options = options;
    this.#poster = new Poster(jobs.client, storages, jobs.first, chains);
    this.#groupRelease = new GroupRelease(jobs.client, storages.storage);
    this.#signal = AbortSignal.any([this.#over.signal, ...(options.signal ? [options.signal] : [])]);
  }

  /** Resolves when the money is back, or the run is paused. Throws `SEGMENT_FORGED`, and the signal's reason. */
  async run(): Promise<void> {
    const { pollingMs } = this.#jobs.client;
    try {
      for (let failures = 0; ;) {
        this.#hasFailed = false;
        const isOver = await this.#step().catch((error: unknown) => {
          const isForged = error instanceof ConunError && error.code === "SEGMENT_FORGED";
          if (isForged && this.#options.stays !== true) throw error;
          this.#trouble(error);
        });
        this.#signal.throwIfAborted();
        if (isOver === true) return await this.#releaseRest();
        if (this.#hasFailed) {
          this.#lastStep = undefined;
          await sleep(backoffDelay(failures++, RETRY_MS.first, RETRY_MS.longest), this.#signal);
        } else failures = 0;
        await nextLook(pollingMs * (this.#lastStep?.isPaused ? PAUSED_PACE : 1), this.#signal);
      }
    } finally {
      this.#over.abort();
      await Promise.all(this.#background.values());
    }
  }

  async #releaseRest(): Promise<void> {
    await this.#background.get("release");
    if (this.#groupRelease.isDue) await this.#groupRelease.send(this.#signal).catch(this.#trouble);
  }

  readonly #trouble = (error: unknown): undefined => {
    this.#hasFailed = true;
    if (!this.#signal.aborted) this.#options.onTrouble?.(error);
  };

  /** @returns Whether the loop is over. */
  async #step(): Promise<boolean> {
    const signal = this.#signal;
    const view = await this.#jobs.read(signal, this.#offline.current);
    if (view.block < this.#sentAt) return false;
    this.#settleOpen(view);
    if (view.record.cancelled) return this.#refund(view);
    const known = this.#reading;
    if (known !== undefined) this.#beside("heartbeats", () => this.#offline.refresh(view, known, signal));
    if (this.#groupRelease.isDue) this.#beside("release", () => this.#groupRelease.send(signal));
    if (!view.first.isRefunded) this.#beside(SETTLE_FIRST, () => this.#settleFirst(view));
    const [last, renews] = [this.#lastStep, performance.now() > this.#renewedAt + RENEW_MS];
    if (view === last?.view || (last?.isWaiting && view.revision === last.view.revision && !renews)) return false;

    const isExpired = view.now > (view.keptUntil ?? Infinity);
    const reading = await this.#chains.read(view, signal).catch((error: unknown) => {
      if (!isExpired) throw error;
    });
    if (reading === undefined) return this.#refund(view);
    this.#reading = reading;
    const { chains } = reading;
    const { status } = await stateOf(this.#jobs.client, view, reading, signal);
    if (status === "finished") {
      await this.#keep(chains, OUTPUTS_KEPT_SECONDS, this.#renewedAt !== Infinity);
      this.#renewedAt = Infinity;
      return this.#refund(view);
    }
    const unchecked = await uncheckedRequests(view, reading, this.#chains, signal);
    const stakes = view.stakes?.at(Infinity) ?? new Map();
    const postings = postingsOf(reading, stakes, this.#seed, view.offline.owners, unchecked);
    const postedAt = await this.#postOne(view, postings);
    if (postedAt !== undefined) this.#sentAt = postedAt;
    else if (isExpired) return this.#refund(view);

    const isPaused = status === "paused";
    const isLeaving = isPaused && this.#options.stays !== true;
    await this.#keep(chains, KEPT_SECONDS, isLeaving || renews);
    this.#lastStep = undefined;
    if (chains.every(({ task }) => task.problem === undefined)) {
      const unused = voidJobs(reading);
      for (const job of unused) this.#close(job);
      this.#lastStep = { view, isPaused, isWaiting: postings.length + unused.length === 0 };
    }
    return isLeaving;
  }

  /** One view allows one posting. A lost checkpoint must not hold up the others. @returns Its block. */
  async #postOne(view: RunView, postings: readonly Posting[]): Promise<number | undefined> {
    for (const posting of postings) {
      const postedAt = await this.#poster.post(view, posting, this.#signal, this.#trouble);
      if (postedAt !== undefined || !this.#hasFailed) return postedAt;
    }
    return undefined;
  }

  /** Starts work unless it is still running. After a failure a later step starts it again. */
  #beside(name: string, work: () => Promise<unknown>): void {
    if (this.#background.has(name)) return;
    const { pollingMs } = this.#jobs.client;
    const running = work().then(
      () => pollingMs,
      (error: unknown) => {
        if (!this.#signal.aborted) this.#options.onTrouble?.(error);
        return 20 * pollingMs;
      },
    );
    const rested = running.then((pauseMs) => sleep(pauseMs, this.#signal)).catch(() => undefined);
    this.#background.set(
      name,
      rested.finally(() => this.#background.delete(name)),
    );
  }

  /** Only its requester can close the first job before its deadline. */
  async #settleFirst(view: RunView): Promise<void> {
    const { state } = view.first;
    const { now } = view;
    if (!isDone(state, now)) await this.#moveOn(state, view);
    else if (now >= state.spec.postingDeadline) await closeOnce(this.#jobs.client, state, { signal: this.#signal });
  }

  /** The more jobs are open, the less often each is looked at. Their workers settle most of them. */
  #settleOpen(view: RunView): void {
    if (performance.now() < this.#settledAt + view.open.length * SETTLE_PAUSE_MS) return;
    this.#settledAt = performance.now();
    for (const one of view.open) this.#beside(`settle ${one.job.id}`, () => this.#settleLater(one, view));
  }

  /** Works from the view until the job is done, so that waiting jobs do not poll the chain themselves. */
  async #settleLater({ job, state }: RunJob, view: RunView): Promise<unknown> {
    if (!isDone(state, view.now)) return this.#moveOn(state, view);
    this.#settling.delete(job.id);
    return job.settle({ signal: this.#signal });
  }

  #moveOn(state: RunJob["state"], { block, blockHash, now }: RunView): Promise<unknown> {
    const { jobId } = state;
    const settling = this.#settling.get(jobId) ?? new Settling(this.#jobs.client, { signal: this.#signal });
    this.#settling.set(jobId, settling);
    return settling.moveOn(state.block < block ? { ...state, block, blockHash } : state, now);
  }

  #close(job: SegmentJob): void {
    this.#beside(`close ${job.id}`, () => job.leave({ signal: this.#signal, closeOnly: true }));
  }

  /** Releases old checkpoints, and renews the pins of what is still needed. A failure does not hold the run up. */
  async #keep(chains: readonly Chain[], seconds: number, renews: boolean): Promise<void> {
    const { first } = this.#jobs;
    const { release, onTrouble } = this.#options;
    const report = (error: unknown): void => void (this.#signal.aborted || onTrouble?.(error));
    if (release === undefined) this.#groupRelease.update(chains);
    const { cids, copies } = takeObsolete(chains, this.#poster.stored);
    for (const cid of cids) await release?.(cid).catch(report);
    for (const { place, candidate } of release === undefined ? [] : copies) {
      const found = () => this.#chains.results.bundle(place.state, candidate);
      this.#beside(`release ${candidate.root}`, async () => release?.((await found()).cid));
    }
    if (!renews) return;
    this.#renewedAt = performance.now();
    await keepRun(first, this.#storages, this.#chains, chains, { seconds, signal: this.#signal }).catch(report);
  }

  /**
   * One step of ending the run: closes its jobs, returns its CON, and then its gas. It sends the amounts of the view, so a
   * top-up that has arrived since stays in the account.
   */
  async #refund({ first, open, balance, gas }: RunView): Promise<boolean> {
    const { client } = this.#jobs;
    const [to, signal] = [first.state.spec.requester, this.#signal];
    const unclosed = open.filter(({ state }) => !state.closed);
    for (const { job } of unclosed) this.#close(job);
    if (unclosed.length > 0) return false;
    if (balance > 0n) {
      this.#sentAt = (await transfer(client, { to, amount: balance, signal })).receipt.blockNumber;
      return false;
    }
    if (open.length > 0) return this.#options.leaves === true;
    await this.#background.get(SETTLE_FIRST);
    await returnGas(client, to, gas, signal);
    return true;
  }
}

/**
 * The unclosed later jobs that no task needs: no further worker should be paid for them. A confirmation stays open until it has
 * lapsed, because closing an unanswered one tells every reader that its owner is absent.
 */
function voidJobs({ chains, jobs }: RunReading): SegmentJob[] {
  const used = new Set<JobId>(chains.flatMap((chain) => chain.jobs));
  const isVoid = ({ job, state, stalled, confirmer, hasLapsed }: LinkedJob): boolean => {
    if (confirmer === undefined) return !used.has(job.id);
    const held = [...state.batches.values()].filter((batch) => holdersOf(batch).length > 0);
    const isUnanswered = held.length > 0 || (hasLapsed && progressOf(state, 0).waiting > 0);
    return isUnanswered && held.every(({ batch }) => stalled.has(batch));
  };
  return jobs.filter((one, order) => order > 0 && !one.state.closed && isVoid(one)).map(({ job }) => job);
}
