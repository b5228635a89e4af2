/** A task's resources are counted in this many parts. A short task takes only some, so that several are sent ahead. */
export const PARTS = 64;

const HALF_LIFE_MS = 600_000;

/** How much of the lab a user or a job has now, and has had recently. */
export class Share {
  /** Parts of threads. */
  units = 0;
  #recent = 0;
  #updatedAt = 0;

  add(units: number, now: number): void {
    const elapsed = Math.max(0, now - this.#updatedAt);
    const decay = 2 ** (-elapsed / HALF_LIFE_MS);
    this.#recent = this.#recent * decay + this.units * (1 - decay);
    this.#updatedAt = now;
    this.units += units;
  }

  /** Negative if this one goes first. Recent use breaks ties, as when two users wait for a single thread. */
  compare(other: Share): number {
    return this.units - other.units || this.#recent - other.#recent;
  }
}
