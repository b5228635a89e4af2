import { readFile } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import tls from "node:tls";
import pRetry from "p-retry";
import { basicAuthorization } from "../../credentials.ts";
import { hasProxy } from "../proxy-settings.ts";
import type { Mirror } from "./mirrors.ts";

/** Milliseconds without a byte after which a download is given up. */
const SILENCE_MS = 120_000;
const RETRIES = { retries: 3, minTimeout: 250, factor: 4 } as const;
const LONGEST_PAUSE_MS = 30_000;
const MAX_REDIRECTS = 10;
const TRANSIENT_STATUS = [408, 429, 500, 502, 503, 504];
const TRANSIENT_ERROR = /^(ECONNRESET|EPIPE|ETIMEDOUT|EAI_AGAIN|UND_ERR_SOCKET|UND_ERR_RES_CONTENT_LENGTH_MISMATCH)$/;

export interface ReadOptions {
  /** A longer response is refused. */
  readonly maxBytes: number;
  /** Hears how many bytes have arrived. */
  readonly onBytes?: ((length: number) => void) | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** A response's content, and its URL after redirects. */
export interface Fetched {
  readonly url: URL;
  readonly bytes: Uint8Array;
}

/** A failure that may pass. */
class TransientError extends Error {
  retryAfterMs = 0;
}

/** A URL for messages: without credentials, and without the query, which may hold a token. */
export const redacted = (url: URL): string => url.origin + url.pathname;

async function dispatcherFor({ caFile }: Mirror): Promise<object> {
  if (!caFile && !hasProxy(process.env)) return {};
  const ca = caFile ? [...tls.getCACertificates(), await readFile(caFile, "utf8")] : undefined;
  const { ProxyDispatcher } = await import("../proxy-dispatcher.ts");
  return { dispatcher: new ProxyDispatcher({ ca }) };
}

function statusError(url: URL, { status, headers }: Response): Error {
  const advice = status === 401 || status === 403 ? "; check the credentials for this server" : "";
  const message = `${redacted(url)} answered ${status}${advice}`;
  if (!TRANSIENT_STATUS.includes(status)) return new Error(message);
  return Object.assign(new TransientError(message), { retryAfterMs: Number(headers.get("retry-after")) * 1000 || 0 });
}

/** `fetch` says only "fetch failed" or "terminated", and keeps the reason in `cause`. */
function connectionError(url: URL, error: TypeError): Error {
  const { message, code = "" } = (error.cause ?? error) as NodeJS.ErrnoException;
  const isUntrusted = /SELF_SIGNED|UNABLE_TO_(GET_ISSUER|VERIFY)/.test(code);
  const advice = isUntrusted ? "; to trust a private CA, name its certificate file in NODE_EXTRA_CA_CERTS" : "";
  const isTransient = TRANSIENT_ERROR.test(code) || /^the proxy .* answered 50[234]$/.test(message);
  return new (isTransient ? TransientError : Error)(`${redacted(url)}: ${message || code}${advice}`);
}

async function readOnce(mirror: Mirror, first: URL, options: ReadOptions, route: object): Promise<Fetched> {
  const silence = new AbortController();
  const timer = setTimeout(() => silence.abort(new Error("no data received for two minutes")), SILENCE_MS);
  const signal = AbortSignal.any([silence.signal, ...(options.signal ? [options.signal] : [])]);
  let url = first;
  try {
    for (let redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
      const authorization = basicAuthorization(url) ?? (url.origin === mirror.url.origin && mirror.authorization);
      const headers = { accept: "text/html, */*;q=0.1", ...(authorization && { authorization }) };
      const response = await fetch(redacted(url) + url.search, { headers, redirect: "manual", signal, ...route });
      if (response.ok) return { url, bytes: await readBody(url, response, options, timer) };
      await response.body?.cancel();
      const location = response.status < 400 ? response.headers.get("location") : null;
      if (location === null || !URL.canParse(location, url.href)) throw statusError(url, response);
      url = new URL(location, url);
    }
    throw new Error(`${redacted(first)} redirects more than ${MAX_REDIRECTS} times`);
  } catch (error) {
    throw error instanceof TypeError ? connectionError(url, error) : error;
  } finally {
    clearTimeout(timer);
  }
}

async function readBody(
  url: URL,
  { body }: Response,
  options: ReadOptions,
  timer: NodeJS.Timeout,
): Promise<Uint8Array> {
  const chunks: Uint8Array[] = [];
  let length = 0;
  for await (const chunk of (body ?? []) as AsyncIterable<Uint8Array>) {
    length += chunk.length;
    if (length > options.maxBytes) throw new Error(`${redacted(url)} is longer than expected`);
    chunks.push(chunk);
    timer.refresh();
    options.onBytes?.(length);
  }
  const bytes = new Uint8Array(length);
  chunks.reduce((offset, chunk) => {
    bytes.set(chunk, offset);
    return offset + chunk.length;
  }, 0);
  return bytes;
}

/**
 * Reads a URL of a mirror, or one that the mirror links to, and retries transient failures. The mirror's credentials go only
 * to its own origin, and no error contains them.
 */
export async function readFrom(mirror: Mirror, url: URL, options: ReadOptions): Promise<Fetched> {
  // The error of `fetch` would quote the header.
  if (/[^ -~]/.test(mirror.authorization ?? "")) throw new Error(`the token for ${mirror.url.host} is not plain ASCII`);
  const route = await dispatcherFor(mirror);
  const { signal } = options;
  return pRetry(() => readOnce(mirror, url, options, route), {
    ...RETRIES,
    signal,
    shouldRetry: async ({ error, retryDelay }) => {
      if (!(error instanceof TransientError)) return false;
      const extraMs = Math.min(error.retryAfterMs, LONGEST_PAUSE_MS) - retryDelay;
      if (extraMs > 0) await sleep(extraMs, undefined, { signal });
      return true;
    },
  });
}
