import { readFileSync, writeFileSync } from "node:fs";
import { gunzipSync, gzipSync } from "node:zlib";
import { createTar, parseTar } from "nanotar";

/** What a release offered: texts by the names of their files. */
export type ReleaseRecord = ReadonlyMap<string, string>;

/** What follows the commit in the name of its record. */
export const RECORD_ENDING = ".tar.gz";

/** Writes a record as an archive that `tar` opens. It holds no time of day: the same texts give the same bytes. */
export function writeRecord(file: string, record: ReleaseRecord): void {
  const files = [...record.keys()].sort().map((name) => ({ name, data: record.get(name) ?? "" }));
  writeFileSync(file, gzipSync(createTar(files, { attrs: { mtime: 0, mode: "644" } }), { level: 9 }));
}

export const readRecord = (file: string): ReleaseRecord =>
  new Map(parseTar(gunzipSync(readFileSync(file))).map(({ name, text }) => [name, text]));
