import { sleep } from "../../abort.ts";
import type { Client } from "../../client/client.ts";
import { networkPoolOf } from "../../pools/read.ts";
import { isOutage, throughOutage } from "./outage.ts";
import { silenceLimitOf } from "./patience.ts";
import type { WaitOptions } from "./waiting.ts";

const RESTARTS = { most: 5, pauseMs: 3_000 } as const;

/**
 * On a network with its own pool, repeats an action that an outage has broken off, once the server answers again. Only polling
 * bears an outage by itself. A caller's own timeouts turn this off.
 */
export async function throughRestarts<T>(client: Client, action: () => Promise<T>, options: WaitOptions): Promise<T> {
  const { signal, timeouts } = options;
  const seconds = (timeouts?.chain ?? timeouts?.total) === undefined ? await silenceLimitOf(client) : undefined;
  for (let restarts = 0; ; restarts++) {
    try {
      return await action();
    } catch (error) {
      if (seconds === undefined || restarts === RESTARTS.most || !isOutage(error)) throw error;
      await sleep(RESTARTS.pauseMs, signal);
      await throughOutage(() => networkPoolOf(client, signal), signal, 1000 * seconds);
    }
  }
}
