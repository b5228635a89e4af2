import { partOf } from "./sale.ts";

/** CON that comes to somebody by a calendar, in wei. */
export interface Locked {
  readonly total: bigint;
  /** What has come of it by a time in Unix seconds, whether it was fetched or not. */
  readonly at: (time: number) => bigint;
  readonly end: number;
}

const POINTS = 120;

/** How much has unlocked at each time, as the upper edge of an area in a box that is one unit large. */
export function curveOf(locked: readonly Locked[], now: number): string {
  const all = locked.reduce((sum, { total }) => sum + total, 0n);
  const until = Math.max(now + 1, ...locked.map(({ end }) => end)) * 1.0005;
  const points = Array.from({ length: POINTS + 1 }, (_, point) => {
    const time = now + ((until - now) * point) / POINTS;
    const unlocked = locked.reduce((sum, one) => sum + one.at(Math.floor(time)), 0n);
    return `${(point / POINTS).toFixed(4)} ${(1 - partOf(unlocked, all)).toFixed(4)}`;
  });
  return `M0 1L${points.join("L")}L1 1Z`;
}
