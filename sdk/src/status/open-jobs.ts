/** Follows the market's jobs from a block on, and reads the batches of only those that may be unfinished. */

import { setBounded } from "../bounded-map.ts";
import { getJob } from "../client/actions/market/jobs.ts";
import type { Client } from "../client/client.ts";
import { marketTopics } from "../client/events/get.ts";
import { type PostedJob, postedJob } from "../client/events/jobs.ts";
import { EventReader } from "../client/events/reader.ts";
import { contractEvents } from "../client/events/source.ts";
import { mapAtOnce } from "../concurrent.ts";
import { findPosting, LOOK_BACK_BLOCKS } from "../history/postings.ts";
import type { MarketEvent } from "../protocol/events.ts";
import type { JobId } from "../protocol/primitives.ts";
import type { JobState } from "../protocol/state.ts";
import { isStatementJob } from "../protocol/statement-job.ts";
import { getJobState } from "../requester/track/job-state.ts";
import { isDone, isOver } from "../requester/track/progress.ts";

/** Jobs whose batches one reading covers. */
const MAX_OPEN_JOBS = 200;
export const READS_AT_ONCE = 16;

export class OpenJobs {
  /** The first block that it follows. */
  readonly fromBlock: number;
  readonly #client: Client;
  readonly #openSince: number;
  readonly #events: EventReader<MarketEvent>;
  readonly #posted = new Map<JobId, PostedJob>();
  /** With the block of each closing. */
  readonly #closed = new Map<JobId, number>();
  readonly #finished = new Set<JobId>();
  readonly #states = new Map<JobId, JobState>();

  /** @param openSince No unfinished job was posted before this block. */
  constructor(client: Client, openSince: number) {
    this.#client = client;
    this.#openSince = openSince;
    const source = contractEvents(client, "market", marketTopics({ names: ["JobPosted", "JobClosed"] }));
    this.fromBlock = Math.max(client.deployment.block, openSince - LOOK_BACK_BLOCKS);
    this.#events = new EventReader(client, source, { fromBlock: this.fromBlock });
  }

  /** Oldest first, finished ones too. */
  get posted(): PostedJob[] {
    return [...this.#posted.values()];
  }

  /** Jobs that were posted before the blocks that were read, and closed in them. Their checks may still run. */
  get closedOlder(): JobId[] {
    return [...this.#closed.keys()].filter((jobId) => !this.#posted.has(jobId));
  }

  async update(signal: AbortSignal | undefined): Promise<void> {
    for await (const { events, rewoundTo } of this.#events.read(signal)) {
      if (rewoundTo !== undefined) this.#rewind(rewoundTo);
      for (const event of events) {
        const posted = postedJob(this.#client, event);
        if (posted !== undefined && !isStatementJob(posted)) this.#posted.set(posted.jobId, posted);
        if (event.name === "JobClosed") this.#closed.set(event.jobId, event.log.blockNumber);
      }
    }
  }

  /** The states of those jobs that are unfinished, oldest first. @param now Unix seconds. */
  async unfinished(
    jobs: readonly PostedJob[],
    now: number,
    signal: AbortSignal | undefined,
  ): Promise<{ readonly states: JobState[]; readonly omitted: number }> {
    const verdicts = await mapAtOnce(READS_AT_ONCE, jobs, (job) => this.#mayBeUnfinished(job, now, signal));
    const open = jobs.filter((_, index) => verdicts[index]);
    const states = await mapAtOnce(READS_AT_ONCE, open.slice(-MAX_OPEN_JOBS), (job) =>
      this.stateOf(job.jobId, now, signal),
    );
    return { states: states.filter((state) => !isDone(state, now)), omitted: open.length - states.length };
  }

  async stateOf(jobId: JobId, now: number, signal: AbortSignal | undefined): Promise<JobState> {
    const from = this.#states.get(jobId);
    if (from !== undefined && this.#finished.has(jobId)) return from;
    const posted = from ? undefined : (this.#posted.get(jobId) ?? (await findPosting(this.#client, jobId, signal)));
    const state = await getJobState(this.#client, { jobId, from, fromBlock: posted?.log.blockNumber, signal });
    if (isDone(state, now)) this.#finished.add(jobId);
    // The least recently read state makes room.
    setBounded(this.#states, jobId, state, 2 * MAX_OPEN_JOBS);
    return state;
  }

  async #mayBeUnfinished({ jobId, spec, log }: PostedJob, now: number, signal?: AbortSignal): Promise<boolean> {
    if (this.#finished.has(jobId)) return false;
    if (this.#states.has(jobId) || !isOver({ spec, closed: this.#closed.has(jobId) }, now)) return true;
    // Claims outlast their job's end, and each may be followed by another replica's.
    const lastDeadline = spec.postingDeadline + (spec.maxReplicas + 1) * spec.commitTimeout;
    if (log.blockNumber < this.#openSince || now > lastDeadline) return false;
    const { reserved } = await getJob(this.#client, { jobId, signal });
    if (reserved === 0n) this.#finished.add(jobId);
    return reserved > 0n;
  }

  #rewind(block: number): void {
    for (const [jobId, { log }] of this.#posted) if (log.blockNumber > block) this.#posted.delete(jobId);
    for (const [jobId, closedIn] of this.#closed) if (closedIn > block) this.#closed.delete(jobId);
    this.#finished.clear();
  }
}
