/** Keeps the states of jobs and the runs of their tasks between readings, so that later ones fetch only what is new. */
import type { Client } from "../client/client.ts";
import type { PostedJob } from "../client/events/jobs.ts";
import { requireBlock } from "../client/head.ts";
import { mapAtOnce } from "../concurrent.ts";
import { attemptTimes, sampleBlocks } from "../history/market/attempt-times.ts";
import { isPrivate } from "../private/spec.ts";
import { type JobId, sameAddress } from "../protocol/primitives.ts";
import { batchOf } from "../protocol/spec.ts";
import type { JobState } from "../protocol/state.ts";
import { getJobState } from "../requester/track/job-state.ts";
import { isDone } from "../requester/track/progress.ts";
import { httpStorage } from "../storage/http/http-storage.ts";
import type { Storage } from "../storage/storage.ts";
import { readStates } from "./job-states.ts";
import type { TaskRun } from "./logged-runs.ts";
import type { Names } from "./names.ts";
import { READS_AT_ONCE } from "./open-jobs.ts";
import { atServices } from "./own-services.ts";
import { JobRuns } from "./runs.ts";

/** Logs may arrive so long after their results. */
const LATE_LOG_SECONDS = 60;

/** `task` counts through all jobs of a stream; `jobId` and `taskInJob` say where the run's log and result are. */
export interface ReportedRun extends TaskRun {
  readonly jobId: JobId;
  readonly taskInJob: number;
}

/** What is kept of one job between readings. */
export interface Followed {
  state: JobState;
  readonly reader: JobRuns;
  /** Set once nothing can change. */
  final?: readonly TaskRun[];
}

export class FollowedJobs {
  readonly #client: Client;
  readonly #services: readonly string[];
  readonly #storage: Required<Storage>;
  readonly #followed = new Map<JobId, Followed>();
  readonly #blockTimes = new Map<number, Promise<number>>();

  /** @param storage The network's services. */
  constructor(client: Client, storage: readonly string[]) {
    const [url = "", ...providers] = storage;
    const own = httpStorage({ url }) as Required<Storage>;
    this.#client = client;
    this.#services = storage;
    this.#storage = { ...own, describeOutputs: (cid, options) => own.describeOutputs(cid, { ...options, providers }) };
  }

  async follow(jobs: readonly PostedJob[], now: number, signal: AbortSignal): Promise<Followed[]> {
    const open = jobs
      .flatMap(({ jobId }) => this.#followed.get(jobId) ?? [])
      .filter(({ state }) => !isDone(state, now));
    await mapAtOnce(READS_AT_ONCE, open, async (job) => {
      job.state = await getJobState(this.#client, { jobId: job.state.jobId, from: job.state, signal });
    });
    const unread = jobs.filter(({ jobId }) => !this.#followed.has(jobId));
    for (const state of await readStates(this.#client, unread, signal)) {
      if (this.#followed.has(state.jobId)) continue;
      this.#followed.set(state.jobId, { state, reader: new JobRuns(atServices(state, this.#services), this.#storage) });
    }
    return jobs.flatMap(({ jobId }) => this.#followed.get(jobId) ?? []);
  }

  async runsOf(job: Followed, names: Names, now: number, signal: AbortSignal): Promise<readonly TaskRun[]> {
    if (job.final !== undefined) return job.final;
    const state = atServices(names.withStop(job.state), this.#services);
    const runs = await job.reader.read(state, now, signal);
    const isKnown = isPrivate(state.spec) || runs.every((run) => run.state !== "finished");
    if (isDone(job.state, now) && isKnown && (await this.#isOld(job.state, now))) job.final = runs;
    return runs;
  }

  /** Whether the logs of its last results have had time to arrive. */
  async #isOld({ timeline, postedBlock }: JobState, now: number): Promise<boolean> {
    return now - (await this.timeOf(timeline.at(-1)?.log.blockNumber ?? postedBlock)) > LATE_LOG_SECONDS;
  }

  /** Runs with their times. Where the log has none, they are estimated from the claims of their batches. */
  async timed(runs: readonly ReportedRun[], signal: AbortSignal): Promise<ReportedRun[]> {
    const byJob = [...Map.groupBy(runs, ({ jobId }) => jobId)];
    const timed = await mapAtOnce(READS_AT_ONCE, byJob, async ([jobId, own]) => {
      if (own.every(({ startedAt }) => startedAt !== undefined)) return own;
      const { state, reader } = this.#followed.get(jobId) as Followed;
      const blocks = sampleBlocks(state.timeline).map(({ log }) => log.blockNumber);
      const times = await Promise.all(blocks.map(async (block) => [block, await this.timeOf(block)] as const));
      const timesOf = attemptTimes(state.timeline, new Map(times));
      return mapAtOnce(READS_AT_ONCE, own, async (run) => {
        if (run.startedAt !== undefined) return run;
        const batch = batchOf(state.spec, run.taskInJob);
        const claim = state.batches.get(batch)?.assignments.findLast((one) => sameAddress(one.operator, run.operator));
        const { claimed, committed, revealed } = (claim && timesOf(batch, claim)) ?? {};
        if (run.state === "running") {
          const logged = claimed ?? (await reader.startOf(state, { ...run, task: run.taskInJob }, signal));
          return { ...run, startedAt: logged };
        }
        const endedAt = committed ?? revealed;
        return { ...run, endedAt, startedAt: endedAt && run.seconds !== undefined ? endedAt - run.seconds : claimed };
      });
    });
    return timed.flat();
  }

  timeOf(block: number): Promise<number> {
    const time = this.#blockTimes.get(block) ?? requireBlock(this.#client, block).then(({ timestamp }) => timestamp);
    this.#blockTimes.set(block, time);
    time.catch(() => this.#blockTimes.delete(block));
    return time;
  }
}
