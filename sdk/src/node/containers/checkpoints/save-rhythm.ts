/** A pause of this length always ends a save. */
export const LONGEST_WAIT_SECONDS = 10;
/** A pause is remembered for its own length, within this range. */
const MEMORY_SECONDS = { least: 30, most: 600 } as const;

/**
 * Tells the pauses within a save of several files from those between two saves, which are the longest. Times are the task's
 * running seconds.
 */
export class SaveRhythm {
  #changedAt: number;
  #unchangedAt: number;
  /** The longest first. */
  #pauses: { readonly seconds: number; readonly until: number }[] = [];

  constructor(startedAt: number) {
    this.#changedAt = startedAt;
    this.#unchangedAt = startedAt;
  }

  noteNoChange(now: number): void {
    this.#unchangedAt = now;
  }

  noteChange(now: number): void {
    // While a busy worker did not look, there may have been many saves.
    const seconds = Math.max(0, this.#unchangedAt - this.#changedAt);
    const until = now + Math.min(MEMORY_SECONDS.most, Math.max(MEMORY_SECONDS.least, seconds));
    this.#pauses = [...this.#pauses.filter((one) => one.until > now && one.seconds > seconds), { seconds, until }];
    this.#changedAt = now;
  }

  quietSeconds(now: number): number {
    return now - this.#changedAt;
  }

  hasEnded(now: number): boolean {
    const longest = this.#pauses[0]?.seconds ?? 0;
    return this.quietSeconds(now) >= Math.min(LONGEST_WAIT_SECONDS, longest / 2);
  }
}
