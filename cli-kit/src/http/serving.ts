import { once } from "node:events";
import type { Server } from "node:http";
import type { AddressInfo } from "node:net";

/** A server that listens. */
export interface Serving {
  readonly url: string;
  readonly port: number;
  stop(): Promise<void>;
}

/** Has a server listen; on any free port if `port` is 0. Throws as Node does if it cannot listen there. */
export async function listen(server: Server, port: number, host: string, backlog?: number): Promise<Serving> {
  await once(server.listen(port, host, backlog), "listening");
  const { port: taken } = server.address() as AddressInfo;
  return {
    url: `http://${host.includes(":") ? `[${host}]` : host}:${taken}/`,
    port: taken,
    stop: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  };
}
