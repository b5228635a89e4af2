import type { IncomingMessage, Server, ServerResponse } from "node:http";
import type { Socket } from "node:net";
import { isProxy } from "@conun/sdk/internal/node";
import { LIMITS } from "./limits.ts";
import { Quota } from "./quota.ts";

/** A connection on which nothing moves for so long is closed. */
const STALLED_MS = 300_000;
/** Requests that may wait on one connection behind the one that is served. */
const MAX_PIPELINED = 8;

/** A proxy's connections are those of many clients, so only the total applies to them. */
export function limitConnections(server: Server, proxies: readonly string[] | undefined): void {
  const quota = new Quota(LIMITS.connections);
  server.timeout = STALLED_MS;
  server.maxConnections = LIMITS.connections.total;
  server.on("connection", (socket) => {
    const peer = socket.remoteAddress ?? "";
    if (isProxy(socket, proxies)) return;
    if (quota.take(peer)) socket.once("close", () => quota.release(peer));
    else socket.destroy();
  });
}

const pipelined = new WeakMap<Socket, number>();

/** Serves a connection's requests one at a time. Node would start all that are pipelined, and buffer their responses. */
export function inTurn({ socket }: IncomingMessage, response: ServerResponse, serve: () => void): void {
  if (response.socket !== null) return void serve();
  const waiting = (pipelined.get(socket) ?? 0) + 1;
  pipelined.set(socket, waiting);
  if (waiting > MAX_PIPELINED) socket.destroy();
  response.once("socket", () => {
    pipelined.set(socket, (pipelined.get(socket) ?? 1) - 1);
    serve();
  });
}
