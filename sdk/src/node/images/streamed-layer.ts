import type { Stats } from "node:fs";
import * as z from "zod/mini";
import { failure } from "../../errors/failure.ts";
import type { LayerEntries } from "../packages/entries.ts";
import type { Following } from "../packages/progress.ts";
import { type ByteStream, FILE_TIME, MEDIA_TYPES, measure } from "./image.ts";
import { type Layer, packLayer } from "./layers.ts";
import { hasSettled, readRecord, writeRecord } from "./records.ts";

const measuredSchema = z.object({ digest: z.string(), size: z.int() });

interface StreamedContent {
  /** For messages. */
  readonly place: string;
  readonly entries: LayerEntries;
  /** The files that the entries name. */
  readonly files: readonly { readonly name: string; readonly stats: Stats }[];
  /** With the entries' paths and the files, it decides the layer's bytes. */
  readonly kind: string;
}

/**
 * A layer that is packed from its files whenever it is read, so it takes no disk space. It is not compressed: weights and media
 * hardly shrink.
 *
 * @throws ConunError `FILES_UNREADABLE`.
 */
export async function streamedLayer(
  { place, entries, files, kind }: StreamedContent,
  { onProgress, signal }: Following,
): Promise<Layer> {
  const stamps = files.map(({ name, stats }) => [name, stats.ino, stats.size, stats.mtimeMs, stats.ctimeMs]);
  const record = [kind, FILE_TIME.getTime(), [...entries.keys()], stamps];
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
