import type { TaskResult } from "@conun/sdk";
import type { JobView } from "@conun/sdk/history";
import type { StoredTask } from "@conun/sdk/internal";
import { type ReadonlySignal, signal } from "@preact/signals";
import { useEffect, useMemo } from "preact/hooks";
import type { CellState } from "../core/cells.ts";
import { batchCount, tasksOf } from "../core/job.ts";
import type { Output } from "../core/outputs.ts";
import { jobHandle } from "./job-handle.ts";

/** What is known of a batch's outputs. */
export type BatchOutputs = { readonly outputs: readonly Output[] } | { readonly error: unknown };
/** Why an output is missing: it cannot be had yet, a long task is still at work, or a wrong one is being replaced. */
export type Delay = "notHere" | "continues" | "correcting";

/** By job, the tasks that did not end well, among those whose outputs were looked at. */
export const seenFailures = signal<ReadonlyMap<string, ReadonlySet<number>>>(new Map());

function noteFailures(job: string, outputs: readonly Output[]): void {
  const failed = new Set(seenFailures.peek().get(job));
  for (const { task, ending } of outputs) {
    if (ending === "well") failed.delete(task);
    else failed.add(task);
  }
  seenFailures.value = new Map(seenFailures.peek()).set(job, failed);
}

export function delayOf(known: BatchOutputs | undefined): Delay | undefined {
  if (known === undefined || !("error" in known)) return undefined;
  const { code } = known.error as { readonly code?: unknown };
  return code === "TASK_CONTINUES" || code === "RUN_OUT_OF_BUDGET" ? "continues" : "notHere";
}

/** By the number of the batch; those that are on their way are missing. */
export type KnownOutputs = ReadonlyMap<number, BatchOutputs>;
/** A batch whose outputs are looked at, and how far it is: once that changes they are fetched again. */
export type Wanted = readonly [batch: number, state: CellState];

const FETCHED_AT_ONCE = 4;
/** Outputs come a little later than their result sometimes: workers still bring them. */
const AGAIN_MS = 8_000;
/** Jobs up to this size are read whole from the chain before their outputs: each batch by itself would take more. */
const MOST_WHOLE = 2_000;

/** Fetches outputs of those batches that are looked at, compared with what the chain says, and keeps no others. */
class Shelf {
  readonly known = signal<KnownOutputs>(new Map());
  readonly #job: Followed;
  readonly #over = new AbortController();
  readonly #busy = new Set<number>();
  /** How far a batch was when it was fetched. */
  readonly #seen = new Map<number, CellState>();
  #wanted: ReadonlyMap<number, CellState> = new Map();

  constructor(job: JobView) {
    this.#job = job;
  }

  want(batches: readonly Wanted[]): void {
    this.#wanted = new Map(batches);
    for (const batch of this.#seen.keys()) if (!this.#wanted.has(batch)) this.#seen.delete(batch);
    this.known.value = new Map([...this.known.value].filter(([batch]) => this.#wanted.has(batch)));
    this.#next();
  }

  close(): void {
    this.#over.abort();
  }

  #next(): void {
    for (const [batch, state] of this.#wanted) {
      if (this.#over.signal.aborted || this.#busy.size >= FETCHED_AT_ONCE) return;
      if (this.#busy.has(batch) || this.#seen.get(batch) === state) continue;
      this.#seen.set(batch, state);
      this.#busy.add(batch);
      void this.#fetch(batch).finally(() => {
        this.#busy.delete(batch);
        this.#next();
      });
    }
  }

  async #fetch(batch: number): Promise<void> {
    const { signal } = this.#over;
    let found: BatchOutputs;
    try {
      found = { outputs: await load(this.#job, batch, signal) };
      noteFailures(this.#job.id, found.outputs);
    } catch (error) {
      found = { error };
      setTimeout(() => {
        this.#seen.delete(batch);
        this.#next();
      }, AGAIN_MS);
    }
    const isBetter = "outputs" in found || !("outputs" in (this.known.value.get(batch) ?? {}));
    if (!signal.aborted && this.#wanted.has(batch) && isBetter)
      this.known.value = new Map(this.known.value).set(batch, found);
  }
}

type Followed = Pick<JobView, "id" | "postedBlock" | "tasks" | "batchSize">;

/** The results of a batch as the SDK gives them, checked; undefined where there are none. */
export async function resultsOf(
  job: Followed,
  batch: number,
  signal: AbortSignal,
): Promise<readonly TaskResult[] | undefined> {
  const handle = await jobHandle(job.id, job.postedBlock);
  if (batchCount(job) <= MOST_WHOLE) await readWhole(handle);
  return handle.resultsOf(BigInt(batch), { stream: true, signal });
}

async function load(job: Followed, batch: number, signal: AbortSignal): Promise<readonly Output[]> {
  const [results = [], asked, { outputOf }] = await Promise.all([
    resultsOf(job, batch, signal),
    // A result without its question is worth showing.
    questionsOf(job, batch, signal).catch(() => []),
    import("../core/outputs.ts"),
  ]);
  return results.map((result, at) => outputOf(result, asked[at]?.region));
}

/** What the tasks of a batch were asked. */
export async function questionsOf(job: Followed, batch: number, signal: AbortSignal): Promise<readonly StoredTask[]> {
  const inputs = await openInputs(await jobHandle(job.id, job.postedBlock));
  return inputs.tasks(...tasksOf(job, batch), { signal });
}

type Handle = Awaited<ReturnType<typeof jobHandle>>;

/** Does something once for each job, again only if it failed. */
function once<T>(ask: (handle: Handle) => Promise<T>): (handle: Handle) => Promise<T> {
  const asked = new WeakMap<Handle, Promise<T>>();
  return (handle) => {
    const answer = asked.get(handle) ?? ask(handle);
    asked.set(handle, answer);
    answer.catch(() => asked.delete(handle));
    return answer;
  };
}

const readWhole = once((handle) => handle.state());
const openInputs = once((handle) => handle.inputs());

/** The outputs of some batches as they come, while they are looked at. */
export function useOutputs(job: JobView, wanted: readonly Wanted[]): ReadonlySignal<KnownOutputs> {
  const shelf = useMemo(() => new Shelf(job), [job.id]);
  useEffect(() => () => shelf.close(), [shelf]);
  useEffect(() => shelf.want(wanted), [shelf, wanted.join()]);
  return shelf.known;
}
