const IPV4 = /^((25[0-5]|2[0-4]\d|1?\d?\d)(\.(?!$)|$)){4}$/;

/** An address as a socket or an entry of `X-Forwarded-For` gives it, without brackets and port. */
export const bareAddress = (text: string): string => text.trim().replace(/^\[(.*)\](?::\d+)?$|^([\d.]+):\d+$/, "$1$2");

/**
 * What the limits of our servers count as one client, in one spelling: an IPv4 address, or the /64 of an IPv6 address.
 * Undefined if the text is no address.
 */
export function clientNetwork(text: string): string | undefined {
  const address = bareAddress(text).replace(/%.*/, "");
  if (IPV4.test(address)) return address;
  if (!/^[\da-f:.]+$/i.test(address) || !URL.canParse(`http://[${address}]`)) return undefined;
  const canonical = new URL(`http://[${address}]`).hostname.slice(1, -1);
  const [head = [], tail = []] = canonical.split("::").map((half) => half.split(":").filter(Boolean));
  const groups = [...head, ...Array<string>(8 - head.length - tail.length).fill("0"), ...tail];
  if (groups.slice(0, 6).join(":") !== "0:0:0:0:0:ffff") return `${groups.slice(0, 4).join(":")}::`;
  return groups
    .slice(6)
    .map((group) => Number.parseInt(group, 16))
    .flatMap((pair) => [pair >> 8, pair & 255])
    .join(".");
}
