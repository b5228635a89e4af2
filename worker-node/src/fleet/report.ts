import { DAY_MS } from "@conun/sdk/internal";
import type { OutSeat, SeatStatus } from "../services/status/extension-status.ts";
import { reasonOf } from "../services/status/told-hold.ts";
import type { WorkerStatus } from "../services/status/worker-status.ts";
import type { SeatBooks } from "./books.ts";
import { outOf } from "./out.ts";
import { OWN } from "./status.ts";

/** A machine with what it did lately, connected or not. */
export interface SeatReport {
  readonly seat: string;
  readonly name: string;
  /** Undefined if it is not connected. */
  readonly now: SeatStatus | undefined;
  /** Empty where it is not known, and for the hub's own machine. */
  readonly group: string;
  /** When it was connected last, in Unix milliseconds; undefined where that is not known. */
  readonly seenAt?: number | undefined;
  /** Undefined unless it computed wrongly. */
  readonly out?: OutSeat | undefined;
  /** Sums of the days that were asked for. */
  readonly tasks: number;
  readonly seconds: number;
  readonly earned: bigint;
  /** Wei of CON by day. */
  readonly byDay: ReadonlyMap<string, bigint>;
}

const NOTHING = { group: "", tasks: 0, seconds: 0, earned: 0n, byDay: new Map<string, bigint>() } as const;

/** The last days as the books name them, today last. */
export function lastDays(count: number): readonly string[] {
  return Array.from({ length: count }, (_, i) =>
    new Date(Date.now() - (count - 1 - i) * DAY_MS).toISOString().slice(0, 10),
  );
}

/** The hub's own machine while its worker runs without the fleet. */
function ownAlone({ cores, run, startedAt, updatedAt }: WorkerStatus): SeatStatus {
  const hold = run?.hold && { ...run.hold, reason: reasonOf(run.hold) };
  const since = hold === undefined ? startedAt : updatedAt - hold.seconds * 1000;
  return { ...OWN, group: "", cores: cores.limit, running: cores.running, hold, since };
}

/**
 * All machines that are there, or were from a day on, or are out.
 *
 * @param status The worker's while it runs.
 */
export function reportSeats(
  status: WorkerStatus | undefined,
  books: SeatBooks | undefined,
  from: string,
): SeatReport[] {
  const found = new Map<string, SeatReport>();
  const fleet = status?.fleet;
  for (const now of [...(fleet?.own === undefined ? [] : [fleet.own]), ...(fleet?.seats ?? [])])
    found.set(now.seat, { ...NOTHING, seat: now.seat, name: now.name, group: now.group, now });
  const active = books?.days(from) ?? [];
  const busy = new Set(active.map(({ seat }) => seat));
  for (const record of books?.seats().filter(({ isPhone }) => !isPhone) ?? []) {
    const { seat, name, groupName: group, seenAt } = record;
    const [known, out] = [found.get(seat), outOf(record)];
    if (known === undefined && out === undefined && !busy.has(seat) && seenAt < Date.parse(from)) continue;
    found.set(seat, { ...NOTHING, seat, name, group, now: undefined, ...known, seenAt, out });
  }
  for (const { seat, name, day, tasks, seconds, earned } of active) {
    const before = found.get(seat) ?? { ...NOTHING, seat, name, now: undefined };
    found.set(seat, {
      ...before,
      ...{ tasks: before.tasks + tasks, seconds: before.seconds + seconds, earned: before.earned + earned },
      byDay: new Map([...before.byDay, [day, earned]]),
    });
  }
  if (status !== undefined && fleet === undefined && found.size > 0)
    found.set(OWN.seat, { ...NOTHING, ...OWN, ...found.get(OWN.seat), now: ownAlone(status) });
  return [...found.values()].sort((a, b) => a.name.localeCompare(b.name, undefined, { numeric: true }));
}
