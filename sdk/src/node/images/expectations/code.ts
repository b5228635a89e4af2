/** The text of a container's program, which shows what it expects of its surroundings. */
import { readFileSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { localPathOf, sentPlaces } from "../../upload/places.ts";
import type { ContainerOptions } from "../options.ts";
import { isRScript } from "../script.ts";

const MAX_BYTES = 2 ** 20;
const MAX_SCRIPTS = 100;
/** A longer line holds data, and would make the searches slow. */
const MAX_LINE = 2_000;
const MAX_QUOTED = 200;
const SCRIPT_NAME = /\.(py|[Rr]|sh|bash|mk)$|[Mm]akefile$/;
const MAKEFILES = ["GNUmakefile", "makefile", "Makefile"];

export interface CodeLine {
  readonly language: "python" | "r" | "shell";
  readonly text: string;
}

/** A line for a message, without control characters. */
export function quotedLine({ text }: CodeLine): string {
  const start = text.slice(0, MAX_QUOTED).replace(/[\p{C}\s]+/gu, " ");
  return `\`${start}${text.length > MAX_QUOTED ? " ..." : ""}\``;
}

/** Empty for what is no small, readable file. Any word of a command is tried as a path. */
export function textAt(path: string): string {
  try {
    const stats = statSync(path);
    return stats.isFile() && stats.size <= MAX_BYTES ? readFileSync(path, "utf8") : "";
  } catch {
    return "";
  }
}

const linesOf = (code: string, language: CodeLine["language"]): CodeLine[] =>
  code
    .replace(/^#!.*\bsh\b.*/, "sh")
    .split("\n")
    .map((text) => ({ language, text: text.trim() }))
    .filter(({ text }) => text.length <= MAX_LINE && !text.startsWith("#"));

export const languageOf = (path: string): CodeLine["language"] =>
  isRScript(path) ? "r" : path.endsWith(".py") ? "python" : "shell";

const scriptLines = (path: string): CodeLine[] => linesOf(textAt(path), languageOf(path));

const commandLines = (command: readonly string[]): CodeLine[] => linesOf(command.join(" "), "shell");

/** The paths of the scripts of --files that a command names, also through other scripts, by the words that name them. */
export function scriptsOf(options: Pick<ContainerOptions, "command" | "files" | "baseFolder">): Map<string, string> {
  const scripts = new Map<string, string>();
  const places = sentPlaces(options);
  const parts = [commandLines(options.command ?? [])];
  const tried = new Set<string>();
  for (const part of parts) {
    const words = part.flatMap(({ text }) => text.split(/[\s"';|&()]+/));
    for (const word of words.includes("make") ? [...words, ...MAKEFILES] : words) {
      const name = word.replace(/^(\/data|\.)\//, "");
      const path = localPathOf(name, places);
      if (path === undefined || tried.has(path) || parts.length > MAX_SCRIPTS) continue;
      tried.add(path);
      if (!SCRIPT_NAME.test(path) && !textAt(path).startsWith("#!")) continue;
      scripts.set(word, path);
      parts.push(scriptLines(path));
    }
  }
  return scripts;
}

/**
 * A native script, or a command with the scripts of --files that it names.
 *
 * @param modules Those of a native script, by their paths from its folder.
 */
export function readCode(
  place: string,
  options: Pick<ContainerOptions, "command" | "files" | "baseFolder" | "native">,
  modules: readonly string[] = [],
): CodeLine[] {
  if (options.native) return [place, ...modules.map((name) => join(dirname(place), name))].flatMap(scriptLines);
  return [...commandLines(options.command ?? []), ...[...scriptsOf(options).values()].flatMap(scriptLines)];
}
