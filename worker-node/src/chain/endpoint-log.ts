import type { RpcPool } from "@conun/sdk";
import type { Logger } from "pino";
import { Component } from "../component.ts";

/** What to do about an endpoint that leaves out logs. */
export const LACKS_LOGS =
  "Work continues with the next endpoint or, if there is none, by reading receipts, which takes far more requests. Replace this endpoint, or add another to rpc in worker.toml.";

/** Names in the log an endpoint that leaves out logs, once, and says when that is over. */
export class EndpointLog extends Component<{ readonly pool: RpcPool | undefined; readonly log: Logger }> {
  readonly #named = new Set<string>();

  look(): void {
    const { log, pool } = this.parts;
    for (const { url, lacksLogs } of pool?.health() ?? []) {
      if (this.#named.has(url) === (lacksLogs !== undefined)) continue;
      const endpoint = new URL(url).origin;
      if (this.#named.delete(url)) log.info({ endpoint }, "an endpoint is asked for logs again");
      else {
        this.#named.add(url);
        log.warn({ endpoint, reason: lacksLogs, hint: LACKS_LOGS }, "an endpoint leaves out logs");
      }
    }
  }
}
