/** Which parts have been out of service, and until when: workers by name, `storage`, and `rpc of NAME`. */
export class Outages {
  readonly #all: { readonly part: string; readonly from: number; until: number }[] = [];

  /** Notes that a part is out of service while some work goes on. */
  async during(part: string, work: () => Promise<unknown>): Promise<void> {
    const outage = { part, from: Date.now(), until: Number.POSITIVE_INFINITY };
    this.#all.push(outage);
    await work();
    outage.until = Date.now();
  }

  /** How long these parts have been out since a time, added up. */
  secondsSince(parts: readonly string[], time: number): number {
    const outages = this.#all.filter(({ part, until }) => parts.includes(part) && until >= time);
    return outages.reduce((sum, { from, until }) => sum + Math.min(until, Date.now()) - Math.max(from, time), 0) / 1000;
  }

  /** @param time Unix milliseconds. */
  hasAnySince(parts: readonly string[], time = 0): boolean {
    return this.#all.some(({ part, until }) => parts.includes(part) && until >= time);
  }
}
