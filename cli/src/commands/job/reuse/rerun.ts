/** Compares a `job map` command with its results folder, so that only what changed is posted. */

import { join, relative, resolve } from "node:path";
import type { LoadedProgram } from "@conun/sdk";
import { mapAtOnce } from "@conun/sdk/internal/node";
import { readTask, toTask } from "@conun/sdk/internal/request";
import type { Conun } from "@conun/sdk/node";
import { cliError } from "../../../errors.ts";
import type { Context } from "../../../globals.ts";
import { doing } from "../../../output/activity.ts";
import { count } from "../../../output/output.ts";
import type { InputSource, MapInputs } from "../inputs/inputs.ts";
import { listed } from "../inputs/reading.ts";
import { estimateOptions, type JobOptions, type WaitingOptions } from "../options.ts";
import {
  allEntries,
  type CommandIdentity,
  type Entry,
  type FolderState,
  hasSucceeded,
  isConfirmed,
  isSetAside,
  latestRun,
  MAX_RECORDED_TASKS,
  type Refreshed,
  runIndex,
} from "../record/folder-state.ts";
import type { Seed } from "../record/seed.ts";
import { type Arrangement, ResultsFolder } from "../results/folder.ts";
import { INDEX, resultName } from "../results/names.ts";
import { inspect, refuseEdited } from "../results/own-files.ts";
import { checkFolder, isUnused } from "../results/results.ts";
import { isEditedTable } from "../results/table-file.ts";
import { scheduledIdOf } from "../scheduler/key.ts";
import { isUnfinished } from "../submit/unfinished.ts";
import { planClearance } from "./clearance.ts";
import { refreshEarlier, refreshReused } from "./earlier-jobs.ts";
import { digestOf, programIdentity, taskKey, withoutProcessors } from "./identity.ts";
import { keepResultsOfLostJob } from "./lost-job.ts";
import { sameProgramTest } from "./same-program.ts";
import { postedOf, type SelectedTask, selectTasks, type WantedTask } from "./select.ts";

const INSPECTED_AT_ONCE = 8;

export interface RerunOptions extends JobOptions, InputSource, WaitingOptions {
  readonly out?: string | undefined;
  /** File that takes inputs and results as one table. */
  readonly join?: string | undefined;
  /** False: post and return at once. */
  readonly wait: boolean;
  readonly reuseMounted?: boolean;
}

export interface RerunPlan extends Arrangement {
  readonly command: CommandIdentity;
  /** The folder whose record gets the job when it is posted. */
  readonly out?: string | undefined;
  readonly earlier?: Refreshed;
  /** The job that the same command, or the same key, has posted already. */
  readonly resumed?: string;
}

/** A command, and the folder that holds earlier results. */
interface Comparison {
  readonly folder: ResultsFolder;
  readonly state: FolderState;
  readonly options: RerunOptions;
  readonly command: CommandIdentity;
  readonly wanted: readonly WantedTask[];
}

/**
 * @param seed The one that the options name, or that was chosen for them.
 * @returns Undefined if the job is too large for a record.
 * @throws CliError OUTPUT_EXISTS if the command would destroy edited files or unrelated results.
 */
export async function planRerun(
  context: Context,
  conun: Conun,
  program: LoadedProgram,
  inputs: MapInputs,
  options: RerunOptions,
  seed: Seed,
): Promise<RerunPlan | undefined> {
  if (inputs.count > MAX_RECORDED_TASKS) return undefined;
  const { signal } = context;
  const { out, wait } = options;
  const wanted = await doing(context.out, "hashing the inputs", false, () => wantedTasks(inputs, seed, signal));
  const command = { ...identify(program, inputs, wanted, options), seed: String(seed) };
  const whole = { command, tasks: wanted.map((task, seedIndex) => ({ ...task, seedIndex })) };
  if (out === undefined) return whole;
  const folder = new ResultsFolder(out);
  if (folder.hasRecord()) await checkFolder(out, true);
  await keepResultsOfLostJob(context, conun, folder, options);
  const state = await folder.read(signal);
  if (state === undefined) return wait && (await isUnused(out, inputs.files)) ? { ...whole, out } : whole;
  if (latestRun(state).command === undefined && folder.holdsResults(state)) return whole;

  const waiting = wait ? options : { ...options, final: false };
  const { key } = options;
  const keyed =
    key === undefined ? key : ((await scheduledIdOf(conun, key, signal)) ?? (await conun.find(key, { signal }))?.id);
  const resumed = await resumedJob(state, command, keyed);
  if (resumed !== undefined) {
    const earlier = await refreshReused(context, conun, out, waiting, resumed);
    return { command, out, state, earlier, resumed, tasks: recordedSelection(state, resumed) };
  }
  // Posting compares the key's job with all inputs. If it is an earlier job of this folder, its results come back.
  if (keyed !== undefined) return runIndex(state, keyed) < 0 ? whole : { ...whole, out, state };
  await folder.requireNoWriter();
  const mayReuse = program.traits.mounts === undefined || options.reuseMounted === true;
  if (!mayReuse) context.out.note("all tasks run again, because mounted data may have changed; see --reuse-mounted");
  return planChanges(context, conun, { folder, state, options: waiting, command, wanted }, program, mayReuse);
}

async function wantedTasks(inputs: MapInputs, seed: Seed, signal: AbortSignal): Promise<WantedTask[]> {
  const tasks: WantedTask[] = [];
  for await (const task of inputs.read()) {
    signal.throwIfAborted();
    const input = inputs.files?.[tasks.length];
    tasks.push({
      name: resultName(tasks.length, inputs.count, input),
      input,
      key: taskKey(await readTask(toTask(task)), seed),
    });
  }
  return tasks;
}

function identify(
  loaded: LoadedProgram,
  all: MapInputs,
  wanted: readonly WantedTask[],
  options: RerunOptions,
): CommandIdentity {
  const { folder, inputs, lines, csv, jsonl } = options;
  const program = programIdentity(loaded, options);
  const source = folder ?? inputs ?? lines ?? csv ?? jsonl ?? "";
  // The results may move with their inputs, or alone. A pipe is known only by its content.
  const sources = /^(-$|\/dev\/(fd\/|stdin)|\/proc\/)/.test(source)
    ? [all.stamp(0, all.count)]
    : [resolve(source), relative(options.out ?? "conun", source)];
  return {
    program,
    sources: sources.map((one) => digestOf(one)),
    // `options` covers the threads and GPUs.
    work: digestOf([withoutProcessors(program), wanted, options.seed !== undefined]),
    options: digestOf([loaded.id, estimateOptions(options), options.reuseMounted]),
  };
}

async function resumedJob(
  state: FolderState,
  { work, options }: CommandIdentity,
  keyed: string | undefined,
): Promise<string | undefined> {
  const { id, command } = latestRun(state);
  if (command?.work !== work) return undefined;
  const isSame = keyed === undefined ? command.options === options && (await isUnfinished(id)) : keyed === id;
  return isSame ? id : undefined;
}

function recordedSelection(state: FolderState, jobId: string): SelectedTask[] {
  const own = runIndex(state, jobId);
  return state.entries.map((entry) => {
    const { name, input, key = "", seedIndex, run } = entry;
    return { name, input, key, seedIndex, reused: run === own ? undefined : entry };
  });
}

async function planChanges(
  context: Context,
  conun: Conun,
  comparison: Comparison,
  program: LoadedProgram,
  mayReuse: boolean,
): Promise<RerunPlan> {
  const { signal } = context;
  const { folder, options, command, wanted } = comparison;
  const out = folder.path;
  const keys = new Set<string | undefined>(mayReuse ? wanted.map(({ key }) => key) : []);
  const hasProgram = await sameProgramTest(conun, program, command, comparison.state, signal);
  const isWanted = (entry: Entry): boolean => keys.has(entry.key) && hasProgram(entry);
  const earlier = await refreshEarlier(context, conun, out, options, isWanted);
  const state = (await folder.read(signal)) as FolderState;
  const candidates = allEntries(state).filter(
    (entry) => isWanted(entry) && hasSucceeded(entry) && isConfirmed(entry, earlier),
  );
  const inspected = await doing(context.out, "checking the earlier results", false, () =>
    mapAtOnce(INSPECTED_AT_ONCE, candidates, async (entry) => {
      return { entry, ...(await inspect(join(out, entry.name), entry.result?.files, signal)) };
    }),
  );
  const edits = new Map(inspected.filter(({ isComplete }) => isComplete).map(({ entry, edited }) => [entry, edited]));
  const tasks = selectTasks(wanted, [...edits.keys()], options.seed !== undefined);
  await reviewChanges(context, comparison, state, tasks);
  const kept = tasks.flatMap(({ reused }) => (reused && edits.get(reused)) ?? []);
  if (kept.length > 0) context.out.note(`warning: keeping files that were edited or added: ${listed(kept)}`);
  return { command, tasks, out, table: options.join, state, earlier };
}

/** Refuses what would destroy the user's files, and says what will happen. */
async function reviewChanges(
  context: Context,
  { folder, options, command, wanted }: Comparison,
  state: FolderState,
  tasks: readonly SelectedTask[],
): Promise<void> {
  const out = folder.path;
  const known = new Set(allEntries(state).map(({ key }) => key));
  const isNamed = wanted[0]?.input !== undefined;
  const isSameSource = latestRun(state).command?.sources.some((one) => command.sources.includes(one));
  const isRelated = isSameSource || wanted.some(({ key }) => known.has(key));
  const isSameLayout = isNamed === (state.entries[0]?.input !== undefined);
  const inputFolder = options.folder ?? options.inputs;
  const readsResults = inputFolder !== undefined && resolve(inputFolder) === resolve(out);
  if ((!isRelated || !isSameLayout || readsResults) && folder.holdsResults(state)) {
    const hint = "Choose another folder with --out, or move the files away.";
    throw cliError("OUTPUT_EXISTS", `${out} holds the results of an earlier job with other inputs.`, { hint });
  }
  const { outdated, edited, leftovers } = await planClearance(out, state, tasks, context.signal);
  const conflicts = [...edited];
  for (const table of [isNamed ? join(out, INDEX) : undefined, options.join]) {
    if (table !== undefined && (await isEditedTable(table, state.tables))) conflicts.push(table);
  }
  refuseEdited(conflicts);

  const posted = postedOf(tasks).length;
  const aside = outdated.length === 0 ? "" : `, ${count(outdated.length, "outdated result")} to move aside`;
  const reuse = `reusing ${tasks.length - posted} of ${count(tasks.length, "result")} in ${out}`;
  context.out.note(`${reuse}; ${count(posted, "task")} to run${aside}`);
  const orphans = leftovers.filter((entry) => !isSetAside(entry)).map(({ name }) => join(out, name));
  if (orphans.length > 0) context.out.note(`warning: keeping results whose inputs are gone: ${listed(orphans)}`);
}
