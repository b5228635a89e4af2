/** All that this machine knows about a job beyond the chain, in one file per job. */

import { readFile, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import type { RunRecord, RunStore } from "@conun/sdk/internal";
import { acquireLock, writePrivate } from "@conun/sdk/internal/node";
import { conunPaths } from "@conun/sdk/node";
import { z } from "zod";
import { cliError } from "../../../errors.ts";
import { writing } from "../../../files.ts";
import type { CompareOptions } from "../containers/options.ts";
import type { InputSource, OpenInputsOptions } from "../inputs/inputs.ts";
import { type CommandIdentity, commandIdentity } from "./folder-state.ts";
import { seedText } from "./seed.ts";

const VERSION = 1;

export interface JobRecord extends RunRecord {
  /** The program's name: the chain has only its id. */
  readonly program?: string | undefined;
  /** The name that was given to it. That of a private job is encrypted everywhere else. */
  readonly name?: string | undefined;
  /** The files that a streamed script imports from its folder. A reader may import them to decode the results. */
  readonly imports?: readonly string[] | undefined;
  /** The input files, in task order. */
  readonly names?: readonly string[] | undefined;
  /** The names of a table's rows, in their order. */
  readonly samples?: readonly string[] | undefined;
  /** The folder that last received the results. */
  readonly folder?: string | undefined;
  /** Where the inputs came from (missing for a pipe), and their fingerprint. */
  readonly inputs?:
    | { readonly source?: InputSource & Pick<OpenInputsOptions, "program" | "out" | "join">; readonly stamp: string }
    | undefined;
  readonly table?: TableRecord | undefined;
  /** Wei of the whole budget that was agreed, in decimal, if the job was posted with a starter budget. */
  readonly budget?: string | undefined;
  /** How the spot checks of a container job compare results. The path of the script is absolute. */
  readonly comparison?: CompareOptions | undefined;
  /** What the checks of a pipeline's step found, in words. */
  readonly evidence?: string | undefined;
  /** What those checks rule out. */
  readonly assurance?: string | undefined;
  /** The `job map` command that posted it, and the key of each task. */
  readonly command?: CommandIdentity | undefined;
  readonly keys?: readonly string[] | undefined;
  /** That command's results folder, which may have been moved since. */
  readonly postedFor?: string | undefined;
  readonly part?: JobPart | undefined;
  /** The seed that was given or drawn, as `--seed` takes it. */
  readonly seed?: string | undefined;
  /** Of a retry. */
  readonly programIdentity?: string | undefined;
}

/** The place of a job that runs only some inputs of its command. */
export interface JobPart {
  /** The number of all inputs, and their files. */
  readonly total: number;
  readonly names?: readonly string[] | undefined;
  /** For each task of the job, its index among all inputs, and that from which its seed was derived. */
  readonly indexes: readonly number[];
  readonly seedIndexes: readonly number[];
}

/** A table of inputs and results that was requested with `--join`. */
export interface TableRecord {
  readonly path: string;
  readonly columns: readonly string[];
  readonly separator: string;
  /** Name of the attachment that holds the inputs' cells. */
  readonly rows: string;
  /** SHA-256 of the versions that this machine wrote, and may therefore overwrite. */
  readonly digests: readonly string[];
}

const strings = z.array(z.string());
const schema = z
  .looseObject({
    program: z.string(),
    name: z.string(),
    imports: strings,
    names: strings,
    samples: strings,
    folder: z.string(),
    inputs: z.looseObject({ stamp: z.string() }),
    table: z.looseObject({
      path: z.string(),
      columns: strings,
      separator: z.string(),
      rows: z.string(),
      digests: strings,
    }),
    budget: z.string().regex(/^\d+$/),
    comparison: z.object({ tolerance: z.number(), compare: z.string(), compareIgnore: z.string() }).partial(),
    evidence: z.string(),
    assurance: z.string(),
    command: commandIdentity,
    keys: strings,
    postedFor: z.string(),
    part: z.object({
      total: z.int(),
      names: strings.optional(),
      indexes: z.array(z.int()),
      seedIndexes: z.array(z.int()),
    }),
    seed: seedText,
    programIdentity: z.string(),
    dishonest: strings,
    backups: z.array(z.int()),
    retries: z.array(z.object({ jobId: z.string(), tasks: z.array(z.int()) })),
  })
  .partial();

/** The path of a file beside the records. */
export const attachment = (name: string): string => join(conunPaths().data, "jobs", name);
export const rowsName = (jobId: string): string => `${jobId.toLowerCase()}.rows.jsonl`;
const recordPath = (jobId: string): string => attachment(`${jobId.toLowerCase()}.record.json`);

/** A job's record; empty if this machine knows nothing about the job. @throws CliError JOB_RECORD_UNREADABLE. */
export async function readRecord(jobId: string): Promise<JobRecord> {
  const path = recordPath(jobId);
  try {
    let text = await textOf(path);
    const old = text === undefined ? await readOldFiles(jobId) : undefined;
    // Another command may have migrated the old files while they were read.
    text ??= await textOf(path);
    const { version, ...record } = text === undefined ? { version: VERSION, ...old } : JSON.parse(text);
    if (version === VERSION) return schema.parse(record) as JobRecord;
    if (!(version > VERSION)) throw new Error("It has no valid version.");
  } catch (cause) {
    const hint = "Move the damaged file away. The job's results can still be fetched, but its retries are forgotten.";
    throw cliError("JOB_RECORD_UNREADABLE", `The record of job ${jobId} in ${dirname(path)} is damaged.`, {
      cause,
      hint,
    });
  }
  throw cliError("JOB_RECORD_UNREADABLE", `${path} was written by a newer version of CONUN.`);
}

/** Changes a job's record atomically, also while other commands change it. Throws as {@link readRecord} and `writing`. */
export async function updateRecord(
  jobId: string,
  change: JobRecord | ((record: JobRecord) => JobRecord),
): Promise<void> {
  const path = recordPath(jobId);
  await using _ = await writing(path, acquireLock(`${path}.lock`));
  const before = await readRecord(jobId);
  const record = { version: VERSION, ...before, ...(typeof change === "function" ? change(before) : change) };
  await writing(path, writePrivate(path, `${JSON.stringify(record)}\n`, true));
  await Promise.all(oldPaths(jobId).map((old) => rm(old, { force: true })));
}

export const records: RunStore = { read: readRecord, update: updateRecord };

function textOf(path: string): Promise<string | undefined> {
  return readFile(path, "utf8").catch((error: NodeJS.ErrnoException) =>
    error.code === "ENOENT" ? undefined : Promise.reject(error),
  );
}

/** The files that earlier releases wrote instead of a record. */
function oldPaths(jobId: string): string[] {
  const id = jobId.toLowerCase();
  const endings = ["json", "liars.json", "retries.json", "source.json", "table.json", "table.sha256", "folder"];
  return [
    ...endings.map((ending) => attachment(`${id}.${ending}`)),
    join(conunPaths().data, "job-programs", `${id}.txt`),
  ];
}

async function readOldFiles(jobId: string): Promise<JobRecord> {
  const texts = await Promise.all(oldPaths(jobId).map(textOf));
  const [names, liars, retries, inputs, table] = texts.slice(0, 5).map((text) => text && JSON.parse(text));
  const [digests, folder, program] = texts.slice(5);
  return {
    ...{ program, names: names?.inputs, folder, inputs, dishonest: liars?.liars, retries },
    table: table && { ...table, rows: rowsName(jobId), digests: digests?.split(" ") ?? [] },
  };
}
