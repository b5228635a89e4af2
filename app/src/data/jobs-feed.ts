import type { JobNews, JobRow, JobsPage, NewsQuestion } from "@conun/sdk/internal";
import { signal } from "@preact/signals";
import { isListed, type JobsFilter, withJobs } from "../core/jobs.ts";
import { chainTime } from "./now.ts";

/** Where a list comes from. */
export interface JobsSource {
  /** Some jobs, newest first. @param after The last one of the page before. */
  page(after: JobRow | undefined, first: number, signal: AbortSignal): Promise<JobsPage>;
  /** Jobs since a block, and some as they are now. */
  news(question: NewsQuestion, signal: AbortSignal): Promise<JobNews>;
  /** What jobs are called that came without their names. */
  names(ids: readonly string[], signal: AbortSignal): Promise<ReadonlyMap<string, string>>;
}

export interface JobsList {
  readonly rows: readonly JobRow[];
  /** How many there are, as far as that is known: at least as many as there are rows. */
  readonly total: number;
  readonly isWhole: boolean;
}

/** Jobs of the first page, which is there at once, and of those that follow. */
const FIRST = 60;
const MORE = 1000;
/** Above so many new jobs since the last look the list is begun anew. */
const MOST_NEW = 100;

/** A list of jobs that grows as far as somebody scrolls, and whose visible part stays up to date. */
export class JobsFeed {
  /** Undefined until the first answer. */
  readonly list = signal<JobsList | undefined>(undefined);
  readonly #filter: JobsFilter;
  readonly #source: JobsSource;
  readonly #over = new AbortController();
  #loading: Promise<void> | undefined;
  /** Rows that are looked at. */
  #shown: readonly [from: number, to: number] = [0, 0];

  /** The last job that the source gave, listed or not: the next page follows it. */
  #last: JobRow | undefined;

  constructor(filter: JobsFilter, source: JobsSource) {
    this.#filter = filter;
    this.#source = source;
  }

  close(): void {
    this.#over.abort();
  }

  /** Says which rows are looked at; those that are missing are loaded, page after page. */
  show(from: number, to: number): Promise<void> {
    this.#shown = [from, to];
    void this.#learnNames();
    this.#loading ??= this.#load().finally(() => {
      this.#loading = undefined;
    });
    return this.#loading;
  }

  /** Looks for what is new. */
  async look(signal: AbortSignal): Promise<true> {
    const before = this.list.value;
    const [newest] = before?.rows ?? [];
    const ids = this.#visible().map(({ id }) => id);
    const news = newest && (await this.#source.news({ since: newest.block, ids, first: MOST_NEW }, signal));
    if (news === undefined || news.fresh.length >= MOST_NEW)
      this.#begin(await this.#source.page(undefined, FIRST, signal));
    else this.#update(news, ids);
    void this.show(...this.#shown);
    return true;
  }

  #visible(): readonly JobRow[] {
    return this.list.value?.rows.slice(...this.#shown) ?? [];
  }

  async #load(): Promise<void> {
    const { signal } = this.#over;
    for (;;) {
      const list = this.list.value;
      if (list === undefined || list.isWhole || list.rows.length >= this.#shown[1] || signal.aborted) return;
      try {
        const last = this.#last;
        const page = await this.#source.page(last, MORE, signal);
        if (this.#last !== last) continue; // the list was begun anew
        this.#last = page.rows.at(-1) ?? last;
        this.#set([...(this.list.value?.rows ?? []), ...this.#listed(page)], page);
      } catch {
        return; // the next look tells what is wrong, and goes on
      }
    }
  }

  #listed({ rows }: Pick<JobsPage, "rows">): readonly JobRow[] {
    const now = chainTime();
    return rows.filter((row) => isListed(row, this.#filter, now));
  }

  #begin(page: JobsPage): void {
    this.#last = page.rows.at(-1);
    const names = new Map(this.#visible().map(({ id, name }) => [id, name]));
    const rows = this.#listed(page).map((row) => (row.name === undefined ? { ...row, name: names.get(row.id) } : row));
    this.#set(rows, page);
  }

  #set(rows: readonly JobRow[], { total = 0, isLast }: Pick<JobsPage, "total" | "isLast">): void {
    this.list.value = { rows, total: isLast ? rows.length : Math.max(total, rows.length + 1), isWhole: isLast };
  }

  #update({ fresh, known }: JobNews, asked: readonly string[]): void {
    const { rows, total, isWhole } = this.list.value ?? { rows: [], total: 0, isWhole: false };
    const there = new Set(known.map(({ id }) => id));
    const gone = new Set(asked.filter((id) => !there.has(id))); // their blocks were undone
    const stay = gone.size === 0 ? rows : rows.filter(({ id }) => !gone.has(id));
    const all = withJobs(stay, [...known, ...this.#listed({ rows: fresh })]);
    // However long somebody looks at the newest ones: others are loaded again by whoever scrolls to them.
    const next = all.slice(0, this.#shown[1] + 2 * MORE);
    if (next.length < all.length) this.#last = next.at(-1);
    const isLast = isWhole && next.length === all.length;
    this.#set(next, { total: total + all.length - rows.length, isLast });
  }

  async #learnNames(): Promise<void> {
    const nameless = this.#visible().filter(({ name }) => name === undefined);
    if (nameless.length === 0) return;
    const names = await this.#source.names(
      nameless.map(({ id }) => id),
      this.#over.signal,
    );
    const list = this.list.value;
    if (list === undefined || names.size === 0 || this.#over.signal.aborted) return;
    const rows = list.rows.map((row) => (row.name === undefined ? { ...row, name: names.get(row.id) } : row));
    this.list.value = { ...list, rows };
  }
}
