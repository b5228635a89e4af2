import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { getRequestListener } from "@hono/node-server";
import type { Hono } from "hono";
import { payNodeError } from "./errors.ts";

export interface ListenOptions {
  /** The loopback interface if left out. */
  readonly host?: string | undefined;
  /** Any free one if left out. */
  readonly port?: number | undefined;
}

export interface Listening {
  readonly url: string;
  /** Takes no more connections, and ends those that are open. */
  close(): Promise<void>;
}

/** Connections that may wait to be accepted: a thousand callers come at once. */
const BACKLOG = 4096;

/** Serves routes over HTTP. @throws PayNodeError `PAY_PORT_UNUSABLE`. */
export async function listen(
  app: Pick<Hono, "fetch">,
  { host = "127.0.0.1", port = 0 }: ListenOptions = {},
): Promise<Listening> {
  // Others in this process use Node's own Request and Response.
  const server = createServer(getRequestListener(app.fetch, { overrideGlobalObjects: false }));
  try {
    await once(server.listen({ host, port, backlog: BACKLOG }), "listening");
  } catch (cause) {
    throw payNodeError("PAY_PORT_UNUSABLE", `Port ${port} of ${host} cannot be used.`, { cause });
  }
  const close = async (): Promise<void> => {
    const closed = once(server.close(), "close");
    server.closeAllConnections();
    await closed;
  };
  const name = host.includes(":") ? `[${host}]` : host;
  return { url: `http://${name}:${(server.address() as AddressInfo).port}`, close };
}
