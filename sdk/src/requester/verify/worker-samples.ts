interface Entry<Result> {
  /** A secret random number. The lowest ones form the sample. */
  readonly rank: number;
  readonly result: Result;
  isDrawn: boolean;
}

/**
 * Keeps a uniform sample of a fixed size among the results of each worker, however many more arrive. Each result is equally
 * likely to be in the final sample, so a worker gains nothing by choosing which ones to get wrong.
 */
export class WorkerSamples<Result> {
  readonly #size: number;
  readonly #random: () => number;
  /** By worker, sorted by rank. */
  readonly #samples = new Map<string, Entry<Result>[]>();
  /** Workers whose sample has changed since the last draw. */
  readonly #changed = new Set<string>();
  #due = 0;

  /** @param random Gives numbers from 0 to below 1 that no worker can foresee. */
  constructor(size: number, random: () => number) {
    this.#size = size;
    this.#random = random;
  }

  /** @param describe Called only if the result enters the sample. */
  add(worker: string, describe: () => Result): void {
    const sample = this.#samples.get(worker) ?? [];
    const rank = this.#random();
    const place = sample.findLastIndex((entry) => entry.rank <= rank) + 1;
    if (place >= this.#size) return;
    sample.splice(place, 0, { rank, result: describe(), isDrawn: false });
    sample.splice(this.#size);
    this.#samples.set(worker, sample);
    this.#changed.add(worker);
  }

  /** Has the next draw look at a worker whose credit has changed. */
  reconsider(worker: string): void {
    this.#changed.add(worker);
  }

  /** Whether all of a worker's sample is drawn, apart from so many checks that it has passed in another way. */
  isDrawn(worker: string, credit: number): boolean {
    return this.#first(worker, this.#size - credit).every(({ isDrawn }) => isDrawn);
  }

  /**
   * The results that have become due for a check. Later results push some out of the sample, so drawing only a part of it while
   * the job runs saves checks.
   *
   * @param part Of each sample, from 0 to 1.
   * @param creditOf The checks that a worker has passed in another way.
   */
  draw(part: number, creditOf: (worker: string) => number = () => 0): Result[] {
    const due = Math.ceil(part * this.#size);
    const workers = [...(due > this.#due ? this.#samples : this.#changed).keys()];
    this.#due = due;
    this.#changed.clear();
    const entries = workers.flatMap((worker) => this.#first(worker, due - creditOf(worker)));
    const fresh = entries.filter(({ isDrawn }) => !isDrawn);
    for (const entry of fresh) entry.isDrawn = true;
    return fresh.map(({ result }) => result);
  }

  #first(worker: string, count: number): Entry<Result>[] {
    return this.#samples.get(worker)?.slice(0, Math.max(0, count)) ?? [];
  }
}
