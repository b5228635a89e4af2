import type { TaskResult } from "@conun/sdk";
import {
  LINUX_NAMES,
  type NameRules,
  NOT_UNICODE,
  PORTABLE_NAMES,
  renamingLines,
  unusedName,
  withAllowedNames,
} from "@conun/vm/internal";
import { splitOutput } from "@conun/vm/internal/pack";
import { type Caveat, suffixOf } from "./caveats.ts";
import { contentOf } from "./outputs.ts";

/** Endings by which a double click opens a picture. */
const ENDINGS: Readonly<Record<string, string>> = {
  "image/svg+xml": "svg",
  "image/png": "png",
  "image/jpeg": "jpg",
  "image/gif": "gif",
  "image/webp": "webp",
  "image/avif": "avif",
  "image/bmp": "bmp",
};

/** A ZIP archive's names are UTF-8, and unpackers take a backslash for a slash and drop control characters. */
const ZIP_ON_LINUX: NameRules = { ...LINUX_NAMES, forbidden: [NOT_UNICODE, /[\\\p{Cc}]/gu] };

/** Text is `.txt` also where it looks like a table: a spreadsheet would compute what a stranger wrote into it. */
function endingFor(bytes: Uint8Array): string {
  const content = contentOf(bytes);
  if (content.kind === "picture") return ENDINGS[content.type] ?? "out";
  return content.kind === "data" ? "out" : "txt";
}

const padded = (task: number, tasks: number): string => String(task).padStart(String(tasks - 1).length, "0");

/** What all that a task gave is called as one file: as its input was, or by its number, with an ending that opens it. */
export const fileNameOf = (task: number, tasks: number, bytes: Uint8Array, path?: string): string =>
  path ?? `${padded(task, tasks)}.${endingFor(bytes)}`;

/** The note that takes the place of a result which stays in storage. */
export const noteOf = (task: number, tasks: number, text: string): [string, Uint8Array] => [
  `${padded(task, tasks)}.NOT-INCLUDED.txt`,
  new TextEncoder().encode(`${text}\n`),
];

/**
 * What a task gave, as files: one, or a folder where it left files. What a task wrote before it failed is not taken for a
 * result: its name says so, as does that of a result with a caveat.
 *
 * @param path Of the file that was its input.
 * @param isForLinux Otherwise names that Windows or macOS forbid are changed. A note beside the folder lists all changes.
 */
export function filesOf(
  { index, output, kind, code }: Pick<TaskResult, "index" | "output" | "kind" | "code">,
  tasks: number,
  path?: string,
  caveat?: Caveat,
  isForLinux = false,
): [string, Uint8Array][] {
  const suffix = (kind === "trapped" || code !== 0 ? ".failed" : "") + suffixOf(caveat);
  const rules = isForLinux ? ZIP_ON_LINUX : PORTABLE_NAMES;
  const { stdout, ...given } = splitOutput(output);
  const allowed = withAllowedNames(given, rules);
  const { files, folders } = allowed;
  if (files.size + folders.length === 0) return [[fileNameOf(index, tasks, output, path) + suffix, output]];
  const folder = (path ?? padded(index, tasks)) + suffix;
  const printed = unusedName(`stdout.${endingFor(stdout)}`, allowed, rules);
  const all = stdout.length === 0 ? [...files] : [...files, [printed, stdout] as const];
  const empty = folders.map((name): [string, Uint8Array] => [`${folder}/${name}/`, new Uint8Array(0)]);
  const entries = [...all.map(([name, content]): [string, Uint8Array] => [`${folder}/${name}`, content]), ...empty];
  const changes = renamingLines(allowed);
  if (changes.length > 0) entries.push([`${folder}.RENAMED.txt`, new TextEncoder().encode(`${changes.join("\n")}\n`)]);
  return entries;
}
