import { type Client, getRegistryEvents } from "@conun/sdk";
import { Component } from "../component.ts";
import type { MarketView } from "./market-view.ts";

/** Blocks that are read again, in case they were reorganised. */
const OVERLAP = 16;

/** Finds who has joined lately: in their first job all of them begin at the same moment, and would take the same batches. */
export class Newcomers extends Component<{
  readonly client: Client;
  readonly market: MarketView;
  readonly signal: AbortSignal;
}> {
  #read = { epoch: -1, toBlock: 0 };

  /** Tells the view of them. It is called for each job, and a long run posts thousands. */
  async meet(): Promise<void> {
    const { client, market, signal } = this.parts;
    const { epoch } = market;
    const readTo = this.#read.epoch === epoch ? Math.min(this.#read.toBlock, market.block) : 0;
    const fromBlock = Math.max(client.deployment.block, market.atWorkFrom, readTo - OVERLAP);
    for await (const { events, toBlock } of getRegistryEvents(client, {
      names: ["OperatorAuthorised"],
      fromBlock,
      signal,
    })) {
      for (const event of events) {
        if (event.name === "OperatorAuthorised") market.sawAtWork(event);
      }
      this.#read = { epoch, toBlock };
    }
  }
}
