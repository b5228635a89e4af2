import type { JobRow } from "@conun/sdk/internal";
import type { CellState } from "./cells.ts";

/** Which jobs are listed. */
export interface JobsFilter {
  /** Only those of this account. */
  readonly requester: string | undefined;
  /** Only such as are not over. */
  readonly isOpen: boolean;
  /** Only such as are called so. */
  readonly name: string;
}

const isOpenJob = (job: JobRow, now: number): boolean =>
  job.settled + job.refunded < job.batches && (job.working + job.shown > 0 || (!job.isClosed && now < job.deadline));

/** Whether a job belongs into a list. */
export function isListed(job: JobRow, { requester, isOpen, name }: JobsFilter, now: number): boolean {
  if (requester !== undefined && job.requester.toLowerCase() !== requester.toLowerCase()) return false;
  if (isOpen && !isOpenJob(job, now)) return false;
  return name === "" || (job.name ?? job.id).toLowerCase().includes(name.toLowerCase());
}

const MOST_CELLS = 12;

/** A job in a few cells: one for each batch, or where there are more its parts by their size. */
export function fewCells(job: JobRow, now: number): readonly CellState[] {
  const { batches, settled, refunded, working, shown } = job;
  const rest = Math.max(0, batches - settled - refunded - working - shown);
  const isOver = job.isClosed || now >= job.deadline;
  const parts: readonly (readonly [CellState, number])[] = [
    ["done", settled],
    ["shown", shown],
    ["working", working],
    ["waiting", isOver ? 0 : rest],
    ["returned", refunded + (isOver ? rest : 0)],
  ];
  const cells = Math.min(batches, MOST_CELLS);
  const present = parts.filter(([, count]) => count > 0);
  // Each state that is there gets a cell; the others are shared by size, the largest fractions first.
  const exact = present.map(([, count]) => Math.max(1, (count / batches) * cells));
  const sizes = exact.map(Math.floor);
  const byFraction = [...exact.keys()].sort((a, b) => fraction(exact[b]) - fraction(exact[a]));
  for (let left = cells - sum(sizes); left > 0; left--) {
    const at = byFraction.shift() ?? 0;
    sizes[at] = (sizes[at] ?? 0) + 1;
  }
  while (sum(sizes) > cells) {
    const largest = sizes.indexOf(Math.max(...sizes));
    sizes[largest] = (sizes[largest] ?? 1) - 1;
  }
  return present.flatMap(([state], at) => Array.from({ length: sizes[at] ?? 0 }, () => state));
}

const fraction = (value = 0): number => value - Math.floor(value);
const sum = (values: readonly number[]): number => values.reduce((all, one) => all + one, 0);

/** Newest first; those of one block by their ids. */
const newerFirst = (a: Pick<JobRow, "id" | "block">, b: Pick<JobRow, "id" | "block">): number =>
  b.block - a.block || (a.id < b.id ? 1 : a.id > b.id ? -1 : 0);

/** A list with newer states of some of its jobs, and with those that are new to it. */
export function withJobs(rows: readonly JobRow[], others: readonly JobRow[]): readonly JobRow[] {
  const news = new Map(others.map((one) => [one.id, one]));
  const next = rows.map((row) => {
    const now = news.get(row.id);
    news.delete(row.id);
    return now === undefined ? row : { ...now, name: now.name ?? row.name };
  });
  return news.size === 0 ? next : [...news.values(), ...next].sort(newerFirst);
}
