import { CID } from "multiformats/cid";
import * as raw from "multiformats/codecs/raw";
import { type GetBlock, openFile } from "../blocks/read-file.ts";
import { MAX_BLOCK_BYTES } from "../cid.ts";
import { storageError } from "../errors.ts";
import type { GetOptions, Storage, Stored } from "../storage.ts";

export interface StreamOptions extends Pick<GetOptions, "providers" | "signal"> {
  /** The first byte to read. */
  readonly offset?: number | undefined;
}

/** Reads an object of any size with a few blocks in memory. Time-outs apply to each block. Throws StorageError. */
export async function* streamObject(
  { cid, size }: Stored,
  storage: Pick<Storage, "get">,
  { offset, providers, signal }: StreamOptions = {},
): AsyncGenerator<Uint8Array> {
  // Storages address blocks by their hash, so the raw CID of an inner node gives that node, not the content below it.
  const getBlock: GetBlock = ({ multihash }) =>
    storage.get(CID.createV1(raw.code, multihash).toString(), { providers, signal, maxBytes: MAX_BLOCK_BYTES });
  const file = await openFile(cid, getBlock, { maxBytes: size, signal });
  if (file.size !== size) throw storageError("STORAGE_CORRUPT", `${cid} has ${file.size} bytes instead of ${size}.`);
  yield* file.content(offset);
}
