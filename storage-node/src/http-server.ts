import { timingSafeEqual } from "node:crypto";
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import {
  SIGNATURE_HEADER,
  StorageError,
  type StorageErrorCode,
  type StorageLogger,
  storageError,
} from "@conun/sdk/storage/parts";
import type { HeliaStorage } from "./helia-storage.ts";
import { type HttpServerOptions, REQUEST_TIMEOUT, sendJson, wantsOnlyCached } from "./http-call.ts";
import { ROUTES, type Route } from "./http-routes.ts";

const STATUS_OF_CODE: Readonly<Record<StorageErrorCode, number>> = {
  STORAGE_BAD_INPUT: 400,
  STORAGE_DENIED: 401,
  STORAGE_NOT_FOUND: 404,
  STORAGE_TOO_LARGE: 413,
  STORAGE_CORRUPT: 422,
  STORAGE_WRONG_ROOT: 422,
  STORAGE_UNREACHABLE: 502,
  STORAGE_TIMEOUT: 504,
  STORAGE_FULL: 507,
};
const LOCAL_ORIGIN = /^https?:\/\/(localhost|127\.0\.0\.1|\[::1\])(:\d+)?$/;

/** Starts the HTTP side of a storage service; see `docs/operate/storage.md` for the requests. */
export async function startHttpServer(node: HeliaStorage, options: HttpServerOptions): Promise<Server> {
  const server = createServer((request, response) => void serve(node, options, request, response));
  server.requestTimeout = REQUEST_TIMEOUT;
  await new Promise<void>((resolve, reject) => {
    server.once("error", (error) => {
      const hint = "Use another port, or stop what listens there.";
      const where = `${options.host}:${options.port}`;
      reject(storageError("STORAGE_UNREACHABLE", `Cannot listen on ${where}: ${error.message}`, error, hint));
    });
    server.listen(options.port, options.host, resolve);
  });
  return server;
}

/** Stops accepting, lets running answers finish for a moment, then closes all connections. */
export async function stopHttpServer(server: Server): Promise<void> {
  const closed = new Promise<void>((resolve) => server.close(() => resolve()));
  server.closeIdleConnections();
  const timer = setTimeout(() => server.closeAllConnections(), 1_000);
  await closed;
  clearTimeout(timer);
}

/** Port on which a server listens. */
export function portOf(server: Server): number {
  return (server.address() as AddressInfo).port;
}

async function serve(
  node: HeliaStorage,
  options: HttpServerOptions,
  request: IncomingMessage,
  response: ServerResponse,
) {
  const gone = new AbortController();
  response.once("close", () => gone.abort(new Error("the client went away")));
  try {
    setCors(request, response, options);
    if (request.method === "OPTIONS") return void response.writeHead(204).end();
    const url = new URL(request.url ?? "/", "http://service");
    const here = ROUTES.filter((route) => leadsTo(route, url.pathname));
    const route = here.find(({ methods }) => methods.includes(request.method ?? ""));
    if (route === undefined) throw noRoute(here, request.method, url.pathname);
    if (route.writes) authorise(request, options);
    if (request.method === "PUT" || route.writes) options.group?.requireMember();
    const rest = url.pathname.slice(route.prefix.length);
    await route.handle({ node, options, request, response, url, rest, signal: gone.signal });
  } catch (error) {
    sendFailure(options.logger, request, response, error);
  }
}

function leadsTo({ prefix, part = "" }: Route, path: string): boolean {
  return prefix.endsWith("/") ? path.startsWith(prefix) && path.includes(part) : path === prefix;
}

function noRoute(here: readonly Route[], method = "", path = ""): StorageError {
  const hint = "See docs/operate/storage.md for the requests of a storage service.";
  if (here.length === 0) return storageError("STORAGE_NOT_FOUND", `There is nothing at ${path}.`, undefined, hint);
  return storageError("STORAGE_BAD_INPUT", `${path} does not take ${method}.`, undefined, hint);
}

function setCors({ headers }: IncomingMessage, response: ServerResponse, options: HttpServerOptions): void {
  const { origin } = headers;
  if (origin === undefined) return;
  const writer = options.token !== undefined || isOwnPage(origin, options);
  response.setHeader("access-control-allow-origin", writer ? origin : "*");
  response.setHeader("vary", "origin");
  response.setHeader("access-control-allow-methods", writer ? "GET, HEAD, PUT, POST, DELETE" : "GET, HEAD");
  response.setHeader("access-control-allow-headers", `authorization, content-type, range, ${SIGNATURE_HEADER}`);
  response.setHeader("access-control-expose-headers", "content-length, content-range");
}

/** Pages of this machine, and of a group's members, may write without a token; others may only read. */
function isOwnPage(origin: string, { group }: HttpServerOptions): boolean {
  return LOCAL_ORIGIN.test(origin) || group?.servesOrigin(origin) === true;
}

function authorise({ headers }: IncomingMessage, options: HttpServerOptions): void {
  const { token } = options;
  if (token !== undefined) {
    const given = Buffer.from(headers.authorization ?? "");
    const wanted = Buffer.from(`Bearer ${token}`);
    if (given.length === wanted.length && timingSafeEqual(given, wanted)) return;
    throw storageError("STORAGE_DENIED", "This service stores and pins only for callers with its token.");
  }
  if (headers.origin !== undefined && !isOwnPage(headers.origin, options)) {
    const hint = "Start the service with a token and pass it.";
    throw storageError("STORAGE_DENIED", `Pages of ${headers.origin} may not store here.`, undefined, hint);
  }
}

function sendFailure(logger: StorageLogger, request: IncomingMessage, response: ServerResponse, error: unknown): void {
  const known = error instanceof StorageError;
  if (!response.writable) return;
  if (!known) logger.warn("request failed", { method: request.method, url: request.url, error });
  if (response.headersSent) return void response.destroy();
  const { code, message, hint } = known
    ? error
    : storageError("STORAGE_UNREACHABLE", "The service failed.", undefined, "See the log of the storage service.");
  for (const name of ["etag", "cache-control"]) response.removeHeader(name);
  // The rest of a refused upload is not read: the connection ends with the answer.
  if (!request.complete) response.setHeader("connection", "close");
  sendJson(response, statusOf(code, request), { error: { code, message, hint } });
}

/**
 * Content that is not here is a failed precondition to who asked only for what is: "only-if-cached" of the path gateway
 * specification, by which clients also tell whether a server is a gateway.
 */
function statusOf(code: StorageErrorCode, request: IncomingMessage): number {
  const onlyHere = wantsOnlyCached(request) && request.url?.startsWith("/ipfs/");
  return onlyHere && code === "STORAGE_NOT_FOUND" ? 412 : STATUS_OF_CODE[code];
}
