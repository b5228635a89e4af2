import { setImmediate as breathe } from "node:timers/promises";
import { type Answer, answerCodeChunk, answerInput, answerOutput, batchRange, type Hex } from "@conun/sdk";
import type { Demand, DisputeSource, JobMaterial } from "@conun/sdk/internal";
import type { OutputsBundle } from "@conun/sdk/internal/storage";
import { leavesOf } from "@conun/sdk/storage";
import { type ResultLeaf, resultTree } from "@conun/vm";
import { ChunkTree } from "@conun/vm/internal";
import { LRUCache } from "lru-cache";
import { Component } from "../../component.ts";
import { remembered } from "../../remembered.ts";
import { tracedTask } from "../../runtime/dispute-source.ts";
import type { Shared } from "../service.ts";

export type Asked = Demand & { readonly id: Hex };

type Revealed = OutputsBundle & { readonly leaves: readonly ResultLeaf[] };

/** Hashes the input or output at a position; gives the answers about its chunks, by their numbers. */
type Opener = (position: number) => Promise<(index: number) => Answer>;

/** Answers that are made together: the first waits for all, and so many add more to the clock than a batch's hashing takes. */
const TOGETHER = 256;
/** Results whose outputs are kept where they had to be computed again. */
const RECOMPUTED = 16;

const resultOf = ({ jobId, batch, slot, turn }: Demand): string => `${jobId}/${batch}/${slot}/${turn}`;

/**
 * Makes the answers to data requests. A request may add a single second to the clock, and hashing what it is about may take
 * ten. So those that wait for the same result's inputs, or outputs, are made together, in whatever order they came: a cache
 * would not do, since whoever asks chooses what it misses.
 */
export class Answers extends Component<
  Pick<Shared, "results" | "signal" | "traces"> & { readonly source: DisputeSource }
> {
  /** By request, with those that were made together with it. */
  readonly #made = new Map<Hex, Promise<ReadonlyMap<Hex, Answer>>>();
  readonly #recomputed = new LRUCache<string, Promise<Revealed>>({ max: RECOMPUTED });

  /** @param waiting Requests that are not over yet, as they came; those before this one have had their turn. */
  async to(asked: Asked, material: JobMaterial, waiting: () => readonly Asked[]): Promise<Answer> {
    if (asked.kind === "code") {
      const trace = this.parts.traces.trace(tracedTask(material, new Uint8Array()));
      return answerCodeChunk(await trace.code(asked.index).finally(trace.close));
    }
    const made = await (this.#made.get(asked.id) ?? this.#begin(asked, material, waiting()));
    return made.get(asked.id) as Answer;
  }

  /** A request waits no more. */
  forget(id: Hex): void {
    this.#made.delete(id);
    if (this.#made.size === 0) this.#recomputed.clear();
  }

  #begin(asked: Asked, material: JobMaterial, waiting: readonly Asked[]): Promise<ReadonlyMap<Hex, Answer>> {
    const later = waiting.slice(waiting.findIndex(({ id }) => id === asked.id) + 1);
    const alike = later.filter((one) => one.kind === asked.kind && resultOf(one) === resultOf(asked));
    const group = [asked, ...alike.filter(({ id }) => !this.#made.has(id))].slice(0, TOGETHER);
    const making = this.#make(asked, material, group);
    for (const { id } of group) this.#made.set(id, making);
    making.catch(() => {
      for (const { id } of group) this.forget(id);
    });
    return making;
  }

  async #make(asked: Demand, material: JobMaterial, group: readonly Asked[]): Promise<ReadonlyMap<Hex, Answer>> {
    const open = asked.kind === "output" ? await this.#outputs(asked, material) : this.#inputs(asked, material);
    const made = new Map<Hex, Answer>();
    // In the order of tasks, in which inputs are stored.
    for (const position of [...new Set(group.map((one) => one.position))].sort((a, b) => Number(a - b))) {
      const answerTo = await open(Number(position));
      for (const one of group) if (one.position === position) made.set(one.id, answerTo(one.index));
      await breathe(undefined, { signal: this.parts.signal });
    }
    return made;
  }

  #inputs({ batch }: Demand, { spec, inputs }: JobMaterial): Opener {
    const { signal } = this.parts;
    return async (position) => {
      const task = Number(batchRange(spec, batch).firstTask) + position;
      const [[stored], { path }] = await Promise.all([
        inputs.tasks(task, task + 1, { signal }),
        inputs.proof(task, { signal }),
      ]);
      const chunks = new ChunkTree(stored?.region ?? new Uint8Array());
      return (index) => answerInput(chunks, path, index);
    };
  }

  async #outputs(asked: Demand, material: JobMaterial): Promise<Opener> {
    const { results, leaves } = await this.#revealed(asked, material);
    const tree = resultTree(leaves);
    return async (position) => {
      const chunks = new ChunkTree(results[position]?.output ?? new Uint8Array());
      return (index) => answerOutput(tree, leaves, position, chunks, index);
    };
  }

  /** As it is kept here, or computed again. */
  async #revealed(asked: Demand, material: JobMaterial): Promise<Revealed> {
    const { results } = this.parts;
    const [leaves, kept] = [await results.leaves(asked), await results.outputs(asked)];
    if (kept !== undefined && leaves !== undefined) return { ...kept, leaves };
    return remembered(this.#recomputed, resultOf(asked), () => this.#recompute(asked, material));
  }

  async #recompute({ batch }: Demand, material: JobMaterial): Promise<Revealed> {
    const { signal, source } = this.parts;
    const range = batchRange(material.spec, batch);
    const firstTask = Number(range.firstTask);
    const stored = await material.inputs.tasks(firstTask, firstTask + range.count, { signal });
    const { run } = source;
    if (run === undefined) throw new TypeError("the source runs no tasks");
    const outputs = { firstTask, results: await Promise.all(stored.map((task) => run(material, task, { signal }))) };
    return { ...outputs, leaves: leavesOf(outputs) };
  }
}
