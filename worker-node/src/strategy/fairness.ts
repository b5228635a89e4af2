/** The order in which jobs get a machine's free resources: docs/reference/scheduling.md, "Fair shares". */

/** A job that is worth working on. */
export interface Offer {
  readonly user: string;
  /** Whether its user is invited to the network, or allowed to run containers. No price outbids such a user. */
  readonly isTrusted: boolean;
  /** Wei that a second of a core leaves. */
  readonly rate: number;
  /** Of a container job: its price in proportion to the threads and GPUs of a task. */
  readonly unitPrice: number | undefined;
  /** When this worker last took a batch of it, in steady time; undefined if it never has. */
  readonly servedAt: number | undefined;
}

/** A `low` job follows the other jobs of its user, and an `outbid` one follows all others. */
export type Priority = "normal" | "low" | "outbid";

/** A job with the thread-seconds that count against it and against its user. */
export interface Contender extends Pick<Offer, "rate" | "servedAt"> {
  readonly priority: Priority;
  readonly userSeconds: number;
  readonly jobSeconds: number;
}

/** Part of the best rate from which a job counts as similarly paid. A new job's rate is a rough guess, so it needs less. */
const SIMILAR = { served: 1 / 2, unserved: 1 / 10 } as const;

/** A function that gives the priority of each of these offers. */
export function prioritiesAmong(offers: readonly Offer[]): (offer: Offer) => Priority {
  const groupOf = ({ user, unitPrice }: Offer): string => `${unitPrice === undefined} ${user}`;
  const bidOf = ({ unitPrice, rate }: Offer): number => unitPrice ?? rate;
  const bestBids = new Map<string, number>();
  let bestRate = Number.NEGATIVE_INFINITY;
  for (const offer of offers) {
    bestRate = Math.max(bestRate, offer.rate);
    bestBids.set(groupOf(offer), Math.max(bestBids.get(groupOf(offer)) ?? 0, bidOf(offer)));
  }
  return (offer) => {
    const isGuess = offer.servedAt === undefined && offer.unitPrice === undefined;
    const part = isGuess ? SIMILAR.unserved : SIMILAR.served;
    if (!offer.isTrusted) return offer.rate >= part * bestRate ? "normal" : "outbid";
    return bidOf(offer) >= part * (bestBids.get(groupOf(offer)) ?? 0) ? "normal" : "low";
  };
}

/** Negative if `a` goes first: the user who has had less, then that user's job that has had less. */
export function compareContenders(a: Contender, b: Contender): number {
  const lastIf = (priority: Priority): number => Number(a.priority === priority) - Number(b.priority === priority);
  if (a.priority === "outbid" || b.priority === "outbid") return lastIf("outbid") || b.rate - a.rate;
  return (
    a.userSeconds - b.userSeconds ||
    lastIf("low") ||
    a.jobSeconds - b.jobSeconds ||
    (a.servedAt ?? 0) - (b.servedAt ?? 0) ||
    b.rate - a.rate
  );
}
