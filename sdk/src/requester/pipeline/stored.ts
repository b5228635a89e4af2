import { inputRegion, inputRoots, toHex } from "@conun/vm";
import { chunkRoot } from "@conun/vm/internal";
import { decodeInputsChunk } from "../../storage/codec/inputs-chunk.ts";
import { storageError } from "../../storage/errors.ts";
import { joinedOutputs } from "../../storage/outputs/join.ts";
import { ChunkPlan } from "../../storage/publish/chunk-plan.ts";
import { regionBytes } from "../../storage/publish/regions.ts";
import { deriveSeed, type JobSeed } from "../../storage/publish/seeds.ts";
import type { InputsCheckpoint, InputsChunk } from "../../storage/publish/uploads.ts";
import type { OutputsJoin } from "../../storage/storage.ts";
import type { Storages } from "../../storage/storages.ts";
import type { Job } from "../job.ts";
import type { LazyBytes } from "../plan/inputs.ts";
import { fetchResults } from "../track/fetch-results.ts";
import { type Group, groupOutputs, type TaskSpan } from "./groups.ts";
import { findBatches, ifAble, type Joiner, type StoredBatch } from "./stored-batches.ts";

/** What one request makes: about as many bytes, and as many chunks and tasks at most. */
const MADE_AT_ONCE = { bytes: 64 * 2 ** 20, chunks: 256, tasks: 65_536 } as const;

/**
 * Outputs of jobs that are over as inputs of another one, made where they are stored. Only those are read here that are
 * measured, and one more, by which the storage is checked.
 */
export class StoredOutputs {
  /** Tasks that become no input because one of their group failed or has no result, counted through all jobs. */
  readonly leftOut: readonly TaskSpan[];
  readonly #storages: Storages;
  readonly #joiner: Joiner;
  readonly #batches: readonly StoredBatch[];
  readonly #groups: readonly Group[];
  #last: { readonly batch: StoredBatch; readonly outputs: Promise<readonly Uint8Array[]> } | undefined;

  private constructor(
    storages: Storages,
    joiner: Joiner,
    batches: readonly StoredBatch[],
    tasks: number,
    size: number,
  ) {
    this.#storages = storages;
    this.#joiner = joiner;
    this.#batches = batches;
    const { groups, leftOut } = groupOutputs(batches, tasks, size);
    this.#groups = groups;
    this.leftOut = leftOut;
  }

  /**
   * Finds the outputs of jobs.
   *
   * @param size Outputs that one input is made of.
   * @returns Undefined where the storage joins no outputs, or does not have all of them in bundles; and where tasks ran out of steps,
   * whose outputs another job may have.
   */
  static async find(
    jobs: readonly Job[],
    storages: Storages,
    size: number,
    signal?: AbortSignal,
  ): Promise<StoredOutputs | undefined> {
    const batches = await findBatches(jobs, storages.storage, signal);
    if (batches === undefined || batches.some(({ cut, hasFiles }) => cut.length > 0 || hasFiles)) return undefined;
    const tasks = jobs.reduce((sum, { spec }) => sum + Number(spec.taskCount), 0);
    return new StoredOutputs(storages, storages.storage as Joiner, batches, tasks, size);
  }

  /** How many inputs there are. */
  get count(): number {
    return this.#groups.length;
  }

  /** The inputs, each read when its turn comes. */
  *inputs(): Generator<LazyBytes, void, undefined> {
    for (const group of this.#groups) {
      yield { size: group.size, arrayBuffer: async () => new Uint8Array(await this.#read(group)).buffer };
    }
  }

  /**
   * Has the storage make the inputs.
   *
   * @param program What tasks have as their first argument.
   * @returns What spares storing them; undefined where the storage cannot make them.
   * @throws StorageError `STORAGE_WRONG_ROOT` if it made something else of the outputs.
   */
  async join(program: string, seed: JobSeed, signal?: AbortSignal): Promise<InputsCheckpoint | undefined> {
    const made = await ifAble(signal, async () => {
      const plan = new ChunkPlan();
      const argsBytes = new TextEncoder().encode(program).length + 1;
      for (const { size } of this.#groups) plan.add(regionBytes(size, argsBytes));
      const { chunkTasks } = plan;
      const stored = new Map<number, InputsChunk>();
      for (const part of this.#parts(chunkTasks)) {
        const join = { ...part, args: [program], seeding: "derived", seed: String(seed) } as const;
        const chunks = await this.#joiner.joinOutputs(join, { signal });
        for (const chunk of chunks) stored.set(stored.size, chunk);
      }
      return { seed, chunkTasks, stored, onChunk: () => undefined };
    });
    if (made !== undefined) await this.#check(made, program, signal);
    return made;
  }

  /** What is asked for, one request after another. */
  *#parts(chunkTasks: number): Generator<Omit<OutputsJoin, "args">, void, undefined> {
    const most = Math.max(chunkTasks, Math.min(MADE_AT_ONCE.tasks, chunkTasks * MADE_AT_ONCE.chunks));
    for (let from = 0; from < this.count;) {
      let [to, bytes] = [from, 0];
      for (; to < this.count && to - from < most; to++) {
        if (bytes >= MADE_AT_ONCE.bytes && to % chunkTasks === 0) break;
        bytes += this.#groups[to]?.size ?? 0;
      }
      const groups = this.#groups.slice(from, to);
      const batches = this.#batchesOf(groups);
      const skipped = batches[0]?.firstOutput ?? 0;
      const inputs = groups.map(({ first, count }) => [first - skipped, count] as const);
      yield { taskCount: this.count, chunkTasks, firstTask: from, bundles: batches.map(({ cid }) => cid), inputs };
      from = to;
    }
  }

  /** The batches that hold the outputs of groups in a row. */
  #batchesOf(groups: readonly Group[]): readonly StoredBatch[] {
    const [start, last] = [groups[0]?.first ?? 0, groups.at(-1)];
    const end = last === undefined ? 0 : last.first + last.count;
    const firstAfter = (output: number): number => {
      let [low, high] = [0, this.#batches.length];
      while (low < high) {
        const middle = (low + high) >> 1;
        if ((this.#batches[middle]?.firstOutput ?? 0) > output) high = middle;
        else low = middle + 1;
      }
      return low;
    };
    return this.#batches.slice(firstAfter(start) - 1, firstAfter(end - 1));
  }

  async #read(group: Group, signal?: AbortSignal): Promise<Uint8Array> {
    const outputs: Uint8Array[] = [];
    for (const batch of this.#batchesOf([group])) {
      const first = group.first - batch.firstOutput;
      outputs.push(...(await this.#outputsOf(batch, signal)).slice(Math.max(0, first), first + group.count));
    }
    return joinedOutputs(outputs);
  }

  /** The outputs of a batch, checked; the last one's stay, for most that is read stands in a row. */
  #outputsOf(batch: StoredBatch, signal?: AbortSignal): Promise<readonly Uint8Array[]> {
    if (this.#last?.batch !== batch) {
      const { job, candidate, hints } = batch;
      const results = fetchResults(job.spec, candidate, hints, this.#storages, signal);
      this.#last = { batch, outputs: results.then((all) => all.map(({ output }) => output)) };
    }
    return this.#last.outputs;
  }

  /** Compares one input, whichever, with the outputs that it should be made of. */
  async #check({ seed, chunkTasks, stored }: InputsCheckpoint, program: string, signal?: AbortSignal): Promise<void> {
    const [random = 0] = crypto.getRandomValues(new Uint32Array(1));
    const index = random % this.count;
    const [group, chunk] = [this.#groups[index], stored.get(Math.floor(index / chunkTasks))];
    if (group !== undefined && chunk !== undefined) {
      const made = decodeInputsChunk(await this.#storages.storage.get(chunk.cid, { maxBytes: chunk.size, signal }));
      const root = toHex(chunkRoot({ taskCount: this.count, chunkTasks }, inputRoots(made)));
      const task = { stdin: await this.#read(group, signal), args: [program] };
      const expected = inputRegion({ ...task, seed: deriveSeed(task, index, seed) });
      const input = made[index % chunkTasks];
      const isEqual = input?.length === expected.length && input.every((byte, i) => byte === expected[i]);
      if (isEqual && root === chunk.root) return;
    }
    throw storageError("STORAGE_WRONG_ROOT", `The storage did not make input ${index} of the outputs that it holds.`);
  }
}
