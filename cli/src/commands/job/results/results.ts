import { createHash } from "node:crypto";
import { access, constants, readdir } from "node:fs/promises";
import { dirname, join, relative, resolve, sep } from "node:path";
import { writeFailure } from "@conun/cli-kit/internal";
import { type ConunError, describeError, type TaskResult } from "@conun/sdk";
import type { Following } from "@conun/sdk/internal/node";
import { rawPath, UNDELIVERED } from "@conun/sdk/internal/node";
import { decodeName, encodeName } from "@conun/vm/internal";
import { splitOutput } from "@conun/vm/internal/pack";
import { cliError } from "../../../errors.ts";
import { makeFolder, writeNew, writing } from "../../../files.ts";
import { MARKET_WORDS } from "../../../lab/words.ts";
import type { Row } from "../../../output/output.ts";
import type { FailedOutput, RecordedResult } from "../record/folder-state.ts";
import { EarlierFolder, type Keep } from "./earlier.ts";
import { clearFailedOutput, saveFailedOutput } from "./failed-output.ts";
import { type Layout, layoutOf } from "./layout.ts";
import { INDEX, logPath, NUMBERED_RESULT, outputName, resultName } from "./names.ts";
import { type Computed, type Outcome, Outcomes, trapOf } from "./outcomes.ts";
import { refuseEdited, removeResults } from "./own-files.ts";
import type { Recorder } from "./recorder.ts";
import { RenamedFiles } from "./renamed-files.ts";
import { writeStored } from "./stored-files.ts";
import { fileDigest } from "./table-file.ts";
import { whyUnreadable, writeFiles } from "./task-files.ts";
import { compareWithResult } from "./unrecorded.ts";

/** What a result of a container job comes with. */
interface Remarks {
  /** Why it was stopped. */
  readonly reason?: string | undefined;
  /** The file with its standard error. */
  readonly stderr?: string | undefined;
  /** Whether members disagree about the job's results, and nobody could tell which is right. */
  readonly unverified?: true | undefined;
}

export interface WrittenResult extends Outcome, Remarks {
  /** The file that was its input, where that is known. */
  readonly input?: string | undefined;
  /** Else the line and text that were, for the first tasks that failed. */
  readonly origin?: string | undefined;
  /** Its file in the folder; a task that failed has one only if it wrote something, and files have numbers. */
  readonly output: string | undefined;
  readonly path: string | undefined;
  /** The path of a failed task's output, where results are named after their inputs. */
  readonly failedOutput?: string;
  /** See {@link Layout.printed}. */
  readonly printed?: string;
}

/** Failed tasks that a summary lists. */
const LISTED = 10_000;

/** What to do about a file that holds another result. */
const REPLACED =
  "If it is an earlier result of this job, it was wrong or has been replaced: do not use it. Write all results to another folder with --out, or move the file away.";

const OUT_OF_STEPS =
  "It needs more steps than the job allows: `conun job retry JOB --failed` measures it locally and reposts it with a higher limit.";

const CONTAINER_FAILED =
  "`conun job logs JOB TASK` shows a task's log. `conun job retry JOB --failed` reposts the failed tasks, with other limits if you give some. If you fix the script, command or environment, repeat `job map` with the same --out.";

/** What the index says of a result from an earlier job. */
interface Reused {
  readonly cost: bigint | undefined;
  readonly trust: string | undefined;
}

/**
 * Writes results into a folder: one file `<index>.out` a task, unless it failed without output, or, where inputs
 * have names, one of the same name for each task that ended well. A task that left files has a folder there instead. A file
 * that holds the same bytes already is left alone, so that an interrupted download can be repeated.
 */
export class ResultWriter {
  readonly #folder: string;
  readonly tasks: number;
  readonly names: readonly string[] | undefined;
  readonly recorder: Recorder | undefined;
  /** The results that earlier jobs have left, by index. */
  readonly reused = new Map<number, Reused>();
  readonly #remarks = new Map<number, Remarks>();
  /** How the tasks ended whose results were written, each once. */
  readonly outcomes: Outcomes;
  /** Why files of a task are in one piece with what it printed; of the first one where that is so. */
  unreadable: string | undefined;
  readonly renamed: RenamedFiles;
  /** Takes what a retry or another result replaces. */
  readonly earlier: EarlierFolder;
  readonly #printed = new Map<number, string>();
  /** Only without a recorder. */
  readonly #failedOutputs = new Map<number, FailedOutput>();
  /** Whether a result came with a log, even an empty one, as only those of containers do. */
  hasLogs = false;
  /** Shows and interrupts the downloads of large outputs. */
  downloads: Following = {};
  /** The row of a task whose result is numbered, for the index of earlier results. */
  rowOf: ((index: number) => Promise<string | undefined>) | undefined;

  /** Commands get one from `ResultsFolder`. */
  constructor(folder: string, tasks: number, names: readonly string[] | undefined, recorder?: Recorder) {
    const entries = recorder?.state.entries;
    const inputs = entries?.flatMap(({ input }) => input ?? []) ?? names;
    this.#folder = folder;
    this.renamed = new RenamedFiles(folder);
    this.earlier = new EarlierFolder(folder, inputs);
    this.names = inputs?.length ? inputs : undefined;
    this.tasks = entries?.length ?? tasks;
    this.recorder = recorder;
    this.outcomes = new Outcomes(this.tasks);
    for (const [index, result, trust] of recorder?.others() ?? []) {
      this.count(index, result);
      this.reused.set(index, { cost: result.cost === undefined ? undefined : BigInt(result.cost), trust });
    }
  }

  /** Counts a result that the folder already has. */
  count(index: number, { kind, code, steps, unverified }: RecordedResult): void {
    this.outcomes.set({ index, kind, code, steps: BigInt(steps), output: new Uint8Array(0) });
    if (unverified) this.#remarks.set(index, { unverified });
  }

  /** The index of a job's task among all inputs; undefined if a later command has replaced the task. */
  indexOf(task: number): number | undefined {
    return this.recorder === undefined ? task : this.recorder.indexes.get(task);
  }

  /**
   * @param replaces Whether an earlier result of the task gives way.
   * @throws CliError OUTPUT_EXISTS if another file is in the way.
   */
  async write(result: Computed, replaces = false): Promise<void> {
    const { path } = this.#placeOf({ ...result, bytes: result.stored?.size ?? result.output.length });
    const { index, reason, log, doubt } = result;
    const earlier = this.#failedOutputAt(index);
    const save = path === undefined ? undefined : () => this.#writeFile(path, result);
    const keep = this.#keeper(index);
    const hadLog = (this.recorder?.resultAt(index)?.log ?? this.#remarks.get(index)?.stderr) !== undefined;
    if (this.recorder === undefined) {
      if (replaces) await this.#makeWay(result, path !== undefined, keep);
      await save?.();
    } else await this.recorder.write(result, save, replaces ? keep : undefined);
    await this.#replaceFailedOutput(result, earlier, keep);
    this.hasLogs ||= log !== undefined;
    const stderr = log?.length ? await this.#writeLog(index, log, keep) : undefined;
    if (hadLog && stderr === undefined) await keep(logPath(this.#folder, index));
    this.#remarks.delete(index);
    const unverified = doubt === "unverified" || undefined;
    if ((reason ?? stderr ?? unverified) !== undefined) this.#remarks.set(index, { reason, stderr, unverified });
    this.outcomes.set(result);
  }

  /** Makes room for another result of a task, however the one before had ended. A suspect one goes even if it was edited. */
  async remove(index: number, isSuspect = false): Promise<void> {
    const keep = this.#keeper(index);
    const failedOutput = this.#failedOutputAt(index);
    if (this.recorder === undefined) await keep(this.#pathOf(index));
    else await (isSuspect ? this.recorder.setAside(index, keep) : this.recorder.remove(index, keep));
    await keep(logPath(this.#folder, index));
    await clearFailedOutput(this.#folder, failedOutput, keep);
    this.#remarks.delete(index);
    this.#failedOutputs.delete(index);
    this.#printed.delete(index);
    this.outcomes.delete(index);
  }

  /** @throws CliError OUTPUT_EXISTS if {@link remove} would refuse one of these. */
  async requireRemovable(indexes: readonly number[]): Promise<void> {
    for (const index of indexes) refuseEdited((await this.recorder?.inspect(index))?.edited ?? []);
  }

  /** A hash of the file or folder that is at a task's place; undefined if there is none, or it cannot be read. */
  async digest(index: number): Promise<string | undefined> {
    if (this.recorder !== undefined) return this.recorder.resultAt(index)?.digest;
    const { path } = this.#placeOf({ index, kind: "halted", code: 0, bytes: 0 });
    return path && digestOf(path).catch(() => undefined);
  }

  /** What was written for a task, if anything was. */
  written(index: number): WrittenResult | undefined {
    const ended = this.outcomes.get(index);
    if (ended === undefined) return undefined;
    const printed = this.recorder === undefined ? this.#printed.get(index) : this.recorder.resultAt(index)?.printed;
    const failed = this.#failedOutputAt(index);
    return {
      ...ended,
      ...this.#placeOf(ended),
      ...this.#remarks.get(index),
      ...(printed !== undefined && { printed }),
      ...(failed !== undefined && { failedOutput: join(this.#folder, failed.name) }),
    };
  }

  /** The first tasks that failed, at most {@link LISTED}. */
  failures(): WrittenResult[] {
    return [...this.outcomes.failures().take(LISTED)].flatMap(({ index }) => this.written(index) ?? []);
  }

  /** Call it before the task's result changes: the index of earlier results says how it had ended. */
  #keeper(index: number): Keep {
    const state = this.recorder?.state;
    const ended = this.recorder?.resultAt(index) ?? this.outcomes.get(index);
    return async (path) => {
      const input = this.names?.[index] ?? (await this.rowOf?.(index));
      const status = ended === undefined ? "replaced" : `replaced: ${outcome({ ...ended, trap: trapOf(ended) })}`;
      const job = state?.runs[state.entries[index]?.run ?? -1]?.id;
      await this.earlier.take([{ path, name: relative(this.#folder, path), input, status, job }]);
    };
  }

  /** Without a record, whatever differs from the new result may be the user's. What equals it is not fetched again. */
  async #makeWay(result: Computed, hasFile: boolean, keep: Keep): Promise<void> {
    const path = this.#pathOf(result.index);
    const found = hasFile ? await compareWithResult(path, result, this.downloads.signal) : undefined;
    if (found === undefined || found.edited.length > 0) await keep(path);
    else if (!found.isComplete) await removeResults([found]);
    this.#printed.delete(result.index);
  }

  async #writeLog(index: number, log: Uint8Array, keep: Keep): Promise<string> {
    const path = logPath(this.#folder, index);
    await writing(path, makeFolder(dirname(path)));
    if (await writeNew(path, log)) return path;
    await keep(path);
    await writeNew(path, log);
    return path;
  }

  #pathOf(index: number): string {
    return join(this.#folder, resultName(index, this.tasks, this.names?.[index]));
  }

  #failedOutputAt(index: number): FailedOutput | undefined {
    return this.recorder?.resultAt(index)?.failedOutput ?? this.#failedOutputs.get(index);
  }

  async #replaceFailedOutput(result: Computed, earlier: FailedOutput | undefined, keep: Keep): Promise<void> {
    const { index, output, stored, trap } = result;
    const input = this.names?.[index];
    if (input === undefined || trap === UNDELIVERED) return;
    const write = (path: string): Promise<void> => this.#writeFile(path, result);
    let saved: FailedOutput | undefined;
    if (outcome(result) === "ok" || (stored?.size ?? output.length) === 0)
      await clearFailedOutput(this.#folder, earlier, keep);
    else saved = await saveFailedOutput(this.#folder, input, result, earlier, write, keep);
    if (this.recorder !== undefined) await this.recorder.noteFailedOutput(index, saved);
    else if (saved === undefined) this.#failedOutputs.delete(index);
    else this.#failedOutputs.set(index, saved);
  }

  #placeOf(
    result: Pick<Outcome, "index" | "kind" | "code" | "bytes">,
  ): Pick<WrittenResult, "input" | "output" | "path"> {
    const { index } = result;
    const input = this.names?.[index];
    const hasFile = outcome(result) === "ok" || (input === undefined && result.bytes > 0);
    const output = hasFile ? resultName(index, this.tasks, input) : undefined;
    return { input, output, path: output && join(this.#folder, output) };
  }

  async #writeFile(path: string, { index, output, stored }: Computed): Promise<void> {
    if (this.names !== undefined) await writing(path, makeFolder(dirname(path)));
    if (stored !== undefined) {
      const layout = await layoutOf(path, stored);
      await writeStored(path, layout, stored, this.downloads);
      return this.#noteNames(index, path, layout);
    }
    const layout = await layoutOf(path, splitOutput(output));
    if (!layout.files.has("")) {
      await writeFiles(path, layout);
      return this.#noteNames(index, path, layout);
    }
    this.unreadable ??= whyUnreadable(output);
    if (await writeNew(path, output)) return;
    const message = `${path} already exists and differs from the output of task ${index}.`;
    throw cliError("OUTPUT_EXISTS", message, { hint: REPLACED });
  }

  async #noteNames(index: number, path: string, { printed, changes }: Layout<unknown>): Promise<void> {
    if (printed !== undefined) this.#printed.set(index, printed);
    if (changes.length > 0) await this.renamed.add(path, changes);
  }
}

/**
 * Looks, before money is spent, whether results can be written to a folder; it is not made yet.
 *
 * @param repeated Whether the job may have been posted before, so that results of it may be there already.
 * @param names Files that are the inputs, if outputs are to be named after them.
 * @throws CliError USAGE if nothing can be written there, OUTPUT_EXISTS if it holds results.
 */
export async function checkFolder(folder: string, repeated: boolean, names?: readonly string[]): Promise<void> {
  try {
    const nearest = await nearestFolder(resolve(folder));
    await access(nearest, constants.W_OK | constants.X_OK);
    if (nearest !== resolve(folder)) return;
  } catch (cause) {
    throw notWritable(folder, cause);
  }
  if (repeated) return;
  const outputs = new Set(names?.map(outputName).concat(INDEX));
  const found = await readdir(folder, { recursive: names !== undefined });
  const there = found.find((name) => (names === undefined ? NUMBERED_RESULT.test(name) : outputs.has(toSlashes(name))));
  if (there === undefined) return;
  throw cliError("OUTPUT_EXISTS", `${join(folder, there)} exists: ${folder} holds the results of an earlier job.`);
}

/** Whether a folder can take results, and holds none. */
export function isUnused(folder: string, names: readonly string[] | undefined): Promise<boolean> {
  return checkFolder(folder, false, names).then(
    () => true,
    () => false,
  );
}

async function digestOf(path: string): Promise<string | undefined> {
  const hash = createHash("sha256");
  const names = await readdir(rawPath(path), "buffer").catch(() => undefined);
  if (names === undefined) return fileDigest(rawPath(path));
  for (const name of names.map(decodeName).sort())
    hash.update(encodeName(`${name}/${await digestOf(join(path, name))}`));
  return hash.digest("hex");
}

function toSlashes(path: string): string {
  return path.split(sep).join("/");
}

/** A folder, or where it is missing the nearest one above it. Throws if a file is in the way. */
async function nearestFolder(path: string): Promise<string> {
  try {
    await readdir(path);
    return path;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ENOENT" || dirname(path) === path) throw error;
    return nearestFolder(dirname(path));
  }
}

export function notWritable(folder: string, cause: unknown): Error {
  if (describeError(cause).code === "DISK_FULL") return writeFailure(folder, cause);
  const hint = "Choose another folder with --out.";
  return cliError("USAGE", `Results cannot be written to ${folder}.`, { hint, cause });
}

/** How a task ended, for people: `ok`, `exit code 3`, `trap: unreachable`. */
export function outcome(result: Pick<TaskResult, "kind" | "code"> & { readonly trap?: string | undefined }): string {
  if (result.kind === "trapped") return `trap: ${result.trap ?? result.code}`;
  return result.code === 0 ? "ok" : `exit code ${result.code}`;
}

/** A task's number, with the file or line that was its input where that is known. */
function taskName({ index, input, origin }: Pick<WrittenResult, "index" | "input" | "origin">): string {
  const name = input ?? origin;
  return name === undefined ? String(index) : `${index} (${name})`;
}

/** A task that failed, in a summary. A row's text may be long, and stands last. */
export function failureRow(
  { origin, ...result }: Ended & Pick<WrittenResult, "failedOutput">,
  words = MARKET_WORDS,
): Row {
  const { failedOutput, reason, stderr } = result;
  const saved = failedOutput && `output in ${failedOutput}`;
  const parts = [words.ending(outcome(result)), saved, stderr && `standard error in ${stderr}`, origin, reason];
  return [`task ${taskName(result)}`, parts.filter((part) => part !== undefined).join("; ")];
}

/** How a task ended, and which. */
type Ended = Pick<WrittenResult, "index" | "input" | "origin" | "kind" | "code" | "trap" | "reason" | "stderr"> &
  Pick<TaskResult, "log">;

/** Ends a command whose tasks did not all end well. Throws CliError TASKS_FAILED. */
export function requireAllOk(
  results: readonly Ended[],
  details: Record<string, unknown> = {},
  words = MARKET_WORDS,
): void {
  const failed = results.filter((result) => outcome(result) !== "ok");
  const [first] = failed;
  if (first !== undefined)
    throw tasksFailed(first, failed.length, results.length, details, first.log !== undefined, words);
}

/** The error for tasks that did not end well. @param first One of them. */
export function tasksFailed(
  first: Ended,
  failed: number,
  tasks: number,
  details: Record<string, unknown>,
  isContainer: boolean,
  words = MARKET_WORDS,
): ConunError {
  const usual = isContainer ? CONTAINER_FAILED : first.trap === "outOfSteps" ? OUT_OF_STEPS : undefined;
  const hint = first.trap === UNDELIVERED ? "Run the job's original command again to compute them anew." : usual;
  const more = { details, ...(hint !== undefined && { hint }) };
  const how = `${words.ending(outcome(first))}.${first.reason === undefined ? "" : ` ${first.reason}`}`;
  if (failed === 1) {
    return cliError("TASKS_FAILED", `Task ${taskName(first)} ended with ${how}`, more);
  }
  const which = `${failed} of ${tasks} tasks ended with a trap or a non-zero exit code`;
  return cliError("TASKS_FAILED", `${which}; task ${taskName(first)}: ${how}`, more);
}
