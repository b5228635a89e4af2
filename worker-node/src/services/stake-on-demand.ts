import { describeError } from "@conun/sdk";
import { backoffDelay, steadyNow } from "@conun/sdk/internal";
import { isStatementJob } from "@conun/sdk/internal/scheduler";
import { Component } from "../component.ts";
import { isUnfinished } from "../strategy/view.ts";
import type { LabShared } from "./directory-watch.ts";
import type { Service } from "./service.ts";

const RETRY_MS = { first: 5_000, longest: 600_000 } as const;

interface Parts extends Pick<LabShared, "account" | "directory" | "log" | "market" | "signal" | "wake" | "works"> {
  readonly drawStake: ((signal: AbortSignal) => Promise<void>) | undefined;
}

/** Draws a lab machine's stake and gas when the first job of the market needs them. The scheduler's jobs need neither. */
export class StakeOnDemand extends Component<Parts> implements Service {
  #notBefore = 0;
  #failures = 0;

  /** Whether the worker lacks stake or gas, and nobody has to act on that. */
  get isDeferred(): boolean {
    return this.#isLacking && this.#failures === 0;
  }

  round(): void {
    const { directory, market } = this.parts;
    if (!this.#isLacking || steadyNow() < this.#notBefore) return;
    const hasMarketJob = [...market.jobs].some((job) => !isStatementJob(job) && isUnfinished(job));
    if (hasMarketJob || !directory.mayAvoidMarket) void this.#draw();
  }

  get #isLacking(): boolean {
    const { account, directory, drawStake, works } = this.parts;
    const { owner, gas } = account.state;
    return works && drawStake !== undefined && directory.machine !== undefined && (owner === undefined || gas === 0n);
  }

  async #draw(): Promise<void> {
    const { account, drawStake, log, signal, wake } = this.parts;
    this.#notBefore = Number.POSITIVE_INFINITY;
    try {
      await drawStake?.(signal);
      await account.refresh(signal);
      this.#failures = 0;
      wake();
    } catch (error) {
      this.#failures++;
      if (!signal.aborted) log.warn({ error: describeError(error) }, "this machine could not be set up for the market");
    }
    this.#notBefore = steadyNow() + backoffDelay(this.#failures, RETRY_MS.first, RETRY_MS.longest);
  }
}
