import { duration } from "@conun/cli-kit/internal";
import type { SeatStatus } from "../services/status/extension-status.ts";
import type { Entry, Matter } from "./book.ts";

const HOUR_MS = 3_600_000;
/** A machine that stays away for so long after that was told is not missed any more. */
const FORGET_MS = 7 * 24 * HOUR_MS;
const MOST = 1000;

/**
 * Seats that were there and are not, each a matter; and the names to know from now on. Seats are known by name: a container
 * that was made anew is another seat, and nobody misses the one before.
 */
export function absentSeats(
  known: readonly string[],
  connected: readonly Pick<SeatStatus, "name">[],
  entries: readonly Entry[],
  { hours, now }: { readonly hours: number; readonly now: number },
): { readonly known: readonly string[]; readonly matters: readonly Matter[] } {
  const here = new Set(connected.map(({ name }) => name));
  const since = new Map(entries.map((entry) => [entry.key, entry.since]));
  const patienceMs = hours * HOUR_MS;
  const away = known.filter(
    (name) => !here.has(name) && now - (since.get(keyOf(name)) ?? now) < patienceMs + FORGET_MS,
  );
  return {
    known: [...here, ...away].slice(0, MOST),
    matters: away.map((name) => ({
      ...{ key: keyOf(name), patienceMs },
      text: `${name} has been disconnected from the fleet coordinator for ${duration(hours * 3600)}.`,
      over: `${name} is back.`,
    })),
  };
}

/** Entries without those of seats that nobody misses any more: that they are gone is not over. */
export function missed(entries: readonly Entry[], known: readonly string[]): readonly Entry[] {
  const keys = new Set(known.map(keyOf));
  return entries.filter(({ key }) => !key.startsWith(keyOf("")) || keys.has(key));
}

const keyOf = (name: string): string => `seat:${name}`;
