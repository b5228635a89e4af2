import { earlierDeployments } from "@conun/contracts/internal";
import type { Client } from "./client.ts";
import { checkedDeployment } from "./read-only.ts";

const known = new WeakMap<Client, readonly Client[]>();
const origins = new WeakMap<Client, Client>();

/**
 * Clients for the markets that upgrades have replaced, oldest first. They share the connection and the transaction
 * manager of `client`, and end with it.
 *
 * @throws ConunError `CHAIN_UNAVAILABLE`, `DEPLOYMENT_MISMATCH`.
 */
export async function earlierClients(client: Client): Promise<readonly Client[]> {
  const clients =
    known.get(client) ??
    (await Promise.all(
      earlierDeployments(client.deployment).map(async (earlier): Promise<Client> => {
        const deployment = await checkedDeployment(client.provider, client.chainId, earlier);
        // A subgraph indexes one market.
        const view = { ...client, deployment, subgraph: undefined, close: async () => undefined };
        origins.set(view, originOf(client));
        return view;
      }),
    ));
  known.set(client, clients);
  return clients;
}

/** The client that was connected: settings that are kept by client apply to its earlier markets too. */
export const originOf = (client: Client): Client => origins.get(client) ?? client;
