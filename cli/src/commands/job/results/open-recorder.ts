/** Finds a job's place in a results folder. */

import {
  beginWriting,
  hasRecord,
  holdsResults,
  saveFolderState,
  withFolderState,
  writersOf,
} from "../record/folder-record.ts";
import { type Entry, type FolderState, latestRun, MAX_RECORDED_TASKS, runIndex } from "../record/folder-state.ts";
import { type JobRecord, readRecord } from "../record/record.ts";
import { isUnfinished } from "../submit/unfinished.ts";
import { Recorder, type RecorderOptions } from "./recorder.ts";
import { checkFolder, isUnused, resultName } from "./results.ts";
import { removeSamples } from "./samples.ts";

/**
 * A folder without results gets a record. One with the results of unrelated jobs keeps theirs.
 *
 * @returns Undefined for a job that is too large, and in a folder that an earlier release has filled.
 */
export async function openRecorder(
  out: string,
  jobId: string,
  tasks: number,
  given: Omit<RecorderOptions, "writing" | "programOfRetry">,
): Promise<Recorder | undefined> {
  if (tasks > MAX_RECORDED_TASKS) return undefined;
  await checkFolder(out, true);
  const record = await readRecord(jobId);
  const options = { ...given, programOfRetry };
  const unsaved = (): Recorder => new Recorder(out, firstState(jobId, tasks, record), jobId, options);
  // Another command may begin to write while the folder is listed.
  const mayRecord = hasRecord(out) || (await isUnused(out, record.names)) || hasRecord(out);
  if (!mayRecord) return record.part && unsaved();
  return withFolderState(out, options.signal, async (found) => {
    let state = found;
    if (state === undefined || (latestRun(state).id !== jobId && (await isAbandoned(out, state)))) {
      state = { ...firstState(jobId, tasks, record), tables: found?.tables ?? [] };
      await removeSamples(out);
      await saveFolderState(out, state);
    }
    if (runIndex(state, jobId) < 0) return unsaved();
    return new Recorder(out, state, jobId, { ...options, writing: await beginWriting(out) });
  });
}

const programOfRetry = async (jobId: string): Promise<string | undefined> => (await readRecord(jobId)).programIdentity;

async function isAbandoned(out: string, state: FolderState): Promise<boolean> {
  return !holdsResults(out, state) && (await writersOf(out)).length === 0 && !(await isUnfinished(latestRun(state).id));
}

function firstState(id: string, tasks: number, { command, keys, names, part }: JobRecord): FolderState {
  const total = part?.total ?? tasks;
  const entries = Array.from({ length: total }, (_, index): Entry => {
    const input = (part?.names ?? names)?.[index];
    return { name: resultName(index, total, input), input, seedIndex: index };
  });
  for (let task = 0; task < tasks; task++) {
    const own = { run: 0, task, key: keys?.[task], seedIndex: part?.seedIndexes[task] ?? task };
    Object.assign(entries[part?.indexes[task] ?? task] as Entry, own);
  }
  return { runs: [{ id, command }], entries, leftovers: [], tables: [] };
}
