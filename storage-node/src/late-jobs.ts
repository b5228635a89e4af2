import {
  type AssignmentLookup,
  DEFAULT_TIMEOUT,
  LONGEST_QUEUE,
  type StorageLogger,
  within,
} from "@conun/sdk/internal/storage";
import type { Hex } from "@conun/vm";
import pLimit from "p-limit";
import type { JobBook } from "./job-book.ts";
import type { OutputUploads } from "./output-uploads.ts";
import { keptSeconds } from "./settings.ts";

export interface LateJobsOptions {
  readonly jobs: Pick<JobBook, "endingBefore">;
  readonly uploads: Pick<OutputUploads, "find" | "prolong">;
  readonly isSettled: NonNullable<AssignmentLookup["isSettled"]>;
  /** Longest time that a job may be kept after its end; null for any. */
  readonly maxSeconds: number | null | undefined;
  readonly logger: StorageLogger;
  /** Milliseconds since 1970. */
  readonly now: () => number;
}

/** Seconds between two looks. */
const LOOK_EVERY = 3600;
/** Seconds by which a job is prolonged at a time; it is looked at half of that before. */
const STEP = 86_400;
/** Seconds that a job is waited for at most: a queue adds to a game's opening, and to the clock of each side. */
const LONGEST_WAIT = 3 * LONGEST_QUEUE;

/**
 * Keeps jobs on that are not settled when they were to be: a game waits in the queue of its worker, which nobody knows when a
 * job is posted. Until it is over its challenger needs program and inputs, and the requester waits for the outputs.
 */
export class LateJobs {
  readonly #options: LateJobsOptions;
  readonly #stopping = new AbortController();
  readonly #inTurn = pLimit(1);
  readonly #timer: NodeJS.Timeout;
  /** Jobs about which the chain need not be asked again. */
  #settled = new Set<Hex>();

  constructor(options: LateJobsOptions) {
    this.#options = options;
    this.#timer = setInterval(() => void this.look(), LOOK_EVERY * 1000).unref();
    void this.look();
  }

  async stop(): Promise<void> {
    clearInterval(this.#timer);
    this.#stopping.abort();
    await this.#inTurn(() => undefined);
  }

  /** Prolongs what is late. Never fails: a job of which the chain says nothing keeps its time, and is asked about again. */
  look(): Promise<void> {
    return this.#inTurn(() => this.#lookAtAll()).catch((error: unknown) => {
      if (this.#stopping.signal.aborted) return;
      this.#options.logger.warn("could not tell whether jobs are settled: they may be dropped too early", { error });
    });
  }

  async #lookAtAll(): Promise<void> {
    const now = Math.floor(this.#options.now() / 1000);
    const ending = this.#options.jobs.endingBefore(now + STEP / 2);
    this.#settled = new Set(ending.filter((jobId) => this.#settled.has(jobId)));
    const errors: unknown[] = [];
    for (const jobId of ending) {
      this.#stopping.signal.throwIfAborted();
      if (!this.#settled.has(jobId)) await this.#lookAt(jobId, now).catch((error: unknown) => errors.push(error));
    }
    if (errors.length > 0) throw errors[0];
  }

  async #lookAt(jobId: Hex, now: number): Promise<void> {
    const { isSettled, logger, maxSeconds, uploads } = this.#options;
    const job = await uploads.find(jobId);
    if (job === undefined) return;
    const kept = keptSeconds(maxSeconds);
    const until = Math.min(now + STEP, job.ends + LONGEST_WAIT) + kept;
    if (job.until >= Math.min(until, now + STEP / 2 + kept)) return;
    const asked = (signal: AbortSignal) => isSettled(job, signal);
    if (await within(`Job ${jobId}`, DEFAULT_TIMEOUT, this.#stopping.signal, asked)) {
      // Before its end a batch may still be claimed.
      if (now >= job.ends) this.#settled.add(jobId);
      return;
    }
    await uploads.prolong(jobId, until);
    logger.info("a job is not settled yet, and is kept on", { jobId, until });
  }
}
