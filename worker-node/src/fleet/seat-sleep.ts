import { setTimeout as sleep } from "node:timers/promises";
import type { Logger } from "pino";
import { Component } from "../component.ts";
import type { Hold } from "../idle/rules.ts";
import { KeepAwake } from "../sleep/keep-awake.ts";
import type { Power, SuspendListener } from "../sleep/power.ts";

/** A hub acknowledges nothing, so a message gets this time to arrive. */
const TRAVEL_MS = 300;
const SLEEPS: Hold = { reason: "paused", text: "Its machine is suspended", todo: "Wake it.", until: undefined };

interface SeatSleepParts {
  readonly power: Power;
  readonly log: Logger;
  readonly isNeeded: () => boolean;
  /** Tells the hub whether the node accepts tasks. */
  readonly tell: () => void;
  readonly handBack: () => void;
}

/** Keeps a fleet node's machine awake while it computes, and hands its tasks back before a suspend. */
export class SeatSleep extends Component<SeatSleepParts> implements SuspendListener {
  #keepAwake: KeepAwake | undefined;
  #watching: AbortController | undefined;
  #hold: Hold | undefined;

  /** Defined from the announcement of a suspend until the machine is awake again. */
  get hold(): Hold | undefined {
    return this.#hold;
  }

  /** A further call does nothing. */
  start(): void {
    if (this.#watching !== undefined) return;
    const { isNeeded, log, power } = this.parts;
    this.#watching = new AbortController();
    this.#keepAwake = power.blocker && new KeepAwake({ blocker: power.blocker, isNeeded, log });
    this.#keepAwake?.start();
    power.watchSuspends?.(this, log, this.#watching.signal);
  }

  async stop(): Promise<void> {
    this.#watching?.abort();
    await this.#keepAwake?.stop();
  }

  async beforeSuspend(): Promise<void> {
    this.#hold = SLEEPS;
    this.parts.tell();
    // Tasks that the hub has sent meanwhile go back with the others.
    await sleep(TRAVEL_MS);
    this.parts.handBack();
    await sleep(TRAVEL_MS);
  }

  afterSuspend(): void {
    this.#hold = undefined;
    this.parts.tell();
  }
}
