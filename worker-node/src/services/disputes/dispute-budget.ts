import { type Address, type Client, formatCon, getBonds, getMoveGas, type MoveGas } from "@conun/sdk";
import { steadyNow } from "@conun/sdk/internal";
import type { Config } from "../../config/schema.ts";
import { challengeCost, challengesLeft, defenceCost, type Prices } from "../../strategy/funds.ts";

/** Figures of what disputes need, in wei of the chain's coin. */
export interface DisputeFunds {
  /** What defending results takes, however many are challenged. */
  readonly perDefence: bigint;
  /** What is kept aside for it. */
  readonly defence: bigint;
  readonly perChallenge: bigint;
  /** Challenges that the coins reach for, beside those that run. */
  readonly challenges: number;
  /** Coins that are missing for the defence; zero if none. */
  readonly missing: bigint;
}

const REFRESH_MS = 10_000;

/** Knows what disputes cost at today's fees, and keeps the coins for it aside. */
export class DisputeBudget {
  readonly #client: Client;
  readonly #config: Config;
  readonly #resolver: Address | undefined;
  #prices: (Prices & { readonly moves: MoveGas }) | undefined;
  #readAt = 0;

  /** @param resolver The contract whose bonds count; undefined: there are no disputes here. */
  constructor(client: Client, config: Config, resolver: Address | undefined) {
    this.#client = client;
    this.#config = config;
    this.#resolver = resolver;
  }

  /** Reads fees and bonds again, from time to time. */
  async refresh(signal: AbortSignal): Promise<void> {
    const now = steadyNow();
    const resolver = this.#resolver;
    if (resolver === undefined || now < this.#readAt + REFRESH_MS) return;
    const client = this.#client;
    const [{ gasPrice, maxFeePerGas }, { challenger, defender }, moves] = await Promise.all([
      client.provider.getFeeData(),
      getBonds(client, { resolver, signal }),
      getMoveGas(client, { resolver, signal }),
    ]);
    this.#prices = {
      gasPrice: gasPrice ?? maxFeePerGas ?? 0n,
      challengerBond: challenger,
      defenderBond: defender,
      moves,
    };
    this.#readAt = now;
  }

  /**
   * Where the coins stand; undefined while prices are not known.
   *
   * @param balance The operator's coins.
   * @param bound Those in challenges that run.
   */
  state(balance: bigint, bound: bigint): DisputeFunds | undefined {
    if (this.#prices === undefined) return undefined;
    const { defend, gas, watch } = this.#config;
    const { moves } = this.#prices;
    const perDefence = defenceCost(this.#prices, moves, 1);
    const perChallenge = challengeCost(this.#prices, moves);
    const defence = defenceCost(this.#prices, moves, defend.games);
    const everyday = gas.min_balance;
    const challenges = challengesLeft({ balance, everyday, defence, perChallenge, bound, capital: watch.capital });
    const missing = everyday + defence > balance ? everyday + defence - balance : 0n;
    return { perDefence, defence, perChallenge, challenges, missing };
  }

  /** Why results that may have to be defended are not taken on now; undefined if they are. */
  shortage(balance: bigint): string | undefined {
    const state = this.state(balance, 0n);
    if (state === undefined || state.missing === 0n) return undefined;
    return (
      `${formatCon(balance)} native tokens; defending results takes ${formatCon(state.defence)} besides ` +
      `gas.min_balance: ${formatCon(state.missing)} are missing`
    );
  }
}
