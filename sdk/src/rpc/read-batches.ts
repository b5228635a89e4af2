import { abortable } from "../abort.ts";
import { type Posted, postJson } from "./post.ts";
import type { RpcPayload } from "./transport.ts";

/** Reads with small answers. A log query or a transaction must neither delay them nor fail with them. */
const SMALL_READ =
  /^eth_(call|estimateGas|gasPrice|maxPriorityFeePerGas|blockNumber|get(Balance|BlockBy\w+|Transaction(Count|Receipt)))$/;
/** A validator runs the calls of a batch one after another. */
const MAX_CALLS = 16;

interface Batch {
  readonly calls: RpcPayload[];
  readonly answers: Promise<Posted[]>;
  /** Ends the request once no caller waits for it. */
  readonly abandoned: AbortController;
  waiting: number;
}

const isSmallRead = ({ method, params }: RpcPayload): boolean =>
  SMALL_READ.test(method) && !(Array.isArray(params) && params[1] === true);

/**
 * Sends the reads of one turn of Node's event loop to a validator as one JSON-RPC batch, because an HTTP request costs both
 * sides more than a read. Each call gets the response that it would get alone, so it still fails over by itself.
 */
export class ReadBatches {
  readonly #url: string;
  #open: Batch | undefined;

  constructor(url: string) {
    this.#url = url;
  }

  async post(payload: RpcPayload, signal: AbortSignal): Promise<Posted> {
    if (!isSmallRead(payload)) return postJson(this.#url, JSON.stringify(payload), signal);
    if (this.#open === undefined || this.#open.calls.length === MAX_CALLS) this.#open = this.#begin();
    const batch = this.#open;
    const index = batch.calls.push(payload) - 1;
    batch.waiting++;
    try {
      return (await abortable(batch.answers, signal))[index] as Posted;
    } catch (error) {
      if (this.#open === batch) this.#open = undefined;
      if (--batch.waiting === 0) batch.abandoned.abort(error);
      throw error;
    }
  }

  #begin(): Batch {
    const [calls, abandoned] = [[] as RpcPayload[], new AbortController()];
    const answers = new Promise((resolve) => setImmediate(resolve)).then(() => {
      if (this.#open?.calls === calls) this.#open = undefined;
      return this.#send(calls, abandoned.signal);
    });
    return { calls, answers, abandoned, waiting: 0 };
  }

  async #send(calls: readonly RpcPayload[], signal: AbortSignal): Promise<Posted[]> {
    signal.throwIfAborted();
    if (calls.length === 1) return [await postJson(this.#url, JSON.stringify(calls[0]), signal)];
    // The callers' own ids need not differ.
    const posted = await postJson(this.#url, JSON.stringify(calls.map((call, id) => ({ ...call, id }))), signal);
    const answers = listIn(posted.text);
    // Anything but a list, such as a refusal, applies to all calls.
    if (answers === undefined) return calls.map(() => posted);
    return calls.map(({ id }, index) => {
      const answer = answers.find((one) => one?.id === index);
      return { ...posted, text: answer ? JSON.stringify({ ...answer, id }) : "" };
    });
  }
}

function listIn(text: string): readonly ({ readonly id?: unknown } | null)[] | undefined {
  try {
    const parsed: unknown = JSON.parse(text);
    return Array.isArray(parsed) ? parsed : undefined;
  } catch {
    return undefined;
  }
}
