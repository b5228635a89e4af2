// What the chain says about a run.
import { type Client, getWindowEnd, type JobId, type JobSpec } from "@conun/sdk";
import { type EventRange, eventRanges } from "../../sdk/src/client/events/logs.ts";
import { median } from "../lib/figures.ts";

type Event = EventRange<"market">["events"][number];

/** Reveals whose windows are looked up. */
const SAMPLED = 32;

export class ChainLog {
  readonly events: Event[] = [];
  readonly #client: Client;
  readonly #firstBlock: number;
  #block: number;
  #reading: Promise<void> | undefined;

  constructor(client: Client, block: number) {
    this.#client = client;
    this.#firstBlock = this.#block = block;
  }

  /** Calls that overlap share one reading. */
  update(): Promise<void> {
    this.#reading ??= this.#read().finally(() => {
      this.#reading = undefined;
    });
    return this.#reading;
  }

  async #read(): Promise<void> {
    const toBlock = await this.#client.provider.getBlockNumber();
    if (toBlock <= this.#block) return;
    for await (const { events } of eventRanges(this.#client, "market", { fromBlock: this.#block + 1, toBlock })) {
      this.events.push(...events);
    }
    this.#block = toBlock;
  }

  named<Name extends Event["name"]>(name: Name): Extract<Event, { name: Name }>[] {
    return this.events.filter((event): event is Extract<Event, { name: Name }> => event.name === name);
  }

  async timeOf({ log }: Event): Promise<number> {
    return (await this.#client.provider.getBlock(log.blockNumber))?.timestamp ?? Number.NaN;
  }

  /** Median seconds from the last reveals of a job to the ends of their windows. */
  async windowSeconds({ jobId, spec }: { readonly jobId: JobId; readonly spec: JobSpec }): Promise<number> {
    const reveals = this.named("ResultRevealed").filter((event) => event.jobId === jobId);
    const windows = reveals.slice(-SAMPLED).map(async (event) => {
      return (await getWindowEnd(this.#client, { spec, batch: event.batch })) - (await this.timeOf(event));
    });
    return median((await Promise.all(windows)).filter((seconds) => seconds > 0));
  }

  /** Gas of all blocks so far, failed transactions included. */
  async gas(): Promise<number> {
    let gas = 0;
    for (let block = this.#firstBlock + 1; block <= this.#block; block++) {
      gas += Number((await this.#client.provider.getBlock(block))?.gasUsed);
    }
    return gas;
  }
}
