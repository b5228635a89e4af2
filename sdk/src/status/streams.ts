/** What the queue needs to show a task stream as one job. */
import type { Client } from "../client/client.ts";
import type { PostedJob } from "../client/events/jobs.ts";
import type { BlockHead } from "../client/head.ts";
import { firstBlockSince } from "../history/first-block.ts";
import { LOOK_BACK_BLOCKS, postingsIn } from "../history/postings.ts";
import type { JobId } from "../protocol/primitives.ts";
import type { TreeJob } from "../requester/children/tree.ts";
import { isDone } from "../requester/track/progress.ts";
import { streamKeyOf } from "../requester/track/stream-link.ts";
import { readStates } from "./job-states.ts";
import type { Names } from "./names.ts";
import type { OpenJobs } from "./open-jobs.ts";
import { sumCounts, taskCounts } from "./tasks.ts";
import type { QueuedJob } from "./types.ts";

/** Nothing records a stream's end, so it counts as active for this long after a posting. */
export const STREAM_ACTIVE_SECONDS = 20;

interface Reading {
  readonly now: number;
  readonly names: Names;
  readonly jobs: OpenJobs;
}

export class Streams {
  readonly #client: Client;
  /** By stream key. */
  readonly #earlier = new Map<string, readonly PostedJob[]>();
  readonly #finalCounts = new Map<JobId, QueuedJob["tasks"]>();

  constructor(client: Client) {
    this.#client = client;
  }

  /** The postings that keep their streams in the queue. */
  async active(posted: readonly PostedJob[], head: BlockHead, signal?: AbortSignal): Promise<PostedJob[]> {
    const ofStreams = posted.filter(({ spec }) => streamKeyOf(spec) !== undefined);
    if (ofStreams.length === 0) return [];
    const since = await firstBlockSince(this.#client, head.timestamp - STREAM_ACTIVE_SECONDS, head, signal);
    const recent = ofStreams.filter(({ log }) => log.blockNumber >= since);
    return [...new Map(recent.map((job) => [streamKeyOf(job.spec), job])).values()];
  }

  /** The postings of a job's stream before the followed blocks, back to its first long pause. */
  async earlierJobs({ spec }: TreeJob, jobs: OpenJobs, signal?: AbortSignal): Promise<readonly PostedJob[]> {
    const key = streamKeyOf(spec);
    if (key === undefined) return [];
    const before = async (block: number): Promise<PostedJob[]> => {
      const span = { fromBlock: block - LOOK_BACK_BLOCKS, toBlock: block - 1, signal };
      const found = (await postingsIn(this.#client, spec.requester, span)).filter(
        (one) => streamKeyOf(one.spec) === key,
      );
      return found.length === 0 ? [] : [...(await before(span.fromBlock)), ...found];
    };
    const earlier = this.#earlier.get(key) ?? (await before(jobs.fromBlock));
    this.#earlier.set(key, earlier);
    return earlier;
  }

  /** @param described Jobs of the stream, among them all that are in the queue. */
  async totalsOf(
    first: TreeJob,
    described: readonly QueuedJob[],
    { jobs, names, now }: Reading,
    signal?: AbortSignal,
  ): Promise<Pick<QueuedJob, "tasks" | "machines" | "waitingFor">> {
    const key = streamKeyOf(first.spec);
    const ids = new Set(described.map(({ jobId }) => jobId));
    const posted = [...(await this.earlierJobs(first, jobs, signal)), ...jobs.posted];
    const others = posted.filter(({ jobId, spec }) => streamKeyOf(spec) === key && !ids.has(jobId));
    const counts = others.flatMap(({ jobId }) => this.#finalCounts.get(jobId) ?? []);
    const unread = others.filter(({ jobId }) => !this.#finalCounts.has(jobId));
    for (const state of await readStates(this.#client, unread, signal)) {
      const tasks = taskCounts(names.withStop(state), now);
      if (isDone(state, now)) this.#finalCounts.set(state.jobId, tasks);
      counts.push(tasks);
    }
    return {
      tasks: sumCounts([...counts, ...described.map(({ tasks }) => tasks)]),
      machines: [...new Set(described.flatMap(({ machines }) => machines))].sort(),
      waitingFor: described.find(({ tasks }) => tasks.waiting > 0)?.waitingFor ?? [],
    };
  }
}
