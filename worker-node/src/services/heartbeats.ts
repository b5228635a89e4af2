import { describeError } from "@conun/sdk";
import { HEARTBEAT_SECONDS, sendHeartbeat } from "@conun/sdk/internal/pools";
import { Component } from "../component.ts";
import { heartbeatTargets, MAX_TARGETS } from "../strategy/heartbeat-targets.ts";
import type { PoolWatch } from "./pool-watch.ts";
import type { Service, Shared } from "./service.ts";

/** Heartbeats in one interval, however fast the targets change. */
const MAX_PER_INTERVAL = 2 * MAX_TARGETS;

interface HeartbeatsParts
  extends Pick<Shared, "account" | "client" | "log" | "market" | "policy" | "signal" | "storages" | "works"> {
  readonly pools: Pick<PoolWatch, "isMember">;
}

/** Tells storage services that this worker runs. It has a timer of its own, because rounds wait for the chain. */
export class Heartbeats extends Component<HeartbeatsParts> implements Service {
  #targets: readonly string[] = [];
  /** The services that have had a heartbeat in this interval. */
  readonly #served = new Set<string>();
  #timer: NodeJS.Timeout | undefined;

  round(): void {
    const { account, market, policy, pools, signal, storages, works } = this.parts;
    if (!works || signal.aborted) return;
    const sender = { owner: account.state.owner, isInPool: pools.isMember, policy, network: storages.spares };
    this.#targets = heartbeatTargets([...market.jobs], sender);
    this.#send();
    if (this.#timer !== undefined || this.#targets.length === 0) return;
    this.#timer = setInterval(() => {
      this.#served.clear();
      this.#send();
    }, HEARTBEAT_SECONDS * 1000).unref();
    signal.addEventListener("abort", () => clearInterval(this.#timer), { once: true });
  }

  #send(): void {
    const { client, log, signal } = this.parts;
    if (client.signer === undefined) return;
    for (const url of this.#targets) {
      if (this.#served.has(url) || this.#served.size >= MAX_PER_INTERVAL) continue;
      this.#served.add(url);
      sendHeartbeat(url, client.signer, signal).catch((error: unknown) => {
        if (!signal.aborted) log.debug({ url, error: describeError(error) }, "a heartbeat was not delivered");
      });
    }
  }
}
