import { getChainParameters } from "../client/actions/market/rules.ts";
import type { Client } from "../client/client.ts";
import type { PostedJob } from "../client/events/jobs.ts";
import { skipStatements } from "../client/events/statement-spans.ts";
import { type BlockHead, newestBlock, requireBlock } from "../client/head.ts";
import { mapAtOnce } from "../concurrent.ts";
import { firstBlockSince } from "../history/first-block.ts";
import { directoryIfInvited } from "../pools/network-pool.ts";
import { decodeExtension } from "../protocol/extension.ts";
import { type Address, type JobId, sameAddress } from "../protocol/primitives.ts";
import type { JobState } from "../protocol/state.ts";
import { streamKeyOf } from "../requester/track/stream-link.ts";
import { hasEnded, type JobQuery, type JobSummary, listScheduledJobs } from "../scheduler/job-list.ts";
import { Families } from "./families.ts";
import { readWaitingReasons } from "./job-waiting.ts";
import { isOff, machineOf } from "./machines.ts";
import { Names } from "./names.ts";
import { OpenJobs, READS_AT_ONCE } from "./open-jobs.ts";
import { distinctWorkers, type HeardWorker, hearWorkers, type KnownWorker, Roster } from "./roster.ts";
import { queuedJobOf, scheduledTasksOn } from "./scheduled-jobs.ts";
import { Streams } from "./streams.ts";
import { isInQueue, isLeftBehind, taskCounts, tasksInHand } from "./tasks.ts";
import type { HeldTasks, NetworkStatus, QueuedJob } from "./types.ts";

/** The newest postings among which finished jobs are looked for. */
const RECENT_POSTINGS = 100;
/** The newest of a scheduler's unfinished jobs that are listed. */
const SCHEDULED_JOBS = 1_000;

export interface StatusOptions {
  /** The network's storage services. */
  readonly storage: readonly string[];
  /** Pools whose machines are listed even while they have no job. The network's own pool always is. */
  readonly pools?: readonly number[];
  /** Lists only the jobs of those pools and of this requester. Default: the whole network. */
  readonly only?: { readonly requester?: Address | undefined } | undefined;
}

/** What one reading has found. */
interface Snapshot {
  readonly now: number;
  readonly names: Names;
  readonly jobs: OpenJobs;
  readonly workers: readonly HeardWorker[];
  /** The jobs with tasks that wait or run, by the job that they belong to. An active stream may have none. */
  readonly queued: ReadonlyMap<JobId, readonly JobState[]>;
  readonly omittedJobs: number;
}

/** Joins the directory, profiles, workers' reports and the market's jobs. Later readings fetch only what is new. */
export class StatusReader {
  readonly #client: Client;
  readonly #options: StatusOptions;
  readonly #roster: Roster;
  readonly #families: Families;
  readonly #streams: Streams;
  readonly #blockTimes = new Map<number, number>();
  #jobs: OpenJobs | undefined;
  #names = new Names(undefined);
  #last: Snapshot | undefined;
  #turn: Promise<unknown> = Promise.resolve();

  constructor(client: Client, options: StatusOptions) {
    this.#client = client;
    this.#options = options;
    this.#roster = new Roster(client);
    this.#families = new Families(client, options.storage, (...accounts) => this.#names.isOneUser(...accounts));
    this.#streams = new Streams(client);
  }

  read(signal?: AbortSignal): Promise<NetworkStatus> {
    return this.#inTurn(async () => {
      const snapshot = await this.#look(signal);
      const { now, names, workers, queued, omittedJobs } = snapshot;
      const jobs = await mapAtOnce(READS_AT_ONCE, [...queued], ([root, states]) =>
        this.#describeFamily(root, states, snapshot, signal),
      );
      const held = heldTasks(jobs, snapshot);
      const scheduled = await this.#scheduled(names, { of: "queue", limit: SCHEDULED_JOBS }, signal);
      jobs.push(...scheduled.map((job) => queuedJobOf(job, names, workers, scheduled)));
      jobs.sort((a, b) => a.postedAt - b.postedAt);
      const heldOn = (worker: HeardWorker): HeldTasks[] => [
        ...(held.get(worker.operator) ?? []),
        ...scheduledTasksOn(worker, scheduled),
      ];
      const users = [...new Set(jobs.map(({ user }) => user))].sort();
      return {
        time: now,
        ...(names.directory?.trusted === true && { trusted: true as const }),
        machines: workers.map((worker) => machineOf(worker, heldOn(worker))),
        queue: users.map((user) => ({ user, jobs: jobs.filter((job) => job.user === user) })),
        omittedJobs,
      };
    });
  }

  /** Jobs of the last hours that had left the queue at the last reading, newest first, with all their children. */
  recent(count: number, signal?: AbortSignal): Promise<QueuedJob[]> {
    return this.#inTurn(async () => {
      const snapshot = this.#last ?? (await this.#look(signal));
      const { jobs, now, queued } = snapshot;
      const onePerStream = new Map(this.#inScope(jobs).map((job) => [streamKeyOf(job.spec) ?? job.jobId, job]));
      const newest = [...onePerStream.values()].slice(-RECENT_POSTINGS);
      this.#families.tree.add(jobs.posted);
      const finished = [...(await this.#byRoot(newest, jobs, signal))].filter(([root]) => !queued.has(root));
      const ofMarket = await mapAtOnce(READS_AT_ONCE, finished.reverse().slice(0, count), async ([root, members]) => {
        const states = await Promise.all(members.map(({ jobId }) => jobs.stateOf(jobId, now, signal)));
        return this.#describeFamily(root, states, snapshot, signal);
      });
      const scheduled = (await this.#scheduled(snapshot.names, { of: "all", limit: RECENT_POSTINGS }, signal))
        .filter(hasEnded)
        .map((job) => queuedJobOf(job, snapshot.names));
      if (scheduled.length === 0) return ofMarket;
      return [...ofMarket, ...scheduled].sort((a, b) => b.postedAt - a.postedAt).slice(0, count);
    });
  }

  async #scheduled({ directory }: Names, query: JobQuery, signal: AbortSignal | undefined): Promise<JobSummary[]> {
    const { only, pools = [] } = this.#options;
    const isInScope = only === undefined || pools.includes(directory?.pool?.id ?? 0);
    return isInScope && directory?.scheduler !== undefined ? listScheduledJobs(directory.scheduler, query, signal) : [];
  }

  #inTurn<Result>(read: () => Promise<Result>): Promise<Result> {
    const result = this.#turn.then(read);
    this.#turn = result.catch(() => undefined);
    return result;
  }

  async #look(signal: AbortSignal | undefined): Promise<Snapshot> {
    const names = new Names(await directoryIfInvited(this.#client, signal));
    this.#names = names;
    skipStatements(this.#client, names.directory);
    const head = await newestBlock(this.#client, 0, signal);
    const now = head.timestamp;
    this.#jobs ??= new OpenJobs(this.#client, await this.#openSince(names, head, signal));
    const jobs = this.#jobs;
    await jobs.update(signal);
    const { states, omitted } = await jobs.unfinished(this.#inScope(jobs), now, signal);
    const active = states.filter((state) => isInQueue(names.withStop(state), now));
    const ofStreams = await this.#streams.active(this.#inScope(jobs), head, signal);
    const requesters = new Set([...active, ...ofStreams].map(({ spec }) => spec.requester));
    this.#families.tree.add(jobs.posted.filter(({ spec }) => requesters.has(spec.requester)));
    const older = active.length === 0 ? [] : jobs.closedOlder.slice(-READS_AT_ONCE);
    await Promise.all(older.map((jobId) => this.#families.load(jobId, signal)));
    const workers = await this.#hear(active, names, signal);
    const pending = active.filter((state) => !isLeftBehind(names.withStop(state), workers, now));
    const queued = await this.#byRoot(pending, jobs, signal);
    for (const [root] of await this.#byRoot(ofStreams, jobs, signal)) queued.set(root, queued.get(root) ?? []);
    this.#last = { now, names, jobs, workers, queued, omittedJobs: omitted };
    return this.#last;
  }

  #inScope({ posted }: OpenJobs): PostedJob[] {
    const { only, pools = [] } = this.#options;
    if (only === undefined) return posted;
    return posted.filter(
      ({ spec }) => pools.includes(decodeExtension(spec).pool) || sameAddress(only.requester, spec.requester),
    );
  }

  async #hear(jobs: readonly JobState[], names: Names, signal: AbortSignal | undefined): Promise<HeardWorker[]> {
    const { only, pools = [], storage } = this.#options;
    const ofNetwork = only === undefined ? [0, names.directory?.pool?.id ?? 0] : [];
    const ofJobs = jobs.map(({ spec }) => decodeExtension(spec).pool).filter((pool) => pool !== 0);
    // The directory lacks workers that did not join with an invitation for machines.
    const batches = only === undefined ? jobs.flatMap((job) => [...job.batches.values()]) : [];
    const workers: KnownWorker[] = batches.flatMap(({ assignments }) => assignments);
    for (const pool of new Set([...ofNetwork, ...pools, ...ofJobs]))
      workers.push(...(await this.#roster.workersOf(pool, names, signal)));
    return hearWorkers(distinctWorkers(workers), names, storage, signal);
  }

  /** The block from which jobs are read. Workers follow the market anyway, and one honest report is enough. */
  async #openSince(names: Names, head: BlockHead, signal: AbortSignal | undefined): Promise<number> {
    const client = this.#client;
    const blockOf = ({ report }: HeardWorker): number[] =>
      report?.openSince && sameAddress(report.openSince.market, client.deployment.market)
        ? [report.openSince.block]
        : [];
    const workers = await this.#hear([], names, signal);
    const current = workers.filter((worker) => !isOff(worker)).flatMap(blockOf);
    const reported = current.length > 0 ? current : workers.flatMap(blockOf);
    const { maxPosting } = await getChainParameters(client, { signal });
    const oldest = await firstBlockSince(client, head.timestamp - maxPosting, head, signal);
    return reported.length === 0 ? oldest : Math.max(oldest, Math.min(head.number, ...reported));
  }

  async #byRoot<Job extends JobState | PostedJob>(
    jobs: readonly Job[],
    followed: OpenJobs,
    signal?: AbortSignal,
  ): Promise<Map<JobId, Job[]>> {
    const rootOf = async (job: Job) => (await this.#families.kinshipOf(job, signal)).root;
    for (const root of new Set(await mapAtOnce(READS_AT_ONCE, jobs, rootOf))) {
      this.#families.tree.add(await this.#streams.earlierJobs(root, followed, signal));
    }
    const rooted = await mapAtOnce(READS_AT_ONCE, jobs, async (job) => ({ job, root: (await rootOf(job)).jobId }));
    const families = new Map<JobId, Job[]>();
    for (const { job, root } of rooted) families.set(root, [...(families.get(root) ?? []), job]);
    return families;
  }

  async #describeFamily(
    root: JobId,
    members: readonly JobState[],
    snapshot: Snapshot,
    signal: AbortSignal | undefined,
  ): Promise<QueuedJob> {
    const state =
      members.find(({ jobId }) => jobId === root) ?? (await snapshot.jobs.stateOf(root, snapshot.now, signal));
    const job = await this.#describe(state, snapshot, signal);
    const others = members.filter((member) => member !== state);
    const described = await mapAtOnce(READS_AT_ONCE, others, (child) => this.#describe(child, snapshot, signal));
    const children = described.filter(({ role }) => role !== undefined).map((child) => ({ ...child, user: job.user }));
    if (streamKeyOf(state.spec) === undefined) return { ...job, children };
    const ofStream = [job, ...described.filter(({ role }) => role === undefined)];
    const name = await this.#families.nameOfStream([state, ...others.filter(({ spec }) => streamKeyOf(spec))]);
    return { ...job, name, ...(await this.#streams.totalsOf(state, ofStream, snapshot, signal)), children };
  }

  async #describe(state: JobState, snapshot: Snapshot, signal: AbortSignal | undefined): Promise<QueuedJob> {
    const { now, names } = snapshot;
    const { jobId, spec, postedBlock } = state;
    const { pool } = decodeExtension(spec);
    const tasks = taskCounts(names.withStop(state), now);
    const eligible = tasks.waiting === 0 ? [] : await this.#roster.workersOf(pool, names, signal);
    const workers = snapshot.workers.filter(({ operator }) => eligible.some((one) => one.operator === operator));
    const postedAt =
      this.#blockTimes.get(postedBlock) ?? (await requireBlock(this.#client, postedBlock, signal)).timestamp;
    this.#blockTimes.set(postedBlock, postedAt);
    return {
      jobId,
      requester: spec.requester,
      user: names.user(spec.requester),
      name: await this.#families.nameOf(state),
      role: (await this.#families.kinshipOf(state, signal)).role,
      pool,
      postedAt,
      tasks,
      machines: [...tasksInHand(state, workers, now).keys()].map((operator) => names.label(operator)).sort(),
      waitingFor:
        tasks.waiting === 0
          ? []
          : await readWaitingReasons(this.#client, state, { workers, names, seconds: now - postedAt }, signal),
      children: [],
    };
  }
}

/** By operator. */
function heldTasks(jobs: readonly QueuedJob[], { queued, workers, now }: Snapshot): Map<Address, HeldTasks[]> {
  const held = new Map<Address, HeldTasks[]>();
  for (const { jobId, user } of jobs) {
    const counts = (queued.get(jobId) ?? []).map((state) => tasksInHand(state, workers, now));
    for (const { operator } of workers) {
      const tasks = counts.reduce((sum, byOperator) => sum + (byOperator.get(operator) ?? 0), 0);
      if (tasks > 0) held.set(operator, [...(held.get(operator) ?? []), { jobId, user, tasks }]);
    }
  }
  return held;
}
