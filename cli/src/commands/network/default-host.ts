import { readFileSync } from "node:fs";
import { networkInterfaces } from "node:os";

/** Bridges of containers and virtual machines, and VPN tunnels. */
const VIRTUAL = /^(docker|podman|cni|virbr|lx[cd]br|br-[\da-f]{12}|vboxnet|vmnet|u?tun|tap|wg|tailscale|zt)/;

/** Linux's routing table; empty on other systems. */
function readRoutes(): string {
  try {
    return readFileSync("/proc/net/route", "utf8");
  } catch {
    return "";
  }
}

/**
 * The IPv4 address at which other machines most likely reach this one, and its other addresses. Physical interfaces come
 * first, and among them the one with the default route. Without a network it is the loopback address.
 */
export function defaultHost(
  interfaces = networkInterfaces(),
  routes = readRoutes(),
): { readonly host: string; readonly others: readonly string[] } {
  const routed = /^(\S+)\s+00000000\s/m.exec(routes)?.[1];
  const rank = (name: string): number => 2 * Number(VIRTUAL.test(name)) + Number(name !== routed);
  const [host = "127.0.0.1", ...others] = Object.entries(interfaces)
    .sort(([a], [b]) => rank(a) - rank(b))
    .flatMap(([, addresses = []]) => addresses)
    .filter(({ family, internal, address }) => family === "IPv4" && !internal && !address.startsWith("169.254."))
    .map(({ address }) => address);
  return { host, others };
}
