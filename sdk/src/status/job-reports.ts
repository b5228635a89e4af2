/** Jobs as the web app of a closed network shows them: with their failed tasks, and a task stream as one job. */
import type { Client } from "../client/client.ts";
import type { PostedJob } from "../client/events/jobs.ts";
import { newestBlock, requireBlock } from "../client/head.ts";
import { mapAtOnce } from "../concurrent.ts";
import { attemptTimes, sampleBlocks } from "../history/market/attempt-times.ts";
import { directoryIfInvited } from "../pools/network-pool.ts";
import { isPrivate } from "../private/spec.ts";
import { type JobId, sameAddress } from "../protocol/primitives.ts";
import { batchOf } from "../protocol/spec.ts";
import type { JobState } from "../protocol/state.ts";
import { retriedBySalt } from "../requester/children/retry-link.ts";
import type { TreeJob } from "../requester/children/tree.ts";
import { getJobState } from "../requester/track/job-state.ts";
import { leasesOf } from "../requester/track/leases.ts";
import { isDone, isOver } from "../requester/track/progress.ts";
import { streamKeyOf } from "../requester/track/stream-link.ts";
import { httpStorage } from "../storage/http/http-storage.ts";
import type { Storage } from "../storage/storage.ts";
import { Families } from "./families.ts";
import { readStates } from "./job-states.ts";
import { Names } from "./names.ts";
import { READS_AT_ONCE } from "./open-jobs.ts";
import { atServices } from "./own-services.ts";
import { LOOK_BACK_BLOCKS, postingsIn } from "./postings.ts";
import { JobRuns, type TaskRun } from "./runs.ts";
import type { JobRole } from "./types.ts";

/** Milliseconds for which readings share the newest block, the directory and the postings. */
const FRESH_MS = 1_000;
/** Logs may arrive so long after their results. */
const LATE_LOG_SECONDS = 60;

/** `task` counts through all jobs of a stream; `jobId` and `taskInJob` say where the run's log and result are. */
export interface ReportedRun extends TaskRun {
  readonly jobId: JobId;
  readonly taskInJob: number;
}

/** Each task is in one of these. `unrun` tasks were stopped or given up. */
export type TaskTally = Readonly<Record<"succeeded" | "failed" | "finished" | "running" | "waiting" | "unrun", number>>;

export interface JobReport {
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
  readonly total: number;
  readonly tally: TaskTally;
  /** By task. Those of its backups are included. */
  readonly runs: readonly ReportedRun[];
}

interface Moment {
  readonly now: number;
  readonly block: number;
}

/** What is kept of one job between readings. */
interface Followed {
  state: JobState;
  readonly reader: JobRuns;
  /** Set once nothing can change. */
  final?: readonly TaskRun[];
}

export class JobReports {
  readonly #client: Client;
  readonly #services: readonly string[];
  readonly #storage: Required<Storage>;
  readonly #families: Families;
  readonly #followed = new Map<JobId, Followed>();
  readonly #blockTimes = new Map<number, Promise<number>>();
  /** Jobs before the known blocks whose relatives have been read. */
  readonly #searched = new Set<JobId>();
  /** All postings of the blocks from `from` to `to`, oldest first. */
  #known: { from: number; to: number; postings: PostedJob[] } | undefined;
  #names = new Names(undefined);
  #moment: { readonly at: number; readonly read: Promise<Moment> } | undefined;

  /** @param storage The network's services. */
  constructor(client: Client, storage: readonly string[]) {
    const [url = "", ...providers] = storage;
    const own = httpStorage({ url }) as Required<Storage>;
    this.#client = client;
    this.#services = storage;
    this.#storage = { ...own, describeOutputs: (cid, options) => own.describeOutputs(cid, { ...options, providers }) };
    this.#families = new Families(client, storage, (...accounts) => this.#names.isOneUser(...accounts));
  }

  /** The newest jobs that users have posted, of which `isWanted` holds. There may be more if it gives `count`. */
  async newest(
    count: number,
    isWanted: (job: { readonly name: string | undefined; readonly user: string }) => boolean,
    signal: AbortSignal,
  ): Promise<JobId[]> {
    await this.#look();
    const known = this.#known as { from: number; postings: PostedJob[] };
    for (let span = LOOK_BACK_BLOCKS; ; span *= 2) {
      const found = await this.#newestAmong(known.postings, count, isWanted, signal);
      const { from } = known;
      if (found.length === count || from <= this.#client.deployment.block) return found;
      const older = await postingsIn(this.#client, undefined, { fromBlock: from - span, toBlock: from - 1, signal });
      if (known.from === from) Object.assign(known, { from: from - span, postings: [...older, ...known.postings] });
      await this.#add(older, signal);
    }
  }

  /** Undefined if the network has no such job. */
  async read(jobId: JobId, signal: AbortSignal): Promise<JobReport | undefined> {
    const { now } = await this.#look();
    const { tree } = this.#families;
    const asked = await this.#families.load(jobId, signal);
    if (asked === undefined) return undefined;
    await this.#findRelatives(asked as PostedJob, signal);
    const stream = tree.streamOf(asked);
    const [first = asked] = stream;
    const { role, root } = await this.#families.kinshipOf(first, signal);
    const links = tree.descendantsOf(first).filter((link) => link.role !== "stream");
    const own = await this.#follow((stream.length === 0 ? [asked] : stream) as PostedJob[], now, signal);
    const related = await this.#follow(links.map(({ job }) => job) as PostedJob[], now, signal);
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
      postedAt: await this.#timeOf(oldest.postedBlock),
      isPrivate: isPrivate(first.spec),
      isStream: stream.length > 0,
      isStopped: this.#names.isStopped({ id: first.jobId, spec: first.spec }),
      role,
      parent: role === undefined || root.jobId === first.jobId ? undefined : root.jobId,
      children,
      ...joined(parts, (state) => isOver(this.#names.withStop(state), now)),
    };
  }

  /** The runs of a report with their times. Where the log has none, they are estimated from the claims of their batches. */
  async timed({ runs }: JobReport, signal: AbortSignal): Promise<ReportedRun[]> {
    const byJob = [...Map.groupBy(runs, ({ jobId }) => jobId)];
    const timed = await mapAtOnce(READS_AT_ONCE, byJob, async ([jobId, own]) => {
      if (own.every(({ startedAt }) => startedAt !== undefined)) return own;
      const { state, reader } = this.#followed.get(jobId) as Followed;
      const blocks = sampleBlocks(state.timeline).map(({ log }) => log.blockNumber);
      const times = await Promise.all(blocks.map(async (block) => [block, await this.#timeOf(block)] as const));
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
    const start = block - LOOK_BACK_BLOCKS;
    this.#known ??= { from: start, to: start - 1, postings: [] };
    const known = this.#known;
    if (block <= known.to) return { now, block };
    const news = await postingsIn(this.#client, undefined, { fromBlock: known.to + 1, toBlock: block });
    Object.assign(known, { to: block, postings: [...known.postings, ...news] });
    await this.#add(news, undefined);
    return { now, block };
  }

  /** A retry from the web app has another account than its job, so the tree does not link it by itself. */
  async #add(postings: readonly PostedJob[], signal: AbortSignal | undefined): Promise<void> {
    this.#families.tree.add(postings);
    const retries = postings.filter(({ spec }) => retriedBySalt(spec.salt) !== undefined);
    await mapAtOnce(READS_AT_ONCE, retries, (retry) => this.#families.kinshipOf(retry, signal));
  }

  async #newestAmong(
    postings: readonly PostedJob[],
    count: number,
    isWanted: Parameters<JobReports["newest"]>[1],
    signal: AbortSignal,
  ): Promise<JobId[]> {
    const unlinked = postings.filter((job) => this.#families.tree.linkOf(job) === undefined).reverse();
    const found: JobId[] = [];
    while (unlinked.length > 0 && found.length < count) {
      const wanted = unlinked.splice(0, READS_AT_ONCE).map(async (job) => {
        const { role } = await this.#families.kinshipOf(job, signal);
        const about = { name: await this.#nameOf(job), user: this.#names.user(job.spec.requester) };
        return role === undefined && isWanted(about) ? [job.jobId] : [];
      });
      found.push(...(await Promise.all(wanted)).flat());
    }
    return found.slice(0, count);
  }

  /** Reads the postings of a job's user before the known blocks: those since the job, and the earlier ones of its stream. */
  async #findRelatives({ jobId, spec, log }: PostedJob, signal: AbortSignal): Promise<void> {
    if (this.#searched.has(jobId)) return;
    const key = streamKeyOf(spec);
    let toBlock = (this.#known?.from ?? 0) - 1;
    let fromBlock = key === undefined ? log.blockNumber : Math.min(toBlock, log.blockNumber) - LOOK_BACK_BLOCKS;
    while (Math.max(fromBlock, this.#client.deployment.block) <= toBlock) {
      const read = this.#names
        .accountsLike(spec.requester)
        .map((account) => postingsIn(this.#client, account, { fromBlock, toBlock, signal }));
      const found = (await Promise.all(read)).flat();
      await this.#add(found, signal);
      if (key === undefined || !found.some((one) => streamKeyOf(one.spec) === key)) break;
      [fromBlock, toBlock] = [fromBlock - LOOK_BACK_BLOCKS, fromBlock - 1];
    }
    this.#searched.add(jobId);
  }

  async #follow(jobs: readonly PostedJob[], now: number, signal: AbortSignal): Promise<Followed[]> {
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

  async #runsOf(job: Followed, now: number, signal: AbortSignal): Promise<readonly TaskRun[]> {
    if (job.final !== undefined) return job.final;
    const state = atServices(this.#names.withStop(job.state), this.#services);
    const runs = await job.reader.read(state, await leasesOf(this.#client, state, signal), now, signal);
    const isKnown = isPrivate(state.spec) || runs.every((run) => run.state !== "finished");
    if (isDone(job.state, now) && isKnown && (await this.#isOld(job.state, now))) job.final = runs;
    return runs;
  }

  /** Whether the logs of its last results have had time to arrive. */
  async #isOld({ timeline, postedBlock }: JobState, now: number): Promise<boolean> {
    return now - (await this.#timeOf(timeline.at(-1)?.log.blockNumber ?? postedBlock)) > LATE_LOG_SECONDS;
  }

  /** A task counts by its backup if that is further, and by the redo of an outvoted result. */
  async #runsWithBackups(job: Followed, children: readonly Followed[], now: number, signal: AbortSignal) {
    const placed = (run: TaskRun, { state }: Followed, task = run.task): ReportedRun => ({
      ...run,
      task,
      jobId: state.jobId,
      taskInJob: run.task,
    });
    const runs = (await this.#runsOf(job, now, signal)).map((run) => placed(run, job));
    const counting = new Map(runs.flatMap(({ task, counts }, at) => (counts ? [[task, at] as const] : [])));
    for (const child of children) {
      const record = await this.#families.recordOf(child.state);
      if (record?.purpose !== "backup" && record?.purpose !== "redo") continue;
      for (const run of await this.#runsOf(child, now, signal)) {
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

  #timeOf(block: number): Promise<number> {
    const time = this.#blockTimes.get(block) ?? requireBlock(this.#client, block).then(({ timestamp }) => timestamp);
    this.#blockTimes.set(block, time);
    time.catch(() => this.#blockTimes.delete(block));
    return time;
  }
}

/** Numbers the tasks of a stream's jobs through, and counts them. */
function joined(
  parts: readonly { readonly state: JobState; readonly runs: readonly ReportedRun[] }[],
  isClosed: (state: JobState) => boolean,
): Pick<JobReport, "total" | "tally" | "runs"> {
  const tally = { succeeded: 0, failed: 0, finished: 0, running: 0, waiting: 0, unrun: 0 };
  const all: ReportedRun[] = [];
  let total = 0;
  for (const { state, runs } of parts) {
    const counted = new Set<number>();
    for (const run of runs) {
      all.push({ ...run, task: total + run.task });
      if (!run.counts || run.state === "interrupted") continue;
      counted.add(run.task);
      tally[run.state]++;
    }
    const refunded = [...state.batches.values()].filter(({ status }) => status === "refunded");
    const rest = Number(state.spec.taskCount) - counted.size;
    const unrun = isClosed(state) ? rest : Math.min(rest, sumOf(refunded.map(({ count }) => count)));
    tally.unrun += unrun;
    tally.waiting += rest - unrun;
    total += Number(state.spec.taskCount);
  }
  return { total, tally, runs: all.sort((a, b) => a.task - b.task) };
}

const sumOf = (counts: readonly number[]): number => counts.reduce((sum, count) => sum + count, 0);
