// The scheduler on real TLS connections. A URL's path stands in for the invitation that a validator would check.
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { pinPath } from "@conun/sdk/internal";
import { pinOfKey } from "@conun/sdk/internal/node";
import { SchedulerLink } from "@conun/sdk/internal/scheduler";
import { proxyAgentFor } from "@conun/sdk/node";
import { WebSocket } from "ws";
import type { Peer } from "../../src/scheduler/cluster.ts";
import type { Database } from "../../src/scheduler/database.ts";
import { answerQuery } from "../../src/scheduler/queries.ts";
import { SchedulerServer } from "../../src/scheduler/server.ts";
import { TaskTable } from "../../src/scheduler/table.ts";
import { selfSign } from "../../src/tls/certificate.ts";
import { tlsKeyOf } from "../../src/tls/key.ts";
import { serveTls } from "../../src/tls/listener.ts";

const HOST = "127.0.0.1";
const KEY = tlsKeyOf({ account: `0x${"01".repeat(32)}` });
const CERTIFICATE = selfSign(KEY, HOST);
export const QUOTA = { micros: 1e6 * 3_600e6, period: { from: 0, until: 2 ** 20 }, bytes: 2 ** 30 };

export async function serveScheduler(database: Database, onError: (error: unknown) => void, isTrusted = () => true) {
  const scheduler = new SchedulerServer({ database, quotaOf: () => QUOTA, isTrusted, onError });
  const server = createServer().on("upgrade", (request, stream, head) => {
    const [, , role, name] = (request.url ?? "").split("/");
    scheduler.accept(request, stream, head, { role, name } as Peer);
  });
  server.on("request", (request, response) => {
    const [, , role, name, ...route] = (request.url ?? "").split("/");
    const place = new URL(`/${route.join("/")}`, `https://${HOST}`);
    const caller = { role, name } as Peer;
    answerQuery(request, response, { place, caller, table: new TaskTable(database), server: scheduler });
  });
  serveTls(server, { certificate: CERTIFICATE, privateKey: KEY.privateKey });
  await once(server.listen(0, HOST), "listening");
  return {
    url: `https://${HOST}:${(server.address() as AddressInfo).port}${pinPath(pinOfKey(KEY.publicKey))}`,
    [Symbol.dispose]() {
      scheduler[Symbol.dispose]();
      server.close().closeAllConnections();
    },
  };
}

export const dial = (url: string): WebSocket => new WebSocket(url, { agent: proxyAgentFor(url) });

/** Connects a machine's or a job's session. */
export function keepConnected(
  url: string,
  session: ConstructorParameters<typeof SchedulerLink>[1],
): AsyncDisposable & { readonly connected: Promise<void> } {
  const { promise: connected, resolve } = Promise.withResolvers<void>();
  return Object.assign(new SchedulerLink(url, session, { onOpen: resolve }), { connected });
}
