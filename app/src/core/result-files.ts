import type { TaskResult } from "@conun/sdk";
import { splitOutput } from "@conun/vm/pack";
import { contentOf } from "./outputs.ts";
import { SUSPECT_SUFFIX } from "./suspects.ts";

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
 * result: its name says so, as does that of a suspect result.
 *
 * @param path Of the file that was its input.
 */
export function filesOf(
  { index, output, kind, code }: Pick<TaskResult, "index" | "output" | "kind" | "code">,
  tasks: number,
  path?: string,
  isSuspect = false,
): [string, Uint8Array][] {
  const suffix = (kind === "trapped" || code !== 0 ? ".failed" : "") + (isSuspect ? SUSPECT_SUFFIX : "");
  const { stdout, files, folders } = splitOutput(output);
  if (files.size + folders.length === 0) return [[fileNameOf(index, tasks, output, path) + suffix, output]];
  const folder = (path ?? padded(index, tasks)) + suffix;
  let printed = `stdout.${endingFor(stdout)}`;
  while (files.has(printed)) printed = `_${printed}`;
  const all = stdout.length === 0 ? [...files] : [...files, [printed, stdout] as const];
  const empty = folders.map((name): [string, Uint8Array] => [`${folder}/${name}/`, new Uint8Array(0)]);
  return [...all.map(([name, content]): [string, Uint8Array] => [`${folder}/${name}`, content]), ...empty];
}
