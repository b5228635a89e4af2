import { type Hex, outputRoots, type ResultLeaf, resultTree, toHex } from "@conun/vm";
import { decodeBundleHeader, outputsBundleSize } from "../codec/outputs-bundle.ts";
import { storageError } from "../errors.ts";

/** Bytes of outputs that are read and hashed in one go, unless one alone has more. */
const HASHED_AT_ONCE = 4 * 2 ** 20;
/** Most bytes in front of a bundle's outputs. */
const MAX_RECORD_BYTES = 64 * 2 ** 20;

/**
 * The result root of a stored bundle, from all of its bytes, of which only some are in memory at a time.
 *
 * @param read Gives a part of it; less at its end.
 * @throws StorageError `STORAGE_CORRUPT` if it does not follow the format exactly, or holds no result.
 */
export async function storedRoot(
  size: number,
  read: (offset: number, length: number) => Promise<Uint8Array>,
): Promise<Hex> {
  const { firstTask, records, lengths } = decodeBundleHeader(await read(0, MAX_RECORD_BYTES), { open: true });
  let offset = outputsBundleSize(records.length, 0);
  if (records.length === 0 || lengths.reduce((sum, length) => sum + length, offset) !== size) {
    throw storageError("STORAGE_CORRUPT", "Not a bundle of outputs: it does not hold what its records say.");
  }
  const leaves: ResultLeaf[] = [];
  let bytes = 0;
  for (const [last, length] of lengths.entries()) {
    bytes += length;
    if (bytes < HASHED_AT_ONCE && last + 1 < lengths.length) continue;
    const part = await read(offset, bytes);
    let at = 0;
    const outputs = lengths.slice(leaves.length, last + 1).map((one) => {
      at += one;
      return part.subarray(at - one, at);
    });
    const roots = outputRoots(outputs);
    for (const [i, record] of records.slice(leaves.length, last + 1).entries()) {
      const outputRoot = roots.slice(32 * i, 32 * i + 32);
      const outputLength = lengths[leaves.length] ?? 0;
      leaves.push({ ...record, taskIndex: firstTask + leaves.length, outputRoot, outputLength });
    }
    [offset, bytes] = [offset + bytes, 0];
  }
  return toHex(resultTree(leaves).root);
}
