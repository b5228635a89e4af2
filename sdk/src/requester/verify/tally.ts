import type { ResultRoot } from "../../protocol/primitives.ts";

/** How well the least checked worker of a job was checked. */
export interface CheckDepth {
  /** The fewest secret checks that a worker has passed, among those with some checked and some unchecked results. */
  readonly fewestChecks?: number | undefined;
  /** Workers that have unchecked results, and have passed no secret check. */
  readonly uncheckedWorkers: number;
  /** The job's confidence, once all checks that it needs are done. */
  readonly confidence?: number | undefined;
}

export interface WorkerCounts {
  /** Results that nobody has compared with another run. */
  unchecked: number;
  /** Checks that the worker could not foresee, and has passed. */
  passed: number;
}

export function depthOf(workers: Iterable<WorkerCounts>): CheckDepth {
  const counts = [...workers].filter(({ unchecked }) => unchecked > 0).map(({ passed }) => passed);
  return {
    fewestChecks: leastOf(counts.filter((passed) => passed > 0)),
    uncheckedWorkers: counts.filter((passed) => passed === 0).length,
  };
}

/** The depth that holds for all of several jobs. */
export function weakestOf(depths: readonly CheckDepth[]): CheckDepth {
  const open = depths.filter(
    ({ fewestChecks, uncheckedWorkers }) => fewestChecks !== undefined || uncheckedWorkers > 0,
  );
  return {
    fewestChecks: leastOf(open.flatMap(({ fewestChecks }) => fewestChecks ?? [])),
    // The jobs may have the same workers.
    uncheckedWorkers: open.reduce((most, { uncheckedWorkers }) => Math.max(most, uncheckedWorkers), 0),
    confidence: leastOf(open.map(({ confidence = 0 }) => confidence)) || undefined,
  };
}

const leastOf = (values: readonly number[]): number | undefined =>
  values.length === 0 ? undefined : values.reduce((least, value) => Math.min(least, value));

/** The results of a batch under one root. */
interface Batch {
  readonly batch: bigint;
  readonly root: ResultRoot;
}

interface BatchCounts {
  readonly root: ResultRoot;
  readonly worker: WorkerCounts;
  /** The tasks that are checked, each with whether that check was a secret one. */
  readonly checked: Map<number, boolean>;
  readonly results: number;
}

/** Counts the checked and unchecked results of each worker. */
export class Tally {
  readonly #workers = new Map<string, WorkerCounts>();
  readonly #batches = new Map<bigint, BatchCounts>();

  get depth(): CheckDepth {
    return depthOf(this.#workers.values());
  }

  /** These results replace any earlier ones of their batch. */
  add({ batch, root }: Batch, owner: string, results: number): void {
    const before = this.#batches.get(batch);
    if (before !== undefined) this.close({ batch, root: before.root });
    const worker = this.#workers.get(owner) ?? { unchecked: 0, passed: 0 };
    worker.unchecked += results;
    this.#workers.set(owner, worker);
    this.#batches.set(batch, { root, worker, checked: new Map(), results });
  }

  /** A result is right. @param isSecret Whether its worker could not know that it would be checked. */
  pass({ batch, root }: Batch, task: number, isSecret: boolean): void {
    const counts = this.#batches.get(batch);
    if (counts?.root !== root) return;
    const wasSecret = counts.checked.get(task);
    if (wasSecret === undefined) counts.worker.unchecked--;
    if (isSecret && wasSecret !== true) counts.worker.passed++;
    counts.checked.set(task, isSecret || wasSecret === true);
  }

  /** A second owner has computed the same results, which counts as one secret check. */
  agree({ batch, root }: Batch): void {
    const counts = this.#batches.get(batch);
    if (counts?.root === root) counts.worker.passed++;
    this.close({ batch, root });
  }

  /** All results of a batch are checked or replaced. */
  close({ batch, root }: Batch): void {
    const counts = this.#batches.get(batch);
    if (counts?.root !== root) return;
    counts.worker.unchecked -= counts.results - counts.checked.size;
    this.#batches.delete(batch);
  }
}
