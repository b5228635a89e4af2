import { LONGEST_TIMER_MS } from "@conun/sdk/internal";

/** The share of the remaining time that one step before a challenge may take. */
const STEP_SHARE = 1 / 3;

export interface ChallengeWindow {
  /** Unix seconds; 0 while other results of the batch are still to be revealed. */
  readonly end: number;
  /** Its least length. */
  readonly seconds: number;
}

/** Seconds at the end of a window that are kept for sending the challenge. */
const marginOf = ({ seconds }: ChallengeWindow): number => Math.max(3, Math.min(600, seconds / 8));

/** Seconds in which a result has to be verified. */
export function secondsToVerify(window: ChallengeWindow, now: number): number {
  return window.end === 0 ? Number.POSITIVE_INFINITY : window.end - marginOf(window) - now;
}

/** Milliseconds for a step that a challenge can do without. A window that has not begun may begin at any moment. */
export function optionalStepMs(window: ChallengeWindow, now: number): number {
  const left = secondsToVerify({ ...window, end: window.end || now + window.seconds }, now);
  return Math.min(LONGEST_TIMER_MS, Math.max(0, Math.floor(STEP_SHARE * left * 1000)));
}
