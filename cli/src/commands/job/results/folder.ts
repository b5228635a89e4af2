/**
 * The owner of a results folder. Commands change one only through this class, and through the objects that it returns.
 *
 *     0.out, or the input's name   a task's file or folder                                    results.ts, recorder.ts
 *     index.csv                    how each task ended, if results are named after inputs     index-file.ts
 *     NOT-FINAL-<job>.txt          exists while that job's results may change                 not-final.ts
 *     .stderr/, .failed/           logs and outputs of failed tasks                           results.ts
 *     .renamed.txt                 original names of files that the disk does not allow       renamed-files.ts
 *     earlier-<n>/                 what had to make way, with an index of its inputs             earlier.ts
 *     .conun-results/
 *       record.jsonl               the state in its first line, a change in each further one  ../record/folder-state.ts
 *       samples.csv                which numbered result belongs to which sample              samples.ts
 *       lock.*, writer.*           the commands that are using the folder                     ../record/presence.ts
 *       moving.*                   results that await another name
 *       index.sha256               the versions of the index, if there is no record          unrecorded.ts
 *       pipeline-*.seed            the seed of a pipeline                                    ../../pipeline/seed.ts
 *
 * It changes in this order, and a command may be killed between any two writes:
 *
 * 1. `assign`, before a map's job is paid, moves outdated results aside. A pipeline calls `moveEarlier` instead.
 * 2. `openRecorder` finds the job's place in the record, and `openWriter` makes the folder.
 * 3. `mark` precedes the first result that is not final. A result is recorded before its files are written.
 * 4. `unmark` and the recorder's `end` follow the job's checks. If results stay marked, a later command calls `accept`.
 * 5. `writeIndex` and `writeSamples` list the results, and do so before step 4 too if those are marked. The digest of the
 *    index, or of the table of `--join` (joined.ts), is recorded before that file is replaced.
 *
 * The record is read and replaced only under the lock. While there is a writer, no other command can do step 1.
 */
import { createHash } from "node:crypto";
import { appendFileSync, existsSync } from "node:fs";
import { access, constants, readdir, readFile, rm } from "node:fs/promises";
import { basename, dirname, join, resolve } from "node:path";
import { renameWhenFree, writePrivate } from "@conun/sdk/internal/node";
import { conunPaths } from "@conun/sdk/node";
import { cliError } from "../../../errors.ts";
import { makeFolder, replaceFile, writing } from "../../../files.ts";
import {
  allEntries,
  type Entry,
  entryId,
  FOLDER_VERSION,
  type FolderChange,
  type FolderState,
  hasSucceeded,
  isSetAside,
  latestRun,
  MAX_RECORDED_TASKS,
  parseRecord,
  type Run,
  runIndex,
} from "../record/folder-state.ts";
import { inputTexts } from "../record/input-texts.ts";
import { announce, lockFolder, present } from "../record/presence.ts";
import { type JobRecord, readRecord } from "../record/record.ts";
import { parseSeed, type Seed } from "../record/seed.ts";
import { planClearance } from "../reuse/clearance.ts";
import { withoutProcessors } from "../reuse/identity.ts";
import type { SelectedTask } from "../reuse/select.ts";
import { isUnfinished } from "../submit/unfinished.ts";
import { copyTo, EarlierFolder, moveTo } from "./earlier.ts";
import { isFailedFolder, removeEmptyFolders } from "./failed-output.ts";
import { INDEX, LOGS, markName, NUMBERED_RESULT, RECORD_FOLDER, resultName } from "./names.ts";
import { earlierName, outdatedFiles } from "./outdated.ts";
import { refuseEdited, removeResults } from "./own-files.ts";
import { Recorder, type RecorderOptions } from "./recorder.ts";
import { checkFolder, isUnused, notWritable, ResultWriter } from "./results.ts";
import { type SampleList, sampleTable } from "./samples.ts";
import { isEditedTable, replaceTable } from "./table-file.ts";
import { indexVersions } from "./unrecorded.ts";

const MOVING = "moving.";

export interface Arrangement {
  readonly tasks: readonly SelectedTask[];
  /** The table of `--join`, which is outdated once the job is posted. */
  readonly table?: string | undefined;
  /** What the folder's record held, if there was one. */
  readonly state?: FolderState | undefined;
}

export interface Assigned extends AsyncDisposable {
  /** Where outdated results went, if there were any. */
  readonly earlier: string | undefined;
}

export class ResultsFolder {
  readonly path: string;
  readonly #home: string;
  readonly #record: string;
  /** Hidden, because scripts take every other file of the folder for a result, and so does a later `job map`. */
  readonly #samples: string;

  constructor(path: string) {
    this.path = path;
    this.#home = join(path, RECORD_FOLDER);
    this.#record = join(this.#home, "record.jsonl");
    this.#samples = join(this.#home, "samples.csv");
  }

  hasRecord(): boolean {
    return existsSync(this.#record);
  }

  /** Undefined if the folder has no record. @throws CliError JOB_RECORD_UNREADABLE. */
  async read(signal: AbortSignal): Promise<FolderState | undefined> {
    return this.hasRecord() ? this.#locked(signal, (state) => state) : undefined;
  }

  /** Whether any of the recorded results is still there. */
  holdsResults(state: FolderState): boolean {
    return allEntries(state).some(
      (entry) => entry.result !== undefined && !isSetAside(entry) && existsSync(join(this.path, entry.name)),
    );
  }

  /** The seed of the folder's results. Undefined if it has none left, and awaits none. */
  async seed(signal: AbortSignal): Promise<Seed | undefined> {
    if (this.hasRecord()) await checkFolder(this.path, true);
    const state = await this.read(signal);
    if (state === undefined) return undefined;
    const { id, command } = latestRun(state);
    if (command === undefined) return undefined;
    const isKept = ({ name, result }: Entry): boolean => result !== undefined && existsSync(join(this.path, name));
    return allEntries(state).some(isKept) || (await isUnfinished(id)) ? parseSeed(command.seed ?? "0") : undefined;
  }

  /** @throws CliError OUTPUT_EXISTS. */
  async requireNoWriter(): Promise<void> {
    const [writer] = await present(this.#home, "writer");
    if (writer === undefined) return;
    throw cliError("OUTPUT_EXISTS", `Another command is writing results to ${this.path}.`, {
      hint: `Wait for it or stop it, or choose another folder with --out. If none is running, delete ${writer}.`,
    });
  }

  /**
   * Makes the folder ready for a new run, and keeps other commands from rearranging it until the result is disposed of.
   *
   * @throws CliError OUTPUT_EXISTS if the folder has changed since the plan was made, or edited files are in the way.
   */
  assign(run: Run, plan: Arrangement, signal: AbortSignal): Promise<Assigned> {
    const earlier = new EarlierFolder(
      this.path,
      plan.tasks.map(({ input }) => input),
    );
    return this.#locked(signal, async (state) => {
      const latest = state && latestRun(state);
      // The same command may have come first.
      if (latest?.id !== run.id || latest.command?.work !== run.command?.work) {
        if (latest?.id !== (plan.state && latestRun(plan.state).id)) {
          const hint = "Repeat this command when that one has ended, or choose another folder with --out.";
          throw cliError("OUTPUT_EXISTS", `Another command has changed ${this.path} meanwhile.`, { hint });
        }
        await this.requireNoWriter();
        await this.#rearrange(state, plan, run, earlier, signal);
      }
      return { ...(await announce(this.#home, "writer")), earlier: earlier.path };
    });
  }

  /**
   * Makes room for the results of a pipeline's job: those of another one, as of a step before it was changed, go into a
   * folder of their own. Nothing is deleted: they were paid for.
   *
   * @returns Where they went, if there were any.
   */
  async moveEarlier(jobId: string): Promise<string | undefined> {
    const lastJob = join(conunPaths().data, "folders", createHash("sha256").update(resolve(this.path)).digest("hex"));
    if ((await readFile(lastJob, "utf8").catch(() => undefined)) === jobId) return undefined;
    const names: string[] = await readdir(this.path).catch(() => []);
    const earlier = names.filter((name) => name === INDEX || NUMBERED_RESULT.test(name));
    const moved = [...earlier, ...names.filter((name) => name === LOGS || isFailedFolder(name))];
    const aside = earlier.length === 0 ? undefined : await new EarlierFolder(this.path).open(moved);
    if (aside !== undefined) for (const name of moved) await moveTo(join(this.path, name), join(aside, name));
    await writePrivate(lastJob, jobId, true);
    return aside;
  }

  /**
   * A folder without results gets a record. One with the results of unrelated jobs keeps theirs.
   *
   * @returns Undefined for a job that is too large, and in a folder that an earlier release has filled.
   */
  async openRecorder(
    jobId: string,
    tasks: number,
    given: Omit<RecorderOptions, "saving" | "programOfRetry">,
  ): Promise<Recorder | undefined> {
    if (tasks > MAX_RECORDED_TASKS) return undefined;
    await checkFolder(this.path, true);
    const record = await readRecord(jobId);
    const options = { ...given, programOfRetry: async (id: string) => (await readRecord(id)).programIdentity };
    const unsaved = (): Recorder => new Recorder(this.path, firstState(jobId, tasks, record), jobId, options);
    // Another command may begin to write while the folder is listed.
    const mayRecord = this.hasRecord() || (await isUnused(this.path, record.names)) || this.hasRecord();
    if (!mayRecord) return record.part && unsaved();
    return this.#locked(options.signal, async (found) => {
      let state = found;
      if (state === undefined || (latestRun(state).id !== jobId && (await this.#isAbandoned(state)))) {
        state = { ...firstState(jobId, tasks, record), tables: found?.tables ?? [] };
        await remove(this.#samples);
        await this.#save(state);
      }
      if (runIndex(state, jobId) < 0) return unsaved();
      const saving = { ...(await announce(this.#home, "writer")), append: this.#append.bind(this) };
      return new Recorder(this.path, state, jobId, { ...options, saving });
    });
  }

  /**
   * @param names Files that were the inputs, in the order of the tasks.
   * @param recorder With it, the folder has the tasks and names of its record.
   * @throws CliError USAGE if the folder cannot be made.
   */
  async openWriter(tasks: number, names?: readonly string[], recorder?: Recorder): Promise<ResultWriter> {
    try {
      await makeFolder(this.path);
      await access(this.path, constants.W_OK);
    } catch (cause) {
      throw notWritable(this.path, cause);
    }
    const writer = new ResultWriter(this.path, tasks, names, recorder);
    let texts: Promise<readonly string[]> | undefined;
    writer.rowOf = async (index) => {
      texts ??= recorder && inputTexts(latestRun(recorder.state).id);
      return (await texts)?.[index];
    };
    return writer;
  }

  isMarked(jobId: string): boolean {
    return existsSync(join(this.path, markName(jobId)));
  }

  /** Leaves a note that a job's results are not final. @returns Its path. */
  async mark(jobId: string, note: string): Promise<string> {
    const path = join(this.path, markName(jobId));
    await replaceFile(path, note);
    return path;
  }

  /**
   * Without a record, an index that may have been edited moves aside.
   *
   * @param text From `indexText`.
   * @returns A warning if the user has edited a recorded index, which then stays.
   */
  async writeIndex(text: Iterable<string>, { recorder, earlier }: ResultWriter): Promise<string | undefined> {
    const path = join(this.path, INDEX);
    if (recorder?.tables !== undefined) return replaceTable(path, text, recorder.tables);
    const versions = await indexVersions(this.path);
    if (await isEditedTable(path, versions.digests))
      await earlier.take([{ path, name: `previous-${INDEX}`, status: "replaced" }]);
    return replaceTable(path, text, versions);
  }

  /** Writes the list, unless there are no samples, or the folder's record is of other jobs. */
  async writeSamples(samples: readonly string[] | undefined, results: ResultWriter): Promise<SampleList> {
    if (samples?.length !== results.tasks || results.recorder?.tables === undefined) return {};
    const { table, example } = sampleTable(samples, results);
    await replaceFile(this.#samples, [table]);
    return { path: this.#samples, text: `${example}all samples are listed in ${this.#samples}` };
  }

  unmark(jobId: string): Promise<void> {
    return rm(join(this.path, markName(jobId)), { force: true });
  }

  /** The chain has accepted a job's results as they are. @param run The job's position in the record. */
  async accept(jobId: string, run: number, signal: AbortSignal): Promise<void> {
    await this.unmark(jobId);
    await this.#locked(signal, () => this.#append({ type: "accepted", run }));
  }

  /** Makes some results of a job final, although the job cannot be followed to its end. */
  async keepAsFinal(jobId: string, run: number, tasks: readonly number[], signal: AbortSignal): Promise<void> {
    const costs = tasks.map((task): [number, null] => [task, null]);
    await this.#locked(signal, () => this.#append({ type: "ended", run, status: "final", costs }));
    await this.unmark(jobId);
  }

  async #isAbandoned(state: FolderState): Promise<boolean> {
    if (this.holdsResults(state) || (await present(this.#home, "writer")).length > 0) return false;
    return !(await isUnfinished(latestRun(state).id));
  }

  /** Moves outdated results and tables aside, and renumbers the rest. */
  async #rearrange(
    state: FolderState | undefined,
    { tasks, table }: Arrangement,
    run: Run,
    earlier: EarlierFolder,
    signal: AbortSignal,
  ): Promise<void> {
    const { runs = [], tables = [] } = state ?? {};
    const { outdated, edited, strays, leftovers } = await planClearance(this.path, state, tasks, signal);
    refuseEdited(edited);
    await removeResults(strays);
    const aside = state && (await earlier.take(await outdatedFiles(this.path, state, outdated)));
    for (const { result } of state?.entries ?? []) {
      if (result?.failedOutput !== undefined) await removeEmptyFolders(this.path, result.failedOutput);
    }
    await remove(this.#samples);
    if (!(await isEditedTable(join(this.path, INDEX), tables))) await remove(join(this.path, INDEX));
    if (table !== undefined && existsSync(table) && !(await isEditedTable(table, tables))) {
      // It has the whole rows of the inputs, which may be gone.
      if (aside === undefined) await remove(table);
      else await copyTo(table, join(this.path, aside, RECORD_FOLDER, basename(table))).then(() => remove(table));
    }

    // A `job get` may have replaced a result since the tasks were selected.
    const results = new Map(allEntries(state).map((entry) => [entryId(entry), entry.result]));
    let posted = 0;
    const entries = tasks.map(({ reused, ...task }): Entry => {
      if (reused === undefined) return { ...task, run: runs.length, task: posted++ };
      const result = results.get(entryId(reused));
      // The result of an earlier release gets the threads and GPUs that it was found to have.
      const own = run.command?.program;
      const program = own !== undefined && result?.program === withoutProcessors(own) ? own : result?.program;
      return { ...reused, ...task, result: result && { ...result, program }, isEarlier: undefined };
    });
    const used = new Set(entries.map((entry) => entry.run));
    for (const [index, { id }] of runs.entries()) if (!used.has(index)) await this.unmark(id);
    const setAside = outdated
      .filter(hasSucceeded)
      .map((entry): Entry => ({ ...entry, name: `${aside}/${earlierName(entry)}`, isEarlier: true }));
    const remembered = [...leftovers.filter(isSetAside), ...setAside].slice(-MAX_RECORDED_TASKS);
    const orphans = leftovers.filter((entry) => !isSetAside(entry));
    const moved = tasks.flatMap(({ reused, name }) =>
      !reused || reused.isEarlier || reused.name === name ? [] : reused,
    );
    await this.#save({ runs: [...runs, run], entries, leftovers: [...orphans, ...remembered], tables }, moved);
    // A folder of earlier results stays whole. If the command is killed here, the missing tasks run again.
    for (const { reused, name } of tasks) {
      if (reused?.isEarlier) await copyTo(join(this.path, reused.name), join(this.path, name));
    }
  }

  /** Runs an action on the current state, while no other command opens or rearranges the folder. */
  async #locked<T>(signal: AbortSignal, action: (state: FolderState | undefined) => T | Promise<T>): Promise<T> {
    await writing(this.path, makeFolder(this.#home));
    await using _ = await lockFolder(this.#home, signal);
    const state = this.hasRecord() ? parseRecord(this.#record, await readFile(this.#record, "utf8")) : undefined;
    await this.#finishMoves(state);
    return await action(state);
  }

  /**
   * Replaces the state. Results that get another name wait beside the record meanwhile, so after a crash each returns to the
   * name that the surviving state gives it.
   *
   * @param moved Their entries in the old state.
   */
  async #save(state: FolderState, moved: readonly Entry[] = []): Promise<void> {
    for (const entry of moved) {
      const path = join(this.path, entry.name);
      await writing(path, renameWhenFree(path, join(this.#home, MOVING + entryId(entry))));
    }
    await replaceFile(this.#record, JSON.stringify({ version: FOLDER_VERSION, ...state }));
    await this.#finishMoves(state);
  }

  /** The line break comes first, so that a line that was cut off does not spoil the next one. */
  #append(change: FolderChange): Promise<void> {
    // Each result adds a line or two, which cost less than a trip to the thread pool.
    const append = async (): Promise<void> => appendFileSync(this.#record, `\n${JSON.stringify(change)}`);
    return writing(this.#record, append());
  }

  async #finishMoves(state: FolderState | undefined): Promise<void> {
    const waiting = new Set((await readdir(this.#home)).filter((name) => name.startsWith(MOVING)));
    for (const entry of waiting.size === 0 ? [] : allEntries(state)) {
      const name = MOVING + entryId(entry);
      if (!waiting.has(name)) continue;
      const path = join(this.path, entry.name);
      if (existsSync(path))
        throw cliError("OUTPUT_EXISTS", `${path} is in the way of a result.`, { hint: "Move it away." });
      await writing(path, makeFolder(dirname(path)));
      await writing(path, renameWhenFree(join(this.#home, name), path));
    }
  }
}

const remove = (path: string): Promise<void> => writing(path, rm(path, { force: true }));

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
