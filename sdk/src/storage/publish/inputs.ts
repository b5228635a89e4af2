import { type Hex, inputRoots, toHex } from "@conun/vm";
import { chunkRoot, tasksRootOfChunks } from "@conun/vm/internal";
import { LEAF_BYTES } from "../cid.ts";
import { inputsChunkSize } from "../codec/inputs-chunk.ts";
import { encodeInputsIndex, type InputsIndex, packedRoots } from "../codec/manifest.ts";
import { storageError } from "../errors.ts";
import type { PutOptions, Storage, Stored } from "../storage.ts";
import { MAX_CHUNK_BYTES, MAX_CHUNK_TASKS } from "./chunk-plan.ts";
import { type PublishedTask, RegionReader } from "./regions.ts";
import { ChunkUploads, type InputsCheckpoint, type InputsChunk, stillStored } from "./uploads.ts";

/** Tasks that are looked at to choose the size of the chunks. */
const SAMPLE_TASKS = 4096;

export interface InputsProgress {
  /** Tasks whose inputs are hashed. */
  readonly hashed: number;
  /** Tasks whose inputs are stored. */
  readonly tasks: number;
  /** Bytes stored for them. */
  readonly bytes: number;
}

export interface PublishInputsOptions extends PutOptions {
  /** Tasks to a chunk, a power of two. Default: as many as make chunks of at most about 1 MiB. */
  readonly chunkTasks?: number | undefined;
  /** Called after each stored chunk. */
  readonly onProgress?: ((progress: InputsProgress) => void) | undefined;
  /** Goes on where storing the same inputs was interrupted before; its `chunkTasks` are taken. */
  readonly checkpoint?: InputsCheckpoint | undefined;
}

/** Inputs that were stored. */
export interface PublishedInputs {
  readonly tasksRoot: Hex;
  readonly taskCount: number;
  readonly chunkTasks: number;
  /** The inputs' index: goes into the job manifest. */
  readonly index: Stored;
}

/**
 * Stores the inputs of a job as they come, in memory bounded by some chunks, and computes the tasks root on the way:
 * hashing goes on while chunks are stored. A task without seed gets its index as seed.
 *
 * @throws StorageError `STORAGE_BAD_INPUT` without any task, or if chunks get too large; FormatError for a malformed
 *   task; what the storage or the iterable throws; the reason of the signal.
 */
export async function publishInputs(
  tasks: Iterable<PublishedTask> | AsyncIterable<PublishedTask>,
  storage: Storage,
  options: PublishInputsOptions = {},
): Promise<PublishedInputs> {
  const { signal, until, onProgress, checkpoint } = options;
  const asked = checkpoint?.chunkTasks ?? options.chunkTasks;
  checkChunkTasks(asked);
  const total = { tasks: 0, bytes: 0 };
  let stored: ReadonlyMap<number, InputsChunk> = new Map();
  const regions = new RegionReader(tasks);
  const uploads = new ChunkUploads(storage, { signal, until }, (place, chunk, count) => {
    total.tasks += count;
    total.bytes += chunk.size;
    if (!stored.has(place)) checkpoint?.onChunk(place, chunk);
    onProgress?.({ hashed: regions.count, ...total });
  });
  try {
    if (checkpoint !== undefined) stored = await stillStored(checkpoint.stored, storage, signal);
    const chunkTasks = asked ?? chooseChunkTasks(await regions.peek(SAMPLE_TASKS, LEAF_BYTES, signal));
    for (let place = 0; !regions.done; place++) {
      const before = stored.get(place);
      if (before !== undefined) {
        const count = await regions.skip(chunkTasks, signal);
        if (count > 0) uploads.keep(before, count);
        continue;
      }
      const chunk = await regions.read(chunkTasks, MAX_CHUNK_BYTES, signal);
      if (chunk.length === 0) break;
      checkChunk(chunk, chunkTasks, regions.done);
      // The root of a full chunk does not depend on how many tasks follow; that of a job's only chunk does.
      const taskCount = Math.max(regions.count, chunk.length);
      await uploads.add(chunk, chunkRoot({ taskCount, chunkTasks }, inputRoots(chunk)));
    }
    return await publishIndex(storage, { signal, until }, regions.count, chunkTasks, await uploads.finish());
  } finally {
    await uploads.cancel();
    await regions.close();
  }
}

async function publishIndex(
  storage: Storage,
  options: PutOptions,
  taskCount: number,
  chunkTasks: number,
  chunks: InputsIndex["chunks"],
): Promise<PublishedInputs> {
  if (taskCount === 0) throw storageError("STORAGE_BAD_INPUT", "There are no tasks.", undefined, "Pass one at least.");
  const tasksRoot = toHex(tasksRootOfChunks({ taskCount, chunkTasks }, packedRoots(chunks)));
  const index = encodeInputsIndex({ kind: "conun/inputs", version: 1, taskCount, chunkTasks, chunks });
  return { tasksRoot, taskCount, chunkTasks, index: await storage.put(index, options) };
}

/** As many tasks, a power of two, as make chunks that fit one leaf, if the others are like the first ones. */
function chooseChunkTasks(sample: readonly Uint8Array[]): number {
  const bytes = sample.reduce((sum, region) => sum + region.length, 0);
  const each = inputsChunkSize(sample.length, bytes) / Math.max(1, sample.length);
  const fits = Math.max(1, Math.min(MAX_CHUNK_TASKS, Math.floor(LEAF_BYTES / each)));
  return 2 ** Math.floor(Math.log2(fits));
}

function checkChunkTasks(chunkTasks: number | undefined): void {
  if (chunkTasks === undefined) return;
  if (chunkTasks >= 1 && Number.isInteger(Math.log2(chunkTasks))) return;
  throw storageError("STORAGE_BAD_INPUT", `chunkTasks must be a power of two, not ${chunkTasks}.`);
}

function checkChunk(chunk: readonly Uint8Array[], chunkTasks: number, last: boolean): void {
  const regionBytes = chunk.reduce((sum, region) => sum + region.length, 0);
  const isWhole = chunk.length === chunkTasks || last;
  if (isWhole && inputsChunkSize(chunk.length, regionBytes) <= MAX_CHUNK_BYTES) return;
  const message = `${chunkTasks} tasks make a chunk of more than ${MAX_CHUNK_BYTES} bytes.`;
  const hint = chunkTasks === 1 ? "Make the inputs smaller." : "Pass a smaller chunkTasks, or smaller inputs.";
  throw storageError("STORAGE_TOO_LARGE", message, undefined, hint);
}
