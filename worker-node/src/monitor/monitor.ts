import { describeError } from "@conun/sdk";
import type { Logger } from "pino";
import { Component } from "../component.ts";
import type { Config } from "../config/schema.ts";
import type { Serving } from "../serving.ts";
import type { Metrics } from "./metrics.ts";
import { type Check, checksOf, type Watched } from "./readiness.ts";
import { type Answer, serveMonitor } from "./serve.ts";

const RETRY_MS = 10_000;

/** Says over HTTP how a worker is, from its first moment on. */
export class Monitor extends Component<{
  readonly config: Pick<Config, "gas" | "monitor">;
  readonly log: Logger;
  readonly metrics: Metrics;
}> {
  /** What a worker waits for that has no state yet. */
  waitsFor = "It is starting.";
  watched: Watched | undefined;
  #served: Serving | undefined;
  #retry: NodeJS.Timeout | undefined;
  #stopped = false;

  /** Without a slash at its end; undefined while nothing is served. */
  get url(): string | undefined {
    return this.#served?.url.slice(0, -1);
  }

  /** Never fails: results have to be shown whether somebody watches or not. */
  async start(): Promise<void> {
    const { config, log } = this.parts;
    if (!config.monitor.enabled || this.#stopped || this.#served !== undefined) return;
    try {
      this.#served = await serveMonitor(config.monitor, {
        "/metrics": () => this.#metrics(),
        "/healthz": async () => json(200, { alive: true }),
        "/readyz": async () => this.#ready(),
      });
      log.info({ url: this.url }, "serves /metrics, /healthz and /readyz");
    } catch (error) {
      log.error({ error: describeError(error) }, "metrics and health cannot be served; trying again");
      this.#retry = setTimeout(() => void this.start(), RETRY_MS).unref();
    }
  }

  async stop(): Promise<void> {
    this.#stopped = true;
    clearTimeout(this.#retry);
    await this.#served?.stop();
  }

  async #metrics(): Promise<Answer> {
    const { metrics } = this.parts;
    return { status: 200, type: metrics.contentType, body: await metrics.text(this.watched?.status()) };
  }

  #ready(): Answer {
    const waits: Check = { name: "worker", ok: false, reason: this.waitsFor };
    const checks = this.watched === undefined ? [waits] : checksOf(this.watched, this.parts.config.gas.min_balance);
    const ready = checks.every(({ ok }) => ok);
    return json(ready ? 200 : 503, { ready, checks });
  }
}

function json(status: number, value: unknown): Answer {
  return { status, type: "application/json", body: `${JSON.stringify(value)}\n` };
}
