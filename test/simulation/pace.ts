import { setStride } from "../lib/simulation/clock.ts";

/** After this long without activity, each stride is a share of the time beyond it. */
const QUIET_SECONDS = 20;
const STRIDE_SHARE = 1 / 4;

/** While nobody sends a transaction, everybody waits for a deadline. That can be hours away, so the clock speeds up. */
export class Pace {
  #activeAt = Date.now();
  readonly #timer = setInterval(() => {
    const quietSeconds = (Date.now() - this.#activeAt) / 1000;
    setStride(Math.max(1, Math.floor((quietSeconds - QUIET_SECONDS) * STRIDE_SHARE)));
  }, 1000);

  noteActivity(): void {
    this.#activeAt = Date.now();
    setStride(1);
  }

  stop(): void {
    clearInterval(this.#timer);
    setStride(1);
  }
}
