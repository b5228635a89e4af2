/** Moves each task of a stream from the backlog to a worker or a job, and from a worker to a seal: docs/design/streams.md. */
import type { TaskInput } from "@conun/vm";
import { sleep } from "../../abort.ts";
import { describeError } from "../../errors/describe.ts";
import { failure } from "../../errors/failure.ts";
import { asOperation } from "../../outages/operation.ts";
import { steadyNow } from "../../steady-time.ts";
import { deriveSeed, type JobSeed } from "../../storage/publish/seeds.ts";
import type { Job } from "../job.ts";
import { fundsOf } from "../plan/chain-view.ts";
import { chooseSeed } from "../plan/job-seed.ts";
import { warn } from "../request/accept.ts";
import { Backlog } from "./backlog.ts";
import { StreamBudget } from "./budget.ts";
import { StreamDelivery } from "./delivery.ts";
import { type PostedTasks, StreamJobs } from "./jobs.ts";
import { postBacklog, postSeal } from "./post.ts";
import { requireNotStopped } from "./stop.ts";
import { termsOf } from "./terms.ts";
import type { StreamParts, StreamSummary, StreamTask } from "./types.ts";
import { Unsealed } from "./unsealed.ts";

const TICK_MS = 100;
/** A stop is looked for so often, and the quota and the lab's workers are read at every few of these times. */
const WATCH = { ms: 2_000, timesPerRoster: 5 } as const;
/** Each open job is polled. Beyond these numbers, tasks wait and then share a job. */
const OPEN_JOBS = { ordinary: 16, all: 64 } as const;
/** How long a stream that has ended waits for workers to take up its seals. */
const RECORDING_MS = 90_000;
const NO_MONEY = /^(QUOTA_EXCEEDED|BALANCE_TOO_LOW|PREPAID_TOO_LOW|BUDGET_TOO_SMALL)$/;

export class StreamEngine {
  /** Resolves when the stream has ended and its jobs have too. Rejects with what has cancelled it. */
  readonly done: Promise<StreamSummary>;
  readonly seed: JobSeed;
  readonly #parts: StreamParts;
  readonly #backlog = new Backlog();
  readonly #budget: StreamBudget;
  readonly #delivery: StreamDelivery;
  readonly #jobs: StreamJobs;
  readonly #cancelled = new AbortController();
  readonly #over = new AbortController();
  #wake = (): void => undefined;
  #unsealed: Unsealed | undefined;
  #opening: Promise<void> | undefined;
  #count = 0;
  #isEnded = false;
  #isSealing = false;
  #isPosting = false;
  /** Whether the last job was refused for money that other work of the stream holds. */
  #waitsForMoney = false;
  /** When a task was last wanted or unsealed. */
  #busyAt = 0;

  constructor(parts: StreamParts) {
    const { budget, signal, onWarning } = parts.options;
    this.#parts = { ...parts, options: { ...parts.options, signal: this.#cancelled.signal } };
    this.seed = chooseSeed(undefined, parts.options);
    this.#budget = new StreamBudget(budget);
    this.#delivery = new StreamDelivery(parts);
    this.#jobs = new StreamJobs(parts, this.#delivery, {
      onResult: ({ steps }) => this.#unsealed?.noteSteps(steps),
      onEnded: (tasks, summary) => {
        for (const task of tasks) this.#unsealed?.channel.release(task, false);
        for (const owner of summary?.checked.liars ?? []) this.#unsealed?.channel.dishonest.add(owner.toLowerCase());
        this.#waitsForMoney = false;
        void this.#readFunds();
      },
    });
    signal?.addEventListener("abort", () => this.#cancel(signal.reason), { signal: this.#over.signal });
    if (signal?.aborted) this.#cancel(signal.reason);
    this.done = asOperation({ onWarning }, () => this.#run());
    this.done.catch(() => undefined);
  }

  /** Wei that its jobs have cost, and can cost in the end. */
  get cost(): Record<"spent" | "most", bigint> {
    return { spent: this.#budget.spent, most: this.#budget.most };
  }

  /** Begins with a job that the caller has posted with the stream's options, and with all of its budget. */
  adopt(job: Job): void {
    const none = { stdin: new Uint8Array() };
    const tasks = Array.from({ length: Number(job.spec.taskCount) }, () => this.#newTask(none));
    this.#follow({ job, tasks, isSeal: false, hold: this.#budget.hold(this.#parts.options.budget ?? job.spec.budget) });
    if (this.#cancelled.signal.aborted) this.#cancel(this.#cancelled.signal.reason);
  }

  /** @returns The task's number. @throws What has cancelled the stream, or `ARGUMENT_INVALID` after its end. */
  add(input: TaskInput): number {
    this.#cancelled.signal.throwIfAborted();
    if (this.#isEnded) throw failure("ARGUMENT_INVALID", "The stream is closed.", { hint: "Open another one." });
    const seed = input.seed ?? deriveSeed(input, this.#count, this.seed);
    const task = this.#newTask({ ...input, seed });
    this.#backlog.add(task);
    this.#wake();
    return task.index;
  }

  /** Fails the next task without sending it. It still takes its number, because the caller counts tasks too. */
  refuse(error: unknown): void {
    this.#parts.onFailed(this.#count++, error);
  }

  withdraw(index: number): void {
    const task = this.#delivery.wanted.get(index);
    if (task === undefined) return;
    this.#delivery.withdraw(task);
    this.#backlog.delete(task);
    this.#unsealed?.withdraw(task);
  }

  /** No further task comes. */
  end(): void {
    this.#isEnded = true;
  }

  #newTask(input: TaskInput): StreamTask {
    const task = { index: this.#count++, input, addedAt: steadyNow(), isWithdrawn: false, returns: 0 };
    this.#delivery.wanted.set(task.index, task);
    return task;
  }

  #cancel(reason: unknown): void {
    this.#cancelled.abort(reason);
    this.#isEnded = true;
    for (const index of this.#delivery.wanted.keys()) {
      this.withdraw(index);
      this.#parts.onFailed(index, reason);
    }
  }

  /** Whether some work of the stream will give money back when it ends. */
  get #holdsMoney(): boolean {
    return this.#isSealing || (this.#unsealed?.size ?? 0) + this.#jobs.open.length > 0;
  }

  async #run(): Promise<StreamSummary> {
    const ticks = setInterval(() => {
      this.#jobs.cancelUnwanted();
      this.#unsealed?.channel.expire();
      this.#wake();
    }, TICK_MS);
    try {
      do {
        await new Promise<void>((resolve) => {
          this.#wake = resolve;
        });
        this.#step();
      } while (!this.#isEnded || this.#isPosting || this.#holdsMoney || this.#delivery.wanted.size > 0);
    } finally {
      clearInterval(ticks);
      this.#over.abort();
      this.#jobs.close();
      await this.#opening;
      await this.#unsealed?.channel.close();
    }
    this.#cancelled.signal.throwIfAborted();
    return { jobs: this.#jobs.ids, cost: this.#budget.spent, ...this.#jobs.checks };
  }

  #step(): void {
    const unsealed = this.#unsealed;
    const isComplete = this.#isEnded && this.#delivery.wanted.size === 0;
    if (!isComplete || this.#isSealing) this.#busyAt = steadyNow();
    if (unsealed !== undefined) {
      if (this.#jobs.open.length < OPEN_JOBS.all) this.#backlog.offer((task) => unsealed.send(task));
      const needsMoney = this.#backlog.size > 0 && !unsealed.isFunded && !unsealed.isRunning;
      if (!this.#isSealing) void this.#seal(unsealed, isComplete || needsMoney);
    }
    if (!this.#isPosting) void this.#post();
  }

  async #seal(unsealed: Unsealed, isUrgent: boolean): Promise<void> {
    const seal = unsealed.takeSeal(isUrgent);
    if (seal === undefined) return;
    this.#isSealing = true;
    try {
      this.#follow(await postSeal(this.#parts, this.#budget, unsealed, seal));
    } catch (error) {
      const unrecorded = `${seal.tasks.length} of the stream's tasks could not be recorded on the chain`;
      warn(this.#parts.options, `${unrecorded}: ${describeError(error).message}`);
      this.#cancel(error);
    }
    this.#isSealing = false;
  }

  async #post(): Promise<void> {
    const { left, most, spent } = this.#budget;
    const { reserved = 0n, isRunning = false } = this.#unsealed ?? {};
    // A job gets all that is left of a budget, so it waits while other work holds most of that.
    const granted = left === undefined ? undefined : left - reserved;
    const isShort = this.#waitsForMoney || (granted !== undefined && granted < most - spent + reserved);
    const mayGetMore = (): boolean => this.#holdsMoney || this.#jobs.settling > 0;
    if (isShort && mayGetMore()) return this.#backlog.touch();
    if (this.#jobs.open.filter(({ isSeal }) => !isSeal).length >= OPEN_JOBS.ordinary) return;
    const tasks = this.#backlog.takeJob({ hasChannel: this.#unsealed !== undefined, isFlowing: isRunning });
    if (tasks.length === 0) return;
    const hadOtherWork = mayGetMore();
    this.#isPosting = true;
    try {
      this.#follow(await postBacklog(this.#parts, this.#budget, tasks, granted));
    } catch (error) {
      this.#waitsForMoney = hadOtherWork && NO_MONEY.test(describeError(error).code);
      if (!this.#waitsForMoney) this.#delivery.fail(tasks, error);
      for (const task of tasks) if (!task.isWithdrawn) this.#backlog.add(task);
    }
    this.#isPosting = false;
  }

  #follow(posted: PostedTasks): void {
    const { job } = posted;
    if (this.#opening === undefined) void this.#watch(job);
    // If this fails, tasks reach the workers in ordinary jobs.
    this.#opening = Promise.resolve(this.#opening)
      .then(() => this.#admit(job))
      .catch(() => undefined);
    this.#jobs.add(posted);
    this.#parts.onPosted?.(job);
  }

  async #admit(job: Job): Promise<void> {
    if (this.#parts.options.stream.channel === undefined) return;
    if (this.#unsealed === undefined) {
      const unsealed = new Unsealed(job, {
        terms: await termsOf(this.#parts, job.spec),
        budget: this.#budget,
        delivery: this.#delivery,
        onReturned: (task, needsJob) => {
          task.returns++;
          this.#backlog.add(task, needsJob);
        },
        onError: (error) => this.#cancel(error),
        onChange: () => this.#wake(),
      });
      await unsealed.channel.open();
      this.#unsealed = unsealed;
    }
    await Promise.all([this.#unsealed.channel.admit(job), this.#readFunds()]);
  }

  async #readFunds(): Promise<void> {
    const { conun, options } = this.#parts;
    if (this.#unsealed === undefined) return;
    const { most } = this.#budget;
    const funds = await fundsOf(conun.client, { ...options, signal: this.#over.signal }).catch(() => undefined);
    // The answer may not count a job that is on its way.
    if (funds !== undefined && !this.#isSealing && this.#budget.most <= most) this.#budget.funds = funds;
    this.#wake();
  }

  async #watch(first: Job): Promise<void> {
    const { signal } = this.#over;
    for (let times = 1; !signal.aborted; times++) {
      try {
        await sleep(WATCH.ms, signal);
        await requireNotStopped(first, signal).catch((error: unknown) => signal.aborted || this.#cancel(error));
        if (steadyNow() > this.#busyAt + RECORDING_MS) await this.#jobs.abandonUnclaimed();
        if (times % WATCH.timesPerRoster === 0)
          await Promise.all([this.#unsealed?.channel.refresh(), this.#readFunds()]);
      } catch {
        // The jobs report an outage.
      }
    }
  }
}
