import { batchCount } from "../../protocol/spec.ts";
import type { BatchState, JobState } from "../../protocol/state.ts";

/** A batch is overdue when nothing has happened to it for this many times the usual duration, plus a grace time. */
const TIMES_USUAL = 2;
/** Seconds. The longer one holds while no worker has delivered, and only this machine's speed is known. */
const GRACE = { measured: 15, estimated: 60 } as const;
/** The usual duration is the median of so many recent batches. */
const RECENT = 101;

/** Finds the last batches of a job whose results take far longer than those of the others. All times are in seconds. */
export class OverdueBatches {
  /** Batches that a worker has started and that have no result yet. */
  readonly #open = new Map<bigint, { readonly startedAt: number; readonly changedAt: number }>();
  readonly #durations: number[] = [];

  /** Something has happened to a batch. */
  see({ batch, status }: BatchState, hasResult: boolean, now: number): void {
    const startedAt = this.#open.get(batch)?.startedAt;
    if (!hasResult && status === "open") this.#open.set(batch, { startedAt: startedAt ?? now, changedAt: now });
    else this.#open.delete(batch);
    if (hasResult && startedAt !== undefined) this.#durations.push(now - startedAt);
    if (this.#durations.length > RECENT) this.#durations.shift();
  }

  /**
   * The batches that are overdue. None are while workers still have untouched batches to claim.
   *
   * @param taskSeconds What a task takes on this machine, if that is known.
   */
  list({ spec, batches }: JobState, now: number, taskSeconds: number | undefined): bigint[] {
    if (BigInt(batches.size) < batchCount(spec)) return [];
    const median = this.#durations.toSorted((a, b) => a - b)[Math.floor(this.#durations.length / 2)];
    const usual = median ?? (taskSeconds ?? Number.POSITIVE_INFINITY) * spec.batchSize;
    const patience = TIMES_USUAL * usual + (median === undefined ? GRACE.estimated : GRACE.measured);
    return [...this.#open].filter(([, { changedAt }]) => now - changedAt > patience).map(([batch]) => batch);
  }
}
