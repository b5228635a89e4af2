import { reply, type Serving, serveRoutes } from "@conun/cli-kit/internal";
import { describeError } from "@conun/sdk";
import type { Logger } from "pino";
import { Component } from "../component.ts";
import type { Config } from "../config/schema.ts";
import type { Metrics } from "./metrics.ts";
import { type Check, checksOf, type Watched } from "./readiness.ts";

const RETRY_MS = 10_000;
const HEADERS = { "cache-control": "no-store", "x-content-type-options": "nosniff" };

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
      this.#served = await this.#serve();
      if (this.#stopped) return await this.#served.stop();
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

  #serve(): Promise<Serving> {
    const { config, metrics } = this.parts;
    return serveRoutes({ ...config.monitor, headers: HEADERS }, (routes) =>
      routes
        .get("/metrics", async () => reply(200, await metrics.text(this.watched?.status()), metrics.contentType))
        .get("/healthz", () => json(200, { alive: true }))
        .get("/readyz", () => this.#ready())
        .get("*", () => reply(404, "Available paths: /metrics, /healthz, /readyz.\n"))
        .notFound(() => reply(405, "This endpoint is read-only.\n"))
        .onError(() => reply(500, "The worker's state cannot be read.\n")),
    );
  }

  #ready(): Response {
    const waits: Check = { name: "worker", ok: false, reason: this.waitsFor };
    const checks = this.watched === undefined ? [waits] : checksOf(this.watched, this.parts.config.gas.min_balance);
    const ready = checks.every(({ ok }) => ok);
    return json(ready ? 200 : 503, { ready, checks });
  }
}

const json = (status: number, value: unknown): Response =>
  reply(status, `${JSON.stringify(value)}\n`, "application/json");
