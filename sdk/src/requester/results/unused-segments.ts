import { sleep } from "../../abort.ts";
import type { ResultRoot } from "../../protocol/primitives.ts";
import { batchCount } from "../../protocol/spec.ts";
import type { JobState } from "../../protocol/state.ts";
import type { LongRunState, Segment, SegmentJob } from "../types/long-run.ts";

const POLL_MS = 3_000;

interface Parts {
  /** Lower-case owners. The set may grow. */
  readonly dishonest: ReadonlySet<string>;
  readonly recompute: (segment: Segment, state: JobState, root: ResultRoot) => Promise<unknown>;
  readonly signal: AbortSignal;
}

function awaitsReveals({ batches, closed, spec }: JobState): boolean {
  const open = [...batches.values()].filter(({ status }) => status === "open");
  if (!closed) return open.length > 0 || batches.size < batchCount(spec);
  return open.some(({ assignments }) =>
    assignments.some(({ status }) => status === "claimed" || status === "committed"),
  );
}

/**
 * Recomputes what dishonest workers reveal outside of the tasks' chains, such as a segment that continues a refuted one.
 * No result depends on it, but it is paid unless it is challenged.
 */
export class UnusedSegments {
  readonly #parts: Parts;
  readonly #seen = new Set<string>();
  /** Jobs without further reveals, each with the number of dishonest owners for which it was searched. */
  readonly #searched = new Map<string, number>();
  #run: LongRunState | undefined;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  see(run: LongRunState): void {
    if (this.#parts.dishonest.size === 0) return;
    const isWatching = this.#run !== undefined;
    this.#run = run;
    if (!isWatching) void this.#watch();
  }

  async #watch(): Promise<void> {
    const { dishonest, signal } = this.#parts;
    while (!signal.aborted) {
      const { jobs, tasks } = this.#run as LongRunState;
      const used = new Map(jobs.map(({ id }) => [id, new Set<number>()]));
      for (const { job, index } of tasks.flatMap(({ segments }) => segments)) used.get(job.id)?.add(index);
      // The newest jobs are the ones whose challenge windows are still open.
      for (const job of jobs.slice(1).reverse()) {
        const indices = used.get(job.id) as Set<number>;
        if (indices.size >= job.spec.taskCount || this.#searched.get(job.id) === dishonest.size) continue;
        // A failure is tried again in the next round, until the result is final.
        await this.#search(job, indices).catch(() => undefined);
      }
      await sleep(POLL_MS, signal).catch(() => undefined);
    }
  }

  async #search(job: SegmentJob, used: ReadonlySet<number>): Promise<void> {
    const { dishonest, recompute, signal } = this.#parts;
    const owners = dishonest.size;
    const state = await job.state({ signal });
    for (const { assignments, firstTask } of state.batches.values()) {
      const index = Number(firstTask);
      const suspect = assignments.find(
        ({ status, owner }) => status === "revealed" && dishonest.has(owner.toLowerCase()),
      );
      const key = `${job.id} ${index} ${suspect?.resultRoot}`;
      if (suspect?.resultRoot === undefined || used.has(index) || this.#seen.has(key)) continue;
      await recompute({ job, index }, state, suspect.resultRoot);
      this.#seen.add(key);
    }
    if (!awaitsReveals(state)) this.#searched.set(job.id, owners);
  }
}
