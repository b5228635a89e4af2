import { steadyNow } from "@conun/sdk/internal";
import { CHANNEL_LIMITS } from "@conun/sdk/internal/pools";
import type { DirectRun } from "./direct-run.ts";

/** A task that has not started after so long is given back: another worker may be idle. */
const QUEUED_MS = 2_000;
/** No task is accepted while a result has waited for its seal for the first time. After the second, it is forgotten. */
const UNSEALED_MS = { overdue: 30_000, lost: 300_000 } as const;
const MOST_BYTES = 256 * 2 ** 20;

/** The unsealed tasks of one channel. They are all that a worker can lose to a requester, so they are limited. */
export class HeldRuns {
  readonly #runs = new Map<number, DirectRun>();
  /** Seconds of tasks that may still end without a seal. A tenth of the sealed time is added. */
  #credit: number;

  constructor(threads: number) {
    this.#credit = threads * CHANNEL_LIMITS.runSeconds;
  }

  get numbers(): number[] {
    return [...this.#runs.keys()];
  }

  get unfinished(): number {
    return this.#runs.values().reduce((count, { ended }) => count + Number(ended === undefined), 0);
  }

  get running(): number {
    return this.#runs.values().reduce((count, run) => count + Number(run.startedAt !== undefined && !run.ended), 0);
  }

  get hasCredit(): boolean {
    return this.#credit > 0;
  }

  get isFull(): boolean {
    const runs = [...this.#runs.values()];
    const overdueBefore = steadyNow() - UNSEALED_MS.overdue;
    return (
      runs.length >= CHANNEL_LIMITS.unsealed ||
      runs.reduce((sum, { bytes }) => sum + bytes, 0) >= MOST_BYTES ||
      runs.some(({ ended }) => ended !== undefined && ended.at < overdueBefore)
    );
  }

  get(task: number): DirectRun | undefined {
    return this.#runs.get(task);
  }

  add(task: number, run: DirectRun): void {
    this.#runs.set(task, run);
  }

  /** Hands a task over to its seal. */
  take(task: number): DirectRun | undefined {
    const run = this.#runs.get(task);
    this.#runs.delete(task);
    this.#credit += (run?.seconds ?? 0) / 10;
    return run;
  }

  drop(task: number): void {
    const run = this.#runs.get(task);
    this.#runs.delete(task);
    this.#credit -= run?.seconds ?? 0;
    run?.stop();
  }

  /** @param isPaused Whether unfinished tasks stand still, and are better run elsewhere. @returns Whether any was dropped. */
  expire(isPaused: boolean): boolean {
    const now = steadyNow();
    const isOver = ({ createdAt, startedAt, ended, seconds }: DirectRun): boolean => {
      if (ended !== undefined) return now > ended.at + UNSEALED_MS.lost;
      return isPaused || (startedAt === undefined ? now > createdAt + QUEUED_MS : seconds > CHANNEL_LIMITS.runSeconds);
    };
    const { size } = this.#runs;
    for (const [task, run] of this.#runs) if (isOver(run)) this.drop(task);
    return this.#runs.size < size;
  }
}
