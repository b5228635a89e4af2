import type { Client } from "../../client/client.ts";
import { anyOf, topicsOf } from "../../client/events/decode.ts";
import { contractEvents, type EventSource, type Placed } from "../../client/events/source.ts";
import { type ContractAt, type ContractName, kindOf } from "../../protocol/abi/contracts.ts";
import type { ContractEvent, EventName } from "../../protocol/events.ts";
import type { Hex } from "../../protocol/primitives.ts";

/**
 * Events of one contract by their names.
 *
 * @param fields Values that their indexed fields may have, in order; undefined: any. Where one may have none nothing is
 * read; where they are very many all events come, and the caller has to look at each.
 */
export function named<C extends ContractName, const N extends EventName<C>>(
  client: Client,
  contract: ContractAt<C>,
  names: readonly N[],
  ...fields: readonly (readonly (Hex | number)[] | undefined)[]
): EventSource<ContractEvent<C, N>> {
  const topics = [topicsOf(kindOf(contract), names), ...fields.map((values) => values && anyOf(values))];
  const source = contractEvents(client, contract, topics) as unknown as EventSource<ContractEvent<C, N>>;
  return fields.some((values) => values?.length === 0) ? { ...source, queries: [] } : source;
}

/** The events of two sources that have no name in common. */
export const both = <A extends Placed, B extends Placed>(a: EventSource<A>, b: EventSource<B>): EventSource<A | B> => ({
  queries: [...a.queries, ...b.queries],
  decode: (log) => a.decode(log) ?? b.decode(log),
});
