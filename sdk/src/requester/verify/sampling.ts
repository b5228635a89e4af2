/** Part of a job's tasks that is computed again where nobody says how many. */
export const CHECKED_SHARE = 0.02;

/** How many times as likely a result is drawn out of the half of the share that goes by doubt. */
const DOUBT = { stranger: 2, odd: 8, afterLie: 2 } as const;
/** Results of a worker that were drawn before it is no stranger any more. */
const ACQUAINTED = 3;
/** Workers whose first draw comes on top of the share, which in a small job is less than one task. */
const FREE_FIRSTS = 8;

/**
 * Draws the results that are computed again: a share of the job's tasks, rounded up, and eight more at most. Half of the share
 * is spread evenly, so that no result is ever safe; the other half goes where doubt is, and before all to one of each worker's
 * first results.
 */
export class Sampling {
  readonly #share: number;
  readonly #random: () => number;
  readonly #drawn = new Map<string, number>();
  /** Tasks that have not come yet. */
  #left: number;
  /** Draws that are left for doubt. */
  #spare: number;
  /** Chances of all results so far. One is drawn in each whole unit of it, at a point that chance picks anew. */
  #chances = 0;
  #point: number;
  #freeFirsts = FREE_FIRSTS;
  #hasSeenLie = false;

  /**
   * @param share From 0, which draws nothing, to 1.
   * @param random Gives numbers from 0 to below 1 that no worker can foresee.
   */
  constructor(tasks: number, share: number, random: () => number) {
    this.#share = share;
    this.#random = random;
    this.#left = tasks;
    this.#spare = (tasks * share) / 2;
    this.#point = random();
  }

  /**
   * Which of the results that a worker has just brought are computed again.
   *
   * @param odd For each of them, whether it looks unlike what was computed here.
   * @returns Places in `odd`.
   */
  draw(worker: string, odd: readonly boolean[]): number[] {
    if (this.#share === 0) return [];
    const before = this.#drawn.get(worker) ?? 0;
    const first = before === 0 && odd.length > 0 && this.#affordsFirst() ? Math.floor(this.#random() * odd.length) : -1;
    const drawn: number[] = [];
    for (const [place, isOdd] of odd.entries()) {
      const isStranger = before + drawn.length < ACQUAINTED;
      const doubt = (isStranger ? DOUBT.stranger : 1) * (isOdd ? DOUBT.odd : 1);
      if (this.#share === 1 || place === first || this.#isDrawn(doubt)) drawn.push(place);
      this.#left--;
    }
    this.#drawn.set(worker, before + drawn.length);
    return drawn;
  }

  /** So many results need no draw: they are known, or all computed again. */
  skip(results: number): void {
    this.#left -= results;
  }

  /** Somebody has lied in this job, and may work under further names. */
  sawLie(): void {
    this.#hasSeenLie = true;
  }

  #affordsFirst(): boolean {
    if (this.#freeFirsts > 0) this.#freeFirsts--;
    else if (this.#spare >= 1) this.#spare--;
    else return false;
    return true;
  }

  #isDrawn(doubt: number): boolean {
    const even = this.#share / 2;
    const wanted = (this.#spare / Math.max(1, this.#left)) * doubt * (this.#hasSeenLie ? DOUBT.afterLie : 1);
    const extra = Math.min(wanted, this.#spare, 1 - even);
    this.#spare -= extra;
    this.#chances += even + extra;
    if (this.#chances <= this.#point) return false;
    this.#point = Math.floor(this.#point) + 1 + this.#random();
    return true;
  }
}
