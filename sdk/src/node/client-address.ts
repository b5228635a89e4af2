import type { IncomingMessage } from "node:http";
import type { Socket } from "node:net";
import { clientNetwork } from "../client-network.ts";

export const isThisMachine = ({ remoteAddress: peer = "", localAddress }: Socket): boolean =>
  peer === "127.0.0.1" || peer === localAddress;

/** Whether a connection comes from this machine, or from a reverse proxy that the configuration lists. */
export const isProxy = (socket: Socket, proxies: readonly string[] = []): boolean =>
  isThisMachine(socket) || proxies.some((proxy) => [proxy, `::ffff:${proxy}`].includes(socket.remoteAddress ?? ""));

/** The address that limits apply to. A proxy appends it to `X-Forwarded-For`; the rest of that header may be forged. */
export function clientOf({ socket, headers }: IncomingMessage, proxies?: readonly string[]): string {
  const peer = socket.remoteAddress ?? "";
  const forwarded = headers["x-forwarded-for"];
  if (typeof forwarded !== "string" || !isProxy(socket, proxies)) return peer;
  return clientNetwork(forwarded.slice(forwarded.lastIndexOf(",") + 1)) ?? peer;
}
