/** Runs a stream's tasks as a series of market jobs: docs/reference/streams.md. */
import type { TaskInput } from "@conun/vm";
import { sleep } from "../../abort.ts";
import { describeError } from "../../errors/describe.ts";
import { failure } from "../../errors/failure.ts";
import { asOperation } from "../../outages/operation.ts";
import { steadyNow } from "../../steady-time.ts";
import { deriveSeed, type JobSeed } from "../../storage/publish/seeds.ts";
import type { Job } from "../job.ts";
import { chooseSeed } from "../plan/job-seed.ts";
import { Backlog } from "./backlog.ts";
import { StreamBudget } from "./budget.ts";
import { StreamDelivery } from "./delivery.ts";
import { type PostedTasks, StreamJobs } from "./jobs.ts";
import { postBacklog } from "./post.ts";
import { requireNotStopped } from "./stop.ts";
import type { StreamParts, StreamSummary, StreamTask } from "./types.ts";

const TICK_MS = 100;
/** A stop, and a budget that is used up, are looked for so often. */
const WATCH_MS = 2_000;
/** Each open job is polled. Beyond this number, tasks wait and then share a job. */
const OPEN_JOBS = 16;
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
  #count = 0;
  #isEnded = false;
  #isPosting = false;
  /** Whether the last job was refused for money that other work of the stream holds. */
  #waitsForMoney = false;

  constructor(parts: StreamParts) {
    const { budget, signal, onWarning } = parts.options;
    this.#parts = { ...parts, options: { ...parts.options, signal: this.#cancelled.signal } };
    this.seed = chooseSeed(undefined, parts.options);
    this.#budget = new StreamBudget(budget);
    this.#delivery = new StreamDelivery(parts);
    this.#jobs = new StreamJobs(parts, this.#delivery, () => {
      this.#waitsForMoney = false;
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
    this.#follow({ job, tasks, hold: this.#budget.hold(this.#parts.options.budget ?? job.spec.budget) });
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
  }

  /** No further task comes. */
  end(): void {
    this.#isEnded = true;
  }

  #newTask(input: TaskInput): StreamTask {
    const task = { index: this.#count++, input, addedAt: steadyNow(), isWithdrawn: false };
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

  async #run(): Promise<StreamSummary> {
    const ticks = setInterval(() => {
      this.#jobs.cancelUnwanted();
      this.#wake();
    }, TICK_MS);
    try {
      do {
        await new Promise<void>((resolve) => {
          this.#wake = resolve;
        });
        if (!this.#isPosting) void this.#post();
      } while (!this.#isEnded || this.#isPosting || this.#jobs.openCount > 0 || this.#delivery.wanted.size > 0);
    } finally {
      clearInterval(ticks);
      this.#over.abort();
      this.#jobs.close();
    }
    this.#cancelled.signal.throwIfAborted();
    return { jobs: this.#jobs.ids, cost: this.#budget.spent, ...this.#jobs.checks };
  }

  async #post(): Promise<void> {
    const { left, most, spent } = this.#budget;
    // A job gets all that is left of a budget, so it waits while other jobs hold most of that.
    const isShort = this.#waitsForMoney || (left !== undefined && left < most - spent);
    const hasOtherWork = this.#jobs.openCount + this.#jobs.settling > 0;
    if ((isShort && hasOtherWork) || this.#jobs.openCount >= OPEN_JOBS) return;
    const tasks = this.#backlog.takeJob();
    if (tasks.length === 0) return;
    this.#isPosting = true;
    try {
      this.#follow(await postBacklog(this.#parts, this.#budget, tasks, left));
    } catch (error) {
      this.#waitsForMoney = hasOtherWork && NO_MONEY.test(describeError(error).code);
      if (!this.#waitsForMoney) this.#delivery.fail(tasks, error);
      for (const task of tasks) if (!task.isWithdrawn) this.#backlog.add(task);
    }
    this.#isPosting = false;
  }

  #follow(posted: PostedTasks): void {
    const { job } = posted;
    if (this.#jobs.ids.length === 0) void this.#watch(job);
    this.#jobs.add(posted);
    this.#parts.onPosted?.(job);
  }

  async #watch(first: Job): Promise<void> {
    const { signal } = this.#over;
    try {
      for (;;) {
        await sleep(WATCH_MS, signal);
        await requireNotStopped(first, signal);
        // The jobs report an outage.
        await this.#jobs.closeUnaffordable().catch(() => undefined);
      }
    } catch (error) {
      if (!signal.aborted) this.#cancel(error);
    }
  }
}
