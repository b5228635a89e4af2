/** Where a program would take its inputs for something else than they are, and still succeed. */
import { isAbsolute } from "node:path";
import type { CodeLine } from "@conun/sdk/internal/node";
import { isInside } from "@conun/sdk/internal/node";
import type { MapInputs } from "../inputs/inputs.ts";
import { excerpt, listed } from "../inputs/reading.ts";
import type { CommandOptions } from "../placeholders/command.ts";
import { isInWorkingFolder } from "../placeholders/file-notes.ts";
import type { Filled } from "../placeholders/fill.ts";
import { isPathLike, localPath } from "../placeholders/local-files.ts";
import { neighbourWarnings } from "./neighbours.ts";

const EXAMINED_TASKS = 20;
/** A loop that neither follows a pipe nor handles an unended line. */
const READING_LINES = /^[^|]*\bwhile\b[^;|]*\bread\b(?!.*\|\| *(\[|test))/;
const OPTIONAL_FILE = /(?:(?:\[|\btest) +(?:! +)?-[defrsx]|\bsource|(?:^|[;&] *)\.) +["']?([\w./-]+)/g;

/** @param filled Undefined for a command without placeholders. */
export async function inputWarnings(
  code: readonly CodeLine[],
  { origin, rows }: Pick<MapInputs, "origin" | "rows">,
  filled: Filled | undefined,
  options: CommandOptions,
): Promise<string[]> {
  const shell = code.filter(({ language }) => language === "shell").map(({ text }) => text);
  const tasks = await firstOf(filled?.read() ?? []);
  const readsRows = ["lines", "csv"].includes(origin.kind) && tasks.every(({ stdin }) => stdin !== undefined);
  const optional = shell.flatMap((text) => [...text.matchAll(OPTIONAL_FILE)].map(([, path = ""]) => path));
  const values = filled ? [] : [...(options.arg ?? []), ...(readsRows ? await firstOf(rows.read()) : []).flat()];
  const files = tasks.map((task) => Object.values(task.files ?? {}));
  return [
    ...(readsRows ? lineBreakWarnings(shell) : []),
    ...unsentWarnings([...optional, ...values.filter(isPathLike)], options),
    ...neighbourWarnings(code, files),
  ];
}

async function firstOf<Item>(items: Iterable<Item> | AsyncIterable<Item>): Promise<Item[]> {
  const first: Item[] = [];
  for await (const item of items) if (first.push(item) === EXAMINED_TASKS) break;
  return first;
}

function lineBreakWarnings(shell: readonly string[]): string[] {
  const loops = shell.filter((text) => READING_LINES.test(text));
  const redirected = shell.filter((text) => /\bdone *<(?!.*\/dev\/stdin)/.test(text));
  if (loops.length <= redirected.length) return [];
  return [
    `warning: a task's line arrives without a line break, so \`${excerpt(loops[0] ?? "")}\` would skip it. Write \`while read -r line || [ -n "$line" ]\`, or pass the value with a placeholder`,
  ];
}

function unsentWarnings(paths: readonly string[], options: CommandOptions): string[] {
  // A saved image has files of its own.
  if (options.image !== undefined) return [];
  const isLacking = (path: string): boolean =>
    isAbsolute(path)
      ? isInside(".", path) && !/^\/(data|mnt)(\/|$)/.test(path)
      : ![path, ...(options.native ? [path.replace(/^(\.\/)?data\//, "")] : [])].some((one) =>
          isInWorkingFolder(one, options),
        );
  const unsent = [...new Set(paths)].filter((path) => localPath(".", path) !== undefined && isLacking(path));
  if (unsent.length === 0) return [];
  return [
    `warning: tasks may need ${listed(unsent)}, which this machine has and they will lack. Use relative paths and give --files the folder from which they start, or send each task's own with a placeholder`,
  ];
}
