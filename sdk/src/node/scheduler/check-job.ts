import { JobSession } from "../../scheduler/job-session.ts";
import { type JobSettings, type TaskResult, type TaskSettings, WITHDRAWN } from "../../scheduler/messages.ts";
import { givingUp } from "./job-troubles.ts";
import { SchedulerLink } from "./link.ts";

export interface CheckJobParts extends Omit<JobSettings, "title"> {
  readonly validator: string;
  readonly name: string;
  readonly description: Uint8Array;
}

export interface Rerun {
  readonly received: TaskResult;
  readonly encoded: Uint8Array;
}

/** How long a job of checks waits for the server to confirm its end. */
const ENDING_MS = 2_000;

/** Runs tasks of a job again. They are a job of their own, so that they neither hold the first one up nor keep it open. */
export class CheckJob implements AsyncDisposable {
  /** The thread-microseconds that it has cost. */
  micros = 0;
  readonly #session: JobSession;
  readonly #link: SchedulerLink;
  readonly #waiting = new Map<number, (rerun: Rerun | undefined) => void>();
  readonly #ended = Promise.withResolvers<void>();
  #isOver = false;

  constructor({ validator, ...job }: CheckJobParts) {
    const end = (): void => {
      this.#dropWaiting();
      this.#ended.resolve();
    };
    this.#session = new JobSession({
      ...job,
      onResult: (received, encoded) => {
        this.micros += received.micros;
        this.#waiting.get(received.index)?.(received.code === WITHDRAWN ? undefined : { received, encoded });
        this.#waiting.delete(received.index);
      },
      onBlocked: (obstacle, _, index) => obstacle !== null && index !== undefined && this.#session.withdraw(index),
      onEnd: end,
    });
    this.#link = new SchedulerLink(validator, this.#session, givingUp(end));
  }

  /** @returns Undefined if no machine takes the task now, if the quota or the budget is used up, or if this job ends first. */
  async run(input: Uint8Array, settings: TaskSettings): Promise<Rerun | undefined> {
    if (this.#isOver) return undefined;
    const index = this.#session.submit(input, settings);
    return new Promise((resolve) => this.#waiting.set(index, resolve));
  }

  /** Stops the tasks that have not ended. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.#dropWaiting();
    this.#session.cancel();
    using _ = setTimeout(this.#ended.resolve, ENDING_MS);
    await this.#ended.promise;
    await this.#link[Symbol.asyncDispose]();
  }

  #dropWaiting(): void {
    this.#isOver = true;
    for (const resolve of this.#waiting.values()) resolve(undefined);
    this.#waiting.clear();
  }
}
