import type { Member } from "./accounts.ts";

/**
 * A market in which an honest requester has just posted a job, judged by `votes` or by `proofs`. So are the other jobs:
 * - `rising`: its price rises with time.
 * - `hurried`: it begins batches for an hour, so one that is refuted is never done again.
 * - `hidden`: the watcher has to ask for a piece of a wrong result before it knows what to challenge, as in a large batch.
 * - `busy`: it wants two results; honest workers have time for audits alone, and nobody else looks.
 */
export const MARKETS = ["proofs", "votes", "rising", "hurried", "hidden", "busy"] as const;
/**
 * The token's economy after its sale: one that `sold`, on the first days after the listing or `later`, with a month of
 * fees behind it; one that `failed`; and one that was sent too little CON (`short`).
 */
export const ECONOMIES = ["sold", "later", "failed", "short"] as const;

/** The pools of every stage, numbered from 1, by the coalition's place in them. */
export const POOLS = ["outside", "member", "manager"] as const;

/** The audit rates with which the default confidence plans a large job and a small one. */
export const AUDIT_RATES = [0.16, 1] as const;

/** What a sequence of moves is played in. */
export interface Setting {
  /** `pay` has no market: a customer pays in shops, through a hub. */
  readonly world: (typeof MARKETS | typeof ECONOMIES)[number] | "pay";
  /** One to four accounts. */
  readonly coalition: readonly Member[];
  /**
   * A third worker takes the job's first batch, and `works`. Or it is never seen again once it has revealed, and the
   * coalition knows that: it `lies`, or it `leaves` a right result behind.
   */
  readonly stranger?: "works" | "lies" | "leaves";
  /** The job is of version 2, with holds and backups; honest workers claim its batches before they compute them. */
  readonly version?: 2;
  /**
   * The job is in a pool, and so of version 2. The coalition is `outside` it, or its `member`, or ann is its `manager` too.
   * In the `busy` world it is always outside, because audits do not protect against members that collude.
   */
  readonly pool?: (typeof POOLS)[number];
  /** The job has this audit rate, and one replica. Without it, the rate is the least that makes a forgery a loss. */
  readonly auditRate?: (typeof AUDIT_RATES)[number];
  /** The council does not veto. */
  readonly asleep?: true;
  /** With another number the job's lotteries and audits are drawn otherwise. */
  readonly luck?: number;
}

export const isMarket = ({ world }: Pick<Setting, "world">): boolean => MARKETS.some((one) => one === world);
export const kindOf = (setting: Setting): "market" | "economy" | "pay" =>
  setting.world === "pay" ? "pay" : isMarket(setting) ? "market" : "economy";
