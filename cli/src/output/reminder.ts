/** Keeps a log from falling silent: there nothing moves that shows a command to be alive. */
import { duration, type Output } from "@conun/cli-kit/internal";

/** Milliseconds of silence after which a log hears again what is waited for: with a late timer, still within 10 s. */
export const SILENCE_MS = 8_000;

let lastSaid = 0;

/** Something was said, by whomever. */
export function said(): void {
  lastSaid = performance.now();
}

/**
 * Repeats what is waited for whenever nothing was said for a while.
 *
 * @param isNamed Whether the wait's end has been named: that is enough.
 * @returns What ends it.
 */
export function remind(
  note: Output["note"],
  text: string,
  isNamed: () => boolean = () => false,
  silenceMs: number = SILENCE_MS,
): () => void {
  const since = performance.now();
  const timer = setInterval(() => {
    const now = performance.now();
    if (now - Math.max(since, lastSaid) < silenceMs || isNamed()) return;
    said();
    note(`${text} (for ${duration((now - since) / 1000)} now)`, "status");
  }, silenceMs / 8);
  timer.unref();
  return () => clearInterval(timer);
}
