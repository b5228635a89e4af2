import { statfs } from "node:fs/promises";
import { join } from "node:path";
import { DAG_PB, decodeFileNode, LEAF_BYTES, parseCid } from "@conun/sdk/internal/storage";
import type { Stored } from "@conun/sdk/storage";
import { DiskCache } from "@conun/vm/internal/pool";
import type { Config } from "../config/schema.ts";
import { digestIn } from "./block-digest.ts";

/** While it loads, an image takes up to this multiple of its size: blocks, layer files and unpacked layers. */
const LOADING_FACTOR = 5;
/** A DiskCache exceeds its size by a sixteenth before it deletes anything. */
const USABLE_SHARE = 16 / 17;

/** Keeps the blocks of images for other workers, as storage has them. Podman keeps only unpacked layers. */
export class ImageBlocks {
  readonly #stateDir: string;
  readonly #files: DiskCache;

  constructor(stateDir: string, { storage, containers }: Pick<Config, "storage" | "containers">) {
    const bytes = (storage.share_gib ?? containers.image_cache_gib / 2) * 2 ** 30;
    this.#stateDir = stateDir;
    this.#files = new DiskCache(join(stateDir, "containers", "blocks"), "block", bytes * USABLE_SHARE);
  }

  read(cid: string): Promise<Uint8Array | undefined> {
    return this.#files.read(digestIn(cid));
  }

  has(cid: string): Promise<boolean> {
    return this.#files.has(digestIn(cid));
  }

  keep(cid: string, fetch: () => Promise<Uint8Array>): Promise<Uint8Array> {
    return this.#files.keep(digestIn(cid), fetch);
  }

  /** Whether the disk can hold an image's blocks as well as the image. */
  hasRoomFor(imageBytes: number): Promise<boolean> {
    return statfs(this.#stateDir).then(
      ({ bavail, bsize }) => bavail * bsize >= LOADING_FACTOR * imageBytes,
      () => false,
    );
  }

  /** The CIDs of a layer's blocks; none if its inner nodes are not here. @throws StorageError if it is malformed. */
  async blocksOf({ cid, size }: Stored): Promise<string[]> {
    const found = new Set([cid]);
    for (const text of found) {
      const node = parseCid(text);
      if (node.code !== DAG_PB) continue;
      const block = await this.read(text);
      if (block === undefined || found.size > 2 * Math.ceil(size / LEAF_BYTES)) return [];
      for (const child of (await decodeFileNode(node, block)).children) found.add(`${child.cid}`);
    }
    return [...found];
  }
}
