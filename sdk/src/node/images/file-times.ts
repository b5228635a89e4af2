// Sent files have one fixed time, so that a checkout or a copy makes no new image. Programs that read times need the real ones.
import { readFile } from "node:fs/promises";
import type { ListedFile } from "../scripts/folder.ts";

const IN_PYTHON_OR_R = /get[mc]time|st_[mc]time|file\.mtime|\$[mc]time|["']make["' ]/;
const IN_SHELL = / -(nt|ot) | -(newer|mtime|mmin)\b|\bls +-\w*t|\bdate +-r|(^|[;&|] *)make( +-| +[\w./]+ *$| *$)/m;
const SOURCE_FILE = /\.(py|[Rr]|sh|bash)$/;
const MAX_SEARCHED = { files: 1000, bytes: 2 ** 20 };

export const readsFileTimes = (code: string): boolean => IN_PYTHON_OR_R.test(code) || IN_SHELL.test(code);

/** The first source file that reads times. A task may import or run any of them. */
export async function findReaderOfTimes(files: readonly ListedFile[]): Promise<string | undefined> {
  const sources = files.filter(({ name, stats }) => SOURCE_FILE.test(name) && stats.size <= MAX_SEARCHED.bytes);
  for (const { path } of sources.slice(0, MAX_SEARCHED.files)) {
    if (readsFileTimes(await readFile(path, "utf8"))) return path;
  }
  return undefined;
}

export const describeKeptTimes = (reader: string): string =>
  `${reader} seems to read the times of files: those of --files keep theirs, and input files are dated 2000-01-01`;
