// Two weeks of 1,600 threads have 190 million tasks, so the fleets' life is simulated as a time-lapse. Tasks, checks and
// windows take their real time on the virtual clock. Each simulated task stands for `factor` tasks: its pay and its checks are
// credited so many times, and the calendar of the accounts advances so many times faster.
import { setImmediate as nextTurn } from "node:timers/promises";
import { install } from "@sinonjs/fake-timers";

export const HOUR_MS = 3_600_000;

export class Lapse {
  factor = 1;
  /** Of the fleets' life. */
  hours = 0;
  readonly #epoch = Date.UTC(2025, 0, 1);
  readonly #clock = install({
    now: this.#epoch,
    toFake: ["setTimeout", "clearTimeout", "setInterval", "clearInterval", "Date", "performance"],
  });

  /** For the accounts. */
  readonly now = (): number => Math.round(this.#epoch + this.hours * HOUR_MS);

  /** Lets some virtual time pass. */
  async advance(ms: number): Promise<void> {
    this.#clock.tick(ms);
    this.hours += (this.factor * ms) / HOUR_MS;
    await nextTurn();
    await nextTurn();
  }
}

/** Resolves with the milliseconds that it has waited, which are fewer if the signal fires. */
export function wait(ms: number, signal: AbortSignal): Promise<number> {
  const began = Date.now();
  return new Promise((resolve) => {
    const end = (): void => {
      clearTimeout(timer);
      signal.removeEventListener("abort", end);
      resolve(Date.now() - began);
    };
    const timer = setTimeout(end, ms);
    signal.addEventListener("abort", end);
  });
}
