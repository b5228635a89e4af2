import type { Client } from "../../client/client.ts";
import { newestBlock } from "../../client/head.ts";
import type { WaitOptions } from "./waiting.ts";

/** Cancelling a job holds up its polls for several blocks. Their listener must not take that time for an outage. */
export function answeringDuring(client: Client, { onAnswer }: WaitOptions, work: () => Promise<void>): Promise<void> {
  let isAsking = false;
  const ask = async (): Promise<void> => {
    if (isAsking) return;
    isAsking = true;
    await Promise.allSettled([newestBlock(client, client.pollingMs).then(() => onAnswer?.())]);
    isAsking = false;
  };
  const timer = onAnswer && setInterval(ask, client.pollingMs);
  return work().finally(() => clearInterval(timer));
}
