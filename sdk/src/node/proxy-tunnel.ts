import { once } from "node:events";
import http, { type IncomingMessage } from "node:http";
import https from "node:https";
import type { Duplex } from "node:stream";
import { basicAuthorization } from "../credentials.ts";
import { proxyFor } from "./proxy-settings.ts";

/** A connection to `HOST:PORT` through the proxy for HTTPS; undefined if the environment names none for that host. */
export async function openTunnel(authority: string, signal: AbortSignal): Promise<Duplex | undefined> {
  const proxy = proxyFor(`https://${authority}`);
  if (proxy === undefined) return undefined;
  const authorization = basicAuthorization(proxy);
  const request = (proxy.protocol === "https:" ? https : http).request(proxy.origin, {
    method: "CONNECT",
    path: authority,
    headers: authorization === undefined ? {} : { "proxy-authorization": authorization },
    agent: false,
  });
  // Set afterwards, or Node would expect this name in the proxy's certificate.
  request.setHeader("host", authority).on("error", () => undefined);
  try {
    const [{ statusCode }, socket] = (await once(request.end(), "connect", { signal })) as [IncomingMessage, Duplex];
    if (statusCode === 200) return socket;
    socket.destroy();
    throw new Error(`status ${statusCode}`);
  } catch (error) {
    request.destroy();
    const problem = `the proxy ${proxy.host} does not connect to ${authority} (${(error as Error).message})`;
    throw new Error(`${problem}; add a server on your own network to NO_PROXY`);
  }
}
