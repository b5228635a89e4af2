/** The one path by which every front end posts a job, or comes back to one that it has posted. */

import { isContractError } from "../../errors/contracts.ts";
import { ConunError } from "../../errors/error.ts";
import { failure } from "../../errors/failure.ts";
import type { JobId } from "../../protocol/primitives.ts";
import type { EstimateOptions } from "../options.ts";
import { SEARCHED } from "../plan/input-secrets.ts";
import { isSameSeed } from "../plan/job-seed.ts";
import { warn } from "../request/accept.ts";
import { firstTaskWatches } from "../submit/first-tasks.ts";
import type { PreparedJob } from "../submit/prepare.ts";
import type { Posted, Poster, Submission, Work } from "./poster.ts";
import { reuseJob } from "./reuse.ts";
import { afterPosting, idOf } from "./submit.ts";

/** A job that is about to be posted, or was posted and not followed to its end. */
export interface StoredPosting extends Pick<PreparedJob, "spec" | "hint" | "seed" | "runBudget" | "checkpoints"> {
  readonly jobId: JobId;
  /** The fingerprint of its inputs. */
  readonly stamp: string;
}

/** Keeps the posting of one request across a crash. Its owner removes the posting when the job's results are delivered. */
export interface PostingStore {
  read(): Promise<StoredPosting | undefined>;
  /** Atomically saves a posting unless there is one, and returns the one that is there now. */
  add(posting: StoredPosting): Promise<StoredPosting>;
  remove(jobId: JobId): Promise<void>;
}

/** Lets a request without a key find its job again. */
export interface Recovery {
  readonly store: PostingStore;
  /** A fingerprint of the inputs. If it has changed, they are read and compared with the job. */
  stamp(): string;
}

/** What became of an interrupted posting of the same request. */
export type Resumed<Job extends Posted> =
  /** It had been posted, or is posted now. */
  | { readonly kind: "found" | "posted"; readonly job: Job }
  /** A new job is needed: it is too late for that one, its data is gone, or it runs with other inputs. */
  | { readonly kind: "expired" | "lost" | "changed"; readonly jobId: JobId };

export interface PostingHooks {
  /** Gets the plan. Nothing is saved or posted before it resolves, or if it rejects. */
  readonly review?: ((prepared: PreparedJob) => Promise<void>) | undefined;
  /** Awaited just before the transaction is sent. */
  readonly onSending?: ((jobId: JobId, job: Submission) => Promise<void>) | undefined;
  /** Whether the caller follows the job at once. Otherwise the posting waits for a container job's first tasks. */
  readonly follows?: boolean | undefined;
  /** Interrupts the transaction, in place of the options' signal: a caller that will cancel the job must learn its id. */
  readonly signal?: AbortSignal | undefined;
}

export class Posting<Job extends Posted> {
  readonly #conun: Poster<Job>;
  readonly #work: Work;
  readonly #recovery: Recovery | undefined;
  /** The stored posting that the new one replaces. */
  #obsolete: JobId | undefined;

  /** @param recovery Not used for a request with a key, whose job is found on the chain. */
  constructor(conun: Poster<Job>, work: Work, recovery?: Recovery) {
    this.#conun = conun;
    this.#work = work;
    this.#recovery = work.options.key === undefined ? recovery : undefined;
  }

  /** Continues the stored posting, if there is one. With a recovery, call it before {@link post}. */
  async resume(): Promise<Resumed<Job> | undefined> {
    const recovery = this.#recovery;
    const stored = await recovery?.store.read();
    if (recovery === undefined || stored === undefined) return undefined;
    const { jobId, spec } = stored;
    if (idOf(this.#conun.client, spec) !== jobId) return undefined;
    const { program, inputs, options } = this.#work;
    const isSame =
      stored.stamp === recovery.stamp() || (await this.#conun.isSameWork(stored, program, inputs(), options));
    const job = await this.#conun.resume(stored, options);
    if (!isSame) {
      await recovery.store.remove(jobId);
      return job && { kind: "changed", jobId };
    }
    if (job !== undefined) return { kind: "found", job };
    this.#obsolete = jobId;
    if (spec.postingDeadline <= Date.now() / 1000) return { kind: "expired", jobId };
    try {
      return { kind: "posted", job: await this.#submit(stored, options.signal) };
    } catch (error) {
      // Local networks cannot be told apart by chain and market, and each begins with an empty storage.
      if (error instanceof ConunError && error.code === "HINT_UNREACHABLE") return { kind: "lost", jobId };
      throw error;
    }
  }

  /** The job that was posted with the request's key. Throws `KEY_REUSED` if it is not what the request asks for. */
  async find(): Promise<Job | undefined> {
    const { options } = this.#work;
    const job = options.key === undefined ? undefined : await this.#conun.find(options.key, options);
    if (job !== undefined) await reuseJob(this.#conun, job, this.#work);
    return job;
  }

  /** Plans and uploads a new job. @param agreed What an estimate has added to the request, such as a budget. */
  prepare(agreed: EstimateOptions = {}): Promise<PreparedJob> {
    const { program, inputs } = this.#work;
    const options = { ...this.#work.options, ...agreed };
    const mayBeEarly = options.budget !== undefined && options.key === undefined;
    const { trial = true, checkpoints = {}, postEarly = mayBeEarly && "whole" } = options;
    return this.#conun.prepare(program, inputs(), { ...options, ...SEARCHED, trial, checkpoints, postEarly });
  }

  /** Returns the job of the request's key, or else posts a new one. Throws as `Conun.map`. */
  async post(agreed: EstimateOptions = {}, hooks: PostingHooks = {}): Promise<Job> {
    const found = await this.find();
    if (found !== undefined) return found;
    const prepared = await this.prepare(agreed);
    try {
      for (const { message } of prepared.notices ?? []) warn(this.#work.options, message);
      await hooks.review?.(prepared);
      const job = await this.#save(prepared);
      await hooks.onSending?.(idOf(this.#conun.client, job.spec), job);
      const posted = await this.#submit(job, hooks.signal ?? this.#work.options.signal);
      await this.#watchFirstTasks(posted, hooks);
      return posted;
    } catch (error) {
      prepared.trial?.stop();
      throw error;
    }
  }

  async #watchFirstTasks(job: Job, { follows }: PostingHooks): Promise<void> {
    const watch = firstTaskWatches.get(job);
    if (watch === undefined) return;
    watch.onRefused = () => this.#recovery?.store.remove(job.id);
    if (follows) return;
    const { signal } = this.#work.options;
    await watch.wait(job, signal).catch((error: unknown) => {
      throw signal?.aborted ? afterPosting(error, job.id, signal) : error;
    });
  }

  /** @returns The job to post: if two processes make the same request at once, both post that of the first. */
  async #save(prepared: PreparedJob): Promise<Submission> {
    if (this.#recovery === undefined) return prepared;
    const { store } = this.#recovery;
    const { spec, hint, seed, runBudget, checkpoints, trial, tried = [], comparing } = prepared;
    const jobId = idOf(this.#conun.client, spec);
    if (this.#obsolete !== undefined) await store.remove(this.#obsolete);
    const stamp = this.#recovery.stamp();
    const first = await store.add({ jobId, spec, hint, seed, runBudget, checkpoints, stamp });
    if (idOf(this.#conun.client, first.spec) !== first.jobId) {
      throw failure("SPEC_MISMATCH", `The saved posting of job ${first.jobId} is damaged.`, {
        hint: "Fetch that job by its id, or give a key to post a new one.",
      });
    }
    if (first.jobId !== jobId) {
      trial?.stop();
      return { ...first, tried: isSameSeed(first.seed, seed) ? tried : [], comparing };
    }
    // A job that its trial has cancelled is not resumed.
    trial?.ended.catch(() => store.remove(jobId)).catch(() => undefined);
    return prepared;
  }

  async #submit(job: Submission, signal: AbortSignal | undefined): Promise<Job> {
    const { prepaid, maxFeePerGas } = this.#work.options;
    try {
      return await this.#conun.submit(job, { prepaid, maxFeePerGas, signal });
    } catch (error) {
      // The market refuses it for good, so the next attempt plans anew.
      if (isContractError(error)) await this.#recovery?.store.remove(idOf(this.#conun.client, job.spec));
      throw error;
    }
  }
}
