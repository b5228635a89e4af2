import type { NetworkMember } from "../protocol/own-chain.ts";
import type { Address } from "../protocol/primitives.ts";

const LONGEST = { name: 64, url: 256 } as const;
/** As in `Members`. */
const MOST_MEMBERS = 32;

/** A stranger's text, short, and without anything that a terminal would obey. */
export const plainText = (text: string, most: number): string =>
  text.slice(0, most).replace(/[\p{C}\p{Zl}\p{Zp}]+/gu, " ");

/** A member's address in its one spelling; undefined unless it is plain http(s), without user, query or odd characters. */
export function memberUrl(text: unknown): string | undefined {
  if (typeof text !== "string" || text.length > LONGEST.url || !URL.canParse(text)) return undefined;
  const url = new URL(text).href.replace(/\/+$/, "");
  return /^https?:\/\/([\w.-]+|\[[\da-f:]+\])(:\d+)?(\/[\w.~%-]+)*$/.test(url) ? url : undefined;
}

/** The members of a stranger's list that can be reached. Of several with one address the first counts: it is one voice. */
export function reachableMembers(list: unknown): NetworkMember[] {
  const found = new Map<string, NetworkMember>();
  for (const entry of Array.isArray(list) ? list.slice(0, MOST_MEMBERS) : []) {
    const { account, name, country, url: given } = Object(entry) as Record<string, unknown>;
    const url = memberUrl(given);
    if (url === undefined || found.has(url) || typeof name !== "string") continue;
    if (typeof account !== "string" || !/^0x[\da-fA-F]{40}$/.test(account)) continue;
    found.set(url, {
      account: account as Address,
      name: plainText(name, LONGEST.name),
      country: typeof country === "string" && /^[A-Z]{2}$/.test(country) ? country : "",
      url,
    });
  }
  return [...found.values()];
}

/** Where members serve the chain and the storage, in their order. */
export function servicesOf(members: readonly Pick<NetworkMember, "url">[]): Record<"rpc" | "storage", string[]> {
  return { rpc: members.map(({ url }) => `${url}/rpc`), storage: members.map(({ url }) => `${url}/storage`) };
}
