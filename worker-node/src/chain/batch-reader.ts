import { type Client, eventRanges, type Hex, mayLag } from "@conun/sdk";
import type { BatchEvent, MarketEvent } from "@conun/sdk/internal";
import { isBatchEvent } from "@conun/sdk/protocol";
import { toBeHex } from "ethers";
import { Component } from "../component.ts";
import type { JobView } from "../strategy/view.ts";
import type { MarketView } from "./market-view.ts";

/** Values of one topic in a request. Nodes refuse long lists. */
const MAX_VALUES = 100;
/** Blocks that are asked for again after an empty answer, which may come from a node that lags. */
const LAG_BLOCKS = 8;

/** One batch of a sampled job, or all batches of another job. */
interface Target {
  readonly job: JobView;
  readonly batch: bigint | undefined;
  /** The last block up to which the view has its events for certain. */
  readTo: number;
  /** Whether the view has its history. */
  isLoaded: boolean;
}

export interface BatchReaderParts {
  readonly client: Client;
  readonly market: MarketView;
}

/**
 * Reads the events of batches while some job is sampled: of such a job only the batches that it is told to follow, and all of
 * other jobs. The follower reads everything else, and tells it when blocks were undone.
 */
export class BatchReader extends Component<BatchReaderParts> {
  readonly #lag = mayLag(this.parts.client) ? LAG_BLOCKS : 0;
  #whole = new WeakMap<JobView, Target>();
  #followed = new WeakMap<JobView, Map<bigint, Target>>();
  /** One reading at a time. */
  #reading: Promise<unknown> = Promise.resolve();

  /** Whether the follower has to leave batches to this reader. */
  get isActive(): boolean {
    return [...this.parts.market.jobs].some(({ sample }) => sample !== undefined);
  }

  /** Makes a job of the view a sampled one, of which only these batches remain. */
  sample(job: JobView, batches: Iterable<bigint>): void {
    const { market } = this.parts;
    const readTo = market.block - this.#lag;
    if (!this.isActive) {
      this.#whole = new WeakMap(
        [...market.jobs].map((job) => [job, { job, batch: undefined, readTo, isLoaded: true }]),
      );
      this.#followed = new WeakMap();
    }
    const whole = this.#wholeOf(job);
    this.#followed.set(job, new Map([...batches].map((batch) => [batch, { ...whole, batch }])));
    this.#publish(job);
  }

  /**
   * Follows these batches of a sampled job from now on, and no others.
   *
   * @param untouched Some of them that had no event up to a block, so that no history has to be read.
   */
  follow(job: JobView, batches: Iterable<bigint>, untouched: ReadonlyMap<bigint, number>): void {
    const known = this.#followed.get(job);
    const targetOf = (batch: bigint): Target => {
      const readTo = untouched.get(batch) ?? job.postedBlock - 1;
      return known?.get(batch) ?? { job, batch, readTo, isLoaded: readTo >= this.parts.market.block };
    };
    this.#followed.set(job, new Map([...batches].map((batch) => [batch, targetOf(batch)])));
    this.#publish(job);
  }

  /** Reads the history of the batches that are newly followed. Throws `CHAIN_UNAVAILABLE`. */
  async load(signal: AbortSignal): Promise<void> {
    await this.#inTurn(() => {
      const targets = this.#targets().filter(({ batch, isLoaded }) => batch !== undefined && !isLoaded);
      return this.#read(targets, this.parts.market.block, false, signal);
    });
  }

  /**
   * Brings the view up to a block, and returns the events that are new to it. Throws `CHAIN_UNAVAILABLE`.
   *
   * @param anew Replaces all that the view has of batches: blocks were undone, or a node left events out.
   */
  readTo(block: number, anew: boolean, signal: AbortSignal): Promise<readonly MarketEvent[]> {
    return this.#inTurn(() => this.#read(this.#targets(), block, anew, signal));
  }

  #inTurn<T>(work: () => Promise<T>): Promise<T> {
    const result = this.#reading.then(work);
    this.#reading = result.catch(() => undefined);
    return result;
  }

  async #read(targets: readonly Target[], block: number, anew: boolean, signal: AbortSignal): Promise<BatchEvent[]> {
    const { market } = this.parts;
    const { epoch } = market;
    if (anew) for (const target of targets) target.readTo = target.job.postedBlock - 1;
    const groups = this.#groups(targets.filter(({ readTo }) => readTo < block));
    const answers = await Promise.all(groups.map((group) => this.#ask(group, block, signal)));
    if (market.epoch !== epoch) return [];
    const current = new Set(this.#targets());
    const events = groups.flatMap((group, i) => {
      const found = answers[i] ?? [];
      // A node that has a log has every block before it.
      const sure = Math.max(block - this.#lag, found.at(-1)?.log.blockNumber ?? 0);
      for (const target of group) target.readTo = Math.max(target.readTo, sure);
      // What was dropped meanwhile would have a gap in its history.
      const kept = group.filter((target) => current.has(target));
      return found.filter(({ jobId, batch }) =>
        kept.some((one) => one.job.id === jobId && (one.batch ?? batch) === batch),
      );
    });
    events.sort((a, b) => a.log.blockNumber - b.log.blockNumber || a.log.logIndex - b.log.logIndex);
    for (const target of targets) target.isLoaded = true;
    const fresh = market.extend(events, block, anew);
    for (const job of market.jobs) if (job.sample !== undefined) this.#publish(job);
    return fresh;
  }

  /** Targets that one request can serve. Those whose history is wanted stay apart, or the others' would come again. */
  #groups(targets: readonly Target[]): Target[][] {
    const kinds = Map.groupBy(targets, ({ job, batch, isLoaded }) => `${isLoaded} ${batch === undefined || job.id}`);
    return [...kinds.values()].flatMap((all) =>
      Array.from({ length: Math.ceil(all.length / MAX_VALUES) }, (_, i) =>
        all.slice(i * MAX_VALUES, (i + 1) * MAX_VALUES),
      ),
    );
  }

  async #ask(group: readonly Target[], toBlock: number, signal: AbortSignal): Promise<BatchEvent[]> {
    const jobs = [...new Set(group.map(({ job }) => job.id))];
    const batches = group.flatMap(({ batch }) => (batch === undefined ? [] : [toBeHex(batch, 32) as Hex]));
    const fromBlock = Math.min(...group.map(({ readTo }) => readTo)) + 1;
    const span = { topics: [undefined, jobs, batches], fromBlock, toBlock, signal };
    const found: BatchEvent[] = [];
    for await (const { events } of eventRanges(this.parts.client, "market", span))
      found.push(...events.filter(isBatchEvent));
    return found;
  }

  #targets(): Target[] {
    return [...this.parts.market.jobs].flatMap((job) =>
      job.sample === undefined ? [this.#wholeOf(job)] : [...(this.#followed.get(job)?.values() ?? [])],
    );
  }

  #wholeOf(job: JobView): Target {
    const target = this.#whole.get(job) ?? { job, batch: undefined, readTo: job.postedBlock - 1, isLoaded: false };
    this.#whole.set(job, target);
    return target;
  }

  #publish(job: JobView): void {
    const targets = [...(this.#followed.get(job) ?? [])];
    this.parts.market.keepBatches(
      job.id,
      new Set(targets.filter(([, { isLoaded }]) => isLoaded).map(([batch]) => batch)),
    );
  }
}
