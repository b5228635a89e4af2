import { inputRegion, type TaskInput } from "@conun/vm";
import { INPUT_HEADER_BYTES, taskSeed } from "@conun/vm/internal";

/** A task, or how to have it when its turn comes. */
export type PublishedTask = TaskInput | (() => Promise<TaskInput>);

const NO_ARGS: readonly string[] = [];

/** Bytes of the input region of a task with so much standard input, of whose text the arguments take `argsBytes`. */
export function regionBytes(stdinBytes: number, argsBytes: number): number {
  return INPUT_HEADER_BYTES + 32 * Math.ceil(argsBytes / 32) + stdinBytes;
}

/** Turns tasks, as they come, into input regions. A task without seed gets its index as seed. */
export class RegionReader {
  readonly #iterator: Iterator<PublishedTask> | AsyncIterator<PublishedTask>;
  /** Regions that were looked at and not taken yet. */
  #ahead: Uint8Array[] = [];
  #count = 0;
  #done = false;

  constructor(tasks: Iterable<PublishedTask> | AsyncIterable<PublishedTask>) {
    this.#iterator = Symbol.asyncIterator in tasks ? tasks[Symbol.asyncIterator]() : tasks[Symbol.iterator]();
  }

  /** Tasks taken or skipped so far. */
  get count(): number {
    return this.#count - this.#ahead.length;
  }

  /** Whether all tasks have been taken. */
  get done(): boolean {
    return this.#done && this.#ahead.length === 0;
  }

  /** What {@link read} will give next; it stays there. */
  async peek(count: number, maxBytes: number, signal: AbortSignal | undefined): Promise<readonly Uint8Array[]> {
    this.#ahead = await this.read(count, maxBytes, signal);
    return this.#ahead;
  }

  /** The next `count` regions: fewer at the end, and when they have more than `maxBytes` bytes together. */
  async read(count: number, maxBytes: number, signal: AbortSignal | undefined): Promise<Uint8Array[]> {
    const regions = this.#ahead.slice(0, count);
    this.#ahead = this.#ahead.slice(count);
    let bytes = regions.reduce((sum, region) => sum + region.length, 0);
    while (regions.length < count && bytes <= maxBytes) {
      const next = this.#next();
      const task = next instanceof Promise ? await next : next;
      signal?.throwIfAborted();
      if (task === undefined) break;
      const {
        stdin,
        args = NO_ARGS,
        seed = taskSeed(this.#count - 1),
      } = typeof task === "function" ? await task() : task;
      const region = inputRegion({ stdin, args, seed });
      regions.push(region);
      bytes += region.length;
    }
    return regions;
  }

  /** Passes over the next `count` tasks, fewer at the end. Those that would have to be read are not. Returns their number. */
  async skip(count: number, signal: AbortSignal | undefined): Promise<number> {
    let skipped = Math.min(count, this.#ahead.length);
    this.#ahead = this.#ahead.slice(skipped);
    for (; skipped < count; skipped++) {
      const next = this.#next();
      if ((next instanceof Promise ? await next : next) === undefined) break;
      signal?.throwIfAborted();
    }
    return skipped;
  }

  /** Lets the source clean up, if it was not read to its end. */
  async close(): Promise<void> {
    if (this.#done) return;
    this.#done = true;
    await this.#iterator.return?.();
  }

  /**
   * The next task, undefined at the end. It is a promise only where it has to be waited for: awaiting a million tasks that
   * are there already would cost more than hashing their inputs.
   */
  #next(): PublishedTask | undefined | Promise<PublishedTask | undefined> {
    if (this.#done) return undefined;
    const take = ({ done, value }: IteratorResult<PublishedTask>): PublishedTask | undefined => {
      if (done) {
        this.#done = true;
        return undefined;
      }
      this.#count++;
      return value;
    };
    const step = this.#iterator.next();
    return step instanceof Promise ? step.then(take) : take(step as IteratorResult<PublishedTask>);
  }
}
