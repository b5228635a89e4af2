// Layers of packages, which are built once for each machine.

import { readFile, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { touch, unusedIn } from "../last-use.ts";
import { digestOf } from "../packages/download.ts";
import { folderOnce, withFolder } from "../packages/folders.ts";
import type { Following } from "../packages/progress.ts";
import { Digester, fileStream, MEDIA_TYPES } from "./image.ts";
import { gzipped, type Layer, type LayerEntries, packLayer } from "./layers.ts";

/** Changes whenever the same key would give another layer. */
const LAYER_FORMAT = 1;
/** A layer that was not used for this long is removed when another one is built. */
const KEPT_MS = 30 * 86_400_000;

export interface LayerRecipe<T> {
  /** Everything that the layer depends on, as JSON. */
  readonly key: unknown;
  /** For progress messages. */
  readonly name: string;
  /** Installs into an empty folder. `facts` are kept with the layer, as JSON. */
  build(folder: string): Promise<{ readonly entries: LayerEntries; readonly facts: T }>;
}

/** @throws ConunError `CACHE_UNWRITABLE`, and what `build` throws. */
export async function cachedLayer<T>(
  { key, name, build }: LayerRecipe<T>,
  { onProgress, signal }: Following,
): Promise<{ readonly layer: Layer; readonly facts: T }> {
  let isNew = false;
  const id = digestOf(JSON.stringify([LAYER_FORMAT, key])).slice(0, 32);
  const folder = await folderOnce(join("images", "layers", id), (empty) =>
    withFolder(async (staging) => {
      const { entries, facts } = await build(staging);
      const [plain, packed] = [new Digester(), new Digester()];
      const tar = packLayer(entries, (share) => onProgress?.(`packing ${name}`, share));
      await writeFile(join(empty, "layer"), packed.through(gzipped(plain.through(tar))), { signal, flush: true });
      const record = { digest: packed.digest, size: packed.size, diffId: plain.digest, facts };
      await writeFile(join(empty, "layer.json"), JSON.stringify(record), { flush: true });
      isNew = true;
    }),
  );
  await touch(folder);
  for (const old of isNew ? await unusedIn(dirname(folder), KEPT_MS) : [])
    await rm(old, { recursive: true, force: true });
  const { facts, ...record } = JSON.parse(await readFile(join(folder, "layer.json"), "utf8"));
  return { layer: { ...record, mediaType: MEDIA_TYPES.gzip, open: () => fileStream(join(folder, "layer")) }, facts };
}
