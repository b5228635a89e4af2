import { type Client, createClient } from "@conun/sdk";
import { isClearText, useInvitation } from "@conun/sdk/internal";
import { actAsValidator, reachableMembers } from "@conun/sdk/members";
import { Wallet } from "ethers";
import type { MemberFolder } from "../folder/folder.ts";
import { accountOf } from "../folder/keys.ts";
import type { Seat } from "../folder/seat.ts";
import { portsOf } from "../folder/settings.ts";
import { Roster } from "./roster.ts";

/** Members write their addresses themselves. */
export const isWebAddress = (url: string): boolean => /^https?:\/\/[!-~]+$/.test(url) && URL.canParse(url);

/** A member's geth, on its own machine. */
export const ownRpcOf = ({ settings }: MemberFolder): string => `http://127.0.0.1:${portsOf(settings).rpc}`;

/** A member's gateway, on its own machine. */
export const ownGatewayOf = ({ settings: { listen, port } }: MemberFolder): string =>
  `http://${listen === "0.0.0.0" ? "127.0.0.1" : listen}:${port}`;

/** Has this process identify itself to the validators: as one of them, or by the invitation that it has joined with. */
export function authenticate(folder: MemberFolder, seats: readonly Seat[]): void {
  const [{ keys }, account, validators] = [folder, accountOf(folder.keys), reachableMembers(seats)];
  const isValidator = seats.some((seat) => seat.account === account);
  actAsValidator(keys.account, [{ account, url: ownGatewayOf(folder) }, ...(isValidator ? validators : [])]);
  if (isValidator || keys.invitation === undefined) return;
  for (const { url } of validators) {
    if (!(keys.invitationNeedsTls && isClearText(url))) useInvitation(`${url}/invite/${keys.invitation}`);
  }
}

/** As {@link authenticate}, to the validators that the folder knew last. */
export const actAsFolder = (folder: MemberFolder): void => authenticate(folder, new Roster(folder).seats);

/**
 * Where a member's commands find the chain: at its own node, then at the others that it knew last. A node that is not a
 * validator has no peers to pass transactions to, so it uses only the others.
 */
function endpointsOf(folder: MemberFolder): string[] {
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
  authenticate(folder, new Roster(folder).seats);
  return createClient({
    rpc,
    signer: new Wallet(folder.keys.account),
    deployment,
    signal,
  });
}

/** A client for a running member's own transactions. It connects on first use, when the contracts exist. */
export function lazyClient(folder: MemberFolder): { connect(): Promise<Client>; close(): Promise<void> } {
  const stopping = new AbortController();
  let client: Promise<Client> | undefined;
  return {
    connect() {
      client ??= connectMember(folder, stopping.signal, sendersOf(folder)).catch((error) => {
        client = undefined;
        throw error;
      });
      return client;
    },
    async close() {
      stopping.abort();
      await (await client?.catch(() => undefined))?.close();
    },
  };
}
