// Node's `fetch` takes other TLS options only through a matching version of undici, so pinned requests use `node:https`.
import type { IncomingMessage } from "node:http";
import type { Agent } from "node:https";
import { type PinnedRequestOptions, pinnedAgent } from "./pinned-agent.ts";

/** As in `fetch`, a request fails if nothing moves for this long. */
const STALLED_MS = 300_000;
/** Bytes that are read ahead, so that a short body frees its connection even if nobody reads it. */
const READ_AHEAD = 128 * 1024;
/** Manifest URIs can name any number of pins. */
const MAX_AGENTS = 256;
const REDIRECTS = [301, 302, 303, 307, 308];
const WITHOUT_BODY = [204, 205, 304];

const agents = new Map<string, Agent>();

export function agentFor(pin: string): Agent {
  if (agents.size >= MAX_AGENTS) agents.clear();
  const agent = agents.get(pin) ?? pinnedAgent(pin);
  agents.set(pin, agent);
  return agent;
}

/** `fetch` from the holder of a pinned key, with the same errors. It follows no redirect, and sends only text or bytes. */
export async function pinnedFetch(url: string, pin: string, init: RequestInit): Promise<Response> {
  // A browser applies its own trust.
  if (globalThis.process?.getBuiltinModule === undefined) return fetch(url, init);
  const { signal } = init;
  const failed = (cause: unknown): unknown =>
    signal?.aborted ? signal.reason : new TypeError("fetch failed", { cause });
  let message: IncomingMessage | undefined;
  try {
    message = await send(url, pin, init);
    const { statusCode: status = 0, headersDistinct } = message;
    if (REDIRECTS.includes(status) && init.redirect !== "manual") throw new Error("unexpected redirect");
    const headers = new Headers();
    for (const [name, values = []] of Object.entries(headersDistinct)) headers.set(name, values.join(", "));
    const body = bodyOf(message, failed);
    return new Response(WITHOUT_BODY.includes(status) ? null : body, { status, headers });
  } catch (error) {
    message?.destroy();
    throw failed(error);
  }
}

function send(url: string, pin: string, { method, headers, body, signal }: RequestInit): Promise<IncomingMessage> {
  signal?.throwIfAborted();
  if (!/^https:/i.test(url)) throw new Error("a URL with a pin must begin with https://");
  const content = (body ?? undefined) as string | Uint8Array | undefined;
  const options: PinnedRequestOptions = {
    method,
    headers: {
      ...Object.fromEntries(new Headers(headers)),
      ...(content !== undefined && { "content-length": Buffer.byteLength(content) }),
    },
    agent: agentFor(pin),
    timeout: STALLED_MS,
    connectSignal: signal,
  };
  return new Promise((resolve, reject) => {
    const request = process.getBuiltinModule("node:https").request(url, options, resolve);
    const abort = (): void => void request.destroy();
    signal?.addEventListener("abort", abort);
    request.on("error", reject);
    request.once("timeout", () => request.destroy(new Error(`no answer in ${STALLED_MS / 1000} s`)));
    request.once("close", () => {
      signal?.removeEventListener("abort", abort);
      reject(new Error("the connection was closed"));
    });
    request.end(content);
  });
}

async function drain(parts: AsyncIterator<Buffer>): Promise<void> {
  if (!(await parts.next()).done) await drain(parts);
}

function bodyOf(message: IncomingMessage, failed: (cause: unknown) => unknown): ReadableStream<Uint8Array> {
  const parts: AsyncIterator<Buffer> = message[Symbol.asyncIterator]();
  return new ReadableStream<Uint8Array>(
    {
      async pull(controller): Promise<void> {
        const { done, value } = await parts.next().catch((error: unknown) => Promise.reject(failed(error)));
        if (done) controller.close();
        else controller.enqueue(new Uint8Array(value.buffer, value.byteOffset, value.length));
      },
      // Destroying a message closes its connection, so one that has arrived is read to its end.
      cancel: () => (message.complete ? drain(parts).catch(() => undefined) : void message.destroy()),
    },
    { highWaterMark: READ_AHEAD, size: (part) => part.length },
  );
}
