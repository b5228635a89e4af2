import { abortable } from "../../abort.ts";
import type { Client } from "../../client/client.ts";
import type { AssignmentLookup } from "./assignments.ts";
import type { RelayNetwork } from "./types.ts";

/** Asks the chain of a service's relay who holds a slot. It connects on first use, and again after an upgrade. */
export class NetworkLookup {
  readonly #networkOf: () => RelayNetwork | Promise<RelayNetwork>;
  #connection: { readonly key: string; readonly client: Promise<Client> } | undefined;

  constructor(networkOf: () => RelayNetwork | Promise<RelayNetwork>) {
    this.#networkOf = networkOf;
  }

  readonly lookup: AssignmentLookup = async (slot, signal) => {
    const { chainLookup } = await import("./assignments.ts");
    return chainLookup(() => this.client(signal))(slot, signal);
  };

  close(): void {
    this.#connection?.client.then((client) => client.close()).catch(() => undefined);
    this.#connection = undefined;
  }

  async client(signal: AbortSignal): Promise<Client> {
    const { createClient } = await import("../../client/create.ts");
    const network = await this.#networkOf();
    signal.throwIfAborted();
    const key = `${network.rpc} ${network.deployment?.market}`;
    if (this.#connection?.key === key) return abortable(this.#connection.client, signal);
    this.close();
    const client = createClient(network);
    this.#connection = { key, client };
    client.catch(() => this.#connection?.client === client && this.close());
    return abortable(client, signal);
  }
}
