import { DAY_MS } from "@conun/sdk/internal";

/** Something that needs the owner. */
export interface Matter {
  readonly key: string;
  readonly text: string;
  /** What is told when it is over; undefined for what has happened and stays so. */
  readonly over: string | undefined;
  /** Milliseconds for which it has to last before anybody is told. */
  readonly patienceMs: number;
}

/** What is remembered of a matter. Unix milliseconds. */
export interface Entry {
  readonly key: string;
  readonly over: string | undefined;
  readonly since: number;
  readonly toldAt: number | undefined;
  /** Since when it seems to be over. */
  readonly goneAt: number | undefined;
}

const REMIND_MS = DAY_MS;
/** What comes and goes is one matter. */
const SETTLE_MS = 300_000;

/** Compares what needs the owner with what was told: each matter once, again after a day, and when it is over. */
export function compare(
  entries: readonly Entry[],
  matters: readonly Matter[],
  now: number,
): { readonly entries: readonly Entry[]; readonly lines: readonly string[] } {
  const lines: string[] = [];
  const before = new Map(entries.map((entry) => [entry.key, entry]));
  const next: Entry[] = [];
  for (const { key, text, over, patienceMs } of matters) {
    const { since = now, toldAt } = before.get(key) ?? {};
    before.delete(key);
    const isDue = toldAt === undefined ? now - since >= patienceMs : over !== undefined && now - toldAt >= REMIND_MS;
    if (isDue) lines.push(toldAt === undefined ? text : `Still: ${text}`);
    next.push({ key, over, since, toldAt: isDue ? now : toldAt, goneAt: undefined });
  }
  for (const entry of before.values()) {
    if (entry.toldAt === undefined || entry.over === undefined) continue;
    const goneAt = entry.goneAt ?? now;
    if (now - goneAt >= SETTLE_MS) lines.push(entry.over);
    else next.push({ ...entry, goneAt });
  }
  return { entries: next, lines };
}
