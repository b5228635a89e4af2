/** Hands out a trusted lab's results before the chain has them, and compares the two afterwards. */

import { eitherSignal } from "../../abort.ts";
import { lab } from "../../extensions/requester.ts";
import { UNDECRYPTABLE } from "../../private/spec.ts";
import { decodeExtension } from "../../protocol/extension.ts";
import type { Address } from "../../protocol/primitives.ts";
import { isCutOff } from "../local/short-run.ts";
import { bytesOf, type Candidate, type TaskResult } from "../track/outputs.ts";
import type { StreamedBatch } from "../track/trusted-lab.ts";
import type { PoolJob } from "./job.ts";

/** Of results that wait for the chain's record. Beyond it, further ones are not streamed. */
const WAITING_BYTES = 64 * 2 ** 20;

interface Received extends StreamedBatch {
  readonly results: readonly TaskResult[];
}

/** Two runs of a container differ in their time, which is no reason to hand out a task again. */
const endedAlike = (a: TaskResult, b: TaskResult): boolean =>
  a.kind === b.kind &&
  a.code === b.code &&
  a.output.length === b.output.length &&
  (a.output === b.output || a.output.every((byte, at) => byte === b.output[at]));

export class StreamedResults {
  /** By task, the member whose streamed result is not what the chain records. */
  readonly replaced: Map<number, Address> = new Map();
  readonly #pool: PoolJob;
  readonly #waiting = new Map<bigint, Received>();
  /** The batches that were handed out, from either source. */
  readonly #seen = new Set<bigint>();
  readonly #complete = new AbortController();
  #bytes = 0;

  constructor(pool: PoolJob) {
    this.#pool = pool;
  }

  /** About how many tasks have a result, from either source. */
  get arrived(): number {
    return this.#seen.size * this.#pool.job.spec.batchSize;
  }

  /** Aborts when the last missing result is streamed. */
  get complete(): AbortSignal {
    return this.#complete.signal;
  }

  /** Spares the download of what has been streamed. */
  readonly known = ({ batch, root }: Candidate): readonly TaskResult[] | undefined => {
    const received = this.#waiting.get(batch.batch);
    return received?.root === root ? received.published : undefined;
  };

  /** Each result from the source that has it first. A task comes again only if the chain records another outcome. */
  async *merge(
    read: (signal: AbortSignal) => AsyncGenerator<TaskResult, void, undefined>,
    given: AbortSignal | undefined,
  ): AsyncGenerator<TaskResult, void, undefined> {
    const over = new AbortController();
    const signal = eitherSignal(over, given);
    const recorded = read(signal);
    const streamed = this.#receive(signal);
    const fromChain = () => recorded.next().then((next) => ({ next }));
    const fromMailbox = () => streamed.next().then(({ value }) => ({ value }));
    let chain = fromChain();
    let mailbox = fromMailbox();
    try {
      for (;;) {
        const first = await Promise.race([chain, mailbox]);
        if ("value" in first) {
          yield* this.#admit(first.value);
          mailbox = fromMailbox();
        } else if (first.next.done) return;
        else {
          if (this.#isNews(first.next.value)) yield first.next.value;
          chain = fromChain();
        }
      }
    } finally {
      over.abort();
      // It may still wait for the backups, which its caller ends only after this.
      recorded.return().catch(() => undefined);
    }
  }

  #admit(received: Received): readonly TaskResult[] {
    const { batch } = received.results[0] as TaskResult;
    if (this.#seen.has(batch) || this.#bytes > WAITING_BYTES) return [];
    this.#seen.add(batch);
    if (this.arrived >= this.#pool.job.spec.taskCount) this.#complete.abort();
    this.#waiting.set(batch, received);
    this.#bytes += bytesOf(received.published);
    // The reader may change or transfer what it gets.
    return received.results.map((result) => ({ ...result, output: result.output.slice() }));
  }

  #isNews(result: TaskResult): boolean {
    const { batch, index } = result;
    this.#seen.add(batch);
    const received = this.#waiting.get(batch);
    if (received === undefined) return true;
    const position = index % this.#pool.job.spec.batchSize;
    if (position === received.results.length - 1) {
      this.#waiting.delete(batch);
      this.#bytes -= bytesOf(received.published);
    }
    if (endedAlike(result, received.results[position] as TaskResult)) return false;
    if (result.root !== received.root) this.replaced.set(index, received.member);
    return true;
  }

  /** Ends only with the signal's reason. */
  async *#receive(signal: AbortSignal): AsyncGenerator<Received, never, undefined> {
    const { job, decrypt } = this.#pool;
    const batches = lab.receiveResults(job, decodeExtension(job.spec).pool, signal);
    // The checks hold such results back anyway.
    const isHeld = (result: TaskResult): boolean => isCutOff(result) || result.trap === UNDECRYPTABLE;
    for (;;) {
      const { value: streamed } = await batches.next();
      const results = await decrypt(streamed, streamed.published, signal).catch(() => undefined);
      if (results !== undefined && !results.some(isHeld)) yield { ...streamed, results };
    }
  }
}
