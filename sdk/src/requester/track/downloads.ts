import { isBatchEvent } from "../../protocol/batch.ts";
import type { MarketEvent } from "../../protocol/events.ts";
import type { ResultRoot } from "../../protocol/primitives.ts";
import type { BatchState, JobState } from "../../protocol/state.ts";
import { StorageError, storageError } from "../../storage/errors.ts";
import { type Candidate, candidateOf, keptOf, Places, type TaskResult } from "./outputs.ts";

/** Downloads at the same time, with those that are done and not taken yet. */
const AT_ONCE = 16;
/** Results are taken in the order of the chain, but none waits longer than this for an earlier download. */
const IN_ORDER_MS = 1_000;
const DEFAULT_TIMEOUT = 120;

export interface DownloadsOptions {
  /** Whether only results of settled batches are wanted. */
  readonly final: boolean;
  /** With `final`: results are downloaded as soon as they are revealed while this holds. That may fail until they are settled. */
  readonly mayPrefetch?: (() => boolean) | undefined;
  /** Seconds for which outputs that are not served are waited for. */
  readonly timeout: number | undefined;
  readonly fetch: (candidate: Candidate, hints: readonly string[]) => Promise<readonly TaskResult[]>;
  /** Called when a download has ended. */
  readonly onChange: () => void;
}

interface Download {
  readonly candidate: Candidate;
  readonly startedAt: number;
  outcome?: PromiseSettledResult<readonly TaskResult[]>;
}

/** Downloads the results of a job as the chain reveals them. A look at the chain costs only as much as its new events. */
export class Downloads {
  readonly #options: DownloadsOptions;
  #state: JobState | undefined;
  #places = new Places([]);
  /** The root that was taken last, by batch. */
  readonly #taken = new Map<bigint, ResultRoot>();
  readonly #wanted = new Set<bigint>();
  /** Batches whose outputs were not served: they are tried again at the next look. */
  readonly #missed = new Set<bigint>();
  /** When the outputs of a result were first missed, by batch. */
  readonly #late = new Map<bigint, { readonly root: ResultRoot; readonly since: number }>();
  readonly #running = new Map<bigint, Download>();

  constructor(options: DownloadsOptions) {
    this.#options = options;
  }

  /** Whether all results that the chain has revealed so far were taken. */
  get isIdle(): boolean {
    return !this.isBusy && this.#missed.size === 0;
  }

  /** Whether results are on their way without another look at the chain. */
  get isBusy(): boolean {
    return this.#wanted.size + this.#running.size > 0;
  }

  /** @returns The batches that have changed since the last state. */
  see(state: JobState): BatchState[] {
    const events = this.#newEvents(state);
    this.#state = state;
    for (const event of events) this.#places.add(event);
    const changed = new Set(events.filter(isBatchEvent).map(({ batch }) => batch));
    for (const batch of [...this.#missed, ...changed]) this.#want(batch);
    this.#missed.clear();
    return [...changed].flatMap((batch) => state.batches.get(batch) ?? []);
  }

  /**
   * The results that have come. Starts further downloads in their place.
   *
   * @throws StorageError if outputs were waited for too long.
   */
  take(): { readonly candidate: Candidate; readonly results: readonly TaskResult[] }[] {
    const now = performance.now();
    const taken = [];
    for (const [batch, { candidate, startedAt, outcome }] of this.#running) {
      if (outcome === undefined && now - startedAt < IN_ORDER_MS) break;
      if (outcome === undefined) continue;
      // The results before it are handed out before a failure is thrown.
      if (outcome.status === "rejected" && taken.length > 0) {
        this.#options.onChange();
        break;
      }
      this.#running.delete(batch);
      if (outcome.status === "fulfilled") {
        this.#late.delete(batch);
        this.#taken.set(batch, candidate.root);
        taken.push({ candidate, results: outcome.value });
        this.#want(batch);
      } else if (this.#candidateOf(batch)?.root === candidate.root) {
        this.#miss(candidate, outcome.reason, now);
      } else this.#want(batch);
    }
    this.#startMore(now);
    return taken;
  }

  /** Downloads a result again that was taken before. */
  async again(number: bigint, root: ResultRoot): Promise<readonly TaskResult[]> {
    const state = this.#state;
    const batch = state?.batches.get(number);
    if (state === undefined || batch === undefined) return [];
    return this.#options.fetch({ batch, root, final: false, kept: keptOf(state) }, this.#places.of(number, root));
  }

  /** Outputs may come later than their result: those of a quorum job are served only once a quorum has revealed the same. */
  #miss({ batch: { batch }, root, final }: Candidate, error: unknown, now: number): void {
    this.#missed.add(batch);
    if (this.#options.final && !final) return;
    if (!(error instanceof StorageError)) throw error;
    const { timeout = DEFAULT_TIMEOUT } = this.#options;
    const before = this.#late.get(batch);
    const since = before?.root === root ? before.since : now;
    this.#late.set(batch, { root, since });
    if (now - since < timeout * 1000) return;
    const which = `The result of batch ${batch} is there, its outputs are not after ${timeout} s.`;
    const hint = `${error.hint} Its workers may still bring them, or announce another place: try again later.`;
    throw storageError(error.code, `${which} ${error.message}`, error, hint);
  }

  #startMore(now: number): void {
    for (const batch of this.#wanted) {
      if (this.#running.size >= AT_ONCE) return;
      this.#wanted.delete(batch);
      const candidate = this.#candidateOf(batch);
      if (candidate === undefined) continue;
      if (!candidate.final && this.#options.mayPrefetch?.() === false) {
        this.#missed.add(batch);
        continue;
      }
      const download: Download = { candidate, startedAt: now };
      this.#running.set(batch, download);
      const fetching = this.#options.fetch(candidate, this.#places.of(batch, candidate.root));
      void Promise.allSettled([fetching]).then(([outcome]) => {
        download.outcome = outcome;
        this.#options.onChange();
      });
    }
  }

  #want(batch: bigint): void {
    if (!this.#running.has(batch) && this.#candidateOf(batch) !== undefined) this.#wanted.add(batch);
  }

  /** A batch's result, unless it was taken already. */
  #candidateOf(number: bigint): Candidate | undefined {
    const batch = this.#state?.batches.get(number);
    const { final, mayPrefetch } = this.#options;
    const candidate = this.#state && batch && candidateOf(this.#state, batch, final && mayPrefetch === undefined);
    return candidate?.root === this.#taken.get(number) ? undefined : candidate;
  }

  /** After a reorganisation, all events are new. */
  #newEvents({ timeline }: JobState): readonly MarketEvent[] {
    const before = this.#state?.timeline ?? [];
    if (timeline[before.length - 1] === before.at(-1)) return timeline.slice(before.length);
    this.#places = new Places([]);
    return timeline;
  }
}
