import { type ContractName, loadedContracts } from "../../protocol/abi/contracts.ts";
import type { ContractEvent } from "../../protocol/events.ts";
import type { Address } from "../../protocol/primitives.ts";
import type { Client } from "../client.ts";
import type { EventSpan } from "./get.ts";
import { logRanges } from "./logs.ts";
import { decodeLog, type EventSource, eventsIn } from "./source.ts";

/** An event of any contract of a deployment, told apart by `contract` and `name`. */
export type DeploymentEvent = {
  [C in ContractName]: ContractEvent<C> & { readonly contract: C };
}[ContractName];

/** Events of all contracts in a range of blocks, in order. */
export interface DeploymentEvents {
  readonly events: readonly DeploymentEvent[];
  /** Last block of the range. */
  readonly toBlock: number;
}

/**
 * Past events of every contract of the deployment in order, range after range: the market's, those of stake, disputes,
 * votes, the sale, locked allocations, and all others.
 *
 * @throws ConunError if the node refuses even a single block, or `CHAIN_UNAVAILABLE`.
 * @example
 * for await (const { events } of getAllEvents(client, { fromBlock }))
 *   for (const event of events) if (event.contract === "sale" && event.name === "Bought") console.log(event.buyer);
 */
export async function* getAllEvents(
  client: Client,
  { fromBlock = client.deployment.block, toBlock, signal }: EventSpan = {},
): AsyncGenerator<DeploymentEvents, void, undefined> {
  const source = deploymentEvents(client);
  for await (const range of logRanges(client, source.queries, { fromBlock, toBlock, signal })) {
    yield { events: eventsIn(source, range.logs), toBlock: range.toBlock };
  }
}

/** The events of every contract of the deployment, for an `EventReader`. */
export function deploymentEvents(client: Client): EventSource<DeploymentEvent> {
  const contracts = contractsOf(client);
  return {
    queries: [{ addresses: [...contracts.keys()] as Address[] }],
    decode: (log) => {
      const contract = contracts.get(log.address.toLowerCase());
      const event = contract && decodeLog(contract, log);
      return event && ({ ...event, contract } as DeploymentEvent);
    },
  };
}

/** What stands at each address of the deployment, in small letters. */
function contractsOf({ deployment }: Client): ReadonlyMap<string, ContractName> {
  const single = loadedContracts().map((name) => [deployment[name], name] as const);
  const vaults = Object.values(deployment.vaults ?? {}).map((address) => [address, "vault"] as const);
  return new Map(
    [...single, ...vaults].flatMap(([address, name]) => (address === undefined ? [] : [[address.toLowerCase(), name]])),
  );
}
