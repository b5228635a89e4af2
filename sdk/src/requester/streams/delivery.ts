/** Hands out the results and failures of a stream's tasks, unless they were withdrawn. */
import type { Job } from "../job.ts";
import { checkpointNotice } from "../pools/left-checkpoints.ts";
import { warn } from "../request/accept.ts";
import type { TaskResult } from "../track/outputs.ts";
import type { StreamParts, StreamTask } from "./types.ts";

export class StreamDelivery {
  /** The tasks whose caller waits for a first result, by number. */
  readonly wanted: Map<number, StreamTask> = new Map();
  readonly #parts: StreamParts;

  constructor(parts: StreamParts) {
    this.#parts = parts;
  }

  async deliver({ index, isWithdrawn }: StreamTask, job: Job, result: TaskResult): Promise<void> {
    if (isWithdrawn) return;
    if (result.checkpoint !== undefined) warn(this.#parts.options, checkpointNotice(job.id));
    this.wanted.delete(index);
    await this.#parts.onResult({ ...result, index });
  }

  fail(tasks: Iterable<StreamTask>, error: unknown): void {
    for (const task of tasks) if (this.withdraw(task)) this.#parts.onFailed(task.index, error);
  }

  /** @returns False if the task has had its result or its failure. */
  withdraw(task: StreamTask): boolean {
    const wasWanted = this.wanted.delete(task.index);
    task.isWithdrawn ||= wasWanted;
    return wasWanted;
  }
}
