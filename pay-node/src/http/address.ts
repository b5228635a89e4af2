import { BlockList, isIP } from "node:net";
import { failure } from "@conun/sdk";
import { bareAddress, clientNetwork } from "@conun/sdk/internal";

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
    const entries = forwardedFor.split(",").map(bareAddress);
    return networkOf(entries.findLast((entry) => !this.has(entry)) ?? entries.at(-1) ?? "");
  }
}

/** Whatever is no address shares one name. */
export const networkOf = (address: string): string => clientNetwork(address) ?? "unknown";
