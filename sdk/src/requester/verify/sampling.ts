import type { JobSpec } from "../../protocol/market.ts";

/** Part of a job's tasks that is computed again where nobody says how many. */
export const CHECKED_SHARE = 0.02;

/** How many times as likely a high-risk result is drawn, relative to half of the share. */
const RISK = { newWorker: 2, odd: 8, afterFraud: 2 } as const;
/** Drawn results of a worker after which it is no longer new. */
const NEW_WORKER_DRAWS = 3;
/** Workers whose first check comes on top of the share, which in a small job is less than one task. */
const FREE_FIRSTS = 8;

/** In a trusted lab, the share is rounded down and includes the trial's tasks, and members get no first check. */
interface Trust {
  readonly members: ReadonlySet<string>;
  readonly tried: number;
}

/**
 * Draws the tasks that are computed again: a share of the job's tasks, rounded up, and eight more at most.
 *
 * The whole share is drawn at the start. One half is fixed, so no result is ever safe. The other half is a reserve: until its
 * batch is started, a draw can be exchanged for a worker's first check or a high-risk result. Batches are drawn independently,
 * so a check that becomes public tells nothing about the tasks of other batches.
 */
export class Sampling {
  /** The fixed half, the last tasks first. It can be computed before any result is there. */
  readonly fixed: readonly number[];
  readonly #tasks: number;
  readonly #batchSize: number;
  readonly #share: number;
  readonly #random: () => number;
  readonly #isKnown: (task: number) => boolean;
  readonly #trusted: ReadonlySet<string>;
  /** By batch. */
  readonly #drawn = new Map<number, Set<number>>();
  /** The reserve by batch, and in the order in which it is given up. */
  readonly #reserved = new Map<number, Set<number>>();
  readonly #reserve: number[] = [];
  /** By worker: its drawn results that have arrived, and the batch of a first check that was drawn before its result. */
  readonly #workers = new Map<string, { draws: number; first?: number }>();
  #size: number;
  #freeFirsts = FREE_FIRSTS;
  #hasSeenFraud = false;

  /**
   * @param share From 0, which draws nothing, to 1.
   * @param random Gives numbers from 0 to below 1 that no worker can foresee.
   * @param isKnown Whether a task was run before the job. Workers can guess these, so they are no first check.
   */
  constructor(
    spec: Pick<JobSpec, "taskCount" | "batchSize">,
    share: number,
    random: () => number,
    isKnown: (task: number) => boolean = () => false,
    trust?: Trust,
  ) {
    this.#tasks = Number(spec.taskCount);
    this.#batchSize = spec.batchSize;
    this.#share = share;
    this.#random = random;
    this.#isKnown = isKnown;
    this.#trusted = trust?.members ?? new Set();
    const count = trust && Math.max(0, Math.floor(share * this.#tasks) - trust.tried);
    const all = this.#drawShare(count === undefined ? share : count / this.#tasks);
    this.#size = all.length;
    const fixed: number[] = [];
    const phase = this.#below(2);
    for (const [place, task] of all.entries()) {
      const isFixed = share === 1 || place % 2 === phase;
      setOf(isFixed ? this.#drawn : this.#reserved, this.#batchOf(task)).add(task);
      (isFixed ? fixed : this.#reserve).push(task);
    }
    this.fixed = fixed.reverse();
    this.#reserve = this.#choose(this.#reserve.length, this.#reserve.length).map((at) => this.#reserve[at] as number);
  }

  /** Tasks that are drawn so far, with the reserve. */
  get size(): number {
    return this.#size;
  }

  /** The drawn tasks of a batch that a worker has started, so that they can be computed at the same time. */
  started(worker: string, batch: number): number[] {
    const needsFirst = !this.#workers.has(worker) && !this.#trusted.has(worker);
    if (needsFirst && this.#drawFirst(batch, false)) this.#workers.set(worker, { draws: 0, first: batch });
    return [...this.#open(batch)];
  }

  /**
   * The drawn tasks of a batch whose results have arrived.
   *
   * @param odd For each of its tasks, whether the result looks unlike what was computed here.
   * @param insist Whether the worker's first check must be among its first results to arrive, not in a batch that is still open.
   */
  arrived(worker: string, batch: number, odd: readonly boolean[], insist = false): number[] {
    const { draws, first } = this.#workers.get(worker) ?? { draws: 0 };
    const needsFirst = draws === 0 && first !== batch && (first === undefined || insist);
    if (needsFirst && !this.#trusted.has(worker)) this.#drawFirst(batch, first !== undefined);
    const drawn = this.#open(batch);
    const usual = (draws < NEW_WORKER_DRAWS ? RISK.newWorker : 1) * (this.#hasSeenFraud ? RISK.afterFraud : 1);
    for (const [position, isOdd] of odd.entries()) {
      const task = batch * this.#batchSize + position;
      const extra = ((usual * (isOdd ? RISK.odd : 1) - 1) * this.#share) / 2;
      if (extra > 0 && this.#isFree(task) && this.#random() < extra && this.#giveUpOne()) drawn.add(task);
    }
    const tasks = [...drawn];
    const secret = tasks.filter((task) => !this.#isKnown(task)).length;
    if (secret > 0) this.#workers.set(worker, { draws: draws + secret });
    return tasks;
  }

  /** A worker has lost a batch that it started. If its first check was there, it gets another. */
  lost(worker: string, batch: number): void {
    if (this.#workers.get(worker)?.first !== batch) return;
    this.#workers.delete(worker);
    this.#freeFirsts++;
  }

  /** A worker was dishonest in this job, and may work under further names. */
  sawFraud(): void {
    this.#hasSeenFraud = true;
  }

  /** Each batch gets its share, rounded up or down at random so that the total is right. In the order of the batches. */
  #drawShare(share: number): number[] {
    const size = this.#batchSize;
    const full = Math.floor(this.#tasks / size);
    const each = Math.floor(size * share);
    const total = Math.floor(this.#tasks * share + this.#random());
    const rest = this.#tasks - full * size;
    const ofRest = Math.min(rest, total - each * full, Math.floor(rest * share + this.#random()));
    const oneMore = this.#choose(Math.min(full, total - each * full - ofRest), full);
    const counts = new Map<number, number>();
    if (each > 0) for (let batch = 0; batch < full; batch++) counts.set(batch, each);
    for (const batch of oneMore.sort((a, b) => a - b)) counts.set(batch, each + 1);
    counts.set(full, ofRest);
    return [...counts].flatMap(([batch, count]) =>
      this.#choose(count, batch < full ? size : rest).map((position) => batch * size + position),
    );
  }

  /** @returns Whether the batch has a first check now. */
  #drawFirst(batch: number, isPaid: boolean): boolean {
    if (this.#share === 0) return false;
    const drawn = this.#open(batch);
    const hasOne = [...drawn].some((task) => !this.#isKnown(task));
    const first = batch * this.#batchSize;
    const count = Math.min(this.#batchSize, this.#tasks - first);
    const free = Array.from({ length: count }, (_, position) => first + position).filter((task) => this.#isFree(task));
    if (free.length === 0 || (hasOne && (isPaid || this.#freeFirsts === 0))) return hasOne;
    if (isPaid) this.#size++;
    else if (this.#freeFirsts > 0) {
      this.#freeFirsts--;
      this.#size++;
    } else if (!this.#giveUpOne()) return false;
    drawn.add(free[this.#below(free.length)] as number);
    return true;
  }

  /** The draws of a batch, whose part of the reserve is fixed from now on. */
  #open(batch: number): Set<number> {
    const drawn = setOf(this.#drawn, batch);
    for (const task of this.#reserved.get(batch) ?? []) drawn.add(task);
    this.#reserved.delete(batch);
    return drawn;
  }

  /** Takes one draw out of the reserve, if any is left. */
  #giveUpOne(): boolean {
    for (let task = this.#reserve.pop(); task !== undefined; task = this.#reserve.pop()) {
      if (this.#reserved.get(this.#batchOf(task))?.delete(task)) return true;
    }
    return false;
  }

  #isFree(task: number): boolean {
    return !this.#isKnown(task) && !this.#drawn.get(this.#batchOf(task))?.has(task);
  }

  /** Different numbers below a bound, in random order: the first steps of a Fisher-Yates shuffle. */
  #choose(count: number, bound: number): number[] {
    const moved = new Map<number, number>();
    return Array.from({ length: count }, (_, step) => {
      const other = step + this.#below(bound - step);
      const chosen = moved.get(other) ?? other;
      moved.set(other, moved.get(step) ?? step);
      return chosen;
    });
  }

  #below(bound: number): number {
    return bound === 1 ? 0 : Math.floor(this.#random() * bound);
  }

  #batchOf(task: number): number {
    return Math.floor(task / this.#batchSize);
  }
}

function setOf(sets: Map<number, Set<number>>, batch: number): Set<number> {
  const set = sets.get(batch) ?? new Set();
  sets.set(batch, set);
  return set;
}
