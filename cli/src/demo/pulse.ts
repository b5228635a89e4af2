import { type ConunError, failure } from "@conun/sdk";

/** Seconds in which nothing moves, after which the demonstration has failed: a busy machine may take long in all. */
export const STALL_SECONDS = 240;

export class Pulse {
  #seen: string | undefined;
  #since = 0;

  /**
   * The error to throw if nothing moved for too long.
   *
   * @param seen All that changes when something moves, as text.
   * @param now Seconds, from any start.
   * @param details What the error brings along, for those who look for the reason.
   */
  check(seen: string, now: number, details?: () => Record<string, unknown>): ConunError | undefined {
    if (seen !== this.#seen) this.#since = now;
    this.#seen = seen;
    if (now - this.#since < STALL_SECONDS) return undefined;
    return failure("TIMED_OUT", `The demo made no progress for ${STALL_SECONDS} s and was stopped.`, {
      hint: "This machine may be too busy; try again when it has less load. All of the demo's processes were stopped.",
      ...(details === undefined ? {} : { details: details() }),
    });
  }
}
