/** Finds what must make way for a new run, so that no name holds the result of another task. It changes nothing. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import { allEntries, type Entry, type FolderState, hasSucceeded, isSetAside } from "../record/folder-state.ts";
import { type Inspection, inspect } from "../results/own-files.ts";
import type { SelectedTask } from "./select.ts";

export interface Clearance {
  /** Outdated results that are intact. */
  readonly intact: readonly Entry[];
  /** The others, and whatever else is at the name of a new result. */
  readonly outdated: readonly Inspection[];
  /** Results of input files that are gone, and those set aside before. Nothing needs their names, so they stay. */
  readonly leftovers: Entry[];
}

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
