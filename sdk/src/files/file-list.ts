// The named files that a task gets or returns: docs/design/formats.md, "Files of container tasks".
import { encodeName, isInnerPath, MAX_NAME_BYTES } from "@conun/vm/internal";
import * as z from "zod/mini";
import type { StoredFile } from "./stored-file.ts";

/** Files and empty folders of one list. */
export const MAX_FILES = 65_535;
export const MAX_PATH_BYTES = 2048;
/** A container never sees a task's first argument, which therefore carries its list behind this prefix. */
const ARGUMENT_PREFIX = "conun/files:";

export interface FileList {
  /** Standard input or standard output. */
  readonly stream?: StoredFile | undefined;
  readonly files: readonly (readonly [path: string, file: StoredFile])[];
  /** The empty ones. */
  readonly folders: readonly string[];
}

/** Whether a path stays inside its folder, and Linux can create it. */
export const isOutputPath = (path: string): boolean =>
  isInnerPath(path) &&
  encodeName(path).length <= MAX_PATH_BYTES &&
  path.split("/").every((name) => encodeName(name).length <= MAX_NAME_BYTES);

/** Whether workers accept a path for an input file. Containers run only on Linux, where a backslash separates nothing. */
export const isFilePath = (path: string): boolean => !/[\p{Cc}\p{Cs}]/u.test(path) && isOutputPath(path);

/** A path that occurs twice, or also as the folder of another. */
export function clashIn(paths: readonly string[]): string | undefined {
  const sorted = paths.map((path) => `${path}/`).sort();
  return sorted.find((path, at) => sorted[at + 1]?.startsWith(path))?.slice(0, -1);
}

/** Reads a list of untrusted origin. Undefined if it is invalid. */
export function decodeFileList(text: string, isPath: (path: string) => boolean = isFilePath): FileList | undefined {
  const path = z.string().check(z.refine(isPath));
  const file = z.strictObject({
    cid: z.string().check(z.regex(/^b[a-z2-7]{58}$/)),
    size: z.int().check(z.nonnegative()),
    key: z.optional(z.templateLiteral(["0x", z.string().check(z.regex(/^[0-9a-f]{64}$/))])),
  });
  try {
    const value = JSON.parse(text);
    if (!(value.files.length + value.folders.length <= MAX_FILES)) return undefined;
    const list = z
      .strictObject({ stream: z.optional(file), files: z.array(z.tuple([path, file])), folders: z.array(path) })
      .parse(value);
    return clashIn([...list.files.map(([name]) => name), ...list.folders]) === undefined ? list : undefined;
  } catch {
    return undefined;
  }
}

/** Equal lists give equal texts. */
export function encodeFileList({ stream, files, folders }: FileList): string {
  const fields = ({ cid, size, key }: StoredFile): StoredFile => ({ cid, size, key });
  return JSON.stringify({
    stream: stream && fields(stream),
    files: files.toSorted(([a], [b]) => (a < b ? -1 : 1)).map(([path, file]) => [path, fields(file)]),
    folders: folders.toSorted(),
  });
}

export const filesOf = ({ stream, files }: FileList): StoredFile[] => [
  ...(stream === undefined ? [] : [stream]),
  ...files.map(([, file]) => file),
];

/** The first argument of a task with these input files. */
export const filesArgument = (list: FileList): string => ARGUMENT_PREFIX + encodeFileList(list);

export const isFilesArgument = (argument = ""): boolean => argument.startsWith(ARGUMENT_PREFIX);

/** The input files of a task with these arguments; undefined if it has none. @throws Error if its list is invalid. */
export function inputFilesOf([first = ""]: readonly string[] = []): FileList | undefined {
  if (!isFilesArgument(first)) return undefined;
  const list = decodeFileList(first.slice(ARGUMENT_PREFIX.length));
  if (list === undefined) throw new Error("The task's list of input files is invalid.");
  return list;
}
