import { SCAN_BATCHES } from "@conun/sdk";
import type { BatchScan } from "@conun/sdk/internal";

/** Batches that others have begun which are candidates at a time, and how many one page may add. */
const MAX_BEGUN = 16;
const FROM_PAGE = { claimable: 4, overdue: 2 } as const;
/** Empty pages after which a job of few pages counts as fruitless: an audit is drawn some blocks after its commitment. */
const LEAST_EMPTY = 10;

export interface ScanContext {
  /** The block at which the page was read. */
  readonly block: number;
  /** Whether a batch is not followed yet. */
  readonly isNew: (batch: bigint) => boolean;
  /** Whether the job's lottery lets this worker begin a batch now. */
  readonly isDrawn: (batch: bigint) => boolean;
  /** Untouched batches to keep at hand. */
  readonly wanted: number;
}

/** One worker's random choice of batches to claim in a large job, drawn from pages of the market's state. */
export class Sample {
  /** Batches that nobody had claimed, with the block at which that was read. */
  readonly untouched: Map<bigint, number> = new Map();
  /** Batches with a vacant slot, a due audit or an overdue claim, oldest first. */
  readonly begun: Set<bigint> = new Set();
  readonly #pages: number;
  /** Pages whose untouched batches, if any, are all followed. */
  readonly #spent = new Set<number>();
  #page: number;
  /** Pages in a row that offered nothing. */
  #empty = 0;

  constructor(batches: bigint) {
    this.#pages = Math.ceil(Number(batches) / SCAN_BATCHES);
    this.#page = randomBelow(this.#pages);
  }

  get hasOpenPages(): boolean {
    return this.#spent.size < this.#pages;
  }

  /** Whether a pass over the whole job has found nothing to do. */
  get isFruitless(): boolean {
    return this.#empty >= Math.max(this.#pages, LEAST_EMPTY);
  }

  /** Starts a new pass: results are being committed, so audits may be drawn on pages that were empty. */
  expectAudits(): void {
    this.#empty = 0;
  }

  /** All pages in turn. */
  nextPage(): number {
    this.#page = (this.#page + 1) % this.#pages;
    return this.#page;
  }

  /** A random page that may have untouched batches. Needs {@link hasOpenPages}. */
  openPage(): number {
    let page = randomBelow(this.#pages);
    while (this.#spent.has(page)) page = (page + 1) % this.#pages;
    return page;
  }

  add(page: number, scan: BatchScan, { block, isNew, isDrawn, wanted }: ScanContext): void {
    const { untouched, claimable, overdue } = scan;
    this.#empty = untouched.length + claimable.length + overdue.length === 0 ? this.#empty + 1 : 0;
    // The state also corrects a candidate whose claim a node left out of its logs.
    for (const batch of this.untouched.keys()) {
      if (Math.floor(Number(batch) / SCAN_BATCHES) === page && !untouched.includes(batch)) this.untouched.delete(batch);
    }
    const fresh = untouched.filter(isNew);
    const drawn = draw(fresh.filter(isDrawn), wanted - this.untouched.size);
    for (const batch of drawn) this.untouched.set(batch, block);
    if (drawn.length === fresh.length) this.#spent.add(page);
    else this.#spent.delete(page);
    // Most overdue claims are only slow. They are worth a look once there is nothing else to begin.
    const late = this.untouched.size === 0 ? draw(overdue.filter(isNew), FROM_PAGE.overdue) : [];
    for (const batch of [...late, ...draw(claimable.filter(isNew), FROM_PAGE.claimable)]) this.begun.add(batch);
    for (const oldest of this.begun) if (this.begun.size > MAX_BEGUN) this.begun.delete(oldest);
  }
}

const randomBelow = (count: number): number => Math.floor(Math.random() * count);

function draw(batches: readonly bigint[], count: number): bigint[] {
  const left = [...batches];
  return Array.from({ length: Math.min(count, left.length) }, () => left.splice(randomBelow(left.length), 1)).flat();
}
