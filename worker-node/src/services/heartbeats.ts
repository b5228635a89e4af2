import { describeError } from "@conun/sdk";
import { HEARTBEAT_SECONDS, sendHeartbeat } from "@conun/sdk/internal/pools";
import { Component } from "../component.ts";
import { heartbeatTargets } from "../strategy/heartbeat-targets.ts";
import type { PoolWatch } from "./pool-watch.ts";
import type { Service, Shared } from "./service.ts";

interface HeartbeatsParts
  extends Pick<Shared, "account" | "client" | "log" | "market" | "signal" | "storages" | "works"> {
  readonly pools: Pick<PoolWatch, "isMember">;
}

/** Tells storage services that this worker of a pool runs. It has a timer of its own, because rounds wait for the chain. */
export class Heartbeats extends Component<HeartbeatsParts> implements Service {
  #targets: readonly string[] = [];
  #timer: NodeJS.Timeout | undefined;

  round(): void {
    const { account, market, pools, signal, storages, works } = this.parts;
    if (!works || signal.aborted) return;
    const before = this.#targets;
    this.#targets = heartbeatTargets(pools.isMember ? storages.spares : [], [...market.jobs], account.state.owner);
    this.#send(this.#targets.filter((url) => !before.includes(url)));
    if (this.#timer !== undefined || this.#targets.length === 0) return;
    this.#timer = setInterval(() => this.#send(this.#targets), HEARTBEAT_SECONDS * 1000).unref();
    signal.addEventListener("abort", () => clearInterval(this.#timer), { once: true });
  }

  #send(urls: readonly string[]): void {
    const { client, log, signal } = this.parts;
    if (client.signer === undefined) return;
    for (const url of urls) {
      sendHeartbeat(url, client.signer, signal).catch((error: unknown) => {
        if (!signal.aborted) log.debug({ url, error: describeError(error) }, "a heartbeat was not delivered");
      });
    }
  }
}
