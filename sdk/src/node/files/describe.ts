import { createReadStream } from "node:fs";
import type { Hex } from "@conun/vm";
import type { StoredFile } from "../../files/stored-file.ts";
import { encryptBlob } from "../../private/blobs.ts";
import { contentCid, writeFile } from "../../storage/blocks/write-file.ts";
import { LEAF_BYTES } from "../../storage/cid.ts";

export interface DescribeOptions {
  /** Gives the key for the CID of a plaintext. With it, files are encrypted. */
  readonly keyOf?: ((plainCid: string) => Promise<Hex>) | undefined;
  readonly signal?: AbortSignal | undefined;
  /** Called with increments, which add up to the size of the content. */
  readonly onBytes?: ((bytes: number) => void) | undefined;
}

/** The bytes of a local file as they are stored. */
export function storedContent(path: string, { key, size }: Omit<StoredFile, "cid">): AsyncIterable<Uint8Array> {
  const content = createReadStream(path, { highWaterMark: LEAF_BYTES });
  return key === undefined ? content : encryptBlob({ key, size }, content);
}

/** What a local file will be in storage. */
export async function describeFile(
  path: string,
  { keyOf, signal, onBytes }: DescribeOptions = {},
): Promise<StoredFile> {
  const { cid, size } = await writeFile(createReadStream(path), async () => undefined, { signal });
  onBytes?.(size);
  if (keyOf === undefined) return { cid, size };
  const key = await keyOf(cid);
  return { cid: await contentCid(storedContent(path, { key, size })), size, key };
}
