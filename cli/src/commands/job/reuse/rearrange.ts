/** Makes a results folder ready for a new run, so that no name holds the result of another task. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { saveFolderState } from "../record/folder-record.ts";
import { allEntries, type Entry, entryId, type FolderState, type Run } from "../record/folder-state.ts";
import { unmark } from "../results/not-final.ts";
import { type Inspection, inspect, removeLog, removeResults } from "../results/own-files.ts";
import { logPath } from "../results/results.ts";
import type { SelectedTask } from "./select.ts";

export interface Clearance {
  /** Outdated results, and whatever else is at the name of a new one. */
  readonly outdated: readonly Inspection[];
  /** Results of input files that are gone. Nothing needs their names, so they stay. */
  readonly leftovers: Entry[];
}

/** Changes nothing. */
export async function planClearance(
  out: string,
  state: FolderState | undefined,
  tasks: readonly SelectedTask[],
  signal: AbortSignal,
): Promise<Clearance> {
  const outdated: Inspection[] = [];
  const leftovers: Entry[] = [];
  if (state === undefined) return { outdated, leftovers };
  const reusedNames = new Set(tasks.map(({ reused }) => reused?.name));
  const newNames = new Set(tasks.map(({ name }) => name));
  for (const entry of allEntries(state)) {
    const { name, input, result } = entry;
    if (result === undefined) continue;
    const isNeeded = newNames.delete(name);
    const path = join(out, name);
    if (reusedNames.has(name)) continue;
    if (isNeeded || input === undefined) outdated.push(await inspect(path, result.files, signal));
    else if (existsSync(path)) leftovers.push(entry);
  }
  for (const name of newNames) outdated.push(await inspect(join(out, name), [], signal));
  return { outdated, leftovers };
}

/** Removes outdated results and renumbers the others. The caller holds the lock. Throws as {@link removeResults}. */
export async function rearrange(
  out: string,
  state: FolderState | undefined,
  tasks: readonly SelectedTask[],
  run: Run,
  signal: AbortSignal,
): Promise<void> {
  const { runs = [], tables = [], entries: before = [] } = state ?? {};
  const { outdated, leftovers } = await planClearance(out, state, tasks, signal);
  await removeResults(outdated);
  for (const [index, { result }] of before.entries()) await removeLog(logPath(out, index), result?.log);

  // A `job get` may have replaced a result since the tasks were selected.
  const results = new Map(allEntries(state).map((entry) => [entryId(entry), entry.result]));
  let posted = 0;
  const entries = tasks.map(({ reused, ...task }): Entry => {
    if (reused === undefined) return { ...task, run: runs.length, task: posted++ };
    return { ...reused, ...task, result: results.get(entryId(reused)) };
  });
  const used = new Set(entries.map((entry) => entry.run));
  for (const [index, { id }] of runs.entries()) if (!used.has(index)) await unmark(out, id);
  const moved = tasks.flatMap(({ reused, name }) => (reused === undefined || reused.name === name ? [] : [reused]));
  await saveFolderState(out, { runs: [...runs, run], entries, leftovers, tables }, moved);
}
