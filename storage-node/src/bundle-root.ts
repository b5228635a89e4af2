import { contentCid, readFile, storageError, storedRoot } from "@conun/sdk/storage/parts";
import type { Hex } from "@conun/vm";
import type { HeliaStorage } from "./helia-storage.ts";

/** The result root of a bundle that is here, from its bytes. Throws StorageError `STORAGE_CORRUPT` if it is no bundle. */
export async function bundleRoot(node: HeliaStorage, cid: string): Promise<Hex> {
  const { size, content } = await node.open(cid);
  const root = await storedRoot(size, (offset, length) =>
    readFile(cid, (block) => node.readBlock(block), { offset, length, maxBytes: size }),
  );
  // The same bytes can be cut into blocks that readers refuse.
  if ((await contentCid(content())) === cid) return root;
  throw storageError("STORAGE_CORRUPT", `${cid} is not the CID that its bytes have when they are stored here.`);
}
