/** Which part of other steps' outputs a task gets as its standard input. */
import {
  concat,
  encodeName,
  isInnerPath,
  isUtf8Name,
  type NamedFiles,
  printableName,
  withOriginalNames,
} from "@conun/vm/internal";
import { taskFiles } from "@conun/vm/pack";
import type { TarEntry } from "modern-tar";
import { failure } from "../../errors/failure.ts";
import { checkJoined, joinedOutputs } from "../../storage/outputs/join.ts";

/** What was printed, one file of `/out`, or a tar archive of all its files. */
export type Reads = "stdout" | "/out" | `/out/${string}`;

/** Outputs in the order of their tasks, which are counted through all the jobs that are read. */
export type Outputs = readonly (readonly [task: number, output: Uint8Array])[];

/** File names that an error lists. */
const LISTED = 5;

/** @throws ConunError `ARGUMENT_INVALID` */
export function checkReads(reads: Reads): void {
  if (reads === "stdout" || reads === "/out" || (/^\/out\//.test(reads) && isInnerPath(reads.slice(1)))) return;
  throw failure("ARGUMENT_INVALID", `reads: "${reads}" is not "stdout", "/out" or a file such as "/out/model.bin".`);
}

/**
 * The input of one task.
 *
 * @param group The step's setting. Above 1, each output has a folder of its own in an archive.
 * @throws ConunError `PIPELINE_STOPPED` if a file is missing, `STORAGE_TOO_LARGE`.
 */
export async function inputOf(outputs: Outputs, reads: Reads, group: number): Promise<Uint8Array> {
  if (reads === "stdout") return joinedOutputs(outputs.map(([, output]) => output));
  const parts =
    reads === "/out"
      ? [await archiveOf(outputs, group > 1)]
      : outputs.map(([task, output]) => fileOf(task, output, reads));
  const size = parts.reduce((sum, { length }) => sum + length, 0);
  checkJoined(outputs.length, size);
  return concat(parts);
}

function fileOf(task: number, output: Uint8Array, path: string): Uint8Array {
  const { files } = filesOf(task, output);
  const file = files.get(path.slice("/out/".length));
  if (file !== undefined) return file;
  const names = [...files.keys()].slice(0, LISTED).map((name) => `"${printableName(name)}"`);
  const written = names.length === 0 ? "It wrote no file" : `Its files include ${names.join(", ")}`;
  throw failure("PIPELINE_STOPPED", `Task ${task} of the earlier steps did not write ${path}. ${written}.`, {
    hint: 'Correct the name in `reads`, or read whatever files there are with "/out". The pipeline resumes at this step.',
  });
}

async function archiveOf(outputs: Outputs, hasFolders: boolean): Promise<Uint8Array> {
  const { packTar } = await import("modern-tar");
  // The same outputs must give the same input.
  const mtime = new Date(0);
  const entries = outputs.flatMap(([task, output]) => {
    const { files, folders } = filesOf(task, output);
    const prefix = hasFolders ? `${task}/` : "";
    return [
      ...folders.map((name) => ({ header: { name: `${prefix}${name}/`, size: 0, mtime, type: "directory" as const } })),
      ...[...files].map(([name, body]) => ({ header: { name: prefix + name, size: body.length, mtime }, body })),
    ];
  });
  return packTar(entries.flatMap(withExactName));
}

/** The tar library writes names as UTF-8. GNU's entry for long names holds any bytes, and applies to the next entry. */
function withExactName(entry: TarEntry): TarEntry[] {
  const { header } = entry;
  if (isUtf8Name(header.name)) return [entry];
  const body = encodeName(`${header.name}\0`);
  return [
    { header: { ...header, name: "././@LongLink", type: "gnu-long-name", size: body.length }, body },
    { ...entry, header: { ...header, name: "long-name" } },
  ];
}

function filesOf(task: number, output: Uint8Array): NamedFiles<Uint8Array> {
  try {
    return withOriginalNames(taskFiles(output));
  } catch (cause) {
    throw failure("PIPELINE_STOPPED", `The files of task ${task} of the earlier steps cannot be read.`, { cause });
  }
}
