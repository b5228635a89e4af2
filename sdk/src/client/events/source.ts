import { type ContractAt, type ContractName, kindOf } from "../../protocol/abi/contracts.ts";
import type { ContractEvent, LogPlace } from "../../protocol/events.ts";
import type { Address, Hex } from "../../protocol/primitives.ts";
import { contractAddress } from "../address.ts";
import type { Client } from "../client.ts";
import { decodeEvent, type RawLog } from "./decode.ts";
import { cameWithTime } from "./times.ts";

/** Values that each topic may have; undefined: any. */
export type Topics = readonly (readonly Hex[] | undefined)[];

/** Which logs, in terms of the node. */
export interface LogQuery {
  readonly addresses: readonly Address[];
  readonly topics?: Topics | undefined;
}

/** A log with its place. */
export interface ChainLog extends RawLog {
  readonly address: string;
  readonly blockNumber: number;
  readonly blockHash: string;
  readonly transactionHash: string;
  readonly index: number;
  /** Unix seconds of its block, where the node gives them. */
  readonly time?: number | undefined;
}

/** An event as far as its place counts. */
export interface Placed {
  readonly log: LogPlace;
}

/** Which events are read, and how logs become these. */
export interface EventSource<E extends Placed> {
  /** No log fits two of them. */
  readonly queries: readonly LogQuery[];
  /** Undefined for a log that the SDK does not know. */
  readonly decode: (log: ChainLog) => E | undefined;
}

/** Events of one contract: all, or those that fit one of the lists of topics. */
export function contractEvents<C extends ContractName>(
  client: Client,
  contract: ContractAt<C>,
  topics?: Topics,
  ...others: readonly Topics[]
): EventSource<ContractEvent<C>> {
  const addresses = [contractAddress(client, contract)];
  return {
    queries: [topics, ...others].map((one) => ({ addresses, topics: one })),
    decode: (log) => decodeLog(kindOf(contract), log),
  };
}

/** The events that logs hold, in order. */
export function eventsIn<E extends Placed>({ decode }: EventSource<E>, logs: readonly ChainLog[]): E[] {
  return logs
    .map(decode)
    .filter((event) => event !== undefined)
    .sort((a, b) => a.log.blockNumber - b.log.blockNumber || a.log.logIndex - b.log.logIndex);
}

/** The logs that a node would give for these queries. */
export function fitting(queries: readonly LogQuery[], logs: readonly ChainLog[]): ChainLog[] {
  const among = (values: readonly string[] | undefined, value = ""): boolean =>
    !values?.length || values.some((one) => one.toLowerCase() === value.toLowerCase());
  return logs.filter((log) =>
    queries.some(
      ({ addresses, topics = [] }) =>
        among(addresses, log.address) && topics.every((values, i) => among(values, log.topics[i])),
    ),
  );
}

/** Events of the logs that came last: several who read one chain get the same logs. */
const decoded = new Map<string, ContractEvent<ContractName> | undefined>();
/** Characters of logs, all together, above which they are forgotten. */
const KEPT = 2 ** 22;
let kept = 0;

/** The event that a log of this contract holds. */
export function decodeLog<C extends ContractName>(contract: C, log: ChainLog): ContractEvent<C> | undefined {
  const { address, blockNumber, blockHash, transactionHash, index, topics, data, time } = log;
  const key = [contract, address, blockHash, transactionHash, index, topics, data].join();
  if (!decoded.has(key)) {
    kept += key.length;
    if (kept > KEPT) {
      decoded.clear();
      kept = key.length;
    }
    const place = { address, blockNumber, blockHash, transactionHash, logIndex: index } as LogPlace;
    if (time !== undefined) cameWithTime(place, time);
    decoded.set(key, decodeEvent(contract, log, place));
  }
  return decoded.get(key) as ContractEvent<C> | undefined;
}
