import { type ResultLeaf, resultTree, toHex } from "@conun/vm";
import { storageError } from "../../storage/errors.ts";
import { decodeOutputsHead } from "../../storage/outputs/head.ts";
import { byFirstUri } from "../../storage/read/objects.ts";
import type { Storage } from "../../storage/storage.ts";
import { type Candidate, type TaskResult, taskResults } from "./outputs.ts";

/** The leaves of results that were fetched without their outputs, by the empty array that all copies of such a result share. */
const publishedLeaves = new WeakMap<Uint8Array, ResultLeaf>();

/** Undefined for a result that has its output. */
export const publishedLeafOf = ({ output }: TaskResult): ResultLeaf | undefined => publishedLeaves.get(output);

/**
 * The result leaves of a batch, as a storage service describes its outputs.
 *
 * @throws StorageError unless one of the places has leaves that hash to the root.
 */
export function fetchLeaves(
  { batch, root }: Candidate,
  hints: readonly string[],
  storage: Required<Pick<Storage, "describeOutputs">>,
  signal: AbortSignal | undefined,
): Promise<{ readonly cid: string; readonly leaves: readonly ResultLeaf[] }> {
  const read = async (cid: string, providers: readonly string[]) => {
    const leaves = decodeOutputsHead(await storage.describeOutputs(cid, { providers, signal }));
    const isTrue = leaves.length === batch.count && toHex(resultTree(leaves).root) === root.toLowerCase();
    if (isTrue && leaves[0]?.taskIndex === Number(batch.firstTask)) return { cid, leaves };
    throw storageError("STORAGE_WRONG_ROOT", `What is said of the outputs ${cid} does not hash to ${root}.`);
  };
  return byFirstUri(`The outputs of ${root}`, hints, read, signal);
}

/** The results of a batch with empty outputs, which is enough to check them. Undefined if the storage cannot describe them. */
export async function fetchWithoutOutputs(
  candidate: Candidate,
  hints: readonly string[],
  storage: Storage,
  signal: AbortSignal,
): Promise<TaskResult[] | undefined> {
  if (storage.describeOutputs === undefined) return undefined;
  const described = await fetchLeaves(candidate, hints, storage as Required<Storage>, signal).catch(() => undefined);
  if (described === undefined) return undefined;
  const results = described.leaves.map((leaf) => {
    const output = new Uint8Array(0);
    publishedLeaves.set(output, leaf);
    return { ...leaf, output };
  });
  return taskResults(candidate, results);
}
