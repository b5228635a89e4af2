import { gameCost } from "@conun/sdk/dispute";
import type { MoveGas } from "@conun/sdk/internal";
import { max, min } from "@conun/sdk/internal";

/** Transactions that there are coins for beside an opening. */
const SPARE = 3n;

/** Wei for each unit of gas, and the bonds as the contract asks for them now, in wei. */
export interface Prices {
  readonly gasPrice: bigint;
  readonly challengerBond: bigint;
  /** Zero where the contract asks defenders for none. */
  readonly defenderBond: bigint;
}

/**
 * Coins that defending results takes, however many are challenged: an opening, and some transactions to spare. Whoever opens a
 * game is paid for all of its moves at once, and so for the next opening. Where the contract asks for a bond, nothing comes back
 * before the end: then it is bond and gas of so many games at a time.
 */
export function defenceCost(
  { gasPrice, defenderBond }: Omit<Prices, "challengerBond">,
  gas: MoveGas,
  games: number,
): bigint {
  if (games === 0) return 0n;
  if (defenderBond === 0n) return (gas.open + SPARE * gas.divide) * gasPrice;
  return BigInt(games) * gameCost("defender", defenderBond, gas, gasPrice);
}

/** Coins that one challenge takes until its end: bond and gas of all moves. */
export function challengeCost({ gasPrice, challengerBond }: Prices, gas: MoveGas): bigint {
  return gameCost("challenger", challengerBond, gas, gasPrice);
}

/** What a player has and needs, all in wei. */
export interface Funds {
  readonly balance: bigint;
  /** Kept for transactions of everyday work. */
  readonly everyday: bigint;
  /** Kept aside for the defence of own results. */
  readonly defence: bigint;
  /** What one challenge takes. */
  readonly perChallenge: bigint;
  /** Coins that challenges have bound already. */
  readonly bound: bigint;
  /** Limit for what they may bind together; undefined: none. */
  readonly capital: bigint | undefined;
}

/** More than anybody ever opens: a number holds it exactly. */
const MANY = 1_000_000n;

/** How many more challenges can be paid for, up to a million. */
export function challengesLeft({ balance, everyday, defence, perChallenge, bound, capital }: Funds): number {
  if (perChallenge <= 0n) return 0;
  const free = balance - everyday - defence;
  const room = capital === undefined ? free : min(free, capital - bound);
  return room <= 0n ? 0 : Number(min(room / perChallenge, MANY));
}

/**
 * Coins that a working player keeps out of challenges, beyond `everyday` and `defence`: at those it would stop taking work with
 * its next transaction.
 *
 * @param spare What it has beyond both, with the bonds of its running challenges.
 * @param ample What is enough for a long time of work.
 */
export function workReserve(spare: bigint, ample: bigint): bigint {
  return max(0n, min(spare / 2n, ample));
}

/** Coins that a CON is worth: wei of coins for wei of CON. */
export function valueIn(coinsPerCon: bigint): (con: bigint) => bigint {
  return (con) => (con * coinsPerCon) / 10n ** 18n;
}

/** Wei for one unit of gas that is given in gwei. */
export function gasPriceOf(gwei: number): bigint {
  return BigInt(Math.round(gwei * 1e9));
}
