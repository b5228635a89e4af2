/** What a container's command may wrongly expect of the files that are sent. */
import { existsSync } from "node:fs";
import { basename, join, resolve, sep } from "node:path";
import { namesDataFolder, readsFileTimes } from "@conun/sdk/internal/node";
import { type CommandOptions, wordsIn } from "./command.ts";

export function fileWarnings(options: CommandOptions): string[] {
  const [text, { files }] = [wordsIn(options).join("\n"), options];
  const name = files === undefined ? "" : basename(resolve(files));
  const namesFolder =
    files !== undefined &&
    !options.native &&
    text.split(/[\s"'=<(]+/).some((word) => join(word).startsWith(`${name}${sep}`));
  const isDropped = namesFolder && !existsSync(join(files, name));
  return [
    ...(readsFileTimes(text)
      ? ["the command seems to read the times of files, but sent files are dated 2000-01-01"]
      : []),
    ...(isDropped
      ? [
          `the command names ${name}/, but tasks get the content of --files without that folder; leave it out of the paths`,
        ]
      : []),
  ].map((warning) => `warning: ${warning}`);
}

/** Whether a task finds a file of --files by its relative path. */
export function isInWorkingFolder(path: string, options: CommandOptions): boolean {
  const { env, files, native } = options;
  if (files === undefined || !(native || (env && !namesDataFolder(wordsIn(options))))) return false;
  return existsSync(join(files, path)) || join(path) === basename(files);
}
