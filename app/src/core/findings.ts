import type { RunSummary } from "@conun/sdk";
import type { JobView } from "@conun/sdk/history";
import type { CheckProgress, WrongResult } from "@conun/sdk/internal";
import type { CellState } from "./cells.ts";
import type { Ended, Output } from "./outputs.ts";

/** What a computer handed in for a batch, and is not what this browser computes. */
export type Lie = Pick<WrongResult, "batch" | "slot" | "turn" | "owner" | "root" | "tasks">;

/** A result that stands in the place of the one that the job has. */
export interface Replacement {
  readonly ended: Ended;
  readonly shown: Output;
}

/** What this browser has found out about a job's results by computing some of them itself. */
export interface Findings {
  readonly lies: readonly Lie[];
  /** The right results of the tasks that somebody got wrong. */
  readonly corrected: ReadonlyMap<number, Replacement>;
  /** Tasks that ran out of steps, and have no better result. */
  readonly cut: ReadonlySet<number>;
  /** Id of the job in which such tasks were posted again, and what they gave there. */
  readonly repost: string | undefined;
  readonly reposted: ReadonlyMap<number, Replacement>;
  /** Tasks that gave here what their computer had said. */
  readonly confirmed: ReadonlySet<number>;
  /** Tasks that did not end well. */
  readonly failed: ReadonlySet<number>;
  /** Roots of the results that the checks have seen. The page may learn of a newer result first. */
  readonly roots: ReadonlySet<string>;
  readonly progress: Pick<CheckProgress, "results" | "recomputed" | "unchecked" | "segments" | "depth" | "isComplete">;
  /** Known once the job is over. */
  readonly audits?: RunSummary["audits"];
  /** Whether the job is over, and all that it brought was looked at. */
  readonly isOver: boolean;
}

export const NO_FINDINGS: Findings = {
  lies: [],
  corrected: new Map(),
  cut: new Set(),
  repost: undefined,
  reposted: new Map(),
  confirmed: new Set(),
  failed: new Set(),
  roots: new Set(),
  progress: { results: 0, recomputed: 0, unchecked: 0, isComplete: false },
  isOver: false,
};

/** Whether every check that the job's results need has been made. */
export const isChecked = ({ isOver, progress }: Findings): boolean =>
  isOver || (progress.isComplete && progress.unchecked === 0);

/** Tasks with a result that is known to be wrong, and whose right one is still being computed. */
export const uncorrectedOf = ({ lies, corrected }: Findings): ReadonlySet<number> =>
  new Set(lies.flatMap(({ tasks }) => tasks).filter((task) => !corrected.has(task)));

/** Tasks that did not end well. @param seen Those among the results that the page has shown. */
export function failedOf({ failed, corrected, reposted }: Findings, seen: Iterable<number> = []): ReadonlySet<number> {
  return new Set([...failed, ...[...seen].filter((task) => !corrected.has(task) && !reposted.has(task))]);
}

const isSame = (one: Lie, other: Lie): boolean =>
  one.batch === other.batch && one.slot === other.slot && one.turn === other.turn;

/** The list with those that are new; what is found again after a reload is not. */
export const withLies = (known: readonly Lie[], found: readonly Lie[]): readonly Lie[] => [
  ...known,
  ...found
    .filter((lie) => !known.some((other) => isSame(lie, other)))
    .map(({ batch, slot, turn, owner, root, tasks }) => ({ batch, slot, turn, owner, root, tasks })),
];

/** The lies with all their known wrong tasks. A check names only the first, and finds the others as it recomputes the batch. */
export function completedLies({ batchSize }: Pick<JobView, "batchSize">, { lies, corrected }: Findings): Lie[] {
  const byBatch = Map.groupBy(corrected.keys(), (task) => BigInt(Math.floor(task / batchSize)));
  return lies.map((lie) => ({ ...lie, tasks: [...new Set([...lie.tasks, ...(byBatch.get(lie.batch) ?? [])])] }));
}

/** Lies by what has become of them: they wait for their window, were paid for, or count no more. */
export type Fates = Readonly<Record<"open" | "paid" | "gone", readonly Lie[]>>;

export function fatesOf({ batches }: Pick<JobView, "batches">, lies: readonly Lie[]): Fates {
  const fates = Object.groupBy(lies, ({ batch, slot, owner }) => {
    const { status } =
      batches.get(Number(batch))?.attempts.findLast((one) => one.slot === slot && one.owner === owner.toLowerCase()) ??
      {};
    // The page may not have seen yet what the check has.
    if (status === undefined || status === "claimed" || status === "committed" || status === "revealed") return "open";
    return status === "paid" ? "paid" : "gone";
  });
  return { open: [], paid: [], gone: [], ...fates };
}

/** How many tasks are wrong in some lies. */
export const countWrong = (lies: readonly Lie[]): number => new Set(lies.flatMap(({ tasks }) => tasks)).size;

/** The cells of a job, in which no lie passes for a result. */
export function withLiesShown(states: readonly CellState[], lies: readonly Lie[]): readonly CellState[] {
  if (lies.length === 0) return states;
  const wrong = new Set(lies.map(({ batch }) => Number(batch)));
  return states.map((state, batch) => (wrong.has(batch) && (state === "shown" || state === "done") ? "wrong" : state));
}

/** All results that stand in the place of others, by task. */
export const replacementsOf = ({ corrected, reposted }: Findings): ReadonlyMap<number, Replacement> =>
  new Map([...corrected, ...reposted]);

/** A result as it is shown: the right one in the place of a wrong one, and a whole one in the place of one that was cut short. */
export function rightOf(output: Output, { corrected, reposted }: Findings): Output {
  const right = (reposted.get(output.task) ?? corrected.get(output.task))?.shown;
  return right === undefined ? output : { ...right, asked: output.asked, isFinal: output.isFinal };
}
