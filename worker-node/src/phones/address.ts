import { BlockList } from "node:net";
import { networkInterfaces } from "node:os";
import { isIn, isOwn } from "@conun/cli-kit/internal";

const NEAR = new BlockList();
for (const [net, prefix] of [
  ["10.0.0.0", 8],
  ["172.16.0.0", 12],
  ["192.168.0.0", 16],
  ["169.254.0.0", 16],
] as const) {
  NEAR.addSubnet(net, prefix);
}
NEAR.addSubnet("fc00::", 7, "ipv6");
NEAR.addSubnet("fe80::", 10, "ipv6");

/** Whether an address is this machine's own or one of a local network, which the internet does not reach. */
export const isNear = (address: string): boolean => isOwn(address) || isIn(NEAR, address);

/** Addresses that this machine has in local networks. */
export function nearAddresses(interfaces = networkInterfaces()): readonly string[] {
  return Object.values(interfaces).flatMap((list) =>
    (list ?? []).map(({ address }) => address).filter((address) => isIn(NEAR, address) && !address.startsWith("fe80")),
  );
}

/** All addresses of IPv4 at which other machines may reach this one, those of the internet too. */
export function outerAddresses(interfaces = networkInterfaces()): readonly string[] {
  return Object.values(interfaces).flatMap((list) =>
    (list ?? []).filter(({ address, family }) => family === "IPv4" && !isOwn(address)).map(({ address }) => address),
  );
}

/** What stands for this machine's address in its local network, whatever that is. */
export const LAN = "lan";
/** The likeliest first: routers of homes and shops give these, while containers and tunnels mostly take 172.16 and above. */
const USUAL = ["192.168.", "10.", "172."];

/** The address at which phones most likely reach this machine; undefined where it is in no local network. */
export function lanAddress(interfaces = networkInterfaces()): string | undefined {
  const near = nearAddresses(interfaces);
  return USUAL.flatMap((start) => near.filter((address) => address.startsWith(start)))[0];
}

/** Endpoints whose address holds no key: everybody may see them. */
export function withoutSecrets(endpoints: readonly string[]): readonly string[] {
  return endpoints.filter((endpoint) => {
    const { pathname, password, search, username } = new URL(endpoint);
    return pathname === "/" && `${username}${password}${search}` === "";
  });
}
