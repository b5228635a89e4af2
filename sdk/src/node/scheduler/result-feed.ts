import { addAbortListener } from "node:events";
import { abortable } from "../../abort.ts";
import type { ScheduledResult } from "../../scheduler/decode-result.ts";
import type { Checking } from "./check-options.ts";
import type { ResultReceiverParts } from "./result-receiver.ts";

/** Hands out results until the job ends or the signal aborts. The reader's checks are known once it begins. */
type Source = (reader: Pick<ResultReceiverParts, "check" | "onResult">, signal: AbortSignal) => Promise<void>;

/** Turns the results that a connection pushes into those that one reader pulls. Only what the reader takes counts as fetched. */
export class ResultFeed {
  readonly #left = new AbortController();
  readonly #check = Promise.withResolvers<Checking>();
  readonly #readable: ReadableStream<ScheduledResult>;
  readonly #ended: Promise<unknown>;
  #isRead = false;

  constructor(source: Source) {
    const { readable, writable } = new TransformStream<ScheduledResult, ScheduledResult>();
    const writer = writable.getWriter();
    const { signal } = this.#left;
    const onResult = (result: ScheduledResult): Promise<void> => abortable(writer.write(result), signal);
    const following = source({ onResult, check: this.#check.promise }, signal);
    following.then(writer.close.bind(writer), writer.abort.bind(writer)).catch(() => undefined);
    this.#readable = readable;
    this.#ended = following.catch(() => undefined);
  }

  /** Whether it can still be read from the start. */
  get isUnread(): boolean {
    return !this.#isRead && !this.#left.signal.aborted;
  }

  /** Throws what has ended the connection, after the results before it. */
  async *read(signal: AbortSignal, check: Checking = {}): AsyncGenerator<ScheduledResult> {
    this.#isRead = true;
    this.#check.resolve(check);
    using _ = addAbortListener(signal, () => this.leave(signal.reason));
    try {
      for await (const result of this.#readable) {
        signal.throwIfAborted();
        yield result;
      }
    } finally {
      await this.leave();
    }
  }

  /** Resolves when the connection has ended. */
  leave(reason?: unknown): Promise<unknown> {
    this.#left.abort(reason);
    return this.#ended;
  }
}
