// Finds a faulty machine by running some tasks twice: docs/design/scheduler.md, "Spot checks".
import { failure } from "../../errors/failure.ts";
import { differenceOf } from "../../requester/pools/difference.ts";
import { warn } from "../../requester/request/accept.ts";
import { clockMask } from "../../requester/verify/clock-readings.ts";
import { areIdentical, DEFAULT_TOLERANCE, hasFailed } from "../../requester/verify/comparison.ts";
import type { TaskResult } from "../../scheduler/messages.ts";
import type { CheckJob } from "./check-job.ts";
import type { JobCodec, ScheduledResult } from "./job-codec.ts";
import { termsOf, type Work } from "./task-terms.ts";

interface SpotChecksParts extends Work {
  readonly codec: JobCodec;
  /** Is called for the first check. */
  readonly openJob: () => CheckJob;
  /** How many tasks the job has so far. */
  readonly count: () => number;
  readonly onResult: (result: ScheduledResult) => Promise<void>;
  /** Gets the reason why the job must end. */
  readonly onFailure: (error: unknown) => void;
}

/** A finished task that can be run again. */
interface Finished extends Pick<TaskResult, "index" | "position"> {
  readonly number: number;
  /** Undefined if there was no room to keep it. */
  readonly input: Uint8Array | undefined;
}

export interface CheckTally {
  /** Results that a second machine has confirmed. */
  readonly checked: number;
  /** Results of faulty machines that others have replaced. */
  readonly corrected: number;
  /** The thread-microseconds that both have cost. */
  readonly micros: number;
}

export const NO_CHECKS: CheckTally = { checked: 0, corrected: 0, micros: 0 };

/** One task in 50 is checked. The sample lies in the job's first three quarters, so that its checks end in time. */
export const SAMPLE = { tasks: 50, stride: 37, first: 18 } as const;
/** The inputs of other tasks are kept up to this size, each with this overhead. Those of the sample may take as much again. */
const KEPT = { bytes: 64 * 2 ** 20, overhead: 256 } as const;

const isInSample = (number: number): boolean => number % SAMPLE.stride === SAMPLE.first;

export class SpotChecks implements AsyncDisposable {
  readonly #counts = { checked: 0, corrected: 0 };
  readonly #parts: SpotChecksParts;
  readonly #startedAt = Date.now();
  readonly #inputs = new Map<number, Uint8Array>();
  /** By machine. */
  readonly #finished = new Map<string, Finished[]>();
  readonly #faulty = new Set<string>();
  /** The work that follows from a difference. The job waits for this, and not for its other checks. */
  readonly #deciding = new Set<Promise<unknown>>();
  #job: CheckJob | undefined;
  #keptBytes = 0;
  #drawn = 0;
  #isOver = false;

  constructor(parts: SpotChecksParts) {
    this.#parts = parts;
  }

  get tally(): CheckTally {
    return { ...this.#counts, micros: this.#job?.micros ?? 0 };
  }

  noteInput(number: number, input: Uint8Array): void {
    if (this.#keptBytes > (isInSample(number) ? 2 : 1) * KEPT.bytes) return;
    this.#keptBytes += input.length + KEPT.overhead;
    this.#inputs.set(number, input);
  }

  /** Hands a result out, unless its machine is known to be faulty. It may check it afterwards. */
  async receive(result: ScheduledResult, { index, position }: TaskResult): Promise<void> {
    const { index: number, machine } = result;
    const task = { number, index, position, input: this.#inputs.get(number) };
    this.#inputs.delete(number);
    if (this.#faulty.has(machine)) return this.#decide(this.#redo(task, machine, "unchecked"));
    await this.#parts.onResult(result);
    if (this.#faulty.has(machine)) return this.#decide(this.#redo(task, machine, "corrected"));
    const own = this.#finishedOn(machine);
    // One task without its input is enough to show that not all can be redone.
    if (task.input !== undefined || own.at(-1)?.input !== undefined || own.length === 0) own.push(task);
    const isDue = isInSample(number) && this.#drawn < Math.floor(this.#parts.count() / SAMPLE.tasks);
    if (!isDue || this.#finished.size < 2 || hasFailed(result) || result.resumed) return;
    this.#drawn++;
    this.#check(task, result).catch(this.#parts.onFailure);
  }

  /** Resolves when each difference that was found is decided. */
  async decided(): Promise<void> {
    while (this.#deciding.size > 0) await Promise.all(this.#deciding);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#isOver = true;
    await this.#job?.[Symbol.asyncDispose]();
  }

  #finishedOn(machine: string): Finished[] {
    if (!this.#finished.has(machine)) this.#finished.set(machine, []);
    return this.#finished.get(machine) as Finished[];
  }

  #decide(work: Promise<unknown>): void {
    const done = work.catch(this.#parts.onFailure).finally(() => this.#deciding.delete(done));
    this.#deciding.add(done);
  }

  async #check(task: Finished, first: ScheduledResult): Promise<void> {
    const second = await this.#opinion(task, [first.machine]);
    if (second !== undefined) this.#decide(this.#compare(task, first, second));
  }

  async #compare(task: Finished, first: ScheduledResult, second: ScheduledResult): Promise<void> {
    const difference = await this.#differenceOf(first, second);
    if (difference === undefined) {
      this.#counts.checked++;
      return;
    }
    const runs = [first, second];
    const machines = runs.map(({ machine }) => machine);
    // Without a third machine, each of the two has to repeat its own result.
    const third = await this.#opinion(task, machines);
    const isConfirmed = async (run: ScheduledResult): Promise<boolean | undefined> => {
      const again =
        third ??
        (await this.#opinion(
          task,
          machines.filter((machine) => machine !== run.machine),
        ));
      return again && (await this.#differenceOf(run, again)) === undefined;
    };
    const confirmed = await Promise.all(runs.map(isConfirmed));
    const refuted = machines.filter((_, at) => confirmed[at] === false);
    if (refuted.length === runs.length) this.#giveUp(difference);
    else if (refuted[0] !== undefined && confirmed.includes(true)) this.#discard(refuted[0], difference);
    else if (!machines.some((machine) => this.#faulty.has(machine))) {
      throw unverified(`${difference} No third machine could decide between ${machines.join(" and ")}.`, machines);
    }
  }

  #giveUp(difference: string): void {
    if (this.#drawn === Number.POSITIVE_INFINITY) return;
    this.#drawn = Number.POSITIVE_INFINITY;
    warn(this.#parts.options, `The program's results change from run to run, so they cannot be checked. ${difference}`);
  }

  #discard(machine: string, difference: string): void {
    if (this.#faulty.has(machine)) return;
    this.#faulty.add(machine);
    warn(
      this.#parts.options,
      `Machine ${machine} gave a wrong result, so other machines redo its tasks. ${difference}`,
    );
    for (const task of this.#finished.get(machine) ?? []) this.#decide(this.#redo(task, machine, "corrected"));
  }

  async #redo(task: Finished, machine: string, check: ScheduledResult["check"] & string): Promise<void> {
    const result = await this.#rerun(task, [...this.#faulty], task.position);
    if (result !== undefined && this.#faulty.has(result.machine)) return this.#redo(task, machine, check);
    if (result === undefined) {
      throw unverified(`Machine ${machine} gave a wrong result, and not all of its tasks could be redone.`, [machine]);
    }
    await this.#parts.onResult({ ...result, check });
    this.#counts.corrected++;
    if (this.#faulty.has(result.machine)) return this.#redo(task, result.machine, "corrected");
    this.#finishedOn(result.machine).push(task);
  }

  /** A run that fails, or that has resumed from a checkpoint, says nothing about another one. */
  async #opinion(task: Finished, avoid: readonly string[]): Promise<ScheduledResult | undefined> {
    const result = await this.#rerun(task, [...avoid, ...this.#faulty]);
    return result === undefined || hasFailed(result) || result.resumed ? undefined : result;
  }

  async #rerun(task: Finished, avoid: string[], replaces?: number): Promise<ScheduledResult | undefined> {
    const { codec, openJob } = this.#parts;
    if (task.input === undefined || this.#isOver) return undefined;
    this.#job ??= openJob();
    const rerun = await this.#job.run(task.input, { ...termsOf(this.#parts).resources, avoid, replaces });
    return (
      rerun && (await codec.decodeResult(task.number, { ...rerun.received, index: task.index }, rerun.encoded)).result
    );
  }

  /** One sentence, or undefined if the runs agree. */
  async #differenceOf(a: ScheduledResult, b: ScheduledResult): Promise<string | undefined> {
    const { program, options } = this.#parts;
    if (program.traits.isDeterministic) return areIdentical(a, b) ? undefined : `The runs of task ${a.index} differ.`;
    const { tolerance = DEFAULT_TOLERANCE, compareIgnore = "", signal } = options;
    const mask = clockMask({ from: this.#startedAt, until: Date.now() });
    return (await differenceOf([a, b], tolerance, compareIgnore, signal, mask))?.text;
  }
}

const unverified = (message: string, suspects: readonly string[]): Error =>
  failure("RESULTS_UNVERIFIED", message, {
    hint: "Do not rely on these results, and tell the lab's administrator. If only rounding differs, raise --tolerance.",
    details: { suspects },
  });
