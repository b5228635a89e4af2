import { type Client, type ClientOptions, createClient } from "@conun/sdk";
import type { NetworkDefinition, OpenOptions } from "@conun/sdk/internal/node";
import { isMemberAddress, loadDeployment, loadNetwork, openNetwork } from "@conun/sdk/node";
import type { Output } from "./output.ts";

export interface NetworkChoice {
  readonly network: string;
  readonly rpc: readonly string[];
  readonly storage?: readonly string[];
  readonly subgraph?: string | undefined;
  /** File with the addresses of the contracts. */
  readonly deployment?: string | undefined;
}

/** The network of a configuration: a known one, with what the configuration says in its place. */
export async function configuredNetwork(choice: NetworkChoice, options: OpenOptions = {}): Promise<NetworkDefinition> {
  const { network: name, rpc, storage = [], subgraph, deployment } = choice;
  // Whoever names endpoints and contracts needs no definition.
  const isWhole = deployment !== undefined && rpc.length > 0;
  const asksMembers = rpc.length === 0 || isMemberAddress(name);
  const known = isWhole ? { name, rpc, storage } : await (asksMembers ? openNetwork : loadNetwork)(name, options);
  const { members, ...rest } = known as NetworkDefinition;
  return {
    ...rest,
    // Endpoints that somebody has named stay, whoever the members are.
    ...(rpc.length === 0 ? members && { members } : { rpc }),
    ...(storage.length === 0 ? {} : { storage }),
    ...(subgraph === undefined ? {} : { subgraph }),
    ...(deployment === undefined ? {} : { deployment: await loadDeployment(deployment) }),
  };
}

/** Has a command say what it finds out about members. */
export const noticesTo = (out: Pick<Output, "note">): Pick<OpenOptions, "onNotice"> => ({
  onNotice: ({ message }) => out.note(message),
});

/** Connects to a chain for as long as `use` takes. */
export async function withClient<T>(options: ClientOptions, use: (client: Client) => Promise<T>): Promise<T> {
  const client = await createClient(options);
  try {
    return await use(client);
  } finally {
    await client.close();
  }
}
