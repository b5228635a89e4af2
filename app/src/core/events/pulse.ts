import type { Happening } from "@conun/sdk/history";
import { KIND_NAMES, type Kind, kindOf } from "./kinds.ts";

/** How much happened when, for each kind: one figure for each part of the time between the first event and now. */
export interface Pulse {
  /** Unix seconds. */
  readonly from: number;
  readonly until: number;
  readonly kinds: ReadonlyMap<Kind, readonly number[]>;
}

export function pulseOf(events: readonly Pick<Happening, "name" | "time">[], now: number, parts: number): Pulse {
  const times = events.map(({ time }) => time);
  const from = times.reduce((first, time) => Math.min(first, time), now);
  const until = times.reduce((last, time) => Math.max(last, time), now) + 1;
  const kinds = new Map(KIND_NAMES.map((kind) => [kind, new Array<number>(parts).fill(0)]));
  for (const { name, time } of events) {
    const counts = kinds.get(kindOf(name) ?? "votes");
    const part = Math.floor(((time - from) / (until - from)) * parts);
    if (counts !== undefined) counts[part] = (counts[part] ?? 0) + 1;
  }
  return { from, until, kinds };
}
