import type { JobView } from "@conun/sdk/history";
import type { Batch, Budget } from "@conun/sdk/internal";
import { isHeld } from "@conun/sdk/protocol";
import { CELL_STATES, type CellState } from "./cells.ts";

const ENDED = { revealed: "shown", settled: "done", refunded: "returned" } as const;

/** The cell that shows how far a batch is. */
export function cellOf({ status, attempts }: Batch): CellState {
  if (status !== "open") return ENDED[status];
  if (attempts.some(isHeld)) return "working";
  const isWrong = attempts.some(({ slot, status }, at) => status === "refuted" && attempts[at + 1]?.slot !== slot);
  return isWrong ? "wrong" : "waiting";
}

export const batchCount = ({ tasks, batchSize }: Pick<JobView, "tasks" | "batchSize">): number =>
  Math.ceil(tasks / batchSize);

/** Whether nobody can begin anything of it any more. */
export const isOver = ({ isClosed, deadline }: Pick<JobView, "isClosed" | "deadline">, now: number): boolean =>
  isClosed || now >= deadline;

/** One state for each batch, in order. What nobody will compute any more is money that comes back. */
export function statesOf(job: JobView, now: number): readonly CellState[] {
  const untouched = isOver(job, now) ? "returned" : "waiting";
  return Array.from({ length: batchCount(job) }, (_, number) => {
    const batch = job.batches.get(number);
    const state = batch === undefined ? "waiting" : cellOf(batch);
    return state === "waiting" || state === "wrong" ? (untouched === "returned" ? untouched : state) : state;
  });
}

/** Tasks by their state. */
export type Counts = Readonly<Record<CellState, number>>;

export function countTasks(
  { tasks, batchSize }: Pick<JobView, "tasks" | "batchSize">,
  states: readonly CellState[],
): Counts {
  const counts = Object.fromEntries(CELL_STATES.map((state) => [state, 0])) as Record<CellState, number>;
  for (const state of states) counts[state] += batchSize;
  const last = states.at(-1);
  if (last !== undefined) counts[last] -= states.length * batchSize - tasks;
  return counts;
}

/** How far a job is as a whole: each has its own sentence. */
export type Situation = "fresh" | "working" | "shown" | "done" | "partly" | "nothing";

export function situationOf(counts: Counts): Situation {
  const { done, shown, working, waiting, wrong, returned } = counts;
  if (waiting + working + wrong > 0) return done + shown + working + wrong === 0 ? "fresh" : "working";
  if (shown > 0) return "shown";
  if (returned === 0) return "done";
  return done === 0 ? "nothing" : "partly";
}

/** Whether nothing of it changes any more but that money comes back. */
export const isFinished = (situation: Situation): boolean =>
  situation === "done" || situation === "partly" || situation === "nothing";

/** Somebody who computed for a job. */
export interface Helper {
  readonly owner: string;
  /** Batches that it has or had a result for. */
  readonly batches: number;
  readonly earned: bigint;
  /** Of its results so many were proved wrong. */
  readonly wrong: number;
}

/** Who computed it, whoever did most first. Who gave up in time is left out. */
export function helpersOf({ batches }: Pick<JobView, "batches">): readonly Helper[] {
  const helpers = new Map<string, Helper>();
  for (const { attempts } of batches.values()) {
    for (const { owner, status, earned } of attempts) {
      if (status === "released" || status === "expired") continue;
      const known = helpers.get(owner) ?? { owner, batches: 0, earned: 0n, wrong: 0 };
      const wrong = known.wrong + (status === "refuted" ? 1 : 0);
      helpers.set(owner, { owner, batches: known.batches + 1, earned: known.earned + earned, wrong });
    }
  }
  return [...helpers.values()].sort((a, b) => b.batches - a.batches);
}

/** What of a budget is neither spent, nor held for work, nor given back. */
export const freeOf = ({ funded, spent, reserved, refunded }: Budget): bigint => funded - spent - reserved - refunded;

/** Tasks of a batch: the first one, and the one behind the last. */
export function tasksOf({ tasks, batchSize }: Pick<JobView, "tasks" | "batchSize">, batch: number): [number, number] {
  return [batch * batchSize, Math.min(tasks, (batch + 1) * batchSize)];
}

/** Whether something could be a job's id at all. */
export const isJobId = (text: string): boolean => /^0x[0-9a-f]{64}$/i.test(text);
