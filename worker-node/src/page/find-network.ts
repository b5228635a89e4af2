import { withClient } from "@conun/cli-kit/internal";
import { parseDeployment } from "@conun/contracts/internal";
import { ConunError, failure } from "@conun/sdk";
import { isInvitation } from "@conun/sdk/members";
import { isMemberAddress, loadNetwork, openNetwork, saveNetwork } from "@conun/sdk/node";
import type { LoadedConfig } from "../config/load.ts";
import { ANSWER_MS, type OfferedNetwork, web, webAppAt } from "./web-app.ts";

/** A network that answers. */
export interface Found {
  /** As the configuration names it. */
  readonly network: string;
  /** A page that gives away its CON. */
  readonly faucet?: string | undefined;
  /** Its web app, if that is what was named. */
  readonly app?: string;
}

/** What the first question is filled in with: the configured network, but `local` only where one runs. */
export async function suggestedNetwork({ config: { network } }: LoadedConfig): Promise<string> {
  const isThere = network !== "local" || (await loadNetwork(network).catch(() => undefined)) !== undefined;
  return isThere ? network : "";
}

/**
 * The network that somebody means by a name, by a member's address, or by the address of its web app.
 *
 * @throws ConunError `NETWORK_UNKNOWN`, `NETWORK_UNREACHABLE`, `CHAIN_UNAVAILABLE`, `INVITATION_REFUSED`.
 */
export async function findNetwork(given: string, stop: AbortSignal): Promise<Found> {
  if (isInvitation(given)) {
    const hint = "Paste it into the first field of a new machine's page, or give it to `conun-worker join`.";
    throw failure("INVITATION_REFUSED", "An invitation does not set up a worker with its own stake.", { hint });
  }
  const signal = AbortSignal.any([stop, AbortSignal.timeout(4 * ANSWER_MS)]);
  if (!isMemberAddress(given)) {
    await withClient({ ...(await openNetwork(given, { signal })), signal }, async () => undefined);
    return { network: given };
  }
  if (!URL.canParse(given)) throw failure("NETWORK_UNKNOWN", "This is not a valid address.");
  const url = new URL(given);
  const { address, network: entry, hasOtherNetworks } = await webAppAt(url, signal);
  if (entry === undefined) return { network: (await openNetwork(address, { signal })).name };
  const app = `${address}/${hasOtherNetworks ? `?network=${entry.id}` : ""}`;
  if (entry.members === undefined) return { ...(await adopt(entry, url.host, signal)), app };
  const asked = [...new Set([address, ...entry.members.map((member) => member.url)])].slice(0, 4);
  for (const member of asked) {
    try {
      return { network: (await openNetwork(member, { signal })).name, app };
    } catch (error) {
      if (!(error instanceof ConunError) || error.code !== "NETWORK_UNREACHABLE") throw error;
    }
  }
  throw failure("NETWORK_UNREACHABLE", `No validator of the network at ${address} answers.`);
}

/** Keeps a web app's network under a name of its own, once its chain has answered. */
async function adopt(entry: OfferedNetwork, host: string, signal: AbortSignal): Promise<Found> {
  const { id, rpc, storage, subgraph, deployment: given, members: _, coordinators: __, faucet, pay, ...money } = entry;
  const local = await loadNetwork("local").catch(() => undefined);
  if (local !== undefined && local.rpc[0] === rpc[0]) return findNetwork("local", signal);
  const network = {
    name: `${id}@${host}`,
    rpc,
    storage,
    deployment: parseDeployment(given),
    ...(subgraph && { subgraph }),
    ...(pay && { pay }),
  };
  await withClient({ ...network, signal }, async () => undefined);
  await saveNetwork({ ...network, money: { ...money, playMoney: money.playMoney ?? (faucet ? true : undefined) } });
  return { network: network.name, faucet: web.safeParse(faucet).data };
}
