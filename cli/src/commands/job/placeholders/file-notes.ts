/** What a container's command may wrongly expect of the files that are sent. */
import { existsSync } from "node:fs";
import { basename, join } from "node:path";
import { namesDataFolder } from "@conun/sdk/internal/node";
import { type CommandOptions, wordsIn } from "./command.ts";

const USES_TIMES = / -(nt|ot) | -(newer|mtime|mmin)\b|\bls +-\w*t|\bdate +-r|(^|[;&|] *)make\b/;

export const TIMES_WARNING =
  "warning: the command seems to use the times of files, but tasks see 2000-01-01 for every file that is sent";

export const usesFileTimes = (options: CommandOptions): boolean => USES_TIMES.test(wordsIn(options).join(" "));

/** Whether a task finds a file of --files by its relative path. */
export function isInWorkingFolder(path: string, options: CommandOptions): boolean {
  const { env, files, native } = options;
  if (files === undefined || !(native || (env && !namesDataFolder(wordsIn(options))))) return false;
  return existsSync(join(files, path)) || join(path) === basename(files);
}
