import { CON } from "./units.ts";

/** What a network says of its money. */
export interface NetworkMoney {
  /** CON for 10^9 steps that jobs pay while its market has no median; 0.00003. */
  readonly referencePrice?: number | undefined;
  /** What a CON is worth by currency, as `{ USD: 0.03 }`; assumed if left out. */
  readonly price?: Readonly<Record<string, number>> | undefined;
  /** What a CON is worth in the chain's own coin: jobs pay their workers' gas by it. */
  readonly coinsPerCon?: number | undefined;
  /** Whether its CON is worth nothing; so it is on the local chain, Sepolia and Base Sepolia if left out. */
  readonly playMoney?: boolean | undefined;
}

/** How amounts of CON are told in money that people know. None of it is quoted by an exchange. */
export interface Rates {
  /** What a CON is worth by currency. */
  readonly perCon: Readonly<Record<string, number>>;
  /** Whether nobody has named these rates. */
  readonly assumed: boolean;
  /** Whether the CON are worth nothing: the rates say what they would be worth. */
  readonly playMoney: boolean;
}

/** So much of a currency. */
export interface Worth {
  readonly amount: number;
  readonly currency: string;
}

/** The price of the sale's first round, at 1,470 won a dollar. */
const ASSUMED = { USD: 0.03, KRW: 44 } as const;
/** The local chain, Sepolia, Base Sepolia. */
export const TEST_CHAINS: readonly number[] = [31_337, 11_155_111, 84_532];

/** The rates of a network. */
export function ratesOf(chainId: number, { price = {}, playMoney }: NetworkMoney = {}): Rates {
  const assumed = Object.keys(price).length === 0;
  return { perCon: assumed ? ASSUMED : price, assumed, playMoney: playMoney ?? TEST_CHAINS.includes(chainId) };
}

/** What wei of CON are worth in a currency of the rates. */
export const worthIn = (wei: bigint, { perCon }: Rates, currency: string): number =>
  (Number(wei) / Number(CON)) * (perCon[currency] ?? 0);

/**
 * What wei of CON are worth to a reader: in won for Korean and else in dollars, or in the first currency that has a rate.
 *
 * @param language A tag such as `ko` or `en-GB`.
 */
export function worthOf(wei: bigint, rates: Rates, language: string): Worth {
  const wanted = /^ko(?![a-z])/i.test(language) ? "KRW" : "USD";
  const currency = wanted in rates.perCon ? wanted : (Object.keys(rates.perCon)[0] ?? wanted);
  return { amount: worthIn(wei, rates, currency), currency };
}
