import type { Client } from "../../client/client.ts";
import { getMarketEvents } from "../../client/events/get.ts";
import type { JobState } from "../../protocol/state.ts";

/** Whether a job's budget came out of its requester's prepaid balance: that it changed is told right behind the posting. */
export async function wasPrepaid(client: Client, state: JobState, signal?: AbortSignal): Promise<boolean> {
  const posted = state.timeline.find(({ name }) => name === "JobPosted")?.log;
  if (posted === undefined) return false;
  const span = { fromBlock: posted.blockNumber, toBlock: posted.blockNumber, signal };
  for await (const { events } of getMarketEvents(client, { names: ["PrepaidChanged"], ...span })) {
    if (events.some(({ log }) => log.logIndex === posted.logIndex + 1)) return true;
  }
  return false;
}
