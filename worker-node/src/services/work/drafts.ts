import type { Hex } from "@conun/sdk";
import { backoffDelay, steadyNow } from "@conun/sdk/internal";
import { batchKey, type JobView } from "../../strategy/view.ts";
import { Draft, type DraftStart } from "./draft.ts";

/** A batch that is left alone for now. */
interface Aside {
  /** Block of its last event then; 0 if there was none. */
  readonly block: number;
  /** In steady time. */
  readonly until: number;
  /** In a row, with nothing happening to it. */
  readonly times: number;
}

/** Batches that are left alone, of all jobs. */
const MAX_ASIDE = 100_000;
/** Milliseconds for which a batch is left alone if nothing happens to it, twice as long each time. */
const ASIDE_MS = 4_000;
const LONGEST_ASIDE_MS = 300_000;

/** All drafts, by job and batch. */
export class Drafts {
  readonly #drafts = new Map<string, Draft>();
  readonly #aside = new Map<Hex, Map<bigint, Aside>>();
  #asideCount = 0;

  get all(): readonly Draft[] {
    return [...this.#drafts.values()];
  }

  get size(): number {
    return this.#drafts.size;
  }

  /** Begins a draft; it is here until it ends. */
  add(start: DraftStart): Draft {
    const key = batchKey(start.job.id, start.batch);
    const draft: Draft = new Draft(start, () => {
      if (this.#drafts.get(key) === draft) this.#drafts.delete(key);
    });
    this.#drafts.set(key, draft);
    return draft;
  }

  find(job: Hex, batch: bigint): Draft | undefined {
    return this.#drafts.get(batchKey(job, batch));
  }

  /**
   * Leaves a batch alone until something happens to it, or for a while: it was computed and could not be had, or was claimed,
   * and a node that lags has not told so yet.
   *
   * @param seen Block of its last event that was known.
   */
  setAside({ job, batch }: Pick<Draft, "job" | "batch">, seen = job.batches.get(batch)?.block ?? 0): void {
    const before = this.#aside.get(job.id)?.get(batch);
    const times = before?.block === seen ? before.times + 1 : 0;
    const until = steadyNow() + backoffDelay(times, ASIDE_MS, LONGEST_ASIDE_MS);
    this.#putAside({ job, batch }, { block: seen, until, times });
  }

  /** Leaves an untouched batch alone until it is claimed, or until this steady time. */
  setAsideUntil(untouched: Pick<Draft, "job" | "batch">, until: number): void {
    this.#putAside(untouched, { block: 0, until, times: 0 });
  }

  #putAside({ job, batch }: Pick<Draft, "job" | "batch">, aside: Aside): void {
    const ofJob = this.#aside.get(job.id) ?? new Map<bigint, Aside>();
    this.#aside.set(job.id, ofJob);
    if (!ofJob.has(batch) && ++this.#asideCount > MAX_ASIDE) {
      this.#aside.clear();
      this.#asideCount = 0;
      return;
    }
    ofJob.set(batch, aside);
  }

  /** Batches of a job that are left alone for now. */
  aside(job: JobView): ReadonlySet<bigint> {
    const known = [...(this.#aside.get(job.id)?.keys() ?? [])];
    return new Set(known.filter((batch) => this.asideUntil(job, batch) !== undefined));
  }

  /** Until when a batch is left alone, in steady time; undefined if it is not. */
  asideUntil(job: JobView, batch: bigint): number | undefined {
    const { block, until } = this.#aside.get(job.id)?.get(batch) ?? { block: 0, until: 0 };
    return steadyNow() < until && (job.batches.get(batch)?.block ?? 0) === block ? until : undefined;
  }

  /** Batches of a job that are in hand. */
  batches(job: Hex): ReadonlySet<bigint> {
    return new Set(this.all.filter((draft) => draft.job.id === job).map(({ batch }) => batch));
  }

  /** Tasks in hand that run or wait for a core, of the drafts that count. */
  unfinished(counts: (draft: Draft) => boolean = () => true): number {
    const active = this.all.filter((draft) => draft.isActive && counts(draft));
    return active.reduce((sum, { tasks, done }) => sum + tasks - done, 0);
  }

  /** Nothing of a job matters any more. */
  forget(job: Hex): void {
    this.#asideCount -= this.#aside.get(job)?.size ?? 0;
    this.#aside.delete(job);
  }
}
