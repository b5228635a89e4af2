import { setTimeout as sleep } from "node:timers/promises";
import type { ContainerRuntime } from "@conun/sdk/node";
import type { Logger } from "pino";
import { Component } from "../component.ts";
import { type Refusal, refuse } from "../strategy/refusal.ts";

const CHECK_MS = 10_000;

interface MountWatchParts {
  readonly runtime: Pick<ContainerRuntime, "tryMount">;
  readonly names: readonly string[];
  readonly log: Logger;
  readonly wake: () => void;
}

/** Keeps track of which offered folders have their data, so that nothing is claimed for the others. */
export class MountWatch extends Component<MountWatchParts> {
  readonly #stopping = new AbortController();
  readonly #problems = new Map<string, string>();
  #watching: Promise<void> | undefined;

  get working(): readonly string[] {
    return this.parts.names.filter((name) => !this.#problems.has(name));
  }

  get problems(): readonly string[] {
    return [...this.#problems.values()];
  }

  /** Resolves after the first check. */
  async start(): Promise<void> {
    if (this.parts.names.length === 0) return;
    await this.#check();
    this.#watching = this.#watch();
  }

  async stop(): Promise<void> {
    this.#stopping.abort();
    await this.#watching;
  }

  refusalOf(mounts: readonly string[] = []): Refusal | undefined {
    const lacking = mounts.find((name) => !this.working.includes(name));
    if (lacking === undefined) return undefined;
    const why = this.#problems.has(lacking) ? "unusable now" : "not in containers.mounts";
    return refuse("resources-lacking", `the mount ${lacking}, which is ${why}`);
  }

  async #watch(): Promise<void> {
    const { signal } = this.#stopping;
    while (await sleep(CHECK_MS, true, { signal }).catch(() => false)) await this.#check();
  }

  async #check(): Promise<void> {
    await Promise.all(this.parts.names.map((name) => this.#checkOne(name)));
  }

  async #checkOne(name: string): Promise<void> {
    const { runtime, log, wake } = this.parts;
    const check = await runtime.tryMount(name);
    if (!check.ok) {
      if (!this.#problems.has(name)) log.warn({ cause: check.cause, hint: check.fix }, "a mount is not offered");
      this.#problems.set(name, check.cause);
    } else if (this.#problems.delete(name)) {
      log.info({ mount: name }, "a mount is offered again");
      wake();
    }
  }
}
