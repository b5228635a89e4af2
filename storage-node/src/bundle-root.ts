import { setImmediate as nextLoop } from "node:timers/promises";
import {
  contentCid,
  type OpenFile,
  type ReadOptions,
  readRange,
  StoredBundle,
  storageError,
  storedRoot,
} from "@conun/sdk/internal/storage";
import type { Hex } from "@conun/vm";
import pLimit from "p-limit";
import type { HeliaStorage } from "./helia-storage.ts";

const turns = pLimit(1);

/** Gives a part back in its turn. One part is hashed per pass of the event loop, however many bundles are being read. */
const inTurn = (part: Uint8Array): Promise<Uint8Array> => turns(() => nextLoop(part));

const readerOf = (file: OpenFile) => (offset: number, length: number) => readRange(file, offset, length).then(inTurn);

/** Opens a bundle that is here, or in the group. Throws StorageError `STORAGE_CORRUPT` if it is no bundle. */
export async function openBundle(node: HeliaStorage, cid: string, options: ReadOptions): Promise<StoredBundle> {
  const file = await node.open(cid, options);
  return StoredBundle.open(file.size, readerOf(file));
}

/** The result root of a bundle that is here, from its bytes. Throws StorageError `STORAGE_CORRUPT` if it is no bundle. */
export async function bundleRoot(node: HeliaStorage, cid: string): Promise<Hex> {
  const file = await node.open(cid);
  async function* parts(): AsyncGenerator<Uint8Array> {
    for await (const part of file.content()) yield await inTurn(part);
  }
  // The same bytes can be cut into blocks that readers refuse.
  if ((await contentCid(parts())) === cid) return storedRoot(file.size, readerOf(file));
  throw storageError("STORAGE_CORRUPT", `${cid} is not the CID that its bytes have when they are stored here.`);
}
