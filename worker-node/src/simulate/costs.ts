import { CON } from "@conun/sdk";
import { costBasisOf, type PricedNetwork } from "../config/cost-basis.ts";
import type { Config } from "../config/schema.ts";

/** What costs are counted with, as far as the reader says it or the machine was measured. */
export interface Prices {
  /** Wei of coins for one CON. */
  readonly coinsPerCon: bigint | undefined;
  /** Of the reader's money. */
  readonly perKwh: number | undefined;
  readonly conPrice: number | undefined;
  /** Name of that money; may be empty. */
  readonly currency: string;
  /** That the machine draws more while it works. */
  readonly watts: number | undefined;
}

/** What work takes. */
export interface Effort {
  /** Wei of the chain's own coin. */
  readonly coins: bigint;
  /** For which the whole machine computes. */
  readonly seconds: number;
}

/** What work cost. What is not known is undefined. */
export interface Costs {
  readonly coins: bigint;
  /** The same in wei of CON. */
  readonly gas: bigint | undefined;
  readonly kwh: number | undefined;
  /** In the reader's money. */
  readonly electricityPrice: number | undefined;
  /** The same in wei of CON. */
  readonly electricity: bigint | undefined;
}

/**
 * @param measured Watts, for where the configuration names none.
 * @param network Whose prices count where the owner names none.
 */
export function pricesOf(config: Config, measured: number | undefined, network?: PricedNetwork): Prices {
  const { cost, watch } = config;
  const basis = network && costBasisOf(config, network);
  const money = basis?.money.currency === "CON" ? undefined : basis?.money;
  return {
    coinsPerCon: basis?.coinsPerCon ?? (watch.coins_per_con || undefined),
    perKwh: cost.per_kwh?.amount,
    conPrice: cost.con_price?.amount || money?.perCon,
    currency: cost.per_kwh?.currency || cost.con_price?.currency || money?.currency || "",
    watts: cost.watts ?? measured,
  };
}

export function costsOf({ coins, seconds }: Effort, prices: Prices): Costs {
  const { coinsPerCon, perKwh, conPrice, watts } = prices;
  const kwh = watts === undefined ? undefined : (watts * seconds) / 3.6e6;
  const electricityPrice = kwh === undefined || perKwh === undefined ? undefined : kwh * perKwh;
  const electricity =
    electricityPrice === undefined || conPrice === undefined ? undefined : conOf(electricityPrice / conPrice);
  const gas = coins === 0n ? 0n : coinsPerCon && (coins * CON) / coinsPerCon;
  return { coins, gas, kwh, electricityPrice, electricity };
}

/** What is left of pay after the costs that are known in CON. */
export function keptOf(pay: bigint, { gas = 0n, electricity = 0n }: Costs): bigint {
  return pay - gas - electricity;
}

function conOf(amount: number): bigint {
  return BigInt(Math.round(amount * 1e9)) * 10n ** 9n;
}
