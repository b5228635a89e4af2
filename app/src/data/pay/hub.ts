import type { Address } from "@conun/sdk";
import { getHubInfo, getPayToken, type PayToken } from "@conun/sdk/pay";
import { chainClient } from "../client.ts";

/** A hub and one of its tokens, with its terms. */
export interface HubChoice {
  readonly url: string;
  readonly address: Address;
  readonly feeBps: number;
  readonly token: PayToken;
  readonly leastDeposit: bigint;
}

/** Of a hub's tokens so many are looked up. */
const MOST_TOKENS = 12;

/** What the hub at an address offers, CON first; nothing if it is on another chain. */
export async function readHub(url: string, signal?: AbortSignal): Promise<HubChoice[]> {
  const [{ address, feeBps, tokens, chainId }, client] = await Promise.all([
    getHubInfo({ hub: url, signal }),
    chainClient(),
  ]);
  const isCon = (token: { readonly address: string }): number =>
    Number(token.address.toLowerCase() === client.deployment.token.toLowerCase());
  const offered =
    chainId === client.chainId ? tokens.toSorted((a, b) => isCon(b) - isCon(a)).slice(0, MOST_TOKENS) : [];
  return Promise.all(
    offered.map(async (one) => {
      const token = await getPayToken(client, one.address, { signal });
      return { url, address, feeBps, token, leastDeposit: one.leastDeposit };
    }),
  );
}
