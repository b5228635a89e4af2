import { concat } from "@conun/vm/internal";
import { sleep } from "../../abort.ts";
import { backoffDelay } from "../../backoff.ts";
import { accessHeaders } from "../../http/invitations.ts";
import { fetchWithPin } from "../../http/pin.ts";
import { OUTPUTS_HEADER } from "../../protocol/access.ts";
import type { BlockSource } from "../blocks/source.ts";
import { MAX_BLOCK_BYTES } from "../cid.ts";
import { isStorageErrorCode, type StorageError, type StorageErrorCode, storageError } from "../errors.ts";

/** How to reach a storage service. */
export interface HttpEndpoint {
  /** Base address, `http(s)://host[:port][/path]`. */
  readonly url: string;
  /** Bearer token, where the service wants one. */
  readonly token?: string | undefined;
  /** Marks uploads to a closed network as a worker's outputs. */
  readonly outputs?: boolean | undefined;
  /** In place of the global `fetch`. */
  readonly fetch?: typeof globalThis.fetch | undefined;
}

export interface HttpRequest {
  readonly method?: "GET" | "HEAD" | "PUT" | "POST" | "DELETE";
  /** Below the base address, without leading slash. */
  readonly path: string;
  readonly body?: Uint8Array | string;
  readonly headers?: Readonly<Record<string, string>>;
  /** The one address to which an answer may point: it is asked then, without the token. None is followed if left out. */
  readonly movesTo?: string;
  readonly signal: AbortSignal;
}

const CODE_OF_STATUS: ReadonlyMap<number, StorageErrorCode> = new Map([
  [400, "STORAGE_BAD_INPUT"],
  [401, "STORAGE_DENIED"],
  [403, "STORAGE_DENIED"],
  [404, "STORAGE_NOT_FOUND"],
  [410, "STORAGE_NOT_FOUND"],
  [413, "STORAGE_TOO_LARGE"],
  [504, "STORAGE_TIMEOUT"],
  [507, "STORAGE_FULL"],
]);
/** Milliseconds before a request whose connection broke is sent again. */
const BROKEN_PAUSES_MS = [0, 100, 1000];
/** A busy service is asked again this often; one that is down, and does not say for how long, less often. */
const RETRIES = { busy: 6, down: 2 } as const;
/** Milliseconds before the first of these retries, doubled each time; and the longest `Retry-After` that is waited for. */
const BACKOFF_MS = { first: 200, longest: 30_000 } as const;
/** Longest answer that is read where a small one is expected. */
const MAX_JSON_BYTES = 65_536;

/**
 * Sends one request; redirects are followed only where the request says so. After 429 or 503 it backs off and asks again.
 *
 * @throws StorageError for every answer that is not 2xx. A failing connection throws what `fetch` throws.
 */
export async function send(endpoint: HttpEndpoint, request: HttpRequest, retried = 0): Promise<Response> {
  const { url, token, fetch = fetchWithPin } = endpoint;
  const headers: Record<string, string> = { ...request.headers, ...accessHeaders(url) };
  if (endpoint.outputs && headers.authorization !== undefined) headers[OUTPUTS_HEADER] = "1";
  if (token !== undefined) headers.authorization = `Bearer ${token}`;
  const response = await unbroken(request.signal, () =>
    fetch(`${url.replace(/\/+$/, "")}/${request.path}`, {
      method: request.method ?? "GET",
      headers,
      redirect: request.movesTo === undefined ? "error" : "manual",
      signal: request.signal,
      // An own copy if the view is on shared memory, which fetch does not take.
      ...(request.body === undefined ? {} : { body: request.body as Uint8Array<ArrayBuffer> | string }),
    }),
  );
  const { movesTo, ...rest } = request;
  const to = movesTo === undefined ? undefined : redirected(response, movesTo);
  if (to !== undefined) {
    await response.body?.cancel();
    return send({ url: to.origin, fetch: endpoint.fetch }, { ...rest, path: `${to.pathname}${to.search}`.slice(1) });
  }
  if (response.ok) return response;
  const failure = await readFailure(url, request, response);
  const pause = backoff(response, retried);
  if (pause === undefined) throw failure;
  // If time runs out meanwhile, the refusal says more than a time-out.
  await sleep(pause, request.signal).catch(() => Promise.reject(failure));
  return send(endpoint, request, retried + 1);
}

/** Milliseconds before a refused request is sent again; undefined if it is not. */
function backoff({ status, headers }: Response, retried: number): number | undefined {
  if (status !== 429 && status !== 503) return undefined;
  const asked = headers.get("retry-after");
  if (retried >= (status === 429 || asked !== null ? RETRIES.busy : RETRIES.down)) return undefined;
  const askedMs = (/^\d+$/.test(asked ?? "") ? 1000 * Number(asked) : Date.parse(asked ?? "") - Date.now()) || 0;
  if (askedMs > BACKOFF_MS.longest) return undefined;
  // Random, so that clients that were refused together do not return together.
  return Math.max(askedMs, backoffDelay(retried, BACKOFF_MS.first)) * (1 + Math.random() / 2);
}

/** Where an answer points to, if that is at the expected host. Browsers only tell that it points somewhere. */
function redirected({ type, status, headers }: Response, expected: string): URL | undefined {
  const location = status >= 300 && status < 400 ? headers.get("location") : null;
  if (type !== "opaqueredirect" && location === null) return undefined;
  try {
    const own = new URL(expected);
    const to = location === null ? own : new URL(location.replace(/^\/\//, `${own.protocol}//`));
    return to.host === own.host ? to : undefined;
  } catch {
    return undefined; // an address of numbers has no subdomains, and a mere path stays at its host
  }
}

/**
 * Asks again where the connection broke: services close those that rested, also at the moment when one writes to them. All
 * requests may be sent twice, for each names what it reads, stores or removes.
 */
async function unbroken(signal: AbortSignal, ask: () => Promise<Response>): Promise<Response> {
  for (const pauseMs of BROKEN_PAUSES_MS) {
    try {
      return await ask();
    } catch (error) {
      const { code } = ((error as Error).cause ?? {}) as { readonly code?: unknown };
      if (signal.aborted || !/^(EPIPE|ECONNRESET|UND_ERR_SOCKET)$/.test(String(code))) throw error;
      await sleep(pauseMs, signal);
    }
  }
  return ask();
}

/** A JSON object of an answer. */
export async function readJson(
  response: Response,
  maxBytes: number = MAX_JSON_BYTES,
): Promise<Readonly<Record<string, unknown>>> {
  const text = new TextDecoder().decode(await readBytes(response, maxBytes));
  try {
    const value: unknown = JSON.parse(text);
    if (typeof value === "object" && value !== null) return value as Record<string, unknown>;
  } catch (error) {
    throw storageError("STORAGE_UNREACHABLE", `${response.url} answers something else than JSON.`, error);
  }
  throw storageError("STORAGE_UNREACHABLE", `${response.url} answers something else than an object.`);
}

/** The body of an answer, of at most `maxBytes` bytes after decompression. Throws StorageError `STORAGE_TOO_LARGE`. */
export async function readBytes(
  response: Response,
  maxBytes: number,
  onProgress?: (bytes: number) => void,
): Promise<Uint8Array> {
  const tooLarge = (): StorageError =>
    storageError("STORAGE_TOO_LARGE", `${response.url} sends more than ${maxBytes} bytes.`);
  const announced = Number(response.headers.get("content-length") ?? 0);
  if (announced > maxBytes) {
    await response.body?.cancel();
    throw tooLarge();
  }
  const parts: Uint8Array[] = [];
  let size = 0;
  for await (const part of streamOf(response)) {
    size += part.length;
    if (size > maxBytes) throw tooLarge();
    parts.push(part);
    onProgress?.(size);
  }
  return concat(parts);
}

/** Not every browser can iterate over a body. */
async function* streamOf(response: Response): AsyncGenerator<Uint8Array> {
  const reader = response.body?.getReader();
  if (reader === undefined) return;
  try {
    for (;;) {
      const { done, value } = await reader.read();
      if (done) return;
      yield value;
    }
  } finally {
    await reader.cancel().catch(() => undefined);
  }
}

async function readFailure(
  url: string,
  { method = "GET", path }: HttpRequest,
  response: Response,
): Promise<StorageError> {
  const told = await readJson(response).catch(() => ({}) as Readonly<Record<string, unknown>>);
  const { code, message, hint } = (told.error ?? {}) as Readonly<Record<string, unknown>>;
  if (isStorageErrorCode(code) && typeof message === "string") {
    const advice = typeof hint === "string" ? hint.slice(0, 500) : undefined;
    return storageError(code, message.slice(0, 500), undefined, advice);
  }
  const mapped = CODE_OF_STATUS.get(response.status) ?? "STORAGE_UNREACHABLE";
  return storageError(mapped, `${url} answers ${response.status} to ${method} /${path}.`);
}

/**
 * Raw blocks from a storage service or from any trustless gateway
 * (https://specs.ipfs.tech/http-gateways/trustless-gateway/).
 */
export function httpBlockSource(endpoint: HttpEndpoint): BlockSource {
  return {
    name: endpoint.url,
    async get(cid, signal, onProgress) {
      const headers = { accept: "application/vnd.ipld.raw" };
      // Public gateways keep contents apart by giving each a subdomain of theirs.
      const { protocol, host } = new URL(endpoint.url);
      const movesTo = `${protocol}//${cid}.ipfs.${host}/?format=raw`;
      const response = await send(endpoint, { path: `ipfs/${cid}?format=raw`, headers, movesTo, signal });
      return readBytes(response, MAX_BLOCK_BYTES, onProgress);
    },
  };
}
