/** The format of a results folder's record: docs/design/formats.md, "Record of a results folder". */
import { sep } from "node:path";
import { z } from "zod";
import { cliError } from "../../../errors.ts";
import { RECORD_FOLDER } from "../results/names.ts";
import { seedText } from "./seed.ts";

export const FOLDER_VERSION = 1;
/** The record is held in memory, so larger jobs have none. */
export const MAX_RECORDED_TASKS = 100_000;

const decimal = z.string().regex(/^\d+$/);
const index = z.int().nonnegative();
/** The folder may come from somebody else. */
const innerPath = z.string().refine((path) => !path.replaceAll(sep, "/").split("/").includes(".."));
const files = z.array(z.tuple([innerPath, z.string()]));
const failedOutput = z.object({ name: innerPath.min(1), files });

const result = z.object({
  kind: z.enum(["halted", "trapped"]),
  code: index,
  steps: decimal,
  /** Tells this output from another one of the same task. */
  digest: z.string(),
  files,
  /** Which of them is its standard output, if their names do not tell; empty if it printed nothing. */
  printed: innerPath.optional(),
  /** The CID of its saved standard error. */
  log: z.string().optional(),
  /** Where a failed task's output is, if the entry's name is that of its input. `digest` does not cover it. */
  failedOutput: failedOutput.optional(),
  /** The identity of the program that computed it, which a retry can change. */
  program: z.string().optional(),
  unverified: z.literal(true).optional(),
  /** Of its batch in the entry's job, if it was not final when it was written. */
  root: z.string().optional(),
  /** Missing until the job's spot checks have ended without a dispute. */
  status: z.enum(["checked", "final"]).optional(),
  cost: decimal.optional(),
});

const entry = z.object({
  /** The result's file or folder. */
  name: innerPath.min(1),
  input: z.string().optional(),
  key: z.string().optional(),
  /** The index from which the task's seed was derived. */
  seedIndex: index,
  /** The position in `runs` of the job that computes it, and its number in that job. */
  run: index.optional(),
  task: index.optional(),
  result: result.optional(),
  /** Whether the result has moved to a folder of earlier results. */
  isEarlier: z.literal(true).optional(),
});

/** Hashes that describe a `job map` command. */
export const commandIdentity = z.object({
  program: z.string(),
  /** Where the inputs came from, in several forms. */
  sources: z.array(z.string()),
  /** The program and all tasks. */
  work: z.string(),
  options: z.string(),
  /** Missing in the records of earlier releases, whose default was 0. */
  seed: seedText.optional(),
});

/** Job, batch and result root of the results that could still be refuted. */
const roots = z.array(z.tuple([z.string(), decimal, z.string()]));
const ending = z.object({
  trust: z.string().optional(),
  roots: roots.optional(),
  /** Jobs with results of a public fleet's nodes, which may be excluded long after those results are final. */
  fleetJobs: z.array(z.string()).optional(),
});
const run = z.object({ id: z.string().regex(/^[\w-]+$/), command: commandIdentity.optional(), ...ending.shape });

const folderState = z.object({
  /** The last one has determined `entries`. */
  runs: z.array(run).min(1),
  /** One for each input, in order. */
  entries: z.array(entry),
  /** Results whose input files are gone, and outdated ones that return if their change is undone. */
  leftovers: z.array(entry),
  /** SHA-256 of each index and joined table that was written, and may therefore be replaced. */
  tables: z.array(z.string()),
});

const folderChange = z.discriminatedUnion("type", [
  z.object({ type: z.literal("result"), index, result: result.optional() }),
  z.object({ type: z.literal("table"), digest: z.string() }),
  /** A command has followed a job to its end. `costs` has each task that it received, with its cost if known. */
  ending.extend({
    type: z.literal("ended"),
    run: index,
    status: result.shape.status,
    costs: z.array(z.tuple([index, decimal.nullable()])),
  }),
  /** The chain has accepted all `roots` of a job. */
  z.object({ type: z.literal("accepted"), run: index }),
]);

/** Path and CID of each file of a result. The path is empty if the result is a single file. */
export type ResultFiles = z.infer<typeof files>;
export type RecordedResult = z.infer<typeof result>;
export type FailedOutput = z.infer<typeof failedOutput>;
export type Entry = z.infer<typeof entry>;
export type CommandIdentity = z.infer<typeof commandIdentity>;
export type Roots = z.infer<typeof roots>;
export type Run = z.infer<typeof run>;
export type FolderState = z.infer<typeof folderState>;
export type FolderChange = z.infer<typeof folderChange>;

/** @throws CliError JOB_RECORD_UNREADABLE. */
export function parseRecord(path: string, text: string): FolderState {
  const [head, ...changes] = text.split("\n").map(parseLine);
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

export function applyChange(state: FolderState, change: FolderChange): void {
  switch (change.type) {
    case "result":
      Object.assign(state.entries[change.index] ?? {}, { result: change.result });
      return;
    case "table":
      state.tables.push(change.digest);
      return;
    case "ended": {
      Object.assign(state.runs[change.run] ?? {}, {
        trust: change.trust,
        roots: change.roots,
        fleetJobs: change.fleetJobs,
      });
      const costs = new Map(change.costs);
      for (const { run, task = 0, result } of allEntries(state)) {
        if (run !== change.run || result === undefined) continue;
        // A result that did not come again may have been refuted.
        result.status = costs.has(task) ? change.status : undefined;
        result.cost = costs.get(task) ?? undefined;
      }
      return;
    }
    case "accepted":
      Object.assign(state.runs[change.run] ?? {}, { roots: undefined });
      for (const { run, result } of allEntries(state)) {
        if (run === change.run && result?.status === "checked") result.status = "final";
      }
  }
}

export const allEntries = (state: FolderState | undefined): Entry[] => state?.entries.concat(state.leftovers) ?? [];

export const latestRun = ({ runs }: FolderState): Run => runs.at(-1) as Run;

/** A job's position in `runs`, or -1. */
export const runIndex = ({ runs }: FolderState, id: string): number => runs.findLastIndex((one) => one.id === id);

/** Stays the same when an entry gets another name. */
export const entryId = ({ run, task }: Entry): string => `${run}-${task}`;

/** Earlier releases hid outdated results beside the record. */
export const isHidden = ({ name }: Entry): boolean => name.startsWith(`${RECORD_FOLDER}/outdated.`);

export const isSetAside = (entry: Entry): boolean => entry.isEarlier === true || isHidden(entry);

export const hasSucceeded = ({ result }: Pick<Entry, "result">): boolean =>
  result?.kind === "halted" && result.code === 0;

/** What a command has found out about results that were not final. */
export interface Refreshed {
  /** The runs whose checked results still stand. */
  readonly runs: ReadonlySet<number | undefined>;
  /** The runs with results of a suspect worker or node that could not be checked again. Not even final ones stand. */
  readonly doubted: ReadonlySet<number | undefined>;
  /** Unix seconds at which their last challenge window ends, if the command does not wait for it. */
  readonly windowEnd: number | undefined;
}

export const isConfirmed = ({ run, result }: Entry, earlier: Refreshed | undefined): boolean =>
  earlier?.doubted.has(run) !== true &&
  (result?.status === "final" || (result?.status === "checked" && earlier?.runs.has(run) === true));
