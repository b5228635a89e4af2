/** Makes a results folder ready for a new run, so that no name holds the result of another task. */

import { existsSync } from "node:fs";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { writing } from "../../../files.ts";
import { isSetAside, saveFolderState, setAside } from "../record/folder-record.ts";
import { allEntries, type Entry, entryId, type FolderState, hasSucceeded, type Run } from "../record/folder-state.ts";
import { removeFailedOutput } from "../results/failed-output.ts";
import { unmark } from "../results/not-final.ts";
import { type Inspection, inspect, removeLog, removeResults } from "../results/own-files.ts";
import { INDEX, logPath } from "../results/results.ts";
import { removeSamples } from "../results/samples.ts";
import { isEditedTable } from "../results/table-file.ts";
import type { SelectedTask } from "./select.ts";

export interface Clearance {
  /** Outdated results that are intact. */
  readonly intact: readonly Entry[];
  /** The others, and whatever else is at the name of a new result. */
  readonly outdated: readonly Inspection[];
  /** Results of input files that are gone, and those set aside before. Nothing needs their names, so they stay. */
  readonly leftovers: Entry[];
}

/** Changes nothing. */
export async function planClearance(
  out: string,
  state: FolderState | undefined,
  tasks: readonly SelectedTask[],
  signal: AbortSignal,
): Promise<Clearance> {
  const intact: Entry[] = [];
  const outdated: Inspection[] = [];
  const leftovers: Entry[] = [];
  if (state === undefined) return { intact, outdated, leftovers };
  const reusedNames = new Set(tasks.map(({ reused }) => reused?.name));
  const newNames = new Set(tasks.map(({ name }) => name));
  for (const entry of allEntries(state)) {
    const { name, input, result } = entry;
    if (result === undefined) continue;
    const isNeeded = newNames.delete(name);
    const path = join(out, name);
    if (reusedNames.has(name)) continue;
    if (isNeeded || (input === undefined && !isSetAside(entry))) {
      const found = await inspect(path, result.files, signal);
      if (hasSucceeded(entry) && found.isComplete && found.edited.length === 0) intact.push(entry);
      else outdated.push(found);
    } else if (existsSync(path)) leftovers.push(entry);
  }
  for (const name of newNames) outdated.push(await inspect(join(out, name), [], signal));
  return { intact, outdated, leftovers };
}

/** Clears away outdated results and tables, and renumbers the rest. The caller holds the lock. Throws as {@link removeResults}. */
export async function rearrange(
  out: string,
  state: FolderState | undefined,
  { tasks, table }: { readonly tasks: readonly SelectedTask[]; readonly table?: string | undefined },
  run: Run,
  signal: AbortSignal,
): Promise<void> {
  const { runs = [], tables = [], entries: before = [] } = state ?? {};
  const { intact, outdated, leftovers } = await planClearance(out, state, tasks, signal);
  await removeResults(outdated);
  for (const [index, { result }] of before.entries()) {
    await removeLog(logPath(out, index), result?.log);
    await removeFailedOutput(out, result?.failedOutput);
  }
  await removeSamples(out);
  for (const path of [join(out, INDEX), table]) {
    if (path !== undefined && !(await isEditedTable(path, tables))) await writing(path, rm(path, { force: true }));
  }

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
  const next = { runs: [...runs, run], entries, leftovers: [...leftovers, ...intact.map(setAside)], tables };
  await saveFolderState(out, next, [...moved, ...intact]);
}
