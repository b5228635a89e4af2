import { checksFor } from "./confidence.ts";
import { WorkerSamples } from "./worker-samples.ts";

/** Nodes of a coordinator that get a first check, however few results it has. */
const FREE_FIRSTS = 8;
/** The sample of a coordinator's results that has to pass before one node takes the blame alone. */
const SECOND_SAMPLE = checksFor(0.999);
/** Beyond that sample, pseudonyms are believed only if there are this many results for each. */
const RESULTS_PER_NODE = 4;

/** A result of a coordinator. */
export interface FleetResult<Result> {
  /** Undefined if the coordinator names no node for it. */
  readonly node: string | undefined;
  /** Whether the job's own sample has drawn it. */
  readonly isDrawn: boolean;
  readonly describe: () => Result;
}

/**
 * Decides the further checks of one public fleet's coordinator, from its first result that names a node. Pseudonyms are only
 * the coordinator's word, so they add a limited number of checks, remove none, and excuse a single node.
 */
export class Fleet<Result> {
  readonly #share: number;
  readonly #random: () => number;
  readonly #sample: WorkerSamples<Result>;
  readonly #nodes = new Set<string>();
  #results = 0;
  #firsts = 0;
  #blamed: string | undefined;

  /** @param random Gives numbers from 0 to below 1 that no worker can foresee. */
  constructor(share: number, random: () => number) {
    this.#share = share;
    this.#random = random;
    this.#sample = new WorkerSamples(SECOND_SAMPLE, random);
  }

  /** The node that has returned a wrong result. */
  get blamed(): string | undefined {
    return this.#blamed;
  }

  /** Whether it names few enough nodes for one of them to take the blame. */
  get isCredible(): boolean {
    return this.#nodes.size <= Math.max(SECOND_SAMPLE, this.#results / RESULTS_PER_NODE);
  }

  /** Takes the results of a batch. @returns The first checks of its new nodes; at most as many again as the share draws. */
  add(results: readonly FleetResult<Result>[]): Result[] {
    this.#results += results.length;
    for (const { describe } of results) this.#sample.add("", describe);
    const limit = this.#share === 0 ? 0 : FREE_FIRSTS + Math.floor(this.#share * this.#results);
    const firsts: Result[] = [];
    for (const [node, own] of Map.groupBy(results, (result) => result.node)) {
      if (node === undefined || this.#nodes.has(node)) continue;
      this.#nodes.add(node);
      const first = own[Math.floor(this.#random() * own.length)];
      if (first === undefined || this.#firsts >= limit || own.some(({ isDrawn }) => isDrawn)) continue;
      this.#firsts++;
      firsts.push(first.describe());
    }
    return firsts;
  }

  /** @param nodes Those of some wrong results. @returns The node that takes the blame; undefined if the coordinator does. */
  blame(nodes: readonly (string | undefined)[]): string | undefined {
    const node = this.#blamed ?? nodes[0];
    if (nodes.length === 0 || nodes.some((one) => one !== node) || !this.isCredible) return undefined;
    this.#blamed = node;
    return node;
  }

  /** As `WorkerSamples.draw`, once a node is blamed. */
  draw(part: number): Result[] {
    return this.#blamed === undefined ? [] : this.#sample.draw(part);
  }
}
