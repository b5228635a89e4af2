import { size } from "../plan/pool-workers.ts";
import type { TaskResult } from "../track/outputs.ts";

const advice = (jobId: string): string =>
  `fetch the files within 30 days with \`conun job checkpoints ${jobId.slice(0, 10)}\``;

/** For a reader that gets results one by one, and has no summary. */
export const checkpointNotice = (jobId: string): string => `a task has left files in /checkpoint; ${advice(jobId)}`;

/** Counts the tasks of a job that have left files in /checkpoint, so that a summary can say how to fetch them. */
export class LeftCheckpoints {
  /** By task. */
  readonly #bytes = new Map<number, number>();

  get tasks(): number {
    return this.#bytes.size;
  }

  /** A later result of a task replaces the earlier one. */
  add({ index, checkpoint }: Pick<TaskResult, "index" | "checkpoint">): void {
    if (checkpoint === undefined) this.#bytes.delete(index);
    else this.#bytes.set(index, checkpoint.size);
  }

  /** Undefined if no task has left any. */
  describe(jobId: string): string | undefined {
    if (this.tasks === 0) return undefined;
    const bytes = [...this.#bytes.values()].reduce((sum, one) => sum + one, 0);
    const tasks = this.tasks === 1 ? "1 task" : `${this.tasks} tasks`;
    return `${tasks} left ${size(bytes)} in /checkpoint; ${advice(jobId)}`;
  }
}
