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

/** Where a member's commands find the chain: at its own node, then at the others that it knew last. */
export function endpointsOf(folder: MemberFolder): string[] {
  const own = accountOf(folder.keys);
  const others = new Roster(folder).seats.filter(({ account, url }) => account !== own && isWebAddress(url));
  return [ownRpcOf(folder), ...others.map(({ url }) => `${url}/rpc`)];
}

/** A client that signs with a member's account; close it. Throws `CHAIN_UNAVAILABLE` if no node answers. */
export function connectMember(folder: MemberFolder, signal: AbortSignal, rpc = endpointsOf(folder)): Promise<Client> {
  const { keys, genesis } = folder;
  return createClient({
    rpc,
    signer: new Wallet(keys.account),
    deployment: genesis.deployment,
    signal,
  });
}
