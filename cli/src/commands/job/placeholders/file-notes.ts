/** What a container's command may wrongly expect of the files that are sent. */
import { existsSync } from "node:fs";
import { basename, join, resolve, sep } from "node:path";
import { localPathOf, namesDataFolder, readsFileTimes, sentPlaces } from "@conun/sdk/internal/node";
import { type CommandOptions, wordsIn } from "./command.ts";

export function fileWarnings(options: CommandOptions): string[] {
  const text = wordsIn(options).join("\n");
  const folder = droppedFolderIn(text, options);
  const warnings: string[] = [];
  if (readsFileTimes(text)) {
    warnings.push("warning: the command seems to read the times of files, but sent files are dated 2000-01-01");
  }
  if (folder !== undefined) {
    warnings.push(
      `warning: the command names ${folder}/, but tasks get the content of --files without that folder; leave it out of the paths`,
    );
  }
  return warnings;
}

/** The name of the folder of --files, if a path of the command begins with it and tasks have no such folder. */
function droppedFolderIn(text: string, options: CommandOptions): string | undefined {
  const [only, ...others] = sentPlaces(options);
  if (only?.name !== "" || others.length > 0 || options.native) return undefined;
  const files = only.path;
  const name = basename(resolve(files));
  const isNamed = text.split(/[\s"'=<(]+/).some((word) => join(word).startsWith(`${name}${sep}`));
  return isNamed && !existsSync(join(files, name)) ? name : undefined;
}

/** Whether a task finds a file of --files by its relative path. */
export function isInWorkingFolder(path: string, options: CommandOptions): boolean {
  const { env, native } = options;
  if (!(native || (env && !namesDataFolder(wordsIn(options))))) return false;
  return localPathOf(path, sentPlaces(options)) !== undefined;
}
