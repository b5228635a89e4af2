import { readFileSync, writeFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { tarOf, unpackTarGzip } from "../../sdk/src/node/packages/tar.ts";

/** What a release offered: texts by the names of their files. */
export type ReleaseRecord = ReadonlyMap<string, string>;

/** What follows the commit in the name of its record. */
export const RECORD_ENDING = ".tar.gz";

/** Writes a record as an archive that `tar` opens. It holds no time of day: the same texts give the same bytes. */
export async function writeRecord(file: string, record: ReleaseRecord): Promise<void> {
  const files = [...record.keys()].sort().map((name) => ({ name, data: record.get(name) ?? "" }));
  writeFileSync(file, gzipSync(await tarOf(files), { level: 9 }));
}

export async function readRecord(file: string): Promise<ReleaseRecord> {
  const files = await unpackTarGzip(readFileSync(file));
  return new Map([...files].map(([name, data]) => [name, new TextDecoder().decode(data)]));
}
