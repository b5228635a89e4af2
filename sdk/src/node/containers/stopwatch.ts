/** Adds up the time between starts and stops. */
export class Stopwatch {
  #earlierMs: number;
  #since: number | undefined;
  #rate = 1;

  constructor(earlierSeconds = 0) {
    this.#earlierMs = 1000 * earlierSeconds;
  }

  get isRunning(): boolean {
    return this.#since !== undefined;
  }

  get seconds(): number {
    return (this.#earlierMs + (this.#since === undefined ? 0 : this.#rate * (performance.now() - this.#since))) / 1000;
  }

  start(): void {
    this.#since ??= performance.now();
  }

  stop(): void {
    this.#earlierMs = 1000 * this.seconds;
    this.#since = undefined;
  }

  /** From now on, a second counts as so many. */
  setRate(rate: number): void {
    const { isRunning } = this;
    this.stop();
    this.#rate = rate;
    if (isRunning) this.start();
  }
}
