/** A running batch gives way to a waiting one that is so many seconds of running time behind it. */
export const LEAD_SECONDS: number = 4 * 3600;
/** An idle worker would have taken a waiting batch by then. */
export const PATIENCE_SECONDS = 300;

interface Saved {
  /** The running time at its newest stored checkpoint. */
  readonly seconds: number;
  readonly reportedAt: number;
}

/**
 * Lets the checkpointed batches of a job take turns while it has too few machines. Otherwise the job would end a whole task's
 * time later, with all but one machine idle.
 */
export class Turns {
  readonly #saved = new Map<number, Saved>();
  readonly #leasesOf: (batch: number) => readonly { readonly isPaused: boolean }[];

  constructor(leasesOf: (batch: number) => readonly { readonly isPaused: boolean }[]) {
    this.#leasesOf = leasesOf;
  }

  note(batch: number, seconds: number, now: number): void {
    this.#saved.set(batch, { seconds, reportedAt: now });
  }

  forget(batch: number): void {
    this.#saved.delete(batch);
  }

  /** The checkpointed batches that nobody holds, the furthest behind first. */
  waiting(): number[] {
    return this.#inOrder().flatMap(([batch]) => (this.#leasesOf(batch).length === 0 ? [batch] : []));
  }

  /** The batch that should give way, if any. */
  leader(now: number): number | undefined {
    const batches = this.#inOrder();
    const behind = batches.find(
      ([batch, { reportedAt }]) => this.#leasesOf(batch).length === 0 && now >= reportedAt + PATIENCE_SECONDS,
    );
    const ahead = batches.findLast(([batch]) => this.#leasesOf(batch).some(({ isPaused }) => !isPaused));
    return behind && ahead && ahead[1].seconds >= behind[1].seconds + LEAD_SECONDS ? ahead[0] : undefined;
  }

  #inOrder(): [batch: number, saved: Saved][] {
    return [...this.#saved].sort(([, a], [, b]) => a.seconds - b.seconds);
  }
}
