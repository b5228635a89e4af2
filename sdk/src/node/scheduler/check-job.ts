import { JobSession, newJobId } from "../../scheduler/job-session.ts";
import { type Dispute, type RepeatSettings, type TaskResult, WITHDRAWN } from "../../scheduler/messages.ts";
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

  /** @returns Undefined if no machine takes the task now, if the quota or the budget is used up, or if this job ends first. */
  async repeat(
    task: FinishedTask,
    settings: Omit<RepeatSettings, "position" | "task">,
  ): Promise<Repetition | undefined> {
    if (this.#isOver) return undefined;
    this.#link ??= new SchedulerLink(this.#validator, this.#session, failOnLostLink(this.#end));
    const index = this.#session.repeat({ ...settings, position: task.received.position, task: task.received.index });
    const run = await new Promise<Omit<Run, "number"> | undefined>((resolve) => this.#waiting.set(index, resolve));
    if (run === undefined) return undefined;
    const { code, machine } = run.received;
    const received = { ...task.received, code, machine, isCorrected: settings.replaces ? 1 : 0 } as const;
    return { number: task.number, received, encoded: run.encoded, repeat: { job: this.#name, index } };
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
