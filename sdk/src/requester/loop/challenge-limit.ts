import type { Client } from "../../client/client.ts";
import { max } from "../../protocol/amounts.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { coinsPerConOf } from "../../protocol/network-prices.ts";
import { refuterReward } from "../../protocol/spec.ts";
import { CON } from "../../protocol/units.ts";
import type { ChallengeCost } from "./challenge-types.ts";

/** Wei of the native token that one challenge takes from a limit while it runs, and for good if it is won or lost. */
export type ChallengeCharges = Readonly<Record<"running" | "won" | "lost", bigint>>;

/**
 * How much a run may still spend on challenges. `maxCoins` covers all bonds and gas. The default is the job's budget, and
 * covers only losses: a silent worker could otherwise tie it up in bonds until its other windows have ended.
 */
export class ChallengeLimit {
  readonly #isNamed: boolean;
  readonly #coinsPerCon: bigint | undefined;
  #left: bigint;
  /** The first challenge is made even if the budget is too small for it, because it puts the worker's results on hold. */
  #owesFirst: boolean;

  /** @param budget Wei of CON. Without a rate it counts as nothing, so challenges end with the first one that is lost. */
  constructor({ chainId, money }: Pick<Client, "chainId" | "money">, budget: bigint, maxCoins: bigint | undefined) {
    this.#isNamed = maxCoins !== undefined;
    this.#owesFirst = !this.#isNamed;
    this.#coinsPerCon = coinsPerConOf(chainId, money);
    this.#left = maxCoins ?? this.#inCoins(budget) ?? 0n;
  }

  chargesOf(spec: Pick<JobSpec, "bond">, { gas, total }: ChallengeCost): ChallengeCharges {
    if (this.#isNamed) return { running: total, won: gas, lost: total };
    const net = max(0n, gas - (this.#inCoins(refuterReward(spec)) ?? gas));
    return { running: net, won: net, lost: total };
  }

  /** Sets aside what up to so many challenges need. @returns How many the limit covers. */
  take(wanted: number, { running }: ChallengeCharges): number {
    let count = 0;
    for (; count < wanted && (this.#owesFirst || this.#left >= running); count++) {
      this.#left -= running;
      this.#owesFirst = false;
    }
    return count;
  }

  /** Returns what was set aside for some challenges, less what they have cost. A missed one was never begun. */
  settle(counts: Readonly<Record<"won" | "lost" | "missed", number>>, { running, won, lost }: ChallengeCharges): void {
    const taken = BigInt(counts.won + counts.lost + counts.missed) * running;
    this.#left += taken - BigInt(counts.won) * won - BigInt(counts.lost) * lost;
  }

  #inCoins(wei: bigint): bigint | undefined {
    return this.#coinsPerCon === undefined ? undefined : (wei * this.#coinsPerCon) / CON;
  }
}
