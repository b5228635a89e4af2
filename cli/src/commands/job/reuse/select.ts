/** Decides which tasks keep an earlier result, and the seeds of the others. */
import type { Entry } from "../record/folder-state.ts";
import { streamOf } from "./identity.ts";

export interface WantedTask extends Pick<Entry, "name" | "input"> {
  readonly key: string;
}

export interface SelectedTask extends WantedTask, Pick<Entry, "seedIndex"> {
  /** Undefined if the task has to run. */
  readonly reused?: Entry | undefined;
}

/**
 * A named result belongs to its input file, and a numbered one follows its row. Each serves one task, and keeps its seed.
 *
 * @param hasExactSeeds Whether every result must have the seed of its present index.
 */
export function selectTasks(
  wanted: readonly WantedTask[],
  reusable: readonly Entry[],
  hasExactSeeds: boolean,
): SelectedTask[] {
  const reused = new Map<number, Entry>();
  const streams = new Set<string>();
  const takeStream = (key: string, seedIndex: number): boolean => {
    const stream = streamOf(key, seedIndex);
    if (stream === undefined) return true;
    if (streams.has(stream)) return false;
    streams.add(stream);
    return true;
  };
  const match = (labelOf: (task: Pick<Entry, "name" | "input" | "key">, seedIndex: number) => string): void => {
    const taken = new Set(reused.values());
    const free = reusable.filter((entry) => !taken.has(entry)).reverse();
    const groups = Map.groupBy(free, (entry) => labelOf(entry, entry.seedIndex));
    for (const [index, task] of wanted.entries()) {
      const entry = reused.has(index) ? undefined : groups.get(labelOf(task, index))?.pop();
      if (entry !== undefined && takeStream(task.key, entry.seedIndex)) reused.set(index, entry);
    }
  };
  const workOf = (key = "", seedIndex: number): string => (hasExactSeeds ? `${key} ${streamOf(key, seedIndex)}` : key);
  // Among equal rows, results that can stay where they are come first.
  match(({ key, name }, seedIndex) => `${workOf(key, seedIndex)} ${name}`);
  match(({ key, input = "" }, seedIndex) => `${workOf(key, seedIndex)} ${input}`);

  let spare = wanted.length;
  return wanted.map((task, index) => {
    const entry = reused.get(index);
    if (entry !== undefined) return { ...task, seedIndex: entry.seedIndex, reused: entry };
    let seedIndex = index;
    while (!takeStream(task.key, seedIndex)) seedIndex = spare++;
    return { ...task, seedIndex };
  });
}

/** The indexes of the tasks that have to run. */
export const postedOf = (tasks: readonly SelectedTask[]): number[] =>
  tasks.flatMap(({ reused }, index) => (reused === undefined ? [index] : []));
