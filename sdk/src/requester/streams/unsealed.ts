/** The tasks of a stream that workers have and no job has yet. */
import { CHANNEL_LIMITS } from "../../mailbox/channel-protocol.ts";
import { steadyNow } from "../../steady-time.ts";
import type { TaskResult as Outcome } from "../../storage/codec/outputs-bundle.ts";
import type { Job } from "../job.ts";
import { isCutOff } from "../local/short-run.ts";
import type { StreamBudget } from "./budget.ts";
import { Channel } from "./channel.ts";
import type { StreamDelivery } from "./delivery.ts";
import { nextSeal, type Seal } from "./schedule.ts";
import type { StreamTerms } from "./terms.ts";
import type { StreamTask } from "./types.ts";

/** Running container tasks are sealed when one has run for so long, together with those that have run for half as long. */
const RUNNING_MS = 5_000;

interface UnsealedParts {
  readonly terms: StreamTerms;
  readonly budget: StreamBudget;
  readonly delivery: StreamDelivery;
  /** A task has to run again. @param needsJob Whether sending it to a worker again is of no use. */
  readonly onReturned: (task: StreamTask, needsJob: boolean) => void;
  readonly onError: (error: unknown) => void;
  readonly onChange: () => void;
}

export class Unsealed {
  readonly channel: Channel;
  readonly terms: StreamTerms;
  readonly #parts: UnsealedParts;
  readonly #running = new Set<StreamTask>();
  readonly #finished = new Set<StreamTask>();
  /** Whether the latest result suggests that WebAssembly tasks exceed the step limit of direct ones. */
  #areTasksLong = false;

  constructor(first: Job, parts: UnsealedParts) {
    this.#parts = parts;
    this.terms = parts.terms;
    this.channel = new Channel(first, parts.terms.full.steps, {
      onEnded: (task, outcome) => this.#ended(task, outcome),
      onGone: (task) => this.#return(task, false),
      onChange: parts.onChange,
    });
  }

  get size(): number {
    return this.#running.size + this.#finished.size;
  }

  get isRunning(): boolean {
    return this.#running.size > 0;
  }

  /** Wei that sealing them takes. */
  get reserved(): bigint {
    return BigInt(this.size) * this.terms.short.reserve;
  }

  /** Whether the budget and the quota cover one more task. */
  get isFunded(): boolean {
    return this.#parts.budget.free >= this.reserved + this.terms.short.reserve;
  }

  /** @returns False if it cannot be sent now. */
  send(task: StreamTask): boolean {
    const maySend = this.isFunded && !this.#areTasksLong && this.size < CHANNEL_LIMITS.unsealed / 2;
    if (!maySend || !this.channel.send(task)) return false;
    this.#running.add(task);
    return true;
  }

  withdraw(task: StreamTask): void {
    this.#running.delete(task);
    this.channel.release(task, true);
  }

  noteSteps(steps: bigint): void {
    this.#areTasksLong = this.terms.isDeterministic && steps >= this.terms.full.steps;
  }

  /** Removes the tasks of the next seal, if one is due. @param isUrgent Whether finished tasks wait for no others. */
  takeSeal(isUrgent: boolean): Seal | undefined {
    const seal = nextSeal([...this.#finished], steadyNow(), isUrgent) ?? this.#sealOfRunning();
    for (const task of seal?.tasks ?? []) {
      this.#running.delete(task);
      this.#finished.delete(task);
    }
    return seal;
  }

  /** A task that runs on reserves its whole time limit. One for which the money is short waits for it in an ordinary job. */
  #sealOfRunning(): Seal | undefined {
    const { isDeterministic, full, short } = this.terms;
    const hasRunFor = (ms: number, { direct }: StreamTask): boolean =>
      direct?.needsJob === true || (!isDeterministic && steadyNow() >= (direct?.sentAt ?? 0) + ms);
    const due = [...this.#running].filter((task) => hasRunFor(RUNNING_MS / 2, task));
    if (!due.some((task) => hasRunFor(RUNNING_MS, task))) return undefined;
    const tasks: StreamTask[] = [];
    for (const task of due.slice(0, CHANNEL_LIMITS.sealTasks)) {
      const more = BigInt(tasks.length + 1) * (full.reserve - short.reserve);
      if (more === 0n || this.#parts.budget.free >= this.reserved + more) tasks.push(task);
      else if (hasRunFor(500 * CHANNEL_LIMITS.runSeconds, task)) this.#return(task, true);
    }
    return tasks.length === 0 ? undefined : { tasks, batchSize: 1 };
  }

  #ended(task: StreamTask, outcome: Outcome | undefined): void {
    const { delivery, onError } = this.#parts;
    const { direct } = task;
    if (direct === undefined || !delivery.wanted.has(task.index)) return;
    if (outcome?.kind === "trapped" && this.terms.isDeterministic) {
      // What a trap is billed depends on the step limit, so its job has to be planned for it.
      this.#areTasksLong = isCutOff(outcome);
      this.#return(task, true);
    } else if (outcome?.kind !== "halted" || outcome.steps > this.terms.short.steps) {
      direct.needsJob = true;
    } else {
      if (this.#running.delete(task)) this.#finished.add(task);
      delivery.direct(task, direct, outcome).catch(onError);
    }
  }

  #return(task: StreamTask, needsJob: boolean): void {
    if (!this.#running.has(task)) return;
    this.withdraw(task);
    task.direct = undefined;
    this.#parts.onReturned(task, needsJob);
  }
}
