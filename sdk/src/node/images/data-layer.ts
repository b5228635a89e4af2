import { buffer } from "node:stream/consumers";
import * as z from "zod/mini";
import { failure } from "../../errors/failure.ts";
import { SCANNED_BYTES, SecretScan } from "../../scripts/secrets.ts";
import type { Following } from "../packages/progress.ts";
import { type ListedFile, listFiles } from "../scripts/folder.ts";
import type { Places } from "./file-places.ts";
import { type ByteStream, FILE_TIME, fileStream, MAX_IMAGE_BYTES, MEDIA_TYPES, measure } from "./image.ts";
import { type Layer, type LayerEntries, packLayer } from "./layers.ts";
import { hasSettled, readRecord, writeRecord } from "./records.ts";

const measuredSchema = z.object({ digest: z.string(), size: z.int() });

/**
 * A folder or one file as the layer of `/data`. It is packed from the files whenever it is read, so it takes no disk space, and
 * it is not compressed: weights and media hardly shrink.
 *
 * @param isPublic Whether to warn of likely secrets.
 * @param placesFor Given the paths of all files and folders, says where else the image has each. Those are hard links.
 * @throws ConunError `FILES_UNREADABLE`.
 */
export async function dataLayer(
  place: string,
  isPublic: boolean,
  following: Following,
  placesFor?: (names: ReadonlySet<string>) => Places,
): Promise<Layer> {
  const { onNotice, onProgress, signal } = following;
  const folders: string[] = [];
  const files = await listFiles(place, MAX_IMAGE_BYTES, signal, (name) => folders.push(name));
  if (isPublic && onNotice !== undefined) {
    const scan = new SecretScan();
    for (const { path } of files) scan.check(path, await buffer(fileStream(path, 0, SCANNED_BYTES)));
    if (scan.warning !== undefined) onNotice(scan.warning);
  }
  const entries = entriesOf(files, folders, placesFor?.(new Set([...folders, ...files.map(({ name }) => name)])));
  const stamps = files.map(({ name, stats }) => [name, stats.ino, stats.size, stats.mtimeMs, stats.ctimeMs]);
  const record = ["data", FILE_TIME.getTime(), [...entries.keys()], stamps];
  async function* pack(onShare?: (share: number) => void): ByteStream {
    try {
      yield* packLayer(entries, onShare, FILE_TIME);
    } catch (cause) {
      const message = `A file of ${place} changed or cannot be read: ${(cause as Error).message}`;
      throw failure("FILES_UNREADABLE", message, { cause, hint: "Try again when nothing writes to these files." });
    }
  }
  const isSettled = files.every(({ stats }) => hasSettled(stats.ctimeMs));
  let measured = await readRecord(record, measuredSchema);
  if (measured === undefined) {
    const tar = pack((share) => onProgress?.(`packing ${place}`, share));
    measured = await measure(tar, signal);
    if (isSettled) await writeRecord(record, measured);
  }
  return { ...measured, mediaType: MEDIA_TYPES.tar, diffId: measured.digest, open: () => pack() };
}

function entriesOf(files: readonly ListedFile[], folders: readonly string[], placesOf?: Places): LayerEntries {
  const entries: LayerEntries = new Map();
  const othersOf = (name: string): string[] => (placesOf?.(name) ?? []).map((path) => path.slice(1));
  for (const name of folders) {
    for (const path of [`data/${name}`, ...othersOf(name)]) entries.set(path, { isFolder: true });
  }
  for (const { name, path, stats } of files) {
    entries.set(`data/${name}`, { path, size: stats.size, isExecutable: (stats.mode & 0o100) !== 0 });
    for (const other of othersOf(name)) entries.set(other, { sameAs: `data/${name}` });
  }
  return entries;
}
