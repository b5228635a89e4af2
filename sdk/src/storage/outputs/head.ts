import type { ResultLeaf } from "@conun/vm";
import { concat } from "@conun/vm/internal";
import { sleep } from "../../abort.ts";
import { decodeBundleHeader, outputsBundleSize } from "../codec/outputs-bundle.ts";
import { storageError } from "../errors.ts";
import { StoredBundle } from "./stored-bundle.ts";

const ROOT_BYTES = 32;

/** What a bundle says of its outputs, without them: its beginning up to the first output, then the root of each. */
export async function outputsHead(bundle: Uint8Array): Promise<Uint8Array> {
  const read = (offset: number, length: number) => sleep(0).then(() => bundle.subarray(offset, offset + length));
  const parts: Uint8Array[] = [];
  for await (const part of streamOutputsHead(await StoredBundle.open(bundle.length, read))) parts.push(part);
  return concat(parts);
}

/** The same in parts, for a bundle that is not in memory. */
export async function* streamOutputsHead(bundle: StoredBundle): AsyncGenerator<Uint8Array> {
  yield* bundle.header();
  for await (const leaves of bundle.leaves()) yield concat(leaves.map(({ outputRoot }) => outputRoot));
}

/** Bytes of the head of so many results. */
export const outputsHeadSize = (count: number): number => outputsBundleSize(count, 0) + ROOT_BYTES * count;

/**
 * The leaves of the result tree that a head tells of; whether they are true, the root of that tree shows.
 *
 * @throws StorageError `STORAGE_CORRUPT` if it does not follow the format.
 */
export function decodeOutputsHead(head: Uint8Array): ResultLeaf[] {
  const { firstTask, records, lengths } = decodeBundleHeader(head, { open: true });
  const recordsEnd = outputsBundleSize(records.length, 0);
  if (head.length !== outputsHeadSize(records.length)) {
    throw storageError("STORAGE_CORRUPT", `Not what a bundle says of its outputs: it has ${head.length} bytes.`);
  }
  return records.map((record, i) => ({
    ...record,
    taskIndex: firstTask + i,
    outputRoot: head.slice(recordsEnd + ROOT_BYTES * i, recordsEnd + ROOT_BYTES * (i + 1)),
    outputLength: lengths[i] ?? 0,
  }));
}
