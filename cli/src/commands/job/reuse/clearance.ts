/** Finds what must make way for a new run, so that no name holds the result of another task. It changes nothing. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import { allEntries, type Entry, type FolderState, isHidden } from "../record/folder-state.ts";
import { type Inspection, inspect } from "../results/own-files.ts";
import type { SelectedTask } from "./select.ts";

export interface Clearance {
  /** Results that move aside. */
  readonly outdated: readonly Entry[];
  /** The user's files in these, and at the names of new results. */
  readonly edited: readonly string[];
  /** What is at those names and belongs to no result, such as an empty folder. */
  readonly strays: readonly Inspection[];
  /** Results of input files that are gone, and those that have moved aside before. Nothing needs their names, so they stay. */
  readonly leftovers: readonly Entry[];
}

export async function planClearance(
  out: string,
  state: FolderState | undefined,
  tasks: readonly SelectedTask[],
  signal: AbortSignal,
): Promise<Clearance> {
  const outdated: Entry[] = [];
  const edited: (readonly string[])[] = [];
  const strays: Inspection[] = [];
  const leftovers: Entry[] = [];
  if (state === undefined) return { outdated, edited: [], strays, leftovers };
  const reusedNames = new Set(tasks.map(({ reused }) => reused?.name));
  const newNames = new Set(tasks.map(({ name }) => name));
  for (const entry of allEntries(state)) {
    const { name, input, result, isEarlier } = entry;
    if (result === undefined) continue;
    const isNeeded = !isEarlier && newNames.delete(name);
    const path = join(out, name);
    if (reusedNames.has(name) || !existsSync(path)) continue;
    if (isNeeded || isHidden(entry) || (input === undefined && !isEarlier)) {
      outdated.push(entry);
      edited.push((await inspect(path, result.files, signal)).edited);
    } else leftovers.push(entry);
  }
  for (const name of newNames) strays.push(await inspect(join(out, name), [], signal));
  return { outdated, edited: [...edited, ...strays.map((one) => one.edited)].flat(), strays, leftovers };
}
