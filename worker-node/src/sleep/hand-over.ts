import { setTimeout as sleep } from "node:timers/promises";
import { describeError } from "@conun/sdk";
import { Component } from "../component.ts";
import type { Loop } from "../services/loop.ts";
import type { Service, Shared } from "../services/service.ts";
import { within } from "../within.ts";
import type { SuspendListener } from "./power.ts";

/** The end of the system's delay is kept for the releases: this share of it, or this time if that is less. */
const RELEASES = { share: 0.4, mostMs: 5_000 } as const;
const LOOK_MS = 100;

interface HandOverParts extends Pick<Shared, "config" | "drafts" | "log" | "signal"> {
  readonly loop: Pick<Loop, "rounds" | "wake">;
  /** Saves what the running tasks need to go on elsewhere. Their batches are dropped when it ends, or its signal fires. */
  readonly saveTasks: (signal: AbortSignal) => Promise<void>;
  /** Whether a transaction or an upload for a finished batch is under way. */
  readonly isPublishing: () => boolean;
}

/** Gives the worker's batches up before the machine is suspended. Nobody knows when it will wake. */
export class HandOver extends Component<HandOverParts> implements Service, SuspendListener {
  #state: "awake" | "saving" | "dropping" = "awake";

  /** Whether the worker must take no new work. */
  get isSuspending(): boolean {
    return this.#state !== "awake";
  }

  async beforeSuspend(ms: number): Promise<void> {
    const { log, saveTasks, signal } = this.parts;
    log.info("the machine is about to sleep: giving tasks up");
    this.#state = "saving";
    const savingMs = ms - Math.min(RELEASES.share * ms, RELEASES.mostMs);
    const warn = (message: string) => (error: unknown) => {
      if (!signal.aborted) log.warn({ error: describeError(error) }, message);
    };
    await within(ms, signal, async (limited) => {
      await within(savingMs, limited, saveTasks).catch(warn("tasks were not saved before the suspend"));
      this.#state = "dropping";
      await this.#giveUp(limited);
    }).catch(warn("not all batches were given up before the suspend"));
  }

  afterSuspend(): void {
    this.#state = "awake";
    this.parts.log.info("the machine is awake: taking work again");
    this.parts.loop.wake();
  }

  /** A claim that was on its way still begins a batch. */
  round(): void {
    if (this.#state !== "dropping" || this.#keepsClaims) return;
    for (const draft of this.parts.drafts.all) {
      // Dropped now, it would be forgotten, and its claim would stand throughout the sleep.
      if (draft.awaitsClaim) continue;
      // A commitment that is not revealed in time costs the whole bond, so computed batches go too.
      if (draft.stage === "running" || draft.stage === "computed") draft.drop("the machine goes to sleep");
    }
  }

  /** A coordinator is replaced by its standby or comes back, as after a stop. */
  get #keepsClaims(): boolean {
    return this.parts.config.fleet.enabled;
  }

  async #giveUp(signal: AbortSignal): Promise<void> {
    const { drafts, isPublishing, loop } = this.parts;
    let lastRound = Number.POSITIVE_INFINITY;
    for (;;) {
      this.round();
      loop.wake();
      const isBusy = (drafts.size > 0 && !this.#keepsClaims) || isPublishing();
      // A commitment that was just mined becomes a duty only in the next whole round.
      lastRound = isBusy ? Number.POSITIVE_INFINITY : Math.min(lastRound, loop.rounds + 2);
      if (loop.rounds >= lastRound) return;
      await sleep(LOOK_MS, undefined, { signal });
    }
  }
}
