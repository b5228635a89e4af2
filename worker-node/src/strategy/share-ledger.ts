/** A newcomer starts just behind whoever has had least, so that a stream of newcomers starves nobody. */
const NEWCOMER_SECONDS = 1e-3;

/** Thread-seconds that users, or the jobs of one user, have had while they competed. Nobody saves up by staying away. */
export class ShareLedger {
  readonly #seconds = new Map<string, number>();

  secondsOf(key: string): number {
    return this.#seconds.get(key) ?? NEWCOMER_SECONDS;
  }

  charge(key: string, seconds: number): void {
    this.#seconds.set(key, this.secondsOf(key) + seconds);
  }

  /**
   * Moves the zero point to the lowest account among `references`. Without any, nobody competes and all is forgotten.
   *
   * @param waiting Those who keep a credit below the zero point. They include the references.
   */
  rebase(waiting: ReadonlySet<string>, references: readonly string[]): void {
    const zero = references.reduce((least, key) => Math.min(least, this.secondsOf(key)), Number.POSITIVE_INFINITY);
    for (const key of new Set([...this.#seconds.keys(), ...waiting])) {
      const seconds = this.secondsOf(key) - zero;
      if (waiting.has(key) || seconds > NEWCOMER_SECONDS) this.#seconds.set(key, seconds);
      else this.#seconds.delete(key);
    }
  }
}
