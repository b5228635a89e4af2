/** Adds up the time between starts and stops. */
export class Stopwatch {
  #earlierMs = 0;
  #since: number | undefined;

  get isRunning(): boolean {
    return this.#since !== undefined;
  }

  get seconds(): number {
    return (this.#earlierMs + (this.#since === undefined ? 0 : performance.now() - this.#since)) / 1000;
  }

  start(): void {
    this.#since ??= performance.now();
  }

  stop(): void {
    if (this.#since !== undefined) this.#earlierMs += performance.now() - this.#since;
    this.#since = undefined;
  }
}
