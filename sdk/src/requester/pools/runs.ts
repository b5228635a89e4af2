/** All known runs of a job's tasks: its own, those of its trial and its checks, and those on this machine. */
import pLimit from "p-limit";
import { sleep } from "../../abort.ts";
import type { Address } from "../../protocol/primitives.ts";
import { batchOf, batchRange } from "../../protocol/spec.ts";
import { StorageError, storageError } from "../../storage/errors.ts";
import { ByteCache } from "../../storage/read/inputs.ts";
import { bytesOf, type TaskResult } from "../track/outputs.ts";
import type { JobView } from "../types/job-view.ts";
import { type BackupAnswer, type Coverage, tasksOf } from "./backup-plan.ts";
import type { CheckJob } from "./check-jobs.ts";
import type { PoolJob } from "./job.ts";
import type { Violation } from "./verdict.ts";

const CACHE_BYTES = 128 * 2 ** 20;
const RETRY_MS = 500;
/** Seconds for which outputs are waited for by default. */
export const OUTPUTS_SECONDS = 120;

export const HERE = "this machine";
export type Author = Address | typeof HERE;

/** One run of a task. */
export interface Run {
  readonly author: Author;
  readonly source: "job" | "here" | CheckJob["purpose"];
  /** Undefined if a check's outputs are not served. @throws StorageError if the job's own are not. */
  result(): Promise<TaskResult | undefined>;
}

export class Runs {
  /** Owners whose runs do not count. */
  readonly ignored: Set<Author> = new Set();
  /** Those of them that no vote can clear. */
  readonly violations: Map<Author, Violation> = new Map();
  /** Members that have agreed with this machine about a task. */
  readonly vouched: Set<Address> = new Set();
  readonly #pool: PoolJob;
  readonly #coverage: Coverage;
  readonly #timeoutMs: number;
  readonly #signal: AbortSignal | undefined;
  /** Only tasks that were run more than once, in the order in which they were. */
  readonly #repeated = new Map<number, Run[]>();
  readonly #batches = new ByteCache<string, readonly TaskResult[]>(CACHE_BYTES);
  readonly #downloading = pLimit(1);
  /** By job: when outputs of it were first missed. */
  readonly #missed = new Map<JobView, number>();

  /** @param timeout Seconds for which outputs that are not served yet are waited for. */
  constructor(pool: PoolJob, coverage: Coverage, timeout: number, signal: AbortSignal | undefined) {
    this.#pool = pool;
    this.#coverage = coverage;
    this.#timeoutMs = 1000 * timeout;
    this.#signal = signal;
  }

  get repeatedTasks(): number[] {
    return [...this.#repeated.keys()];
  }

  /** The tasks that the job or a backup has a result for, each with its author. */
  *authored(): Generator<[task: number, author: Address]> {
    for (const [batch, author] of [...this.#coverage.authors].sort(([a], [b]) => Number(a - b))) {
      for (const task of tasksOf(batchRange(this.#pool.job.spec, batch))) yield [task, author];
    }
    for (const [task, { author }] of this.#coverage.backups) yield [task, author];
  }

  authorOf(task: number): Address | undefined {
    const { authors, backups } = this.#coverage;
    return authors.get(batchOf(this.#pool.job.spec, task)) ?? backups.get(task)?.author;
  }

  /** A backup's result, as that of the job's task. @throws StorageError if it is not served. */
  async backupResult(task: number, { job, position }: BackupAnswer): Promise<TaskResult> {
    return { ...(await this.#resultOf(job, position)), index: task, batch: batchOf(this.#pool.job.spec, task) };
  }

  /** The runs of a task that count, the job's own first. */
  of(task: number): Run[] {
    return (this.#repeated.get(task) ?? this.#own(task)).filter(({ author }) => !this.ignored.has(author));
  }

  add(task: number, run: Run): void {
    this.#repeated.set(task, [...(this.#repeated.get(task) ?? this.#own(task)), run]);
  }

  disqualify(author: Author, violation: Violation): void {
    this.violations.set(author, violation);
    this.ignored.add(author);
  }

  /** @returns The answers by their positions in the check. */
  addAnswers({ job, tasks, purpose: source }: CheckJob, authors: ReadonlyMap<bigint, Address>): Map<number, Run> {
    const answers = new Map<number, Run>();
    for (const [position, task] of tasks.entries()) {
      const author = authors.get(batchOf(job.spec, position));
      if (author === undefined) continue;
      const unserved = (error: unknown): undefined => {
        if (!(error instanceof StorageError)) throw error;
      };
      const result = () => this.#resultOf(job, position).then((found) => ({ ...found, index: task }), unserved);
      const run = { author, source, result };
      this.add(task, run);
      answers.set(position, run);
    }
    return answers;
  }

  #own(task: number): Run[] {
    const author = this.authorOf(task);
    const backup = this.#coverage.backups.get(task);
    const result = (): Promise<TaskResult> =>
      backup ? this.backupResult(task, backup) : this.#resultOf(this.#pool.job, task);
    return author === undefined ? [] : [{ author, source: "job", result }];
  }

  async #resultOf(job: JobView, task: number): Promise<TaskResult> {
    const batch = batchOf(job.spec, task);
    const key = `${job.id} ${batch}`;
    const results = await this.#downloading(async () => {
      const found = this.#batches.get(key) ?? (await this.#download(job, batch));
      this.#batches.set(key, found, bytesOf(found));
      return found;
    });
    return results[task % job.spec.batchSize] as TaskResult;
  }

  /** A member whose upload has failed reveals first, and tries again. */
  async #download(job: JobView, batch: bigint): Promise<readonly TaskResult[]> {
    for (; ; await sleep(RETRY_MS, this.#signal)) {
      try {
        const results = await this.#pool.published(job, batch, this.#signal);
        if (results !== undefined) return results;
        throw storageError("STORAGE_NOT_FOUND", `Batch ${batch} of job ${job.id} has no result any more.`);
      } catch (error) {
        const since = this.#missed.get(job) ?? performance.now();
        this.#missed.set(job, since);
        if (!(error instanceof StorageError) || performance.now() - since >= this.#timeoutMs) throw error;
      }
    }
  }
}
