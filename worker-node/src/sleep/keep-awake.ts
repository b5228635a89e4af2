import { steadyNow } from "@conun/sdk/internal";
import type { Logger } from "pino";
import { Component } from "../component.ts";
import { Loop } from "../services/loop.ts";
import { KeptInhibitor } from "./kept-inhibitor.ts";
import type { SleepBlocker } from "./power.ts";

/** Somebody who comes back to suspend the machine finds the lock gone after this time. */
const LOOK_MS = 1_000;
/** A sleep timer that has run out fires as soon as the lock ends, so the lock bridges the gaps between batches. */
const LINGER_MS = 60_000;

interface KeepAwakeParts {
  readonly blocker: SleepBlocker;
  readonly isNeeded: () => boolean;
  readonly log: Logger;
}

/** Keeps the machine from falling asleep while it is needed. Its loop does not wait for the chain. */
export class KeepAwake extends Component<KeepAwakeParts> {
  readonly #loop = new Loop(() => this.#look(), { name: "sleep", log: this.parts.log, minMs: 0, maxMs: LOOK_MS });
  readonly #lock = new KeptInhibitor({
    take: () => this.parts.blocker.block(),
    onRefused: (reason) =>
      this.parts.log.warn({ reason, hint: this.parts.blocker.hint }, "cannot keep this machine awake"),
  });
  #neededAt = Number.NEGATIVE_INFINITY;

  start(): void {
    this.#loop.start();
  }

  async stop(): Promise<void> {
    await this.#loop.stop();
    this.#lock.release();
    this.parts.blocker.close();
  }

  async #look(): Promise<void> {
    const { blocker, isNeeded } = this.parts;
    if (isNeeded()) this.#neededAt = steadyNow();
    if (steadyNow() < this.#neededAt + LINGER_MS && (await blocker.mayBlock())) this.#lock.hold();
    else this.#lock.release();
  }
}
