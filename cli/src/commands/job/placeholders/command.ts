/** When a container's command is searched for placeholders and mounts. */
import type { UploadFlags } from "../../program/upload-options.ts";
import type { ContainerOptions } from "../containers/options.ts";
import { isPlaceholder, parseWord } from "./template.ts";

export interface CommandOptions extends ContainerOptions, UploadFlags {
  readonly arg?: readonly string[] | undefined;
  readonly placeholders?: boolean | undefined;
}

const MOUNTED_PATH = /(?:^|[\s=,:@<("']|(?:^|\s)-[A-Za-z])\/mnt\/([A-Za-z0-9][\w.-]*)(?![\w.{$*?[-])/g;

export const wordsIn = ({ command = [], arg = [] }: CommandOptions): readonly string[] => [...command, ...arg];

/** Releases have passed braces on unchanged, but none had `--env`. */
export const usesPlaceholders = ({ placeholders, env }: CommandOptions): boolean => placeholders ?? env !== undefined;

/** The first braces that a map would take for a placeholder, with some kind of input. */
export function placeholderIn(options: CommandOptions): string | undefined {
  if (!usesPlaceholders(options)) return undefined;
  const named: string[] = [];
  const parts = wordsIn(options).flatMap((word) => parseWord(word, undefined, (text) => named.push(text)));
  return parts.find(isPlaceholder)?.text ?? named[0];
}

/** Whether a placeholder has the name of one of these columns. A number may be a position, and does not count. */
export function namesColumn(options: CommandOptions, columns: readonly string[]): boolean {
  if (!usesPlaceholders(options)) return false;
  const parts = wordsIn(options).flatMap((word) => parseWord(word, columns, () => undefined));
  return parts.some(
    (part) => isPlaceholder(part) && part.column !== undefined && !/^\{\d*[./]*(:text|:path)?\}$/.test(part.text),
  );
}

/** Whether a path below /mnt asks for a mount. A saved image may have files of its own there. */
export const detectsMounts = ({ placeholders, env, base }: CommandOptions): boolean =>
  env !== undefined && base === undefined && placeholders !== false;

export const mountsIn = (text: string): string[] => [...text.matchAll(MOUNTED_PATH)].map(([, name = ""]) => name);

/** The mounts that the options and the command ask for. */
export const mountsOf = (options: CommandOptions): string[] => [
  ...(options.mount?.split(",") ?? []),
  ...(detectsMounts(options) ? wordsIn(options).flatMap(mountsIn) : []),
];
