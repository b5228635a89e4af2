/** Results of container tasks whose output is stored as files. */

import { TrapReason } from "@conun/vm";
import { concat, encodeName, trapName, withOriginalNames, withSafeNames } from "@conun/vm/internal";
import { mapAtOnce } from "../../concurrent.ts";
import { type ArchiveEntry, withArchive } from "../../files/archive.ts";
import type { Attachments } from "../../files/attachments.ts";
import { decodeFileList, filesOf, isOutputPath } from "../../files/file-list.ts";
import { type FileSource, readStoredFile, type StoredFile } from "../../files/stored-file.ts";
import {
  isLost,
  MAX_LOADED_BYTES,
  type StoredFolder,
  type StoredOutput,
  streamingComparers,
  undelivered,
} from "../../files/stored-output.ts";
import { DEFAULT_DISK_BYTES } from "../../runtimes/container-program.ts";
import type { ProgramTraits } from "../../runtimes/runtime.ts";
import { totalSize } from "../../sizes.ts";
import { size } from "../plan/pool-workers.ts";
import type { TaskResult } from "../track/outputs.ts";
import { agreementOf } from "../verify/compare-stored.ts";
import { DEFAULT_TOLERANCE, hasFailed } from "../verify/comparison.ts";
import type { CheckOptions } from "../verify/options.ts";

const READ_AT_ONCE = 8;

const withOutput = <Result>(result: Result, output: Uint8Array): Result => ({
  ...result,
  output,
  text: () => new TextDecoder().decode(output),
});

/** Adds the stored output and the checkpoint that a worker has listed. Nothing is downloaded. */
export function withStoredFiles<Result extends Pick<TaskResult, "stored">>(
  result: Result,
  lists: Pick<Attachments, "output" | "checkpoint">,
  { diskBytes = DEFAULT_DISK_BYTES }: Pick<ProgramTraits, "diskBytes">,
  source: FileSource,
): Result {
  const open = (text: string | undefined): (StoredFolder & { readonly stdout?: StoredFile }) | undefined => {
    const list = text === undefined ? undefined : decodeFileList(text, isOutputPath);
    if (list === undefined || totalSize(filesOf(list)) > diskBytes) return undefined;
    return {
      size: totalSize(filesOf(list)),
      ...(list.stream && { stdout: list.stream }),
      ...withSafeNames({ files: new Map(list.files), folders: list.folders }),
      source,
      read: (file, signal) => readStoredFile(file, { ...source, signal }),
    };
  };
  const [output, checkpoint] = [open(lists.output), open(lists.checkpoint)];
  const stored = output?.stdout && { ...output, stdout: output.stdout };
  if ((lists.output !== undefined && !stored) || (lists.checkpoint !== undefined && !checkpoint)) {
    const reason = "Its worker published an invalid list of output files.";
    return undelivered(withOutput(result, new Uint8Array(0)), reason) as Result;
  }
  return { ...result, ...(stored && { stored }), ...(checkpoint && { checkpoint }) };
}

/** A result with its stored files in `output`, as a small one has them. One that is too large for that counts as failed. */
export async function loadOutput<Result extends Omit<TaskResult, "batch" | "root" | "final">>(
  result: Result,
  signal: AbortSignal | undefined,
): Promise<Result> {
  const { stored, ...rest } = result;
  if (stored === undefined) return result;
  if (stored.size > MAX_LOADED_BYTES) {
    if (hasFailed(result)) return result;
    const reason = `The task succeeded, but its output of ${size(stored.size)} exceeds the ${size(MAX_LOADED_BYTES)} that are read into memory. \`conun job get\` saves it.`;
    const code = TrapReason.outputLimit;
    return { ...result, kind: "trapped", code, trap: trapName(code), reason };
  }
  try {
    return withOutput(rest as Result, await readOutput(stored, signal));
  } catch (error) {
    if (!isLost(error)) throw error;
    return undelivered(result) as Result;
  }
}

type Comparer = NonNullable<CheckOptions["compare"]>;

/** Gives a user's comparison whole outputs. Those that cannot be loaded get the built-in one, never two empty outputs. */
export function loadingComparer(compare: Comparer, signal: AbortSignal | undefined): Comparer {
  if (streamingComparers.has(compare)) return compare;
  return async (a, b, task) => {
    const one = await loadOutput(a, signal);
    const other = await loadOutput(b, signal);
    if (!hasFailed(one) && !hasFailed(other)) return compare(one, other, task);
    return (await agreementOf(a, b, DEFAULT_TOLERANCE, "", signal)) !== undefined;
  };
}

/** A stored output in one piece. @param isWanted Gets a file's path, or none for standard output. The others stay empty. */
export async function readOutput(
  stored: StoredOutput,
  signal: AbortSignal | undefined,
  isWanted: (path?: string) => boolean = () => true,
): Promise<Uint8Array> {
  const original = withOriginalNames(stored);
  const load = async (file: StoredFile, path?: string): Promise<Uint8Array> => {
    const pieces: Uint8Array[] = [];
    if (isWanted(path)) for await (const piece of stored.read(file, signal)) pieces.push(piece);
    return concat(pieces);
  };
  const entryOf = async ([path, file]: [string, StoredFile]): Promise<ArchiveEntry> => ({
    name: encodeName(path),
    content: await load(file, path),
  });
  const folders = original.folders.map((path) => ({ name: encodeName(`${path}/`), content: new Uint8Array(0) }));
  const files = await mapAtOnce(READ_AT_ONCE, original.files, entryOf);
  return withArchive(await load(stored.stdout), [...files, ...folders]);
}
