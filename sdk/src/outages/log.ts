import { hasCode } from "../errors/has-code.ts";

/** A request that is sent within this time after a failure, and fails too, has met the same outage. */
const SAME_OUTAGE_MS = 15_000;
/** A shorter outage is not announced. */
const QUIET_MS = 2_000;

export interface OutageListener {
  /** @param message Says for how long the operation will wait. */
  onWait(message: string): void;
  onEnd?(): void;
}

export function waitingText(seconds: number): string {
  const limit = seconds < 120 ? `${seconds} s` : `${Math.round(seconds / 60)} minutes`;
  return `The network is not responding. Retrying for up to ${limit}.`;
}

const serviceOf = (error: unknown): string =>
  hasCode(error, "STORAGE_UNREACHABLE", "STORAGE_TIMEOUT") ? "storage" : "chain";

/** The outages that one operation has met. Its requests share them, so that their limits do not add up. */
export class OutageLog {
  readonly #listener: OutageListener;
  readonly #byService = new Map<string, { readonly since: number; readonly last: number }>();
  #isAnnounced = false;

  constructor(listener: OutageListener) {
    this.#listener = listener;
  }

  /** @returns When the service's outage began. All times are those of `performance.now`. */
  noteFailure(error: unknown, askedAt: number): number {
    const last = performance.now();
    const known = this.#byService.get(serviceOf(error));
    const since = known !== undefined && askedAt - known.last < SAME_OUTAGE_MS ? known.since : last;
    this.#byService.set(serviceOf(error), { since, last });
    return since;
  }

  announce(since: number, seconds: number): void {
    if (this.#isAnnounced || performance.now() - since < QUIET_MS) return;
    this.#isAnnounced = true;
    this.#listener.onWait(waitingText(seconds));
  }

  /** The service that caused this error has answered. */
  end(error: unknown): void {
    this.#byService.delete(serviceOf(error));
    const isAnyDown = [...this.#byService.values()].some(({ last }) => performance.now() - last < SAME_OUTAGE_MS);
    if (!this.#isAnnounced || isAnyDown) return;
    this.#isAnnounced = false;
    this.#listener.onEnd?.();
  }
}
