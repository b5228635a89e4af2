import { isDeepStrictEqual } from "node:util";
import { describeError } from "@conun/sdk";
import { steadyNow } from "@conun/sdk/internal";
import { HEARTBEAT_SECONDS, type MachineLoad, sendHeartbeat } from "@conun/sdk/internal/pools";
import { encodeReport, type WorkerReport } from "@conun/sdk/internal/status";
import { Component } from "../component.ts";
import { heartbeatTargets, MAX_TARGETS } from "../strategy/heartbeat-targets.ts";
import type { PoolWatch } from "./pool-watch.ts";
import type { Service, Shared } from "./service.ts";
import type { MachineGauge } from "./status/machine-gauge.ts";
import type { OwnReport } from "./status/own-report.ts";

/** Heartbeats in one interval, however fast the targets change. */
const MAX_PER_INTERVAL = 2 * MAX_TARGETS;
/** Milliseconds between two looks at whether the report has changed. */
const UPDATE_MS = 2_000;
/** How long a stop waits for its last report to be delivered. */
const LAST_REPORT_MS = 3_000;

interface HeartbeatsParts
  extends Pick<Shared, "account" | "client" | "log" | "market" | "policy" | "signal" | "storages" | "works"> {
  readonly pools: Pick<PoolWatch, "isMember">;
  readonly ownReport: Pick<OwnReport, "build" | "isConfidential">;
  readonly gauge: Pick<MachineGauge, "read"> | undefined;
}

/** Tells storage services that this worker runs, and the network's own what it does. It has a timer of its own, because rounds wait for the chain. */
export class Heartbeats extends Component<HeartbeatsParts> implements Service {
  #targets: readonly string[] = [];
  /** The services that have had a heartbeat in this interval. */
  readonly #served = new Set<string>();
  #timer: NodeJS.Timeout | undefined;
  #report: WorkerReport | undefined;
  /** Of the last interval. It goes only with the regular heartbeats, and only where strangers cannot read it. */
  #load: MachineLoad | undefined;
  #updateAt = 0;
  /** By service. An update waits for the request before it, which it could otherwise overtake. */
  readonly #sending = new Map<string, Promise<void>>();
  /** The services that lack the current report. */
  #outdated = new Set<string>();
  readonly #over = new AbortController();

  round(): void {
    const { account, market, ownReport, policy, pools, signal, storages, works } = this.parts;
    if (!works || signal.aborted) return;
    const isListed = pools.isMember || ownReport.isConfidential;
    const sender = { owner: account.state.owner, isInPool: isListed, policy, network: storages.spares };
    this.#targets = heartbeatTargets([...market.jobs], sender);
    if (isListed) this.#update();
    else this.#report = undefined;
    this.#send();
    if (this.#timer !== undefined || this.#targets.length === 0) return;
    this.parts.gauge?.read();
    this.#timer = setInterval(() => {
      this.#load = this.parts.gauge?.read();
      this.#served.clear();
      // A full disk can end the rounds before this service's turn.
      if (this.#report !== undefined) this.#update();
      this.#send();
    }, HEARTBEAT_SECONDS * 1000).unref();
    signal.addEventListener("abort", () => clearInterval(this.#timer), { once: true });
  }

  /** Reports that the worker has stopped. */
  async stop(): Promise<void> {
    const timer = setTimeout(() => this.#over.abort(), LAST_REPORT_MS);
    if (this.#report !== undefined) {
      const { threads, memory, gpus, openSince } = this.#report;
      this.#report = { state: "stopped", threads, memory, gpus, openSince, jobs: [] };
      const sendLast = async (url: string): Promise<void> => {
        await this.#sending.get(url);
        await this.#sendTo(url, true);
      };
      await Promise.all(this.parts.storages.spares.map(sendLast));
    }
    clearTimeout(timer);
    this.#over.abort();
  }

  #update(): void {
    if (steadyNow() < this.#updateAt) return;
    this.#updateAt = steadyNow() + UPDATE_MS;
    const report = this.parts.ownReport.build();
    // A new block alone is no news.
    const isSame = isDeepStrictEqual({ ...this.#report, openSince: report.openSince }, report);
    if (!isSame) this.#outdated = new Set(this.parts.storages.spares);
    this.#report = report;
  }

  #send(): void {
    for (const url of this.#targets) {
      const isDue = !this.#served.has(url) && this.#served.size < MAX_PER_INTERVAL;
      if (!isDue && (!this.#outdated.has(url) || this.#sending.has(url))) continue;
      this.#served.add(url);
      this.#outdated.delete(url);
      const sending = this.#sendTo(url, !isDue).finally(() => this.#sending.delete(url));
      this.#sending.set(url, sending);
    }
  }

  async #sendTo(url: string, isUpdate: boolean): Promise<void> {
    const { client, log, ownReport, storages } = this.parts;
    const { signal } = this.#over;
    if (client.signer === undefined) return;
    const load = isUpdate || !ownReport.isConfidential ? undefined : this.#load;
    // A job can name anybody's service, so only the network's own get the report.
    const report = this.#report && storages.spares.includes(url) ? encodeReport({ ...this.#report, load }) : undefined;
    await sendHeartbeat(url, client.signer, signal, { report, isUpdate }).catch((error: unknown) => {
      if (!signal.aborted) log.debug({ url, error: describeError(error) }, "a heartbeat was not delivered");
    });
  }
}
