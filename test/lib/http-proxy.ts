import { once } from "node:events";
import { createServer, type IncomingMessage, request, type Server } from "node:http";
import { type AddressInfo, connect } from "node:net";
import type { Duplex } from "node:stream";

/** A forward proxy on loopback. It resolves names in `.test` to loopback, and refuses all others. */
export interface TestProxy {
  /** With its user name and password. */
  readonly url: string;
  /** Each accepted request, as `METHOD host:port`. */
  readonly seen: string[];
  stop(): void;
}

export const PROXY_PASSWORD = "pr@xy/secret";
const AUTHORIZATION = `Basic ${btoa(`student:${PROXY_PASSWORD}`)}`;

export async function listen(server: Server): Promise<number> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  return (server.address() as AddressInfo).port;
}

export async function startProxy(): Promise<TestProxy> {
  const seen: string[] = [];
  const tunnels = new Set<Duplex>();
  const statusFor = ({ method, headers }: IncomingMessage, target: URL): number => {
    if (headers["proxy-authorization"] !== AUTHORIZATION) return 407;
    if (!target.hostname.endsWith(".test")) return 403;
    seen.push(`${method} ${target.host}`);
    return 200;
  };
  const server = createServer((incoming, response) => {
    const target = new URL(incoming.url ?? "");
    const status = statusFor(incoming, target);
    if (status !== 200) return void response.writeHead(status).end();
    const { "proxy-authorization": _own, ...headers } = incoming.headers;
    const path = target.pathname + target.search;
    const outgoing = request({
      host: "127.0.0.1",
      port: target.port,
      path,
      method: incoming.method,
      headers,
      agent: false,
    });
    outgoing.on("response", (answer) => {
      answer.on("error", () => response.destroy()).pipe(response.writeHead(answer.statusCode ?? 502, answer.headers));
    });
    incoming.pipe(outgoing).on("error", () => response.destroy());
  });
  server.on("connect", (incoming, client) => {
    const target = new URL(`http://${incoming.url}`);
    const status = statusFor(incoming, target);
    tunnels.add(client.on("error", () => undefined));
    if (status !== 200) return void client.end(`HTTP/1.1 ${status} Refused\r\ncontent-length: 0\r\n\r\n`);
    const upstream = connect(Number(target.port), "127.0.0.1", () => {
      client.write("HTTP/1.1 200 OK\r\n\r\n");
      client.pipe(upstream).pipe(client);
    });
    tunnels.add(upstream.on("error", () => client.destroy()));
  });
  const url = `http://student:${encodeURIComponent(PROXY_PASSWORD)}@127.0.0.1:${await listen(server)}`;
  const stop = (): void => {
    server.close().closeAllConnections();
    for (const socket of tunnels) socket.destroy();
  };
  return { url, seen, stop };
}

/** The environment without this machine's proxy, mirror and certificate settings. */
export const withoutNetworkSettings = (): NodeJS.ProcessEnv =>
  Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !/proxy|^(npm_config|pip|requests|conun_(npm|pypi))_/i.test(name)),
  );
