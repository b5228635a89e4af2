/** A job that is worth working on. */
export interface Offer {
  /** Wei that a second of a core leaves. */
  readonly rate: number;
  /** When this worker last took a batch of it, in steady time; undefined if it never has. */
  readonly servedAt: number | undefined;
}

/** Part of the best rate from which a job counts as similarly paid. A new job's rate is a rough guess, so it needs less. */
const SIMILAR = { served: 1 / 2, unserved: 1 / 10 } as const;

/** Jobs in the order in which they get free cores: similarly paid ones alternate, and the others follow by their pay. */
export function inFairOrder<T extends Offer>(offers: readonly T[]): T[] {
  const byRate = offers.toSorted((a, b) => b.rate - a.rate);
  const best = byRate[0]?.rate ?? 0;
  const isSimilar = ({ rate, servedAt }: Offer): boolean =>
    rate >= best * (servedAt === undefined ? SIMILAR.unserved : SIMILAR.served);
  const similar = byRate.filter(isSimilar).sort((a, b) => (a.servedAt ?? 0) - (b.servedAt ?? 0));
  return [...similar, ...byRate.filter((offer) => !isSimilar(offer))];
}
