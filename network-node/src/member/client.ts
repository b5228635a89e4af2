import { type Client, createClient } from "@conun/sdk";
import { Wallet } from "ethers";
import type { MemberFolder } from "../folder/folder.ts";
import { accountOf } from "../folder/keys.ts";
import { portsOf } from "../folder/settings.ts";
import { Roster } from "./roster.ts";

/** Members write their addresses themselves. */
export const isWebAddress = (url: string): boolean => /^https?:\/\/[!-~]+$/.test(url) && URL.canParse(url);

/** A member's geth, on its own machine. */
export const ownRpcOf = ({ settings }: MemberFolder): string => `http://127.0.0.1:${portsOf(settings).rpc}`;

/**
 * Where a member's commands find the chain: at its own node, then at the others that it knew last. A node that is not a
 * validator has no peers to pass transactions to, so it uses only the others.
 */
export function endpointsOf(folder: MemberFolder): string[] {
  const own = accountOf(folder.keys);
  const { seats } = new Roster(folder);
  const others = seats
    .filter(({ account, url }) => account !== own && isWebAddress(url))
    .map(({ url }) => `${url}/rpc`);
  return seats.some(({ account }) => account === own) || others.length === 0 ? [ownRpcOf(folder), ...others] : others;
}

/** Where a node sends its own transactions: to its geth alone if it is a validator. */
export function sendersOf(folder: MemberFolder): string[] {
  const endpoints = endpointsOf(folder);
  return endpoints[0] === ownRpcOf(folder) ? endpoints.slice(0, 1) : endpoints;
}

/** A client that signs with a member's account; close it. Throws `CHAIN_UNAVAILABLE` if no node answers. */
export function connectMember(
  folder: MemberFolder,
  signal: AbortSignal,
  rpc = endpointsOf(folder),
  deployment = folder.genesis.deployment,
): Promise<Client> {
  return createClient({
    rpc,
    signer: new Wallet(folder.keys.account),
    deployment,
    signal,
  });
}
