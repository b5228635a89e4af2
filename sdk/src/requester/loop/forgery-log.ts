import { getJobSpec } from "../../client/actions/market/getJobSpec.ts";
import type { PostedJob } from "../../client/events/jobs.ts";
import { mapAtOnce } from "../../concurrent.ts";
import { keyOf } from "../../dispute/game/words.ts";
import type { JobId } from "../../protocol/primitives.ts";
import type { JobState } from "../../protocol/state.ts";
import type { ClaimOptions } from "../settle/claims.ts";
import { Claims } from "../settle/claims.ts";
import type { Forgeries } from "../types/bill.ts";
import type { JobView } from "../types/job-view.ts";
import type { WrongResult } from "../verify/options.ts";
import { countForgeries } from "./challenges.ts";

const STATES_AT_ONCE = 8;

/** The wrong results that `Job.results` has found. It warns of those that were paid. */
export class ForgeryLog {
  readonly #job: JobView;
  readonly #open: (posted: PostedJob) => JobView;
  readonly #jobs = new Map<JobId, JobView>();
  readonly #wrong = new Map<string, WrongResult>();
  /** The signal of the reading that challenges each result, so that simultaneous readings do not both pay for it. */
  readonly #challengedBy = new Map<string, AbortSignal>();
  readonly #warnings = new Set<string>();

  constructor(job: JobView, open: (posted: PostedJob) => JobView) {
    this.#job = job;
    this.#open = open;
    this.#jobs.set(job.id, job);
  }

  get hasChallenged(): boolean {
    return this.#challengedBy.size > 0;
  }

  record(results: readonly WrongResult[]): void {
    for (const one of results) this.#wrong.set(keyOf(one), one);
  }

  /** The results that no other reading challenges. They are the caller's until its signal aborts. */
  take(results: readonly WrongResult[], signal: AbortSignal): WrongResult[] {
    const free = results.filter((one) => this.#challengedBy.get(keyOf(one))?.aborted !== false);
    for (const one of free) this.#challengedBy.set(keyOf(one), signal);
    return free;
  }

  /** The job itself, or that of a later segment. */
  async jobOf(jobId: JobId): Promise<JobView> {
    const known = this.#jobs.get(jobId);
    if (known !== undefined) return known;
    const { postedBlock: fromBlock } = await this.#job.state();
    const job = this.#open(await getJobSpec(this.#job.client, { jobId, fromBlock }));
    this.#jobs.set(jobId, job);
    return job;
  }

  /** Claims the rewards for later segments, whose jobs the requester does not settle. */
  async claimRewards(options: ClaimOptions): Promise<void> {
    const { client, id } = this.#job;
    for (const state of await this.#states(options.signal)) {
      if (state.jobId !== id) await new Claims(client, options).moveOn(state);
    }
  }

  /** What became of the wrong results, if there were any. */
  async report(signal: AbortSignal | undefined): Promise<Forgeries | undefined> {
    if (this.#wrong.size === 0) return undefined;
    const forgeries = countForgeries([...this.#wrong.values()], await this.#states(signal));
    if (forgeries.accepted > 0 && this.hasChallenged) {
      this.warn(`workers were paid for ${forgeries.accepted} of ${forgeries.detected} batches that were found wrong.`);
    }
    return forgeries;
  }

  warn(text: string): void {
    // biome-ignore lint/suspicious/noConsole: money is lost, and the caller has given no callback
    if (!this.#warnings.has(text)) console.warn(`CONUN job ${this.#job.id}: ${text}`);
    this.#warnings.add(text);
  }

  #states(signal: AbortSignal | undefined): Promise<JobState[]> {
    const ids = new Set([...this.#wrong.values()].map(({ jobId }) => jobId));
    return mapAtOnce(STATES_AT_ONCE, [...ids], async (id) => (await this.jobOf(id)).state({ signal }));
  }
}
