/**
 * Puts several calls of a Python executor into one task, because a task costs several times as much as a tiny call.
 * Only a few tasks are sent at once. The calls that wait behind them form bundles if the results show that they are short.
 */

import type { Hex, MapOptions } from "@conun/sdk";
import type { StreamResult } from "@conun/sdk/internal/node";
import { chooseSeed, deriveSeed } from "@conun/sdk/internal/request";
import type { ScheduledJob } from "@conun/sdk/internal/streams";
import type { TaskInput } from "@conun/vm";
import { splitOutput } from "@conun/vm/internal/pack";
import { bundleOf, decodeParts } from "./format.ts";
import { Pace, SILENCE_MS } from "./pace.ts";

/** Gets a call's result. @param stdout Takes the place of the result's standard output. */
export type Deliver = (result: StreamResult, stdout?: Uint8Array) => Promise<void>;

interface Call extends TaskInput {
  readonly number: number;
  readonly seed: Hex;
  /** It was in a bundle that has failed. */
  isAlone?: true;
  task?: Task | undefined;
}

interface Task {
  readonly number: number;
  readonly calls: readonly Call[];
  readonly timer: NodeJS.Timeout;
}

/** A bundle without a result after this time may hold a slow call, so its calls are sent again singly. */
const PATIENCE_MS = 2_000;
/** While a bundle has no result, the next one waits this long to become full. */
const FILLING_MS = 50;
/** A bundle of this size fits into a message of the scheduler. */
const MAX_BYTES = 48 * 2 ** 10;
const NO_OUTPUT = new Uint8Array(0);

const isBundle = ({ calls }: Pick<Task, "calls">): boolean => calls.length > 1;

/** Takes calls as a `ScheduledJob` takes tasks. The job must get no others. */
export class Bundler implements Disposable {
  readonly #job: Pick<ScheduledJob, "add" | "withdraw" | "end">;
  readonly #seed: ReturnType<typeof chooseSeed>;
  readonly #deliver: Deliver;
  readonly #pace = new Pace();
  /** Those whose results are wanted, by their numbers. */
  readonly #calls = new Map<number, Call>();
  readonly #tasks = new Map<number, Task>();
  /** The tasks that take up a place. A single call gives up its place after `SILENCE_MS`. */
  readonly #placed = new Set<Task>();
  /** These have been in a bundle, and go before the calls that were never sent. */
  readonly #returned: Call[] = [];
  #firstUnsent = 0;
  #callCount = 0;
  #taskCount = 0;
  #filling: NodeJS.Timeout | undefined;
  #isEnding = false;

  constructor(job: Pick<ScheduledJob, "add" | "withdraw" | "end">, options: MapOptions, deliver: Deliver) {
    this.#job = job;
    this.#seed = chooseSeed(undefined, options);
    this.#deliver = deliver;
  }

  add(input: TaskInput): void {
    const number = this.skip();
    this.#calls.set(number, { ...input, number, seed: deriveSeed(input, number, this.#seed) });
    this.#send();
  }

  /** Takes the next number without adding a call. */
  skip(): number {
    return this.#callCount++;
  }

  /** A bundle goes on while any of its calls is wanted. */
  withdraw(number: number): void {
    const task = this.#calls.get(number)?.task;
    this.#calls.delete(number);
    if (task !== undefined && !task.calls.some((call) => this.#isWanted(call))) this.#abandon(task);
    this.#send();
  }

  /** No further call comes. The job ends after the last result, because a call may still need another task. */
  end(): void {
    this.#isEnding = true;
    this.#send();
  }

  /** Takes the result of one of the job's tasks. */
  async receive(result: StreamResult): Promise<void> {
    const task = this.#tasks.get(result.index);
    if (task === undefined) return;
    this.#close(task);
    const deliveries = this.#distribute(task, result);
    this.#send();
    await Promise.all(deliveries);
  }

  [Symbol.dispose](): void {
    clearTimeout(this.#filling);
    for (const task of this.#tasks.values()) this.#close(task);
    this.#calls.clear();
  }

  /** The exit code, the log and the files of a bundle belong to the last call that it has run. */
  #distribute({ number, calls }: Task, result: StreamResult): Promise<void>[] {
    const answers = isBundle({ calls }) ? answersIn(result, calls.length) : [undefined];
    if (answers === undefined) {
      this.#separate(calls);
      return [];
    }
    if (this.#pace.noteResult(calls.length, answers.length, Number(result.steps) / 1000)) this.#renewAfter(number);
    this.#returned.push(...calls.slice(answers.length));
    const { kind, text } = result;
    const steps = result.steps / BigInt(answers.length);
    const plain = { kind, text, code: 0, trap: undefined, output: NO_OUTPUT };
    return answers.flatMap((answer, place) => {
      const index = (calls[place] as Call).number;
      const own = place === answers.length - 1 ? result : plain;
      return this.#calls.delete(index) ? [this.#deliver({ ...own, index, steps }, answer)] : [];
    });
  }

  /** Tasks start in their order, so a short task's result shows that the later ones may only have waited for their turn. */
  #renewAfter(number: number): void {
    for (const task of this.#placed) if (task.number > number) task.timer.refresh();
  }

  #separate(calls: readonly Call[]): void {
    this.#pace.noteSetback();
    for (const call of calls) call.isAlone = true;
    this.#returned.push(...calls);
  }

  #isWanted({ number }: Call): boolean {
    return this.#calls.has(number);
  }

  #send(mayFill = true): void {
    while (this.#waiting > 0 && this.#placed.size < this.#pace.places) {
      if (mayFill && this.#waiting < this.#pace.size && this.#placed.values().some(isBundle)) {
        this.#sendLater();
        break;
      }
      const calls = this.#take();
      if (calls.length > 0) this.#start(calls);
    }
    if (!this.#isEnding || this.#calls.size > 0) return;
    this.#isEnding = false;
    this.#job.end();
  }

  #sendLater(): void {
    this.#filling ??= setTimeout(() => {
      this.#filling = undefined;
      this.#send(false);
    }, FILLING_MS);
  }

  /** How many calls have no task, including those that were withdrawn or skipped meanwhile. */
  get #waiting(): number {
    return this.#returned.length + this.#callCount - this.#firstUnsent;
  }

  /** Removes the calls of the next task from those that wait. */
  #take(): Call[] {
    const { size } = this.#pace;
    const calls: Call[] = [];
    let bytes = 0;
    while (calls.length < size && this.#waiting > 0) {
      const call = this.#returned[0] ?? this.#calls.get(this.#firstUnsent);
      if (call !== undefined && this.#isWanted(call)) {
        bytes += call.isAlone ? Number.POSITIVE_INFINITY : call.stdin.length;
        if (calls.length > 0 && bytes > MAX_BYTES) break;
        calls.push(call);
      }
      if (this.#returned.shift() === undefined) this.#firstUnsent++;
    }
    return calls;
  }

  #start(calls: readonly Call[]): void {
    const first = calls[0] as Call;
    const timer = setTimeout(() => this.#expire(task), isBundle({ calls }) ? PATIENCE_MS : SILENCE_MS);
    const task: Task = { number: this.#taskCount++, calls, timer };
    for (const call of calls) call.task = task;
    this.#tasks.set(task.number, task);
    this.#placed.add(task);
    this.#job.add(isBundle(task) ? { ...first, stdin: bundleOf(calls) } : first);
  }

  #expire(task: Task): void {
    this.#placed.delete(task);
    if (isBundle(task)) {
      this.#abandon(task);
      this.#separate(task.calls);
    }
    this.#send();
  }

  #abandon(task: Task): void {
    this.#close(task);
    this.#job.withdraw(task.number);
  }

  #close(task: Task): void {
    clearTimeout(task.timer);
    this.#tasks.delete(task.number);
    this.#placed.delete(task);
    for (const call of task.calls) call.task = undefined;
  }
}

/** Undefined if the bundle has crashed or met a limit, or its output is so large that it is in storage. */
function answersIn({ kind, output, stored }: StreamResult, count: number): Uint8Array[] | undefined {
  const answers = kind === "halted" && stored === undefined ? decodeParts(splitOutput(output).stdout) : undefined;
  return answers !== undefined && answers.length > 0 && answers.length <= count ? answers : undefined;
}
