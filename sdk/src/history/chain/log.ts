import type { Client } from "../../client/client.ts";
import { type DeploymentEvent, deploymentEvents } from "../../client/events/deployment.ts";
import { EventReader, type Page } from "../../client/events/reader.ts";
import { timesOf } from "../../client/events/times.ts";
import { blockAt, newestBlock } from "../../client/head.ts";
import type { Place } from "../blocks.ts";
import { firstBlockSince } from "../first-block.ts";

/** An event of a deployment with the unix seconds of its block. */
export type LoggedEvent = DeploymentEvent & { readonly time: number };

/** The latest events of all contracts of a deployment. */
export interface Log {
  /** In order. Where nothing is new it is the same list as before. */
  readonly events: readonly LoggedEvent[];
  /** Unix seconds from which on all are there; undefined: from the very beginning. */
  readonly since: number | undefined;
  /** Unix seconds of the newest block that was read. */
  readonly time: number;
}

/** Seconds back that are read at least, however fast a chain makes its blocks. */
const REACH = 5 * 86_400;
/** Further back is read as far as so many requests go. */
const REQUESTS = 20;
/** Events that are kept; the oldest go first. */
const MOST = 20_000;

/** The first block that is read of a chain. */
export async function reachOf(client: Client, head: Place): Promise<number> {
  const cheap = head.number + 1 - REQUESTS * client.maxLogRange;
  if (cheap <= client.deployment.block) return client.deployment.block;
  return Math.min(cheap, await firstBlockSince(client, head.timestamp - REACH, head));
}

/** Keeps the log of a deployment. */
export class LogKeeper {
  readonly #client: Client;
  #reader: EventReader<DeploymentEvent> | undefined;
  #read: readonly DeploymentEvent[] = [];
  /** All events from this block on are there. */
  #from = 0;
  readonly #timed = new WeakMap<DeploymentEvent, LoggedEvent>();
  #last: (Omit<Log, "time"> & { readonly of: readonly DeploymentEvent[]; readonly from: number }) | undefined;
  #time = 0;
  #reading: Promise<Log> | undefined;

  constructor(client: Client) {
    this.#client = client;
  }

  /** The log as it is now. Who asks at the same time shares one reading; what one that fails has read is kept. */
  now(): Promise<Log> {
    this.#reading ??= this.#readOn().finally(() => {
      this.#reading = undefined;
    });
    return this.#reading;
  }

  async #readOn(): Promise<Log> {
    const client = this.#client;
    if (this.#reader === undefined) {
      this.#from = await reachOf(client, await newestBlock(client, 0));
      this.#reader = new EventReader(client, deploymentEvents(client), { fromBlock: this.#from });
    }
    for await (const page of this.#reader.read()) this.#take(page);
    const [of, from, last] = [this.#read, this.#from, this.#last];
    const events = last?.of === of ? last.events : await this.#withTimes(of);
    const since = last?.from === from ? last.since : await this.#timeOf(from);
    this.#last = { of, from, events, since };
    return { events, since, time: this.#time };
  }

  #take({ events, rewoundTo, time }: Page<DeploymentEvent>): void {
    this.#time = time ?? this.#time;
    if (rewoundTo !== undefined) {
      this.#read = this.#read.filter(({ log }) => log.blockNumber <= rewoundTo);
      this.#from = Math.min(this.#from, rewoundTo + 1);
    }
    if (events.length === 0) return;
    const all = [...this.#read, ...events];
    const dropped = all[all.length - MOST - 1];
    if (dropped !== undefined) this.#from = dropped.log.blockNumber + 1;
    this.#read = all.slice(-MOST);
  }

  async #withTimes(events: readonly DeploymentEvent[]): Promise<readonly LoggedEvent[]> {
    const fresh = events.filter((event) => !this.#timed.has(event));
    const times = await timesOf(this.#client, fresh);
    for (const event of fresh)
      this.#timed.set(event, { ...event, time: times.get(event.log.blockNumber) } as LoggedEvent);
    return events.map((event) => this.#timed.get(event) as LoggedEvent);
  }

  async #timeOf(block: number): Promise<number | undefined> {
    if (block <= this.#client.deployment.block) return undefined;
    return (await blockAt(this.#client, block))?.timestamp ?? this.#time;
  }
}
