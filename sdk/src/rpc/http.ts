import { pinOf } from "../http/pin.ts";
import { PIN_MISMATCH } from "../http/pin-mismatch.ts";
import { meaningOfStatus } from "./answers.ts";
import { type Posted, postJson } from "./post.ts";
import { ReadBatches } from "./read-batches.ts";
import { refusalIn } from "./refusals.ts";
import {
  EndpointError,
  parseAnswer,
  type RpcAnswer,
  type RpcPayload,
  requireAnswer,
  type Transport,
} from "./transport.ts";

/** An address of HTTP. Only validators, whose URLs have a pin, are known to accept batches. */
export function httpTransport(url: string, timeoutMs: number): Transport {
  const batches = pinOf(url) !== undefined && "setImmediate" in globalThis ? new ReadBatches(url) : undefined;
  const ask = async (payload: RpcPayload, signal: AbortSignal): Promise<RpcAnswer> => {
    // The timer of `AbortSignal.timeout` would also fire after each request that was answered.
    const late = new AbortController();
    const timer = setTimeout(() => late.abort(new DOMException("No answer in time", "TimeoutError")), timeoutMs);
    const ended = AbortSignal.any([signal, late.signal]);
    try {
      const posted = await (batches?.post(payload, ended) ?? postJson(url, JSON.stringify(payload), ended));
      const { status } = posted;
      const refusal = refusalIn(status, posted.header);
      if (refusal !== undefined) throw new EndpointError(refusal.message, "down", { cause: refusal });
      const isOk = status >= 200 && status < 300;
      const answer = parseAnswer(posted.text);
      const waitMs = waitOf(posted);
      if (answer !== undefined && (isOk || answer.error != null)) return requireAnswer(answer, payload, waitMs);
      if (isOk) throw new EndpointError("its answer is not JSON-RPC", "unanswered");
      throw new EndpointError(`HTTP status ${status}`, meaningOfStatus(status), { waitMs });
    } catch (error) {
      if (error instanceof EndpointError) throw error;
      if (signal.aborted) throw signal.reason;
      const text = late.signal.aborted ? `no answer in ${timeoutMs} ms` : reasonOf(error);
      const refused = ["ECONNREFUSED", "ENOTFOUND", PIN_MISMATCH].includes(codeOf(error));
      throw new EndpointError(text, refused ? "down" : "unanswered", { cause: error });
    } finally {
      clearTimeout(timer);
    }
  };
  return { ask, close: () => undefined }; // requests end by their signal
}

/** Milliseconds of a `Retry-After`: seconds, or a date by the service's own clock; zero if there is none. */
function waitOf(posted: Pick<Posted, "header">): number {
  const header = posted.header("retry-after");
  if (header === undefined) return 0;
  const now = Date.parse(posted.header("date") ?? "") || Date.now();
  const ms = /^\d+$/.test(header.trim()) ? Number(header) * 1000 : Date.parse(header) - now;
  return Number.isNaN(ms) ? 0 : Math.max(0, ms);
}

/** The system's code of a connection that failed. */
function codeOf(error: unknown): string {
  const { code, cause } = (error instanceof Error ? error : {}) as { code?: unknown; cause?: { code?: unknown } };
  return String(cause?.code ?? code);
}

function reasonOf(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  return error.cause instanceof Error ? `${error.message}: ${error.cause.message}` : error.message;
}
