import type { IncomingMessage } from "node:http";
import { BlockList, isIP, isIPv6 } from "node:net";

const OWN = new BlockList();
OWN.addSubnet("127.0.0.0", 8);
OWN.addAddress("::1", "ipv6");

export const isIn = (list: BlockList, address: string): boolean =>
  isIP(address) !== 0 && list.check(address, isIPv6(address) ? "ipv6" : "ipv4");

/** Whether only this machine reaches an address. */
export const isOwn = (address: string): boolean => address === "localhost" || isIn(OWN, address);

/**
 * Whether a request asks for this machine by a name of its own: a stranger's page can have its own name lead here, and would
 * then read what is answered. The port may be another one: that of a tunnel.
 */
export function isAskedAsOwn({ headers: { host = "" } }: IncomingMessage): boolean {
  const address = `http://${host}`;
  return URL.canParse(address) && isOwn(new URL(address).hostname.replace(/^\[|\]$/g, ""));
}
