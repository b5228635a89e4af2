import { mkdir, readdir, readFile, rm, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { HostFailure } from "@conun/vm";
import pLimit from "p-limit";
import * as z from "zod/mini";
import { abortable } from "../../abort.ts";
import { mapAtOnce } from "../../concurrent.ts";
import { failure } from "../../errors/failure.ts";
import type { LoadOptions } from "../../runtimes/runtime.ts";
import { totalSize } from "../../sizes.ts";
import { writeAtomic } from "../atomic.ts";
import { blobPath, type Descriptor, MAX_JSON_BYTES } from "../images/image.ts";
import { touch } from "../last-use.ts";
import { digestOf } from "../packages/download.ts";
import { describeDownload, describeUnpacking, WAITING } from "./image-progress.ts";
import { imageConfig, writeLayout } from "./layout.ts";
import { isAbandoned, ownedName } from "./owned-names.ts";
import type { Podman } from "./podman.ts";

const PARALLEL_FETCHES = 3;
/** Images that are downloaded at once. Each needs disk space for its packed layers. */
const PARALLEL_IMAGES = 3;

const text = z.string().check(z.refine((value) => !value.includes("\0"), "contains a zero byte"));
const words = z.nullish(z.array(text));
/** All that is taken from an image's configuration. Volumes, user, health checks and labels are dropped. */
const settingsSchema = z.object({ Env: words, Entrypoint: words, Cmd: words, WorkingDir: z.nullish(text) });
const configSchema = z.object({
  config: z.nullish(settingsSchema),
  rootfs: z.object({ diff_ids: z.array(z.string().check(z.regex(/^sha256:[0-9a-f]{64}$/))) }),
});

type Blob = Descriptor & { readonly key?: string | undefined };

export interface ImageSource<B extends Blob> extends Pick<LoadOptions, "onImage" | "onImageMissing"> {
  readonly config: B;
  readonly layers: readonly B[];
  /** Writes a blob to a file, and checks its digest. */
  fetch(blob: B, file: string): Promise<void>;
}

interface ImageRecord {
  /** Podman's id of the image. */
  readonly id: string;
  readonly settings: z.infer<typeof settingsSchema>;
  /** The {@link blobName} of each layer. */
  readonly layers: readonly string[];
}

/** An entry of Podman's list of layers. */
interface StoredLayer {
  readonly id: string;
  readonly parent?: string;
  readonly "compressed-diff-digest"?: string;
  readonly "diff-digest"?: string;
  readonly "diff-size"?: number;
}

/** An image that is not evicted until it is released. */
export interface HeldImage extends ImageRecord {
  release(): Promise<void>;
}

/** It includes the key, so that a job cannot use a cached private layer of which it knows only the digest. */
const blobName = ({ digest, key }: Blob): string => digestOf(`${digest} ${key ?? ""}`);

/** Podman's images, within a size bound. `images/KEY` describes one, and its time is that of the last use. */
export class ImageStore {
  readonly #podman: Podman;
  readonly #directory: string;
  readonly #maxBytes: number;
  readonly #onFull: () => Promise<void>;
  readonly #downloads = pLimit(PARALLEL_IMAGES);
  /** One at a time, because each may evict layers that the next one needs. */
  readonly #imports = pLimit(1);
  /** The loads under way, each with the digests of the blobs that it lacks. */
  readonly #loads = new Map<Promise<unknown>, readonly string[]>();
  /** By key. */
  readonly #progress = new Map<string, () => string>();

  /** @param onFull Called before images are evicted. */
  constructor(podman: Podman, directory: string, maxBytes: number, onFull: () => Promise<void>) {
    this.#onFull = onFull;
    this.#podman = podman;
    this.#directory = directory;
    this.#maxBytes = maxBytes;
  }

  /** @throws HostFailure; ConunError `IMAGE_INVALID`; what `fetch` throws. */
  async acquire<B extends Blob>(source: ImageSource<B>, signal?: AbortSignal): Promise<HeldImage> {
    const key = digestOf([source.config, ...source.layers].map(blobName).join());
    const lease = this.#path("leases", `${ownedName()}.${key}`);
    await writeFile(lease, "");
    const release = async (): Promise<void> => {
      await touch(this.#path("images", key));
      await rm(lease, { force: true });
    };
    try {
      return { ...((await this.#find(key)) ?? (await this.#load(key, source, signal))), release };
    } catch (error) {
      await release();
      throw error;
    }
  }

  /** The folders of an image's layers, the lowest first. Asking Podman would delay each job by 0.2 seconds. */
  async layerFolders({ id }: HeldImage): Promise<string[]> {
    const image = (await this.#listed<{ id: string; layer?: string }>("images")).find((one) => one.id === id);
    if (image === undefined) throw new HostFailure("host-broken", "The image is no longer in this machine's store.");
    const parents = new Map((await this.#layers()).map((layer) => [layer.id, layer.parent]));
    const folders: string[] = [];
    for (let layer = image.layer; layer !== undefined; layer = parents.get(layer)) {
      folders.unshift(this.#path("store", "overlay", layer, "diff"));
    }
    return folders;
  }

  /** Resolves when no import is under way, including one whose caller has given up. */
  async idle(): Promise<void> {
    await Promise.allSettled(this.#loads.keys());
  }

  #path(...parts: string[]): string {
    return join(this.#directory, ...parts);
  }

  #record(key: string): Promise<ImageRecord | undefined> {
    return readFile(this.#path("images", key), "utf8")
      .then(JSON.parse)
      .catch(() => undefined);
  }

  async #keys(): Promise<string[]> {
    return (await readdir(this.#path("images"))).filter((name) => /^[0-9a-f]{64}$/.test(name));
  }

  async #find(key: string): Promise<ImageRecord | undefined> {
    const record = await this.#record(key);
    if (record === undefined) return undefined;
    const images = await this.#listed<{ id: string }>("images");
    return images.some(({ id }) => id === record.id) ? record : undefined;
  }

  /** Waits for the loads that lack one of the same blobs, so that no blob is fetched twice. */
  async #load<B extends Blob>(key: string, source: ImageSource<B>, signal?: AbortSignal): Promise<ImageRecord> {
    source.onImageMissing?.(() => this.#progress.get(key)?.() ?? WAITING);
    const lacking = [source.config, ...(await this.#missing(source.layers))].map(({ digest }) => digest);
    const earlier = [...this.#loads].filter(([, digests]) => digests.some((digest) => lacking.includes(digest)));
    const imported = async (): Promise<ImageRecord> => {
      signal?.throwIfAborted();
      return (await this.#find(key)) ?? (await this.#import(key, source));
    };
    signal?.throwIfAborted();
    const load: Promise<ImageRecord> = Promise.allSettled(earlier.map(([other]) => other))
      .then(() => this.#downloads(imported))
      .finally(() => this.#loads.delete(load));
    this.#loads.set(load, lacking);
    return abortable(load, signal);
  }

  async #import<B extends Blob>(key: string, source: ImageSource<B>): Promise<ImageRecord> {
    const bytes = totalSize(source.layers);
    if (bytes > this.#maxBytes) throw this.#tooLarge();
    source.onImage?.("loading", bytes);
    const layout = this.#path("work", ownedName());
    try {
      await mkdir(layout);
      const missing = await this.#missing(source.layers);
      this.#progress.set(key, () => describeDownload(layout, missing));
      const { config, rootfs } = await readConfig(source, join(layout, "config"));
      const settings = config ?? {};
      // The label gives each source its own id, even if two claim the same content.
      const own = imageConfig(rootfs.diff_ids, {
        WorkingDir: settings.WorkingDir || "/",
        Labels: { "conun.key": key },
      });
      const name = `localhost/conun:${key}`;
      await writeLayout(layout, name, own, source.layers);
      const fetch = (layer: B): Promise<void> => source.fetch(layer, join(layout, blobPath(layer.digest)));
      await fetchAll(missing, fetch);
      const record = { id: own.digest.slice("sha256:".length), settings, layers: source.layers.map(blobName) };
      await this.#imports(async () => {
        const evicted = (await this.#missing(source.layers)).filter((layer) => !missing.includes(layer));
        await fetchAll(evicted, fetch);
        this.#progress.set(key, () => describeUnpacking(missing));
        await writeAtomic(this.#path("images", key), JSON.stringify(record));
        await this.#podman.import(layout, name);
        if (await this.#evict(key)) return;
        await this.#remove(key);
        throw this.#tooLarge();
      });
      source.onImage?.("loaded", bytes);
      return record;
    } finally {
      this.#progress.delete(key);
      await rm(layout, { recursive: true, force: true });
    }
  }

  /** The layers that must be fetched, each once. */
  async #missing<B extends Blob>(layers: readonly B[]): Promise<B[]> {
    const records = await Promise.all((await this.#keys()).map((key) => this.#record(key)));
    const known = new Set(records.flatMap((record) => record?.layers ?? []));
    const stored = new Set(
      (await this.#layers()).flatMap((layer) => [layer["compressed-diff-digest"], layer["diff-digest"]]),
    );
    const missing = layers.filter((layer) => !known.has(blobName(layer)) || !stored.has(layer.digest));
    return [...new Map(missing.map((layer) => [blobName(layer), layer])).values()];
  }

  #layers(): Promise<StoredLayer[]> {
    return this.#listed("layers");
  }

  /** Reads the store's own list, which needs no lock. No Podman command lists layers with their digests and sizes. */
  async #listed<Entry>(kind: "images" | "layers"): Promise<Entry[]> {
    const list = await readFile(this.#path("store", `overlay-${kind}`, `${kind}.json`), "utf8").catch((error) => {
      if (error.code === "ENOENT") return "[]";
      throw error;
    });
    return JSON.parse(list) ?? [];
  }

  async #fits(): Promise<boolean> {
    return (await this.#layers()).reduce((sum, layer) => sum + (layer["diff-size"] ?? 0), 0) <= this.#maxBytes;
  }

  /** Removes unused images other than `kept`, the least recently used first. @returns Whether the rest fits. */
  async #evict(kept: string): Promise<boolean> {
    const lastUse = async (key: string) => (await stat(this.#path("images", key)).catch(() => undefined))?.mtimeMs ?? 0;
    const images = await Promise.all((await this.#keys()).map(async (key) => ({ key, usedAt: await lastUse(key) })));
    for (const { key } of images.sort((a, b) => a.usedAt - b.usedAt)) {
      if (await this.#fits()) return true;
      await this.#onFull();
      const leases = await readdir(this.#path("leases"));
      const isHeld = key === kept || leases.some((lease) => lease.endsWith(key) && !isAbandoned(lease));
      // Podman refuses while a finished container of the image is still being removed.
      if (!isHeld) await this.#remove(key).catch(() => undefined);
    }
    if (await this.#fits()) return true;
    // An import that failed halfway leaves layers that belong to no image.
    await this.#podman.call(["system", "check", "--quick", "--repair", "--max=1h"]).catch(() => undefined);
    return this.#fits();
  }

  async #remove(key: string): Promise<void> {
    const record = await this.#record(key);
    if (record !== undefined) await this.#podman.call(["rmi", "--ignore", "--no-prune", record.id]);
    await rm(this.#path("images", key), { force: true });
  }

  #tooLarge(): HostFailure {
    const size = `${Math.round(this.#maxBytes / 2 ** 20)} MiB`;
    return new HostFailure(
      "host-broken",
      `The image does not fit in this machine's image store of ${size}, with those in use.`,
    );
  }
}

/** Waits for every fetch even if one fails, so that none writes to a folder that has been removed. */
async function fetchAll<B extends Blob>(layers: readonly B[], fetch: (layer: B) => Promise<void>): Promise<void> {
  const errors: unknown[] = [];
  // Layers with the same digest share a file, so they are fetched one after another.
  const digests = new Set(layers.map(({ digest }) => digest));
  await mapAtOnce(PARALLEL_FETCHES, digests, async (digest) => {
    for (const layer of layers) {
      if (layer.digest === digest && errors.length === 0) await fetch(layer).catch((error) => errors.push(error));
    }
  });
  if (errors.length > 0) throw errors[0];
}

async function readConfig<B extends Blob>(source: ImageSource<B>, file: string): Promise<z.infer<typeof configSchema>> {
  const refused = (why: string): Error =>
    failure("IMAGE_INVALID", `The image's configuration ${why}.`, { hint: "Build the image again." });
  if (source.config.size > MAX_JSON_BYTES) throw refused(`has more than ${MAX_JSON_BYTES} bytes`);
  await source.fetch(source.config, file);
  const value = await readFile(file, "utf8").then((json) => {
    try {
      return JSON.parse(json);
    } catch {
      throw refused("is not JSON");
    }
  });
  const parsed = configSchema.safeParse(value);
  if (!parsed.success) throw refused(`is not valid: ${z.prettifyError(parsed.error).slice(0, 300)}`);
  if (parsed.data.rootfs.diff_ids.length !== source.layers.length) throw refused("lists another number of layers");
  return parsed.data;
}
