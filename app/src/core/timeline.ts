import type { JobView } from "@conun/sdk/history";
import type { Attempt } from "@conun/sdk/internal";

/** The kinds of attempts that the timeline tells apart, in drawing order: later ones cover earlier ones. */
export const BAR_KINDS = [
  "computed",
  "finished",
  "running",
  "released",
  "audit",
  "takeover",
  "expired",
  "refuted",
  "failed",
] as const;
export type BarKind = (typeof BAR_KINDS)[number];

/** One attempt at a batch. Times are seconds since the job was posted. */
export interface Bar {
  readonly batch: number;
  readonly kind: BarKind;
  readonly from: number;
  readonly to: number;
  /** Attempts that overlap in time are stacked in lanes. */
  readonly lane: number;
}

/** All attempts of one worker, by their start. */
export interface WorkerRow {
  readonly owner: string;
  readonly bars: readonly Bar[];
  readonly lanes: number;
}

export interface Timeline {
  /** Workers with refuted or expired attempts come first, then all others by their first claim. */
  readonly rows: readonly WorkerRow[];
  /** Length of the time axis. */
  readonly seconds: number;
}

/** More simultaneous attempts than this share lanes. */
const MOST_LANES = 8;

function kindOf({ status, slot, times }: Attempt, before: Attempt | undefined, isAudit: boolean, now: number): BarKind {
  if (status === "refuted" || status === "expired" || status === "released") return status;
  if (status === "claimed" && now > times.deadline) return "expired";
  if (isAudit) return "audit";
  // A backup task releases the earlier claim, claims and commits in one transaction.
  const isDisplaced = before?.slot === slot && before.status === "released" && before.times.ended === times.claimed;
  if (isDisplaced && times.committed === times.claimed) return "takeover";
  return status === "claimed" ? "running" : "computed";
}

/** Puts each bar into the first lane that is free, or else into the one that becomes free first. */
function rowOf(owner: string, attempts: readonly Omit<Bar, "lane">[]): WorkerRow {
  const ends: number[] = [];
  const bars = attempts.map((bar) => {
    const free = ends.findIndex((end) => end <= bar.from);
    const lane = free !== -1 ? free : ends.length < MOST_LANES ? ends.length : ends.indexOf(Math.min(...ends));
    ends[lane] = Math.max(ends[lane] ?? 0, bar.to);
    return { ...bar, lane };
  });
  return { owner, bars, lanes: ends.length };
}

/** The attempts at a job's batches by worker, each from its claim to its reveal, or as far as it came. */
export function timelineOf(
  { batches, postedAt, replicas, isProvable }: Pick<JobView, "batches" | "postedAt" | "replicas" | "isProvable">,
  now: number,
): Timeline {
  const all = [...batches].flatMap(([batch, { attempts }]) =>
    attempts.map((attempt, at) => {
      const { claimed, committed, revealed, ended, deadline } = attempt.times;
      const end = Math.max(claimed, revealed ?? committed ?? Math.min(ended ?? now, deadline));
      const kind = kindOf(attempt, attempts[at - 1], isProvable && attempt.slot >= replicas, now);
      return { owner: attempt.owner, bar: { batch, kind, from: claimed - postedAt, to: end - postedAt } };
    }),
  );
  return timelineFrom(all);
}

/** Puts bars into the rows of their workers. */
export function timelineFrom(bars: readonly { readonly owner: string; readonly bar: Omit<Bar, "lane"> }[]): Timeline {
  const all = [...bars].sort((a, b) => a.bar.from - b.bar.from);
  const byOwner = Object.entries(Object.groupBy(all, ({ owner }) => owner));
  const rows = byOwner.map(([owner, own = []]) =>
    rowOf(
      owner,
      own.map(({ bar }) => bar),
    ),
  );
  const has = ({ bars }: WorkerRow, kind: BarKind): number => Number(bars.some((bar) => bar.kind === kind));
  return {
    rows: rows.sort((a, b) => has(b, "refuted") - has(a, "refuted") || has(b, "expired") - has(a, "expired")),
    seconds: all.reduce((most, { bar }) => Math.max(most, bar.to), 1),
  };
}

/** How many bars there are of each kind that occurs. */
export const countKinds = (bars: readonly Bar[]): readonly (readonly [kind: BarKind, count: number])[] =>
  BAR_KINDS.map((kind) => [kind, bars.filter((bar) => bar.kind === kind).length] as const).filter(([, n]) => n > 0);

const TICK_STEPS = [1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 21_600, 43_200];
const DAY = 86_400;

/** Round times from zero for an axis, with at most `most` intervals. */
export function ticksOf(seconds: number, most: number): readonly number[] {
  const step = TICK_STEPS.find((one) => seconds / one <= most) ?? Math.ceil(seconds / most / DAY) * DAY;
  return Array.from({ length: Math.floor(seconds / step) + 1 }, (_, at) => at * step);
}

/** A label of the axis: `0:30`, `12:00`, `1:15:00`. */
export function clockText(seconds: number): string {
  const parts = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60].slice(seconds < 3600 ? 1 : 0);
  return parts.map((part, at) => String(part).padStart(at === 0 ? 1 : 2, "0")).join(":");
}
