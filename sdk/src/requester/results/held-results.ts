import type { BatchState } from "../../protocol/state.ts";
import { bytesOf, type TaskResult } from "../track/outputs.ts";

/** Bytes of results that may wait for their challenge windows. */
const HELD_BYTES = 256 * 2 ** 20;

/** Keeps results that were checked when they were revealed, until they are final. */
export class HeldResults {
  /** The newest result of each task, by batch. */
  readonly #batches = new Map<bigint, Map<number, TaskResult>>();
  readonly #settled = new Set<bigint>();
  /** Held batches that have been settled. Only these are looked at while the job runs. */
  readonly #due = new Set<bigint>();
  #bytes = 0;

  get isEmpty(): boolean {
    return this.#batches.size === 0;
  }

  get isFull(): boolean {
    return this.#bytes >= HELD_BYTES;
  }

  add(results: readonly TaskResult[]): void {
    for (const result of results) {
      const tasks = this.#batches.get(result.batch) ?? new Map<number, TaskResult>();
      const replaced = tasks.get(result.index);
      this.#bytes += bytesOf([result]) - bytesOf(replaced === undefined ? [] : [replaced]);
      this.#batches.set(result.batch, tasks.set(result.index, result));
      if (this.#settled.has(result.batch)) this.#due.add(result.batch);
    }
  }

  see(changed: readonly BatchState[]): void {
    for (const { batch, status } of changed) {
      if (status !== "settled") continue;
      this.#settled.add(batch);
      if (this.#batches.has(batch)) this.#due.add(batch);
    }
  }

  /** Removes the batches that are certain, and either settled or part of a job that is over. */
  take(isCertain: (batch: bigint) => boolean, isOver: boolean): TaskResult[][] {
    return [...(isOver ? this.#batches : this.#due).keys()].filter(isCertain).map((batch) => {
      const results = [...(this.#batches.get(batch)?.values() ?? [])];
      this.#batches.delete(batch);
      this.#due.delete(batch);
      this.#bytes -= bytesOf(results);
      return results.map((result) => ({ ...result, final: true }));
    });
  }
}
