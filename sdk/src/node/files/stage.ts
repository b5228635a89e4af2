// Turns tasks that name local files into ordinary ones, which list those files by content hash.
import type { Hex } from "@conun/vm";
import { mapAtOnce } from "../../concurrent.ts";
import { failure } from "../../errors/failure.ts";
import { filesArgument, filesOf, inputFilesOf } from "../../files/file-list.ts";
import type { StoredFile } from "../../files/stored-file.ts";
import { checkPrivateOption } from "../../private/option.ts";
import type { Conun } from "../../requester/conun.ts";
import type { MapOptions } from "../../requester/options.ts";
import {
  argsOf,
  type FileTask,
  namesLocalFiles,
  type TaskInput,
  type TaskInputs,
} from "../../requester/plan/inputs.ts";
import { ableWorkersOf } from "../../requester/plan/pool-workers.ts";
import type { LoadedProgram } from "../../requester/plan/program.ts";
import { resolveOptions } from "../../requester/plan/resolve.ts";
import { warn } from "../../requester/request/accept.ts";
import {
  DEFAULT_DISK_BYTES,
  decodeContainerProgram,
  encodeContainerProgram,
} from "../../runtimes/container-program.ts";
import { totalSize } from "../../sizes.ts";
import { type Following, megabytes } from "../packages/progress.ts";
import { requireNoSecretFiles, SEARCHED_INPUT_FILES } from "../upload/secret-files.ts";
import { describeSkippedResults, Selection, type UploadOptions } from "../upload/selection.ts";
import { changedError, describeFile, readSmallFile } from "./describe.ts";
import { TaskFiles } from "./task-files.ts";
import { type LocalFile, uploadInputs } from "./upload.ts";

/** The default disk has room for this multiple of a task's inputs, which are often compressed. */
const DISK_PER_INPUT = 4;
/** The lists of all tasks are held in memory. */
const MAX_LISTED = 500_000;
const HASHED_AT_ONCE = 4;

type FileTasks = Iterable<TaskInput | FileTask> | AsyncIterable<TaskInput | FileTask>;

export interface StageOptions
  extends Following,
    UploadOptions,
    Pick<MapOptions, "pool" | "private" | "limits" | "onWarning"> {
  /** Set if the user has chosen the program's disk, which then stays. */
  readonly disk?: number | undefined;
  /** @internal Takes the place of {@link fitProgram}. */
  readonly fit?: typeof fitProgram | undefined;
}

export interface Staged {
  /** Preparing a job with it uploads the files of that job's tasks. */
  readonly program: LoadedProgram;
  readonly read: () => TaskInputs;
  /** The bytes of each local file, by its absolute path. */
  readonly sizes: ReadonlyMap<string, number>;
}

/**
 * Hashes the tasks' files, and fits the program to them. Nothing is uploaded. Tasks of an earlier job keep their files.
 *
 * @throws ConunError `ARGUMENT_INVALID`, `FILES_UNREADABLE`, `SECRET_FOUND`; `POOL_UNFIT` before any file is hashed.
 */
export async function stageFiles(
  conun: Pick<Conun, "client" | "load">,
  given: LoadedProgram,
  read: () => FileTasks,
  options: StageOptions = {},
): Promise<Staged> {
  const { client } = conun;
  const local = new TaskFiles({
    selection: new Selection(options),
    onOutside: warnOfFirstLink(options),
    onResults: (folders) => warn(options, `Input folders: ${describeSkippedResults(folders)}.`),
  });
  const { sizes } = local;
  let listed = 0;
  let inputBytes: number | undefined;
  for await (const task of read()) {
    options.signal?.throwIfAborted();
    const list = namesLocalFiles(task)
      ? await local.listOf(task, (_, size) => ({ cid: "", size }))
      : inputFilesOf(argsOf(task));
    if (list === undefined) continue;
    inputBytes = Math.max(inputBytes ?? 0, totalSize(filesOf(list)));
    listed += filesOf(list).length + list.folders.length;
    if (listed > MAX_LISTED) {
      throw failure("ARGUMENT_INVALID", `The tasks list more than ${MAX_LISTED} input files together.`, {
        hint: "Give a folder that all tasks read with --files or as a mount, or split the job.",
      });
    }
  }
  if (inputBytes === undefined) return { program: given, read, sizes };

  await requireNoSecretFiles(local.found(), options, { files: SEARCHED_INPUT_FILES });
  const program = await (options.fit ?? fitProgram)(conun, given, inputBytes, options);
  const hashed = await hashAll(client, sizes, options);
  const paths = new Map([...hashed].map(([path, { cid }]) => [cid, path]));
  const describe = (path: string): StoredFile => {
    const file = hashed.get(path);
    if (file !== undefined) return file;
    throw failure("FILES_UNREADABLE", `The inputs changed while they were read: ${path} is new.`, {
      hint: "Try again.",
    });
  };
  const uploadFiles: LoadedProgram["uploadFiles"] = async (storage, wanted, signal, keyOf) => {
    const files = wanted.filter(({ cid }) => paths.has(cid));
    const given = files.map((file) => ({ path: paths.get(file.cid) as string, file }));
    const sources = keyOf === undefined ? given : await encryptAll(given, keyOf, { ...options, signal });
    await uploadInputs(client, storage, sources, { signal, onProgress: progressOf("uploading", options) });
    return new Map(files.map(({ cid }, at) => [cid, (sources[at] as LocalFile).file]));
  };
  const readFiles: LoadedProgram["readFiles"] = async (wanted) => {
    if (!wanted.every(({ cid }) => paths.has(cid))) return undefined;
    return Promise.all(wanted.map((file) => readSmallFile(paths.get(file.cid) as string, file)));
  };
  async function* staged(): AsyncGenerator<TaskInput> {
    for await (const task of read()) {
      if (namesLocalFiles(task)) {
        const { stdin, args = [], seed } = task;
        yield { stdin, seed, args: [filesArgument(await local.listOf(task, describe)), ...args.slice(1)] };
      } else yield task;
    }
  }
  if (sizes.size > 0) Object.assign(program, { uploadFiles, readFiles });
  return { program, read: staged, sizes };
}

/** Gives a program room for input files of this size. @throws ConunError `POOL_UNFIT` if no worker can run it then. */
export async function fitProgram(
  conun: Pick<Conun, "client" | "load">,
  { bytes, name, publish, traits }: LoadedProgram,
  inputBytes: number,
  { disk, limits, pool: reference, signal }: StageOptions,
): Promise<LoadedProgram> {
  if (traits.isDeterministic) {
    throw failure("ARGUMENT_INVALID", "Only the tasks of a container job can have input files.", {
      hint: "Run the program in a container, or give the data as standard input.",
    });
  }
  const needed = { ...traits, inputBytes };
  const asked = { pool: reference, limits: { memoryBytes: limits?.memoryBytes }, signal };
  const { options } = await resolveOptions(conun.client, needed, asked);
  const needs = { pool: Number(options.pool), traits: needed, memoryBytes: options.limits?.memoryBytes ?? 0, signal };
  const offered = (await ableWorkersOf(conun.client, needs)).flatMap(({ profile }) => profile.containers?.disk ?? []);
  const program = decodeContainerProgram(bytes);
  const isDefault = disk === undefined && program.diskBytes === DEFAULT_DISK_BYTES;
  // Checks and backups need a second machine.
  const largest = offered.sort((a, b) => b - a).slice(0, 2);
  const roomy = Math.min(DEFAULT_DISK_BYTES + DISK_PER_INPUT * inputBytes, Math.min(...largest));
  const fitted = encodeContainerProgram({ ...program, inputBytes, diskBytes: isDefault ? roomy : program.diskBytes });
  return conun.load({ bytes: fitted, name, ...(publish && { publish }) }, signal);
}

async function hashAll(
  client: Conun["client"],
  sizes: ReadonlyMap<string, number>,
  options: StageOptions,
): Promise<Map<string, StoredFile>> {
  const account = checkPrivateOption(options)
    ? await (await import("../../private/index.ts")).stableAccountKeyOf(client)
    : undefined;
  const keyOf = account && ((cid: string) => account.blobKey(cid));
  const total = [...sizes.values()].reduce((sum, size) => sum + size, 0);
  const onBytes = counterOf("reading", total, options);
  const hash = async ([path, size]: readonly [string, number]): Promise<[string, StoredFile]> => {
    const file = await describeFile(path, { keyOf, onBytes, signal: options.signal });
    if (file.size === size) return [path, file];
    throw failure("FILES_UNREADABLE", `${path} changed while it was read.`, { hint: "Try again when it is complete." });
  };
  return new Map(await mapAtOnce(HASHED_AT_ONCE, sizes, hash));
}

/** Describes files as they are stored with these keys. Those that have a key keep it. */
function encryptAll(
  files: readonly LocalFile[],
  keyOf: (cid: string) => Promise<Hex>,
  options: Following,
): Promise<LocalFile[]> {
  const onBytes = counterOf("encrypting", totalSize(files.map(({ file }) => file)), options);
  return mapAtOnce(HASHED_AT_ONCE, files, async ({ path, file }) => {
    if (file.key !== undefined) return { path, file };
    const ifUnchanged = (cid: string): Promise<Hex> =>
      cid === file.cid ? keyOf(cid) : Promise.reject(changedError(path));
    return { path, file: await describeFile(path, { keyOf: ifUnchanged, onBytes, signal: options.signal }) };
  });
}

function counterOf(verb: string, total: number, options: Following): (bytes: number) => void {
  const show = progressOf(verb, options);
  let done = 0;
  return (bytes) => {
    done = Math.min(total, done + bytes);
    show(done, total);
  };
}

const progressOf =
  (verb: string, { onProgress }: Following) =>
  (done: number, total: number): void =>
    onProgress?.(`${verb} input files: ${megabytes(done)} of ${megabytes(total)}`, total === 0 ? 1 : done / total);

function warnOfFirstLink(options: StageOptions): (link: string, target: string) => void {
  let hasWarned = false;
  return (link, target) => {
    if (!hasWarned) warn(options, `${link} leads out of its folder, to ${target}. The targets of links are uploaded.`);
    hasWarned = true;
  };
}
