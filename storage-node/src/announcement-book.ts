import { ANNOUNCEMENT_LIMITS, type Announcement } from "@conun/sdk/internal/pools";

/** Segments that are remembered. Beyond that, workers compute further ones without knowing of each other. */
const MAX_SEGMENTS = 32_768;

/** Which operators say that they run which segments of long tasks. Anybody can say so: workers judge whom they believe. */
export class AnnouncementBook {
  /** By segment, the least recently announced first: when each operator's announcement ends, in Unix milliseconds. */
  readonly #segments = new Map<string, Map<string, number>>();
  readonly #now: () => number;

  constructor(now: () => number) {
    this.#now = now;
  }

  /** The earliest first. */
  runnersOf(segment: string): string[] {
    const runners = this.#segments.get(segment) ?? new Map<string, number>();
    for (const [operator, until] of runners) if (until <= this.#now()) runners.delete(operator);
    return [...runners.keys()];
  }

  /** @param operator In lower case. */
  record(operator: string, { segment, despite }: Announcement): void {
    this.#forgetEnded();
    const listed = this.runnersOf(segment);
    const hasRoom = listed.length < ANNOUNCEMENT_LIMITS.runners && this.#segments.size < MAX_SEGMENTS;
    const isFree = despite === undefined || listed.every((other) => despite.includes(other));
    if (!listed.includes(operator) && !(hasRoom && isFree)) return;
    const runners = this.#segments.get(segment) ?? new Map<string, number>();
    this.#segments.delete(segment);
    this.#segments.set(segment, runners.set(operator, this.#now() + ANNOUNCEMENT_LIMITS.seconds * 1000));
  }

  #forgetEnded(): void {
    for (const segment of this.#segments.keys()) {
      if (this.runnersOf(segment).length > 0) return;
      this.#segments.delete(segment);
    }
  }
}
