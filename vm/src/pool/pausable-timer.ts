/** `setTimeout` fires at once if its delay is longer. */
const LONGEST_DELAY_MS = 2 ** 31 - 1;

/** Calls a function after a time that stands still while it is paused. */
export class PausableTimer {
  readonly #call: () => void;
  #left: number;
  #since = 0;
  #timer: NodeJS.Timeout | undefined;

  constructor(call: () => void, ms: number) {
    this.#call = call;
    this.#left = ms;
    this.resume();
  }

  pause(): void {
    if (this.#timer === undefined) return;
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#left -= performance.now() - this.#since;
  }

  resume(): void {
    if (this.#timer !== undefined) return;
    this.#since = performance.now();
    const goOn = (): void => {
      this.pause();
      this.resume();
    };
    this.#timer =
      this.#left > LONGEST_DELAY_MS
        ? setTimeout(goOn, LONGEST_DELAY_MS)
        : setTimeout(this.#call, Math.max(0, this.#left));
  }
}
