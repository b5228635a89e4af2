const KEPT = 64;
/** The upper quartile: short tasks end first, so the median of the results so far is too low. */
const USUAL = 0.75;

/** The durations or steps of a job's latest batches. */
export class RecentValues {
  readonly #values: number[] = [];

  /** Undefined before the first value. */
  get usual(): number | undefined {
    return this.#values.toSorted((a, b) => a - b)[Math.ceil(USUAL * this.#values.length) - 1];
  }

  add(value: number): void {
    if (this.#values.push(value) > KEPT) this.#values.shift();
  }
}
