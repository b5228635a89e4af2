import { signal } from "@preact/signals";
import { afterNewest, type Clock, notBefore } from "../core/clock.ts";

let clock: Clock = { skew: 0 };

/** Unix seconds by the chain's clock, of a moment by the browser's in milliseconds; of this one if left out. */
export const chainTime = (ms = Date.now()): number => Math.floor(ms / 1000 + clock.skew);

/** The chain's time, moved on every few seconds while the page is looked at: what "3 minutes ago" is counted from. */
export const now = signal(chainTime());

/** Brings {@link now} up to date: whatever an answer tells of has happened by then. */
export function beat(): void {
  if (!document.hidden) now.value = chainTime();
}

/** Sets the clock by the time of a block. */
export function sawBlock(time: number, isNewest: boolean): void {
  clock = (isNewest ? afterNewest : notBefore)(clock, time, Date.now() / 1000);
  beat();
}

/** Another chain has another time. */
export function forgetClock(): void {
  clock = { skew: 0 };
}

const BEAT_MS = 5_000;
if (typeof document !== "undefined") {
  setInterval(beat, BEAT_MS);
  document.addEventListener("visibilitychange", beat);
}
