import { JobSession, newJobId } from "../../scheduler/job-session.ts";
import {
  type Dispute,
  type RepeatSettings,
  type TaskResult,
  type TaskStart,
  WITHDRAWN,
} from "../../scheduler/messages.ts";
import { failOnLostLink } from "./job-errors.ts";
import { SchedulerLink } from "./link.ts";

export interface FinishedTask {
  /** As its user knows it. */
  readonly number: number;
  readonly received: TaskResult;
}

/** One run of a task. It stays encoded, because a decoded output may be much larger. */
export interface Run extends FinishedTask {
  readonly encoded: Uint8Array;
}

/** It has the index, position and cost of the first run. */
export type Repetition = Run & Pick<Dispute, "repeat">;

/** A task of a job of checks. */
interface Started extends Pick<RepeatSettings, "avoid" | "replaces"> {
  readonly index: number;
  readonly run: Promise<Omit<Run, "number"> | undefined>;
}

async function repetitionOf(task: FinishedTask, started: Started, job: string): Promise<Repetition | undefined> {
  const run = await started.run;
  if (run === undefined) return undefined;
  const { code, machine } = run.received;
  const received = { ...task.received, code, machine, isCorrected: started.replaces ? 1 : 0 } as const;
  return { number: task.number, received, encoded: run.encoded, repeat: { job, index: started.index } };
}

/** How long a job of checks waits for the server to confirm its end. */
const ENDING_MS = 2_000;

/** Runs tasks of a job again. They are a job of their own, so that they neither hold the first one up nor keep it open. */
export class CheckJob implements AsyncDisposable {
  /** The thread-microseconds that it has cost. */
  micros = 0;
  readonly #name = newJobId();
  readonly #validator: string;
  readonly #session: JobSession;
  readonly #waiting = new Map<number, (run: Omit<Run, "number"> | undefined) => void>();
  /** The repetitions that have begun beside their tasks, by the tasks' indexes. */
  readonly #beside = new Map<number, Started>();
  readonly #ended = Promise.withResolvers<void>();
  /** The first repetition opens it. */
  #link: SchedulerLink | undefined;
  #isOver = false;

  /** @param checks The name of the checked job. */
  constructor(validator: string, checks: string) {
    this.#validator = validator;
    this.#session = new JobSession({
      name: this.#name,
      checks,
      description: new Uint8Array(0),
      onResult: (received, encoded) => {
        this.micros += received.micros;
        this.#waiting.get(received.index)?.(received.code === WITHDRAWN ? undefined : { received, encoded });
        this.#waiting.delete(received.index);
      },
      onBlocked: () => undefined,
      onEnd: this.#end,
    });
  }

  /** Begins a task's repetition while its first run goes on. {@link repeat} then uses it. */
  repeatBeside({ index, id, machine }: TaskStart): void {
    if (this.#isOver || this.#beside.has(index)) return;
    this.#beside.set(index, this.#start({ task: index, id, avoid: [machine], replaces: false }));
  }

  runsBeside(index: number): boolean {
    return this.#beside.has(index);
  }

  /** Stops a repetition that has begun beside its task, and is not needed after all. */
  withdrawBeside(index: number): void {
    const started = this.#beside.get(index);
    this.#beside.delete(index);
    if (started !== undefined && this.#waiting.has(started.index)) this.#session.withdraw(started.index);
  }

  /** @returns Undefined if no machine takes the task now, if the quota or the budget is used up, or if this job ends first. */
  async repeat(
    task: FinishedTask,
    settings: Pick<RepeatSettings, "avoid" | "replaces">,
  ): Promise<Repetition | undefined> {
    const { index, position } = task.received;
    // The task may have moved to the machine that repeats it.
    if (settings.replaces || settings.avoid.some((machine) => !this.#beside.get(index)?.avoid.includes(machine)))
      this.withdrawBeside(index);
    const beside = this.#beside.get(index);
    this.#beside.delete(index);
    const early = beside && (await repetitionOf(task, beside, this.#name));
    if (early !== undefined || this.#isOver) return early;
    return repetitionOf(task, this.#start({ ...settings, position, task: index }), this.#name);
  }

  #start(settings: RepeatSettings): Started {
    this.#link ??= new SchedulerLink(this.#validator, this.#session, failOnLostLink(this.#end));
    const index = this.#session.repeat(settings);
    const { avoid, replaces } = settings;
    return { index, avoid, replaces, run: new Promise((resolve) => this.#waiting.set(index, resolve)) };
  }

  /** Stops the tasks that have not ended. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.#dropWaiting();
    if (this.#link === undefined) return;
    this.#session.cancel();
    using _ = setTimeout(this.#ended.resolve, ENDING_MS);
    await this.#ended.promise;
    await this.#link[Symbol.asyncDispose]();
  }

  readonly #end = (): void => {
    this.#dropWaiting();
    this.#ended.resolve();
  };

  #dropWaiting(): void {
    this.#isOver = true;
    for (const resolve of this.#waiting.values()) resolve(undefined);
    this.#waiting.clear();
  }
}
