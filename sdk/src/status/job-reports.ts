/** Jobs as the web app of a closed network shows them: with their failed tasks, and a task stream as one job. */
import type { Client } from "../client/client.ts";
import type { PostedJob } from "../client/events/jobs.ts";
import { skipStatements } from "../client/events/statement-spans.ts";
import { newestBlock } from "../client/head.ts";
import { mapAtOnce } from "../concurrent.ts";
import { directoryIfInvited } from "../pools/network-pool.ts";
import { isPrivate } from "../private/spec.ts";
import type { JobId } from "../protocol/primitives.ts";
import type { JobState } from "../protocol/state.ts";
import type { TreeJob } from "../requester/children/tree.ts";
import { isDone, isOver } from "../requester/track/progress.ts";
import { listScheduledJobs } from "../scheduler/job-list.ts";
import { Families } from "./families.ts";
import { type Followed, FollowedJobs, type ReportedRun } from "./followed-jobs.ts";
import { KnownPostings } from "./known-postings.ts";
import type { TaskRun } from "./logged-runs.ts";
import { Names } from "./names.ts";
import { READS_AT_ONCE } from "./open-jobs.ts";
import { type TalliedRuns, tallied } from "./tally.ts";
import type { JobRole } from "./types.ts";

/** Milliseconds for which readings share the newest block, the directory and the postings. */
const FRESH_MS = 1_000;

export interface JobReport extends TalliedRuns {
  /** The job, or the jobs of its task stream, oldest first. */
  readonly jobs: readonly [JobState, ...JobState[]];
  readonly name: string | undefined;
  readonly user: string;
  /** Unix seconds. */
  readonly postedAt: number;
  readonly isPrivate: boolean;
  readonly isStream: boolean;
  /** Whether it was stopped in the web app or by the administrator, or its user was revoked. */
  readonly isStopped: boolean;
  readonly role: JobRole | undefined;
  /** The job that the user posted, if this one works for it. */
  readonly parent: JobId | undefined;
  /** Its checks, backups, retries and segments, oldest first. */
  readonly children: readonly { readonly state: JobState; readonly role: JobRole; readonly isActive: boolean }[];
}

interface Moment {
  readonly now: number;
  readonly block: number;
}

export class JobReports {
  readonly #client: Client;
  readonly #families: Families;
  readonly #postings: KnownPostings;
  readonly #followed: FollowedJobs;
  #names = new Names(undefined);
  #moment: { readonly at: number; readonly read: Promise<Moment> } | undefined;

  /** @param storage The network's services. */
  constructor(client: Client, storage: readonly string[]) {
    this.#client = client;
    this.#families = new Families(client, storage, (...accounts) => this.#names.isOneUser(...accounts));
    this.#postings = new KnownPostings(client, this.#families);
    this.#followed = new FollowedJobs(client, storage);
  }

  /** The newest jobs that users have posted, of which `isWanted` holds. There may be more if it gives `count`. */
  async newest(
    count: number,
    isWanted: (job: { readonly name: string | undefined; readonly user: string }) => boolean,
    signal: AbortSignal,
  ): Promise<JobId[]> {
    await this.#look();
    const scheduled = await this.#newestScheduled(count, isWanted, signal);
    const oldest = scheduled[count - 1];
    let found: PostedJob[] = [];
    for await (const { postings, fromBlock } of this.#postings.growing(signal)) {
      found = await this.#newestAmong(postings, count, isWanted, signal);
      if (found.length === count || (oldest && (await this.#followed.timeOf(fromBlock)) < oldest.postedAt)) break;
    }
    if (scheduled.length === 0) return found.map(({ jobId }) => jobId);
    const ofMarket = await mapAtOnce(READS_AT_ONCE, found, async ({ jobId, log }) => ({
      jobId,
      postedAt: await this.#followed.timeOf(log.blockNumber),
    }));
    const all = [...ofMarket, ...scheduled].sort((a, b) => b.postedAt - a.postedAt);
    return all.slice(0, count).map(({ jobId }) => jobId);
  }

  /** Undefined if the network has no such job. */
  async read(jobId: JobId, signal: AbortSignal): Promise<JobReport | undefined> {
    const { now } = await this.#look();
    const { tree } = this.#families;
    const asked = await this.#families.load(jobId, signal);
    if (asked === undefined) return undefined;
    await this.#postings.findRelatives(asked as PostedJob, this.#names, signal);
    const stream = tree.streamOf(asked);
    const [first = asked] = stream;
    const { role, root } = await this.#families.kinshipOf(first, signal);
    const links = tree.descendantsOf(first).filter((link) => link.role !== "stream");
    const own = await this.#followed.follow((stream.length === 0 ? [asked] : stream) as PostedJob[], now, signal);
    const related = await this.#followed.follow(links.map(({ job }) => job) as PostedJob[], now, signal);
    const [oldest, ...later] = own.map(({ state }) => state);
    if (oldest === undefined) return undefined;
    const parts = await mapAtOnce(READS_AT_ONCE, own, async (job) => {
      const backups = related.filter(({ state }) => tree.linkOf(state)?.parent.jobId === job.state.jobId);
      return { state: job.state, runs: await this.#runsWithBackups(job, backups, now, signal) };
    });
    const children = await mapAtOnce(READS_AT_ONCE, related, async ({ state }) => ({
      state,
      role: (await this.#families.kinshipOf(state, signal)).role ?? "check",
      isActive: !isDone(this.#names.withStop(state), now),
    }));
    return {
      jobs: [oldest, ...later],
      name: await this.#nameOf(first),
      user: this.#names.user(first.spec.requester),
      postedAt: await this.#followed.timeOf(oldest.postedBlock),
      isPrivate: isPrivate(first.spec),
      isStream: stream.length > 0,
      isStopped: this.#names.isStopped({ id: first.jobId, spec: first.spec }),
      role,
      parent: role === undefined || root.jobId === first.jobId ? undefined : root.jobId,
      children,
      ...tallied(parts, (state) => isOver(this.#names.withStop(state), now)),
    };
  }

  /** The runs of a report with their times. */
  timed({ runs }: JobReport, signal: AbortSignal): Promise<ReportedRun[]> {
    return this.#followed.timed(runs, signal);
  }

  #look(): Promise<Moment> {
    if (this.#moment === undefined || performance.now() > this.#moment.at + FRESH_MS) {
      const before = this.#moment?.read.catch(() => undefined);
      const moment = { at: Infinity, read: Promise.resolve(before).then(() => this.#readNews()) };
      this.#moment = moment;
      const mark = (): void => void Object.assign(moment, { at: performance.now() });
      moment.read.then(mark, mark);
    }
    return this.#moment.read;
  }

  async #readNews(): Promise<Moment> {
    const { number: block, timestamp: now } = await newestBlock(this.#client, 0);
    this.#names = new Names(await directoryIfInvited(this.#client, undefined));
    skipStatements(this.#client, this.#names.directory);
    await this.#postings.advance(block);
    return { now, block };
  }

  /** A search covers as many jobs as the scheduler lists at once. */
  async #newestScheduled(
    count: number,
    isWanted: Parameters<JobReports["newest"]>[1],
    signal: AbortSignal,
  ): Promise<{ readonly jobId: JobId; readonly postedAt: number }[]> {
    const validator = this.#names.directory?.scheduler;
    if (validator === undefined) return [];
    for (let limit = count; ; limit *= 10) {
      const jobs = await listScheduledJobs(validator, { of: "all", limit }, signal);
      const wanted = jobs.filter(({ title, user }) => isWanted({ name: title, user })).slice(0, count);
      if (wanted.length === count || jobs.length < limit)
        return wanted.map(({ name, createdAt }) => ({ jobId: name as JobId, postedAt: createdAt }));
    }
  }

  async #newestAmong(
    postings: readonly PostedJob[],
    count: number,
    isWanted: Parameters<JobReports["newest"]>[1],
    signal: AbortSignal,
  ): Promise<PostedJob[]> {
    const unlinked = postings.filter((job) => this.#families.tree.linkOf(job) === undefined).reverse();
    const found: PostedJob[] = [];
    while (unlinked.length > 0 && found.length < count) {
      const wanted = unlinked.splice(0, READS_AT_ONCE).map(async (job) => {
        const { role } = await this.#families.kinshipOf(job, signal);
        const about = { name: await this.#nameOf(job), user: this.#names.user(job.spec.requester) };
        return role === undefined && isWanted(about) ? [job] : [];
      });
      found.push(...(await Promise.all(wanted)).flat());
    }
    return found.slice(0, count);
  }

  /** A task counts by its backup if that is further, and by the redo of an outvoted result. */
  async #runsWithBackups(job: Followed, children: readonly Followed[], now: number, signal: AbortSignal) {
    const placed = (run: TaskRun, { state }: Followed, task = run.task): ReportedRun => ({
      ...run,
      task,
      jobId: state.jobId,
      taskInJob: run.task,
    });
    const runs = (await this.#followed.runsOf(job, this.#names, now, signal)).map((run) => placed(run, job));
    const counting = new Map(runs.flatMap(({ task, counts }, at) => (counts ? [[task, at] as const] : [])));
    for (const child of children) {
      const record = await this.#families.recordOf(child.state);
      if (record?.purpose !== "backup" && record?.purpose !== "redo") continue;
      for (const run of await this.#followed.runsOf(child, this.#names, now, signal)) {
        const task = record.tasks[run.task];
        if (task === undefined || task >= job.state.spec.taskCount) continue;
        const at = counting.get(task);
        const before = at === undefined ? undefined : runs[at];
        const isFurther = run.state !== "running" && (before?.state === "running" || record.purpose === "redo");
        const counts = run.counts && (before === undefined || isFurther);
        if (counts && before !== undefined) runs[at as number] = { ...before, counts: false };
        if (counts) counting.set(task, runs.length);
        runs.push({ ...placed(run, child, task), counts });
      }
    }
    return runs;
  }

  #nameOf(job: TreeJob): Promise<string | undefined> {
    const stream = this.#families.tree.streamOf(job);
    return stream.length === 0 ? this.#families.nameOf(job) : this.#families.nameOfStream(stream);
  }
}
