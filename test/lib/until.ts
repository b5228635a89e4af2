import { setTimeout as sleep } from "node:timers/promises";

/**
 * Milliseconds between two attempts, within these bounds: 1% of the time waited so far, or the time that the last attempt
 * took. An attempt may cost much CPU time, as when it starts a command.
 */
const PAUSE_MS = { least: 50, most: 1000 } as const;

/** Asks until there is an answer; fails after some seconds with what `context` says. */
export async function until<T>(
  what: string,
  ask: () => Promise<T | undefined | false> | T | undefined | false,
  options: { readonly seconds?: number; readonly context?: () => string } = {},
): Promise<T> {
  const { seconds = 150, context = () => "" } = options;
  const began = Date.now();
  for (;;) {
    const askedAt = Date.now();
    const answer = await ask();
    if (answer !== undefined && answer !== false) return answer;
    const waitedMs = Date.now() - began;
    if (waitedMs > seconds * 1000) throw new Error(`not within ${seconds} s: ${what}\n${context()}`);
    await sleep(Math.min(Math.max(waitedMs / 100, Date.now() - askedAt, PAUSE_MS.least), PAUSE_MS.most));
  }
}
