import { BlockList, isIP } from "node:net";
import { failure } from "@conun/sdk";

const LOOPBACK = ["127.0.0.0/8", "::1"];

const familyOf = (address: string) => (isIP(address) === 6 ? "ipv6" : "ipv4");

/** The reverse proxies whose `X-Forwarded-For` is believed. */
export class TrustedProxies {
  readonly #list = new BlockList();

  /** @param ranges Addresses, or subnets such as `10.0.0.0/8`. @throws ConunError `ARGUMENT_INVALID`. */
  constructor(ranges: readonly string[] = LOOPBACK) {
    for (const range of ranges) {
      const [, address = "", bits] = /^([^/]+)(?:\/(\d{1,3}))?$/.exec(range) ?? [];
      const allBits = isIP(address) === 6 ? 128 : 32;
      if (isIP(address) === 0 || Number(bits) > allBits) {
        throw failure("ARGUMENT_INVALID", `Trusted proxy "${range}" is not an IP address or a subnet like 10.0.0.0/8.`);
      }
      this.#list.addSubnet(address, Number(bits ?? allBits), familyOf(address));
    }
  }

  has(address: string): boolean {
    return isIP(address) !== 0 && this.#list.check(address, familyOf(address));
  }

  /** The client behind a trusted proxy: the last entry that is no trusted proxy. Entries before it may be forged. */
  clientIn(forwardedFor: string): string {
    // Some load balancers append the port.
    const entries = forwardedFor
      .split(",")
      .map((entry) => entry.trim().replace(/^\[(.*)\](?::\d+)?$|^([\d.]+):\d+$/, "$1$2"));
    return networkOf(entries.findLast((entry) => !this.has(entry)) ?? entries.at(-1) ?? "");
  }
}

/** What counts as one client: an IPv4 address, or the /64 of an IPv6 address. Everything else shares one name. */
export function networkOf(address: string): string {
  if (isIP(address) !== 6) return isIP(address) === 4 ? address : "unknown";
  const canonical = new URL(`http://[${address.replace(/%.*/, "")}]`).hostname.slice(1, -1);
  const [head = [], tail = []] = canonical.split("::").map((part) => part.split(":").filter(Boolean));
  const groups = [...head, ...Array<string>(8 - head.length - tail.length).fill("0"), ...tail];
  const isMapped = groups.slice(0, 6).join(":") === "0:0:0:0:0:ffff";
  if (!isMapped) return `${groups.slice(0, 4).join(":")}::`;
  return Buffer.from(
    groups
      .slice(6)
      .map((group) => group.padStart(4, "0"))
      .join(""),
    "hex",
  ).join(".");
}
