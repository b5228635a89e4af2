import { once } from "node:events";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { storageError } from "@conun/sdk/internal/storage";
import { getRequestListener, type HttpBindings } from "@hono/node-server";
import { createApp } from "./http-app.ts";
import { REQUEST_TIMEOUT } from "./http-call.ts";
import { clientOf, limitConnections, watchRequest } from "./http-limits.ts";
import type { HttpServerOptions } from "./http-options.ts";

/** Starts the HTTP side of a storage service; see `docs/reference/storage.md` for the requests. */
export async function startHttpServer(options: HttpServerOptions): Promise<Server> {
  const app = createApp();
  const serve = (request: Request, bindings: HttpBindings) =>
    app.fetch(request, {
      ...options,
      ...bindings,
      client: clientOf(bindings.incoming),
      signal: watchRequest(bindings),
    });
  // Others in this process use Node's own Request and Response.
  const listener = getRequestListener((request, bindings) => serve(request, bindings as HttpBindings), {
    overrideGlobalObjects: false,
    hostname: "service",
  });
  const server = createServer({ requestTimeout: REQUEST_TIMEOUT }, listener);
  limitConnections(server);
  await once(server.listen(options.port, options.host), "listening").catch((error: Error) => {
    const hint = "Use another port, or stop what listens there.";
    const where = `${options.host}:${options.port}`;
    throw storageError("STORAGE_UNREACHABLE", `Cannot listen on ${where}: ${error.message}`, error, hint);
  });
  server.on("error", (error) => options.logger.warn("could not accept a connection", { error }));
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
