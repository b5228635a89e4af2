import type { Client } from "../../client/client.ts";
import { topicsOf } from "../../client/events/decode.ts";
import { EventReader } from "../../client/events/reader.ts";
import { contractEvents } from "../../client/events/source.ts";
import { type BlockHead, lacksBlock } from "../../client/head.ts";
import { UNIT } from "../../protocol/amounts.ts";
import type { ContractEvent } from "../../protocol/events.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { type Address, type AllotmentId, sameAddress } from "../../protocol/primitives.ts";

type RegistryEvent = ContractEvent<"registry">;
/** An owner's address in lower case. */
export type Owner = string;
/** What a stake must cover: its resolver, or the market itself for votes. */
type Terms = Pick<JobSpec, "resolver" | "bond">;

/** Stake of one operator that covers a job's bond. */
export interface Allocation {
  readonly owner: Owner;
  readonly operator: Address;
  readonly units: bigint;
}

export interface Stakes {
  /** As of the newest block. */
  readonly allocations: readonly Allocation[];
  /** By owner, the units in its allocations as of a block. */
  at(block: number): ReadonlyMap<Owner, bigint>;
}

const EVENTS = ["OperatorAuthorised", "AllotmentChanged", "OperatorRevoked", "Penalised", "Slashed"] as const;

function allocationsOf(events: readonly RegistryEvent[], { resolver, bond }: Terms): Allocation[] {
  const allocations = new Map<AllotmentId, Omit<Allocation, "units"> & { units: bigint }>();
  for (const event of events) {
    if (event.name === "OperatorAuthorised" && sameAddress(event.market, resolver)) {
      allocations.set(event.allotmentId, {
        owner: event.owner.toLowerCase(),
        operator: event.operator,
        units: event.units,
      });
    }
    const known = "allotmentId" in event ? allocations.get(event.allotmentId) : undefined;
    if (known === undefined) continue;
    if (event.name === "AllotmentChanged") known.units = event.units;
    if (event.name === "Penalised" || event.name === "Slashed") known.units -= event.units;
    if (event.name === "OperatorRevoked") allocations.delete(event.allotmentId);
  }
  return [...allocations.values()].filter(({ units }) => units > 0n && units * UNIT >= bond);
}

function byOwner(allocations: readonly Allocation[]): Map<Owner, bigint> {
  const stakes = new Map<Owner, bigint>();
  for (const { owner, units } of allocations) stakes.set(owner, (stakes.get(owner) ?? 0n) + units);
  return stakes;
}

/** Follows who can take a job. It reads events rather than state, so that a later reader finds the same for a past block. */
export class StakeReader {
  readonly #reader: EventReader<RegistryEvent>;
  readonly #spec: Terms;
  #events: readonly RegistryEvent[] = [];

  constructor(client: Client, spec: Terms) {
    this.#reader = new EventReader(client, contractEvents(client, "registry", [topicsOf("registry", EVENTS)]));
    this.#spec = spec;
  }

  /** One reading at a time. Throws `CHAIN_UNAVAILABLE`. */
  async read(head: BlockHead, signal: AbortSignal | undefined): Promise<Stakes> {
    for await (const { events, rewoundTo = Infinity } of this.#reader.read(signal, { head })) {
      this.#events = [...this.#events.filter(({ log }) => log.blockNumber <= rewoundTo), ...events];
    }
    if (this.#reader.cursor?.hash !== head.hash) throw lacksBlock(head.number);
    const events = this.#events;
    const byCount = new Map<number, ReadonlyMap<Owner, bigint>>();
    const at: Stakes["at"] = (block) => {
      const count = events.findLastIndex(({ log }) => log.blockNumber <= block) + 1;
      const stakes = byCount.get(count) ?? byOwner(allocationsOf(events.slice(0, count), this.#spec));
      byCount.set(count, stakes);
      return stakes;
    };
    return { allocations: allocationsOf(events, this.#spec), at };
  }
}
