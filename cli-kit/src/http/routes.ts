import { createServer, type RequestListener } from "node:http";
import type { HttpBindings } from "@hono/node-server";
import type { Hono } from "hono";
import { isAskedAsOwn, isOwn } from "./loopback.ts";
import { listen, type Serving } from "./serving.ts";

type AddRoutes = (routes: Hono<{ Bindings: HttpBindings }>) => unknown;

/** A response that states its length, also to HEAD. */
export function reply(status: number, body: string | Uint8Array, type = "text/plain"): Response {
  const headers = { "content-type": type, "content-length": `${Buffer.byteLength(body)}` };
  return new Response(body as string | Uint8Array<ArrayBuffer>, { status, headers });
}

/** Loads Hono on demand, because most commands serve nothing. */
export async function listenerOf(addRoutes: AddRoutes): Promise<RequestListener> {
  const [hono, { getRequestListener }] = await Promise.all([import("hono"), import("@hono/node-server")]);
  const routes = new hono.Hono<{ Bindings: HttpBindings }>();
  addRoutes(routes);
  // Others in this process use Node's own Request and Response. A health check over HTTP/1.0 may name no host.
  return getRequestListener(routes.fetch, { overrideGlobalObjects: false, hostname: "service" });
}

/** Sends `headers` with every response. On loopback it refuses other host names. Throws as Node does if it cannot listen. */
export async function serveRoutes(
  { host, port, headers = {} }: Readonly<{ host: string; port: number; headers?: Record<string, string> }>,
  addRoutes: AddRoutes,
): Promise<Serving> {
  const answer = await listenerOf(addRoutes);
  const server = createServer((request, response) => {
    response.setHeaders(new Map(Object.entries(headers)));
    if (!isOwn(host) || isAskedAsOwn(request)) answer(request, response);
    else response.writeHead(421, { "content-type": "text/plain" }).end("Ask for this as 127.0.0.1 or localhost.\n");
  });
  return listen(server, port, host);
}
