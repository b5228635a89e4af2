import { type Client, getRegistryEvents } from "@conun/sdk";
import type { MarketView } from "./market-view.ts";

/**
 * Tells the view who has joined lately: in their first job all of them begin at the same moment, and would take the same
 * batches.
 */
export async function meetNewcomers(client: Client, market: MarketView, signal: AbortSignal): Promise<void> {
  const fromBlock = Math.max(client.deployment.block, market.atWorkFrom);
  for await (const { events } of getRegistryEvents(client, { names: ["OperatorAuthorised"], fromBlock, signal })) {
    for (const event of events) {
      if (event.name === "OperatorAuthorised") market.sawAtWork(event);
    }
  }
}
