import { inputRegion, inputRoots } from "@conun/vm";
import { chunkRoot, concat, taskSeed } from "@conun/vm/internal";
import { splitOutput } from "@conun/vm/internal/pack";
import { inputsChunkSize } from "../codec/inputs-chunk.ts";
import { storageError } from "../errors.ts";
import { MAX_CHUNK_BYTES, MAX_REGION_BYTES } from "../publish/chunk-plan.ts";
import { deriveSeed } from "../publish/seeds.ts";
import { ChunkUploads, type InputsChunk } from "../publish/uploads.ts";
import type { OutputsJoin, PutOptions, Storage } from "../storage.ts";
import { StoredBundle } from "./stored-bundle.ts";

/** Largest bundle whose outputs are joined where they are stored. */
export const MAX_JOINED_BUNDLE: number = MAX_CHUNK_BYTES;

/**
 * What a task reads that is given these outputs: what they printed, one behind another.
 *
 * @throws StorageError `STORAGE_TOO_LARGE` if that is more than one input may have.
 */
export function joinedOutputs(outputs: readonly Uint8Array[]): Uint8Array {
  const printed = outputs.map((output) => splitOutput(output).stdout);
  checkJoined(
    outputs.length,
    printed.reduce((sum, { length }) => sum + length, 0),
  );
  const [only] = printed;
  return printed.length === 1 && only !== undefined ? only : concat(printed);
}

/** @throws StorageError `STORAGE_TOO_LARGE` if so many bytes do not fit into one input. */
export function checkJoined(count: number, size: number): void {
  if (size <= MAX_REGION_BYTES) return;
  const message = `${count} outputs have ${size} bytes together: too large for one input.`;
  const hint = "Take fewer outputs to a task, or join them in several steps.";
  throw storageError("STORAGE_TOO_LARGE", message, undefined, hint);
}

/** Outputs that are held apart before they are copied together: there may be millions of tiny ones. */
const LOOSE_OUTPUTS = 4096;

/**
 * Makes and stores chunks of inputs out of outputs that a storage holds.
 *
 * @param open Opens a bundle. By default it is read into memory.
 * @throws StorageError `STORAGE_BAD_INPUT` if tasks read what the bundles do not have, `STORAGE_TOO_LARGE` beyond 256 MiB
 * in one bundle or chunk, `STORAGE_CORRUPT` for what is no bundle, and what the storage throws.
 */
export async function storeJoined(
  { taskCount, chunkTasks, firstTask, seeding, seed = "0", args, bundles, inputs }: OutputsJoin,
  storage: Storage,
  options: PutOptions = {},
  open: (cid: string) => Promise<StoredBundle> = async (cid) => {
    const bytes = await storage.get(cid, { maxBytes: MAX_JOINED_BUNDLE, signal: options.signal });
    return StoredBundle.open(bytes.length, async (offset, length) => bytes.subarray(offset, offset + length));
  },
): Promise<readonly InputsChunk[]> {
  const uploads = new ChunkUploads(storage, options, () => undefined);
  const outputs = outputsOf(bundles, open);
  let next = 0;
  const read = async (first: number, count: number): Promise<Uint8Array> => {
    const taken: Uint8Array[] = [];
    const loose: Uint8Array[] = [];
    let size = 0;
    for (; next < first + count; next++) {
      const { done, value } = await outputs.next();
      if (done) throw storageError("STORAGE_BAD_INPUT", `There is no output ${next} in what was named.`);
      if (next < first) continue;
      const { stdout } = splitOutput(value);
      size += stdout.length;
      checkJoined(next - first + 1, size);
      // A copy: a view would keep the output's files in memory.
      if (loose.push(new Uint8Array(stdout)) === LOOSE_OUTPUTS) taken.push(concat(loose.splice(0)));
    }
    return concat([...taken, ...loose]);
  };
  try {
    for (let from = 0; from < inputs.length; from += chunkTasks) {
      const regions: Uint8Array[] = [];
      let bytes = 0;
      for (const [i, [first, count]] of inputs.slice(from, from + chunkTasks).entries()) {
        if (first < next) throw storageError("STORAGE_BAD_INPUT", `Output ${first} is asked for out of order.`);
        const [task, index] = [{ stdin: await read(first, count), args }, firstTask + from + i];
        const region = inputRegion({
          ...task,
          seed: seeding === "derived" ? deriveSeed(task, index, BigInt(seed)) : taskSeed(index),
        });
        bytes += region.length;
        if (inputsChunkSize(regions.push(region), bytes) > MAX_CHUNK_BYTES) {
          throw storageError("STORAGE_TOO_LARGE", `A chunk of inputs has more than ${MAX_CHUNK_BYTES} bytes.`);
        }
      }
      await uploads.add(regions, chunkRoot({ taskCount, chunkTasks }, inputRoots(regions)));
    }
    return await uploads.finish();
  } finally {
    await uploads.cancel();
  }
}

async function* outputsOf(
  bundles: readonly string[],
  open: (cid: string) => Promise<StoredBundle>,
): AsyncGenerator<Uint8Array, undefined, undefined> {
  for (const cid of bundles) yield* (await open(cid)).outputs();
}
