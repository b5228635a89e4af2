import type { Client } from "@conun/sdk";
import { type EventRange, eventRanges } from "../../../sdk/src/client/events/logs.ts";

export type MarketLogEvent = EventRange<"market">["events"][number];

/** The market's events after a block, as far as they have been read. */
export class MarketLog {
  readonly events: MarketLogEvent[] = [];
  protected readonly client: Client;
  /** The last one that has been read. */
  protected block: number;
  #reading: Promise<void> | undefined;

  constructor(client: Client, block: number) {
    this.client = client;
    this.block = block;
  }

  /** Calls that overlap share one reading. */
  update(): Promise<void> {
    this.#reading ??= this.#read().finally(() => {
      this.#reading = undefined;
    });
    return this.#reading;
  }

  named<Name extends MarketLogEvent["name"]>(name: Name): Extract<MarketLogEvent, { name: Name }>[] {
    return this.events.filter((event): event is Extract<MarketLogEvent, { name: Name }> => event.name === name);
  }

  async #read(): Promise<void> {
    const toBlock = await this.client.provider.getBlockNumber();
    if (toBlock <= this.block) return;
    for await (const { events } of eventRanges(this.client, "market", { fromBlock: this.block + 1, toBlock })) {
      this.events.push(...events);
    }
    this.block = toBlock;
  }
}
