import { posix } from "node:path";
import { SENT_FOLDER } from "../containers/sent-files.ts";
import type { LayerEntries } from "../packages/entries.ts";
import type { Following } from "../packages/progress.ts";
import { type ListedFile, listFiles } from "../scripts/folder.ts";
import { type FilesOptions, sentPlaces } from "../upload/places.ts";
import type { FileLayout } from "./file-places.ts";
import { describeKeptTimes, findReaderOfTimes } from "./file-times.ts";
import { MAX_IMAGE_BYTES } from "./image.ts";
import type { Layer } from "./layers.ts";
import { streamedLayer } from "./streamed-layer.ts";

/**
 * The layer of `/data`, if `files` names anything.
 *
 * @param layoutFor It gets the paths of all files and folders. Without it, they are only in /data.
 * @throws ConunError as `listFiles`.
 */
export async function dataLayers(
  options: FilesOptions & Following,
  layoutFor?: (names: ReadonlySet<string>) => FileLayout,
): Promise<Layer[]> {
  const { onNotice } = options;
  const place = sentPlaces(options)[0]?.path;
  if (place === undefined) return [];
  const { files, folders } = await listFiles(options, MAX_IMAGE_BYTES);
  const layout = layoutFor?.(new Set([...folders, ...files.map(({ name }) => name)]));
  const reader = layout?.keepsTimes === false ? await findReaderOfTimes(files) : undefined;
  if (reader !== undefined) onNotice?.(describeKeptTimes(reader));
  const keepsTimes = layout?.keepsTimes || reader !== undefined;
  const entries = entriesOf(files, folders, layout && { ...layout, keepsTimes });
  return [await streamedLayer({ place, entries, files, kind: keepsTimes ? "data with times" : "data" }, options)];
}

function entriesOf(files: readonly ListedFile[], folders: readonly string[], layout?: FileLayout): LayerEntries {
  const entries: LayerEntries = new Map();
  // Hard links are the exception, because gzip and others refuse to replace a file that has one.
  const isPlain = files.every(({ name }) => layout?.placesOf(name).join() === `${SENT_FOLDER}/${name}`);
  if (layout && isPlain)
    entries.set(SENT_FOLDER.slice(1), { link: posix.relative(posix.dirname(SENT_FOLDER), "/data") });
  const othersOf = (name: string): string[] =>
    (layout && !isPlain ? layout.placesOf(name) : []).map((path) => path.slice(1));
  for (const name of folders) {
    for (const path of [`data/${name}`, ...othersOf(name)]) entries.set(path, { isFolder: true });
  }
  for (const { name, path, stats } of files) {
    const mtimeMs = layout?.keepsTimes ? stats.mtimeMs : undefined;
    entries.set(`data/${name}`, { path, size: stats.size, isExecutable: (stats.mode & 0o100) !== 0, mtimeMs });
    for (const other of othersOf(name)) entries.set(other, { sameAs: `data/${name}` });
  }
  return entries;
}
