/** The tasks of a stream that no job has, and when they become one. */
import { steadyNow } from "../../steady-time.ts";
import type { StreamTask } from "./types.ts";

/** Tasks become a job when none has come for the first time, or the oldest has waited for the second. */
const GATHER_MS = { quiet: 200, longest: 5_000 } as const;
const JOB_TASKS = 100_000;

export class Backlog {
  readonly #tasks = new Set<StreamTask>();
  #changedAt = 0;

  add(task: StreamTask): void {
    this.#tasks.add(task);
    this.#changedAt = steadyNow();
  }

  delete(task: StreamTask): void {
    this.#tasks.delete(task);
  }

  /** Removes the tasks of the next job, if one is due. */
  takeJob(): StreamTask[] {
    const [oldest] = this.#tasks;
    if (oldest === undefined) return [];
    const dueAt = Math.min(oldest.addedAt + GATHER_MS.longest, this.#changedAt + GATHER_MS.quiet);
    const tasks = steadyNow() < dueAt ? [] : [...this.#tasks].slice(0, JOB_TASKS);
    for (const task of tasks) this.delete(task);
    return tasks;
  }
}
