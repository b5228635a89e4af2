import { type Address, type Client, formatCon, getBonds, getMoveGas } from "@conun/sdk";
import type { MoveGas } from "@conun/sdk/internal";
import { max, min, steadyNow } from "@conun/sdk/internal";
import type { Config } from "../../config/schema.ts";
import { challengeCost, challengesLeft, defenceCost, type Prices, workReserve } from "../../strategy/funds.ts";
import { lowGas } from "../../strategy/gas-supply.ts";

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
  readonly #works: boolean;
  /** The latest balance, and the bonds that had left it when it was first seen. */
  #reading = { balance: 0n, bound: 0n };
  #prices: (Prices & { readonly moves: MoveGas }) | undefined;
  #readAt = 0;

  /**
   * @param resolver The contract whose bonds count; undefined: there are no disputes here.
   * @param works Whether the operator also needs gas for work.
   */
  constructor(client: Client, config: Config, resolver: Address | undefined, works = false) {
    this.#works = works;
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
   * @param running How many run. Their moves still take gas.
   */
  state(balance: bigint, bound: bigint, running = 0): DisputeFunds | undefined {
    if (this.#prices === undefined) return undefined;
    const { gas, watch } = this.#config;
    const { moves } = this.#prices;
    const perDefence = defenceCost(this.#prices, moves, 1);
    const perChallenge = challengeCost(this.#prices, moves);
    const { defence, missing } = this.#defenceOf(this.#prices, balance);
    const everyday = gas.min_balance;
    const total = this.#withBonds(balance, bound);
    const forWork = this.#works ? workReserve(total - everyday - defence, lowGas(everyday)) : 0n;
    const left = total - max(bound, BigInt(running) * perChallenge) - forWork;
    const challenges = challengesLeft({
      balance: left,
      everyday,
      defence,
      perChallenge,
      bound,
      capital: watch.capital,
    });
    return { perDefence, defence, perChallenge, challenges, missing };
  }

  /** Why results that may have to be defended are not taken on now; undefined if they are. */
  shortage(balance: bigint): string | undefined {
    if (this.#prices === undefined) return undefined;
    const { defence, missing } = this.#defenceOf(this.#prices, balance);
    if (missing === 0n) return undefined;
    return (
      `${formatCon(balance)} native tokens; defending results takes ${formatCon(defence)} besides ` +
      `gas.min_balance: ${formatCon(missing)} are missing`
    );
  }

  #defenceOf(prices: Prices & { readonly moves: MoveGas }, balance: bigint): Pick<DisputeFunds, "defence" | "missing"> {
    const { defend, gas } = this.#config;
    const defence = defenceCost(prices, prices.moves, defend.games);
    return { defence, missing: max(0n, gas.min_balance + defence - balance) };
  }

  /** The balance is read only every few seconds, so it may still contain the bonds of the newest challenges. */
  #withBonds(balance: bigint, bound: bigint): bigint {
    this.#reading = { balance, bound: balance === this.#reading.balance ? min(bound, this.#reading.bound) : bound };
    return balance + this.#reading.bound;
  }
}
