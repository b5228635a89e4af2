import { toBeHex, zeroPadValue } from "ethers";
import { type ContractName, compiled } from "../../protocol/abi/contracts.ts";
import { decodeFields } from "../../protocol/abi/decode.ts";
import { eventWords } from "../../protocol/abi/event-words.ts";
import type { ContractEvent, EventName, LogPlace } from "../../protocol/events.ts";
import type { Hex } from "../../protocol/primitives.ts";

/** A log as it comes from a node or a receipt. */
export interface RawLog {
  readonly topics: readonly string[];
  readonly data: string;
}

/** The event that a log of this contract holds; undefined if the SDK does not know it. Never throws. */
export function decodeEvent<C extends ContractName>(
  contract: C,
  log: RawLog,
  place: LogPlace,
): ContractEvent<C> | undefined {
  const { codec, items } = compiled(contract);
  const item = items.get(log.topics[0] ?? "");
  if (item?.name === undefined || item.type !== "event") return undefined;
  try {
    const { inputs = [] } = item;
    const values = eventWords(inputs, log) ?? codec.decodeEventLog(item.name, log.data, log.topics);
    // `PoolCreated` has a field called `name`, which must not replace the event's.
    const { name: _, ...fields } = decodeFields(inputs, values);
    return { name: item.name, ...fields, log: place } as unknown as ContractEvent<C>;
  } catch {
    return undefined;
  }
}

/** First topics of events by name. */
export function topicsOf<C extends ContractName>(contract: C, names: readonly EventName<C>[]): Hex[] {
  return names.map((name) => compiled(contract, name).codec.getEvent(name)?.topicHash as Hex);
}

/** Values that a filter may name; nodes refuse long lists. */
export const MAX_VALUES = 100;

/** Topics of an indexed field's values; undefined, which lets everything through, if there are too many. */
export function anyOf(values: Iterable<Hex | number | bigint>): Hex[] | undefined {
  const topics = [...new Set(values)].map((value) =>
    typeof value === "string" ? zeroPadValue(value, 32).toLowerCase() : toBeHex(value, 32),
  );
  return topics.length > MAX_VALUES ? undefined : (topics as Hex[]);
}
