import { type Address, NOBODY } from "../../protocol/primitives.ts";
import { batchCount } from "../../protocol/spec.ts";
import { ORDINARY_STEPS } from "../../protocol/speeds.ts";
import type { BatchState, JobState } from "../../protocol/state.ts";
import { holdersOf, watchOffline } from "../track/liveness.ts";

/** A batch is overdue when nothing has happened to it for this many times the usual duration, plus a grace time. */
const TIMES_USUAL = 2;
/** Seconds. The longer one holds while no worker has delivered, and only this machine's speed is known. */
const GRACE = { measured: 15, estimated: 60 } as const;
/** The usual duration is the median of so many recent batches. */
const RECENT = 101;

/** Finds the last batches of a job whose results take far longer than those of the others, or wait for an offline worker. All times are in seconds. */
export class OverdueBatches {
  /** Batches that a worker has started and that have no result yet. */
  readonly #open = new Map<bigint, { readonly startedAt: number; readonly changedAt: number }>();
  readonly #durations: number[] = [];
  readonly #signal: AbortSignal;
  readonly #onlyOffline: boolean;
  #offlineIn: ((state: JobState) => ReadonlySet<Address>) | undefined;

  /** @param onlyOffline Whether a slow worker is waited for as long as it is online. */
  constructor(signal: AbortSignal, onlyOffline = false) {
    this.#onlyOffline = onlyOffline;
    this.#signal = signal;
  }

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
   * @param taskSeconds What a task takes on this machine, if that is known. Otherwise its step limit counts.
   */
  list(state: JobState, now: number, taskSeconds: number | undefined): bigint[] {
    const { spec, batches, closed } = state;
    if (BigInt(batches.size) < batchCount(spec)) return [];
    this.#offlineIn ??= watchOffline(state, this.#signal);
    const offline = this.#offlineIn(state);
    const median = this.#durations.toSorted((a, b) => a - b)[Math.floor(this.#durations.length / 2)];
    const usual = median ?? (taskSeconds ?? Number(spec.limits.steps / ORDINARY_STEPS)) * spec.batchSize;
    const patience = TIMES_USUAL * usual + (median === undefined ? GRACE.estimated : GRACE.measured);
    const isOverdue = (batch: BatchState | undefined, changedAt: number): boolean => {
      if (batch === undefined) return false;
      // Its requester has stopped the job.
      if (closed && batch.assignments.every(({ status }) => status === "released")) return false;
      // Nobody can reveal while an auditor or a voter holds a claim.
      if (holdersOf(batch).some((operator) => offline.has(operator))) return true;
      // A quorum may be slow only because too few workers have come.
      return !this.#onlyOffline && spec.resolver !== NOBODY && now - changedAt > patience;
    };
    return [...this.#open]
      .filter(([batch, { changedAt }]) => isOverdue(batches.get(batch), changedAt))
      .map(([batch]) => batch);
  }
}
