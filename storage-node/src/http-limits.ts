// What one client, and all of them together, may hold of the HTTP server: `docs/reference/storage.md`, "Limits".
import { once } from "node:events";
import type { IncomingMessage, Server } from "node:http";
import type { Socket } from "node:net";
import { clientNetwork } from "@conun/sdk/internal";
import type { HttpBindings } from "@hono/node-server";
import type { MiddlewareHandler } from "hono";
import { Gate, type GateLimits } from "./gate.ts";
import type { Env } from "./http-call.ts";

/** Requests in progress, by kind. Each kind has its own gate, so that no block waits for a download. */
export const REQUESTS = {
  blocks: { client: 32, total: 128 },
  files: { client: 16, total: 64 },
  uploads: { client: 4, total: 12 },
  holds: { client: 4, total: 8 },
  receipts: { client: 32, total: 128 },
  peers: { client: 32, total: 128 },
  joins: { client: 1, total: 4 },
  jobs: { client: 2, total: 4 },
  checkpoints: { client: 4, total: 8 },
  runs: { client: 2, total: 8 },
  exclusions: { client: 2, total: 8 },
  logUploads: { client: 4, total: 16 },
  logReads: { client: 8, total: 32 },
  group: { client: 16, total: 64 },
} as const;
const CONNECTIONS: GateLimits = { client: 1024, total: 4096 };
/** A client that keeps the service waiting must move this much in this time. */
export const SLOW_CLIENT = { bytes: 64 * 1024, milliseconds: 60_000 } as const;

const CLIENT_GONE = new Error("the client went away");
/** Requests that wait at a gate: there it is the service that keeps the client waiting. */
const queued = new WeakSet<IncomingMessage>();
/** What ends each open request of a connection. Node does not close the responses of pipelined ones. */
const openRequests = new WeakMap<Socket, Set<() => void>>();

export const isLoopback = (client: string): boolean => client.startsWith("127.") || client === "0:0:0:0::";

const networkOf = (address = ""): string => clientNetwork(address) ?? "unknown";

/** Where a request comes from. Only a proxy on this machine may name the client, as the last of `X-Forwarded-For`. */
export function addressOf({ socket: { remoteAddress = "" }, headers }: IncomingMessage): string {
  const forwarded = headers["x-forwarded-for"];
  const isProxied = isLoopback(networkOf(remoteAddress)) && typeof forwarded === "string";
  return isProxied ? (forwarded.split(",").at(-1) ?? "") : remoteAddress;
}

/** Who a request counts against. */
export const clientOf = (request: IncomingMessage): string => networkOf(addressOf(request));

/** Closes connections beyond the limits. A proxy on this machine speaks for many clients, and may use all. */
export function limitConnections(server: Server, limits: GateLimits = CONNECTIONS): void {
  const counts = new Map<string, number>();
  server.maxConnections = limits.total;
  server.on("connection", (socket) => {
    const peer = networkOf(socket.remoteAddress);
    const count = (counts.get(peer) ?? 0) + 1;
    if (count > limits.client && !isLoopback(peer)) return void socket.destroy();
    counts.set(peer, count);
    openRequests.set(socket, new Set());
    socket.once("close", () => {
      const left = (counts.get(peer) ?? 1) - 1;
      if (left === 0) counts.delete(peer);
      else counts.set(peer, left);
      for (const end of openRequests.get(socket) ?? []) end();
    });
  });
}

/** Closes the connection of a client that is too slow. The signal fires when the request is over, in any way. */
export function watchRequest({ incoming, outgoing }: HttpBindings): AbortSignal {
  const { socket } = incoming;
  const over = new AbortController();
  /** Bytes moved by the previous check, if the service was waiting for the client then. */
  let before: number | undefined;
  const timer = setInterval(() => {
    const isWaiting = !queued.has(incoming) && (!incoming.complete || socket.writableLength > 0);
    const moved = socket.bytesRead + socket.bytesWritten;
    if (isWaiting && before !== undefined && moved - before < SLOW_CLIENT.bytes) socket.destroy();
    before = isWaiting ? moved : undefined;
  }, SLOW_CLIENT.milliseconds).unref();
  const end = (): void => {
    clearInterval(timer);
    openRequests.get(socket)?.delete(end);
    over.abort(CLIENT_GONE);
  };
  openRequests.get(socket)?.add(end);
  outgoing.once("close", end);
  return over.signal;
}

/** Lets requests through a gate. Each keeps its place until its handler has ended and its response is sent. */
export function admit(limits: GateLimits): MiddlewareHandler<Env> {
  const gate = new Gate(limits);
  return ({ env: { client, incoming, signal } }, next) =>
    new Promise((resolve, reject) => {
      const serve = async (): Promise<void> => {
        queued.delete(incoming);
        resolve(await next());
        if (!signal.aborted) await once(signal, "abort");
      };
      queued.add(incoming);
      gate.run(client, serve, signal).catch((error: unknown) => {
        queued.delete(incoming);
        reject(error);
      });
    });
}
