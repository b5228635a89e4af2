import type { IncomingMessage } from "node:http";
import { isIPv4, isIPv6, type Socket } from "node:net";

/** Whether a connection comes from this machine, or from a reverse proxy that member.toml lists. */
export const isProxy = ({ remoteAddress: peer = "", localAddress }: Socket, proxies: readonly string[] = []): boolean =>
  peer === "127.0.0.1" || peer === localAddress || proxies.includes(peer);

/** The address that limits apply to. A proxy appends it to `X-Forwarded-For`; the rest of that header may be forged. */
export function clientOf({ socket, headers }: IncomingMessage, proxies?: readonly string[]): string {
  const peer = socket.remoteAddress ?? "";
  const forwarded = headers["x-forwarded-for"];
  if (typeof forwarded !== "string" || !isProxy(socket, proxies)) return peer;
  return canonical(forwarded.slice(forwarded.lastIndexOf(",") + 1).trim()) ?? peer;
}

/** One spelling for each client: without a port, and for IPv6 the /64 that a subscriber has. */
function canonical(text: string): string | undefined {
  const address = /^\[(.*)\](?::\d+)?$/.exec(text)?.[1] ?? /^([\d.]+):\d+$/.exec(text)?.[1] ?? text;
  if (isIPv4(address)) return address;
  const host = isIPv6(address) ? URL.parse(`http://[${address}]`)?.hostname : undefined;
  if (host === undefined) return undefined;
  const [head = [], tail = []] = host
    .slice(1, -1)
    .split("::")
    .map((half) => half.split(":").filter(Boolean));
  const groups = [...head, ...Array<string>(8 - head.length - tail.length).fill("0"), ...tail];
  if (groups.slice(0, 6).join(":") !== "0:0:0:0:0:ffff") return `${groups.slice(0, 4).join(":")}::`;
  const mapped = groups.slice(6).map((group) => group.padStart(4, "0"));
  return Buffer.from(mapped.join(""), "hex").join(".");
}
