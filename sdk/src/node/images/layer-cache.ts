// Layers of packages, which are built once for each machine. Builds share the files of equal layers.

import { existsSync } from "node:fs";
import { mkdir, rename, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import * as z from "zod/mini";
import { DAY_MS } from "../../time-units.ts";
import { touch, unusedIn } from "../last-use.ts";
import type { LayerEntries } from "../packages/entries.ts";
import { withFolder } from "../packages/folders.ts";
import { findOrMake } from "../packages/lock.ts";
import type { Following } from "../packages/progress.ts";
import { conunPaths } from "../paths.ts";
import { Digester, fileStream, MEDIA_TYPES, measure } from "./image.ts";
import { gzipped, type Layer, packLayer, sizeOf } from "./layers.ts";
import { areUnchanged, digestsOf } from "./read-files.ts";
import { readRecord, writeRecord } from "./records.ts";

/** Changes whenever the same key would give other layers. */
const LAYER_FORMAT = 2;
/** What was not used for this long is removed when something new is cached. */
const KEPT_MS = 30 * DAY_MS;

const packedSchema = z.object({ digest: z.string(), size: z.int(), diffId: z.string() });
const builtSchema = z.object({
  layers: z.array(z.extend(packedSchema, { isPublic: z.boolean() })),
  facts: z.unknown(),
  read: z.optional(z.record(z.string(), z.string())),
});
type Built = z.infer<typeof builtSchema>;

export interface LayerContent {
  readonly entries: LayerEntries;
  readonly isPublic: boolean;
}

export interface LayerRecipe<T> {
  /** Everything that the layers depend on, as JSON, except the content of the files that `build` reports. */
  readonly key: unknown;
  /** Where relative paths in the key start. Other folders share the layers only if no local file was read. */
  readonly folder?: string;
  /** For progress messages. */
  readonly name: string;
  /** Installs into an empty folder. */
  build(folder: string): Promise<{
    readonly contents: readonly LayerContent[];
    /** Kept with the layers, as JSON. */
    readonly facts: T;
    /** The files of this machine that the installer has read. The layers are built again when one changes. */
    readonly read?: readonly string[];
  }>;
}

const layerFolder = (): string => join(conunPaths().cache, "images", "layers");
const pathOf = (digest: string): string => join(layerFolder(), digest.replace(":", "-"));

/** @throws ConunError `CACHE_UNWRITABLE`, and what `build` throws. */
export async function cachedLayers<T>(
  recipe: LayerRecipe<T>,
  following: Following,
): Promise<{ readonly layers: Layer[]; readonly facts: T }> {
  const key = ["layers", LAYER_FORMAT, recipe.key];
  const ownKey = [...key, recipe.folder];
  const make = async (): Promise<Built> => {
    const built = await withFolder((staging) => build(recipe, staging, following));
    await writeRecord(Object.keys(built.read ?? {}).length > 0 ? ownKey : key, built);
    await removeUnused(layerFolder());
    return built;
  };
  const findAny = async (): Promise<Built | undefined> =>
    (await find(ownKey, following.signal)) ?? find(key, following.signal);
  const built = await findOrMake(key, { find: findAny, make }, following);
  const layers = built.layers.map((layer) => ({
    ...layer,
    mediaType: MEDIA_TYPES.gzip,
    open: () => fileStream(pathOf(layer.digest)),
  }));
  return { layers, facts: built.facts as T };
}

export async function removeUnused(folder: string): Promise<void> {
  for (const old of await unusedIn(folder, KEPT_MS)) await rm(old, { recursive: true, force: true });
}

async function find(key: unknown, signal: AbortSignal | undefined): Promise<Built | undefined> {
  const built = await readRecord(key, builtSchema);
  const paths = built?.layers.map(({ digest }) => pathOf(digest)) ?? [];
  await Promise.all(paths.map(touch));
  return paths.every(existsSync) && (await areUnchanged(built?.read ?? {}, signal)) ? built : undefined;
}

async function build<T>(recipe: LayerRecipe<T>, staging: string, { onProgress, signal }: Following): Promise<Built> {
  const start = Date.now();
  const { contents, facts, read = [] } = await recipe.build(staging);
  const digests = await digestsOf(read, start, signal);
  await mkdir(layerFolder(), { recursive: true });
  const layers: Built["layers"] = [];
  for (const [index, { entries, isPublic }] of contents.entries()) {
    const onShare = (share: number): void => onProgress?.(`packing ${recipe.name}`, (index + share) / contents.length);
    const packed = await pack(entries, join(staging, "layer"), onShare, signal);
    await touch(pathOf(packed.digest));
    layers.push({ ...packed, isPublic });
  }
  return { layers, facts, read: digests };
}

/** Puts a layer into the cache. Hashing is much faster than compressing, so an earlier layer that looks the same is compared first. */
async function pack(
  entries: LayerEntries,
  temporary: string,
  onShare: (share: number) => void,
  signal: AbortSignal | undefined,
): Promise<z.infer<typeof packedSchema>> {
  const listing = ["packed", [...entries].map(([name, entry]) => `${name} ${sizeOf(entry)}`).sort()];
  const earlier = await readRecord(listing, packedSchema);
  if (earlier !== undefined && existsSync(pathOf(earlier.digest))) {
    if ((await measure(packLayer(entries, onShare), signal)).digest === earlier.diffId) return earlier;
  }
  const plain = new Digester();
  const packed = new Digester();
  await writeFile(temporary, packed.through(gzipped(plain.through(packLayer(entries, onShare)))), {
    signal,
    flush: true,
  });
  await rename(temporary, pathOf(packed.digest));
  const layer = { digest: packed.digest, size: packed.size, diffId: plain.digest };
  await writeRecord(listing, layer);
  return layer;
}
