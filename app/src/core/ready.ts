import type { JobView } from "@conun/sdk/history";
import type { CellState } from "./cells.ts";

/** Tasks whose results can be looked at, in order, without a list of them all. */
export interface Ready {
  readonly count: number;
  /** Batches that have results. */
  readonly batches: readonly number[];
  /** Some of them: tasks with their batches. */
  slice(from: number, to: number): readonly { readonly task: number; readonly batch: number }[];
  /** Where a task stands among them; undefined if its result is not there. */
  indexOf(task: number): number | undefined;
}

export const isReady = (state: CellState | undefined): boolean => state === "shown" || state === "done";

export function readyOf(
  { tasks, batchSize }: Pick<JobView, "tasks" | "batchSize">,
  states: readonly CellState[],
): Ready {
  const batches = states.flatMap((state, batch) => (isReady(state) ? [batch] : []));
  // Only the job's last batch may be shorter, and it is the last one here too.
  const missing = batches.at(-1) === states.length - 1 ? states.length * batchSize - tasks : 0;
  const count = Math.max(0, batches.length * batchSize - missing);
  return {
    count,
    batches,
    slice: (from, to) =>
      Array.from({ length: Math.max(0, Math.min(to, count) - from) }, (_, at) => {
        const batch = batches[Math.floor((from + at) / batchSize)] ?? 0;
        return { task: batch * batchSize + ((from + at) % batchSize), batch };
      }),
    indexOf: (task) => {
      const at = batches.indexOf(Math.floor(task / batchSize));
      return at === -1 ? undefined : at * batchSize + (task % batchSize);
    },
  };
}
