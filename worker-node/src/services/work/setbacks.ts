import type { Hex } from "@conun/sdk";
import { backoffDelay, steadyNow } from "@conun/sdk/internal";
import type { Refusal } from "../../strategy/refusal.ts";

interface Setback {
  readonly refusal: Refusal;
  /** Milliseconds since 1970. */
  readonly until: number;
  /** In a row. */
  readonly failures: number;
}

const PAUSE_MS = 5_000;
const LONGEST_PAUSE_MS = 600_000;

/** Jobs on which this machine failed: each is left alone for a time, twice as long with each failure in a row. */
export class Setbacks {
  readonly #jobs = new Map<Hex, Setback>();

  /** Why a job is left alone at the moment; undefined if it is not. */
  refusalOf(job: Hex): Refusal | undefined {
    const setback = this.#jobs.get(job);
    return setback !== undefined && steadyNow() < setback.until ? setback.refusal : undefined;
  }

  /** What fails while a job is left alone, as batches that ran together do, is no other failure. */
  add(job: Hex, refusal: Refusal): void {
    if (this.refusalOf(job) !== undefined) return;
    const failures = this.#jobs.get(job)?.failures ?? 0;
    // Only another owner would end an exclusion.
    const pauseMs =
      refusal.reason === "excluded" ? LONGEST_PAUSE_MS : backoffDelay(failures, PAUSE_MS, LONGEST_PAUSE_MS);
    const until = steadyNow() + pauseMs;
    this.#jobs.set(job, { refusal, until, failures: failures + 1 });
  }

  /** Something of the job went well after the last failure. */
  overcome(job: Hex): void {
    if (this.refusalOf(job) === undefined) this.forget(job);
  }

  forget(job: Hex): void {
    this.#jobs.delete(job);
  }
}
