// Sent files have one fixed time, so that a checkout or a copy makes no new image. Programs that read times need the real ones.
import { readFile } from "node:fs/promises";
import type { ListedFile } from "../scripts/folder.ts";

const READING_TIMES: readonly RegExp[] = [
  // Python. filecmp takes files of one size and time for equal.
  /get[acm]time|st_[acm]time|filecmp|stat\(.*\)\[-?\d\]/i,
  // R.
  /file\.(mtime|info)|file_(info|test)|dir_info|fileSnapshot/,
  // Commands, also those that a script starts.
  / -(nt|ot) | -(newer|mtime|mmin)\b|%T[@+]|\bls +-\w*t|\bdate +-r|\bstat +-|\b(cp|mv|zip|tar) +(-[a-z]*u|--update)|\brsync\b/,
  /["']make["' ]|(^|[;&|] *)make( +-| +[\w./]+ *$| *$)/m,
];
/** Linux sets this time itself. */
const READING_CHANGE_TIMES = /getctime|st_ctime|\$ctime/;
const SOURCE_FILE = /\.(py|[Rr]|sh|bash)$/;
const MAX_SEARCHED = { files: 1000, bytes: 2 ** 20 };

export const readsFileTimes = (code: string): boolean => READING_TIMES.some((pattern) => pattern.test(code));

export const describeChangeTimes = (script: string, code: string): string | undefined =>
  READING_CHANGE_TIMES.test(code)
    ? `${script} reads the ctime of files, which in a task is when its worker copied them. Use the mtime`
    : undefined;

/** The first source file that reads times. A task may import or run any of them. */
export async function findReaderOfTimes(files: readonly ListedFile[]): Promise<string | undefined> {
  const sources = files.filter(({ name, stats }) => SOURCE_FILE.test(name) && stats.size <= MAX_SEARCHED.bytes);
  for (const { path } of sources.slice(0, MAX_SEARCHED.files)) {
    if (readsFileTimes(await readFile(path, "utf8"))) return path;
  }
  return undefined;
}

export const describeKeptTimes = (reader: string): string =>
  `${reader} seems to read the times of files: those of --files keep their modification times, and input files are dated 2000-01-01`;
