// The scheduler on real TLS connections. A URL's path stands in for the invitation that a validator would check.
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { decodeMessage, encodeMessage } from "@conun/sdk/internal";
import { WebSocket } from "ws";
import type { Peer } from "../../src/scheduler/cluster.ts";
import type { Database } from "../../src/scheduler/database.ts";
import { SchedulerServer } from "../../src/scheduler/server.ts";
import { selfSign } from "../../src/tls/certificate.ts";
import { tlsKeyOf } from "../../src/tls/key.ts";
import { serveTls } from "../../src/tls/listener.ts";

const HOST = "127.0.0.1";
const KEY = tlsKeyOf({ account: `0x${"01".repeat(32)}` });
const CERTIFICATE = selfSign(KEY, HOST);
const QUOTA = { micros: 1e6 * 3_600e6, firstDay: 0, bytes: 2 ** 30 };

export async function serveScheduler(database: Database, onError: (error: unknown) => void) {
  const scheduler = new SchedulerServer({ database, quotaOf: () => QUOTA, onError });
  const server = createServer().on("upgrade", (request, stream, head) => {
    const [, role, name] = (request.url ?? "").split("/");
    scheduler.accept(request, stream, head, { role, name } as Peer);
  });
  serveTls(server, { certificate: CERTIFICATE, privateKey: KEY.privateKey });
  await once(server.listen(0, HOST), "listening");
  return {
    url: `wss://${HOST}:${(server.address() as AddressInfo).port}`,
    [Symbol.dispose]() {
      scheduler[Symbol.dispose]();
      server.close();
    },
  };
}

export const dial = (url: string): WebSocket =>
  new WebSocket(url, { ca: CERTIFICATE.toString(), allowPartialTrustChain: true });

interface Session {
  connect(send: (message: { type: string }, payload?: Uint8Array) => void): void;
  disconnect(): void;
  receive(message: never, payload: Uint8Array): void;
}

/** Connects a machine's or a job's session, and connects it again whenever the connection ends. */
export function keepConnected(url: string, session: Session): Disposable & { readonly connected: Promise<void> } {
  const { promise: connected, resolve } = Promise.withResolvers<void>();
  let [socket, isStopped] = [open(), false];
  function open(): WebSocket {
    const own = dial(url).on("error", () => undefined);
    own.on("message", (bytes: Buffer) => {
      const { said, payload } = decodeMessage(bytes);
      session.receive(said as never, payload);
    });
    own.on("open", () => {
      session.connect((message, payload) => own.send(encodeMessage(message, payload)));
      resolve();
    });
    return own.on("close", () => {
      session.disconnect();
      if (!isStopped) socket = open();
    });
  }
  return {
    connected,
    [Symbol.dispose]() {
      isStopped = true;
      socket.terminate();
    },
  };
}
