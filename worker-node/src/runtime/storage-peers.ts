import { BlockList, isIP, isIPv6 } from "node:net";
import type { Holder } from "@conun/sdk/internal/storage";

/** Who can reach an address. `reserved` covers link-local (and so cloud metadata), multicast and unassigned ranges. */
export type Scope = "loopback" | "private" | "public" | "reserved";

function listOf(...subnets: readonly string[]): BlockList {
  const list = new BlockList();
  for (const [net = "", prefix] of subnets.map((subnet) => subnet.split("/"))) {
    list.addSubnet(net, Number(prefix), isIPv6(net) ? "ipv6" : "ipv4");
  }
  return list;
}

/** The first list that holds an address decides. */
const SCOPES: readonly (readonly [Scope, BlockList])[] = [
  // Metadata services that cloud providers keep inside other ranges.
  ["reserved", listOf("100.100.100.200/32", "168.63.129.16/32", "fd00:ec2::/32", "fd20:ce::/32")],
  ["loopback", listOf("127.0.0.0/8", "::1/128")],
  ["private", listOf("10.0.0.0/8", "100.64.0.0/10", "172.16.0.0/12", "192.168.0.0/16", "fc00::/7")],
  ["reserved", listOf("0.0.0.0/8", "169.254.0.0/16", "192.0.0.0/24", "198.18.0.0/15", "224.0.0.0/3")],
  // Teredo and 6to4 embed IPv4 addresses.
  ["reserved", listOf("2001::/32", "2002::/16")],
  ["public", listOf("0.0.0.0/0", "2000::/3")],
];

/** The scope of an IP address; `reserved` for anything else. */
export function scopeOf(address: string): Scope {
  if (isIP(address) === 0 || address.includes("%")) return "reserved";
  return SCOPES.find(([, list]) => list.check(address, isIPv6(address) ? "ipv6" : "ipv4"))?.[0] ?? "reserved";
}

/**
 * The scope in which a storage service may name peers, beside public ones: that of its own address. A host name proves
 * nothing, so it counts as private only if the worker's owner configured the service.
 */
export function scopeOfService(url: string, isConfigured: boolean): Scope {
  const host = new URL(url).hostname.replace(/^\[|\]$/g, "");
  if (host === "localhost") return "loopback";
  if (isIP(host) !== 0) return scopeOf(host);
  return isConfigured ? "private" : "public";
}

/** The base address of a peer that a service named; undefined if the worker must not contact it. */
export function peerUrl({ host, port }: Holder, service: Scope): string | undefined {
  const scope = scopeOf(host);
  if (scope === "reserved" || (scope !== "public" && scope !== service) || port < 1024 || port > 65_535) return;
  return `http://${isIPv6(host) ? `[${host}]` : host}:${port}`;
}
