/** Stores the record of a results folder: its state in the first line, and a change in each further one. */

import { existsSync } from "node:fs";
import { appendFile, readdir, readFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { renameWhenFree } from "@conun/sdk/internal/node";
import { cliError } from "../../../errors.ts";
import { makeFolder, replaceFile, writing } from "../../../files.ts";
import {
  allEntries,
  applyChange,
  type Entry,
  entryId,
  FOLDER_VERSION,
  type FolderChange,
  type FolderState,
  folderChange,
  folderState,
} from "./folder-state.ts";
import { announce, lockFolder, present } from "./presence.ts";

export const RECORD_FOLDER = ".conun-results";
const MOVING = "moving.";

const homeOf = (out: string): string => join(out, RECORD_FOLDER);
const pathOf = (out: string): string => join(homeOf(out), "record.jsonl");

export const hasRecord = (out: string): boolean => existsSync(pathOf(out));

const OUTDATED = `${RECORD_FOLDER}/outdated.`;

/** An outdated result stays hidden until a new one succeeds, so that a mistyped command loses nothing. */
export const setAside = (entry: Entry): Entry => ({ ...entry, name: OUTDATED + entryId(entry) });

export const isSetAside = ({ name }: Entry): boolean => name.startsWith(OUTDATED);

/** Whether any of the recorded results is still there. */
export const holdsResults = (out: string, state: FolderState | undefined): boolean =>
  allEntries(state).some(
    (entry) => entry.result !== undefined && !isSetAside(entry) && existsSync(join(out, entry.name)),
  );

/** Runs an action on the current state, while no other command opens or rearranges the folder. */
export async function withFolderState<T>(
  out: string,
  signal: AbortSignal,
  action: (state: FolderState | undefined) => T | Promise<T>,
): Promise<T> {
  await writing(out, makeFolder(homeOf(out)));
  await using _ = await lockFolder(homeOf(out), signal);
  const state = hasRecord(out) ? await parseRecord(out) : undefined;
  await finishMoves(out, state);
  return await action(state);
}

/** Undefined if the folder has no record. @throws CliError JOB_RECORD_UNREADABLE. */
export async function readFolderState(out: string, signal: AbortSignal): Promise<FolderState | undefined> {
  return hasRecord(out) ? withFolderState(out, signal, (state) => state) : undefined;
}

/**
 * Replaces the state. Results that get another name wait beside the record meanwhile, so after a crash each returns to the
 * name that the surviving state gives it.
 *
 * @param moved Their entries in the old state.
 */
export async function saveFolderState(out: string, state: FolderState, moved: readonly Entry[] = []): Promise<void> {
  for (const entry of moved) {
    const path = join(out, entry.name);
    await writing(path, renameWhenFree(path, join(homeOf(out), MOVING + entryId(entry))));
  }
  await replaceFile(pathOf(out), JSON.stringify({ version: FOLDER_VERSION, ...state }));
  await finishMoves(out, state);
}

/** The line break comes first, so that a line that was cut off does not spoil the next one. */
export function appendChange(out: string, change: FolderChange): Promise<void> {
  return writing(pathOf(out), appendFile(pathOf(out), `\n${JSON.stringify(change)}`));
}

/** Keeps other commands from rearranging the folder. */
export const beginWriting = (out: string): Promise<AsyncDisposable> => announce(homeOf(out), "writer");

export const writersOf = (out: string): Promise<string[]> => present(homeOf(out), "writer");

/** @throws CliError OUTPUT_EXISTS. */
export async function requireNoWriter(out: string): Promise<void> {
  const [writer] = await writersOf(out);
  if (writer === undefined) return;
  throw cliError("OUTPUT_EXISTS", `Another command is writing results to ${out}.`, {
    hint: `Wait for it or stop it, or choose another folder with --out. If none is running, delete ${writer}.`,
  });
}

async function finishMoves(out: string, state: FolderState | undefined): Promise<void> {
  const waiting = new Set((await readdir(homeOf(out))).filter((name) => name.startsWith(MOVING)));
  for (const entry of waiting.size === 0 ? [] : allEntries(state)) {
    const name = MOVING + entryId(entry);
    if (!waiting.has(name)) continue;
    const path = join(out, entry.name);
    if (existsSync(path))
      throw cliError("OUTPUT_EXISTS", `${path} is in the way of a result.`, { hint: "Move it away." });
    await writing(path, makeFolder(dirname(path)));
    await writing(path, renameWhenFree(join(homeOf(out), name), path));
  }
}

async function parseRecord(out: string): Promise<FolderState> {
  const path = pathOf(out);
  const [head, ...changes] = (await readFile(path, "utf8")).split("\n").map(parseLine);
  if ((head?.version ?? 0) > FOLDER_VERSION)
    throw cliError("JOB_RECORD_UNREADABLE", `${path} was written by a newer version of CONUN.`);
  try {
    const state = folderState.parse(head);
    for (const change of changes) if (change !== undefined) applyChange(state, folderChange.parse(change));
    return state;
  } catch (cause) {
    const hint = "Choose another folder with --out. The results in this one cannot be reused.";
    throw cliError("JOB_RECORD_UNREADABLE", `${path} is damaged.`, { cause, hint });
  }
}

/** Undefined for a line that was cut off. */
function parseLine(line: string): { readonly version?: number } | undefined {
  try {
    return JSON.parse(line);
  } catch {
    return undefined;
  }
}
