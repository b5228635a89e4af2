import type { JobView } from "@conun/sdk/history";
import type { CellState } from "./cells.ts";
import type { Findings } from "./findings.ts";
import { tasksOf } from "./job.ts";
import { isReady } from "./ready.ts";

/** Results of workers who were refuted in a job or caught by this browser, as far as this browser has not recomputed them. */
export interface Suspects {
  readonly owners: readonly string[];
  readonly batches: ReadonlySet<number>;
  readonly tasks: ReadonlySet<number>;
}

/** @param matched Tasks that the reader has recomputed one by one, with the same result. */
export function suspectsOf(
  job: Pick<JobView, "batches" | "tasks" | "batchSize">,
  states: readonly CellState[],
  { lies, confirmed, corrected, reposted }: Findings,
  matched: readonly number[] = [],
): Suspects {
  const refuted = new Set(lies.map(({ owner }) => owner.toLowerCase()));
  for (const { attempts } of job.batches.values()) {
    for (const { owner, status } of attempts) if (status === "refuted") refuted.add(owner);
  }
  const [owners, batches, tasks] = [new Set<string>(), new Set<number>(), new Set<number>()];
  for (const [batch, { attempts }] of refuted.size === 0 ? [] : job.batches) {
    const held = attempts.filter(({ owner, status }) => refuted.has(owner) && ["revealed", "paid"].includes(status));
    if (held.length === 0 || !isReady(states[batch])) continue;
    const [from, to] = tasksOf(job, batch);
    for (let task = from; task < to; task++) {
      if (confirmed.has(task) || corrected.has(task) || reposted.has(task) || matched.includes(task)) continue;
      tasks.add(task);
      batches.add(batch);
    }
    if (batches.has(batch)) for (const { owner } of held) owners.add(owner);
  }
  return { owners: [...owners], batches, tasks };
}

/** The cells of a job, in which no suspect result looks like any other. */
export const withSuspectsShown = (states: readonly CellState[], { batches }: Suspects): readonly CellState[] =>
  batches.size === 0
    ? states
    : states.map((state, batch) => (batches.has(batch) && isReady(state) ? "suspect" : state));
