import type { Member } from "./accounts.ts";

/** What a sequence of moves is played in. */
export interface Setting {
  /**
   * `proofs`, `votes`: a market in which an honest requester has just posted a job that is judged so. The others are the
   * token's economy after its sale: one that `sold`, one that `failed`, and one that was sent too little CON (`short`).
   */
  readonly world: "proofs" | "votes" | "sold" | "failed" | "short";
  /** One to four accounts. */
  readonly coalition: readonly Member[];
  /** A third worker takes the job's first batch: it works, or makes a result up and is never seen again. */
  readonly stranger?: "works" | "lies";
  /** The council does not veto. */
  readonly asleep?: true;
}

export const isMarket = ({ world }: Pick<Setting, "world">): boolean => world === "proofs" || world === "votes";
export const kindOf = (setting: Setting): "market" | "economy" => (isMarket(setting) ? "market" : "economy");
