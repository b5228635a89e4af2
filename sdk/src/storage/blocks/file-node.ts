import type { CID } from "multiformats/cid";
import { checkCid, DAG_PB } from "../cid.ts";
import { storageError } from "../errors.ts";
import { reasonOf } from "../signals.ts";

/** One block of a file: its own bytes come first, then those of its children. */
export interface FileNode {
  /** Bytes of content in the block and below it, as it declares them. */
  readonly size: number;
  readonly data: Uint8Array;
  readonly children: readonly { readonly cid: CID; readonly size: number }[];
}

/** Most levels of inner nodes in a file. */
export const MAX_DEPTH = 32;

/** Decodes a block of a UnixFS file. Throws StorageError `STORAGE_CORRUPT` if it is anything else. */
export async function decodeFileNode(cid: CID, block: Uint8Array): Promise<FileNode> {
  if (cid.code !== DAG_PB) return { size: block.length, data: block, children: [] };
  // Only the exporter's decoder is used: its `content()` reads the whole file ahead, however slow the consumer is.
  const { exporter } = await import("ipfs-unixfs-exporter");
  try {
    const entry = await exporter(cid, {
      *get() {
        yield block;
      },
    });
    if (entry.type !== "file") throw new Error(`it is a ${entry.type}`);
    const { unixfs, node } = entry;
    if (unixfs.type !== "file" && unixfs.type !== "raw") throw new Error(`it is a ${unixfs.type}`);
    if (node.Links.length !== unixfs.blockSizes.length) throw new Error("its links and sizes differ in number");
    const children = node.Links.map(({ Hash }, i) => ({ cid: checkCid(Hash), size: Number(unixfs.blockSizes[i]) }));
    return { size: Number(entry.size), data: unixfs.data ?? new Uint8Array(), children };
  } catch (error) {
    throw storageError("STORAGE_CORRUPT", `Block ${cid} is not part of a file: ${reasonOf(error)}.`, error);
  }
}
