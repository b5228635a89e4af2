import { buffer } from "node:stream/consumers";
import * as z from "zod/mini";
import { failure } from "../../errors/failure.ts";
import { SCANNED_BYTES, SecretScan } from "../../scripts/secrets.ts";
import type { Following } from "../packages/progress.ts";
import { listFiles } from "../scripts/folder.ts";
import { type ByteStream, fileStream, MAX_IMAGE_BYTES, MEDIA_TYPES, measure } from "./image.ts";
import { type Layer, packLayer } from "./layers.ts";
import { readRecord, writeRecord } from "./records.ts";

const measuredSchema = z.object({ digest: z.string(), size: z.int() });

/**
 * A folder or one file as the layer of `/data`. It is packed from the files whenever it is read, so it takes no disk space, and
 * it is not compressed: weights and media hardly shrink.
 *
 * @param isPublic Whether to warn of likely secrets.
 * @throws ConunError `FILES_UNREADABLE`.
 */
export async function dataLayer(place: string, isPublic: boolean, following: Following): Promise<Layer> {
  const { onNotice, onProgress, signal } = following;
  const files = await listFiles(place, MAX_IMAGE_BYTES, signal);
  if (isPublic && onNotice !== undefined) {
    const scan = new SecretScan();
    for (const { path } of files) scan.check(path, await buffer(fileStream(path, 0, SCANNED_BYTES)));
    if (scan.warning !== undefined) onNotice(scan.warning);
  }
  const entries = new Map(files.map(({ name, path, stats }) => [`data/${name}`, { path, size: stats.size }]));
  const record = ["data", files.map(({ name, stats }) => [name, stats.ino, stats.size, stats.mtimeMs, stats.ctimeMs])];
  async function* pack(onShare?: (share: number) => void): ByteStream {
    try {
      yield* packLayer(entries, onShare);
    } catch (cause) {
      const message = `A file of ${place} changed or cannot be read: ${(cause as Error).message}`;
      throw failure("FILES_UNREADABLE", message, { cause, hint: "Try again when nothing writes to these files." });
    }
  }
  let measured = await readRecord(record, measuredSchema);
  if (measured === undefined) {
    const tar = pack((share) => onProgress?.(`packing ${place}`, share));
    measured = await measure(tar, signal);
    await writeRecord(record, measured);
  }
  return { ...measured, mediaType: MEDIA_TYPES.tar, diffId: measured.digest, open: () => pack() };
}
