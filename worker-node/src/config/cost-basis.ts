import { type Client, CON } from "@conun/sdk";
import { BOND_RISK, CORE_WATTS, coinsPerConOf, GAS_RESERVE, ratesOf } from "@conun/sdk/protocol";
import type { CostBasis } from "../strategy/reckoning.ts";
import type { Config } from "./schema.ts";

/** What of a network its prices follow from. */
export type PricedNetwork = Pick<Client, "chainId" | "money"> & {
  readonly deployment: Pick<Client["deployment"], "exchange">;
};

/**
 * The prices that a worker goes by: its owner's, else the network's. Play money has none but the owner's.
 *
 * @param measured What the machine drew more with so many cores at work.
 */
export function costBasisOf(
  { cost, price, watch, work }: Config,
  { chainId, deployment, money }: PricedNetwork,
  measured?: { readonly cores: number; readonly watts?: number | undefined },
): CostBasis {
  const { assumed, perCon: rates, playMoney } = ratesOf(chainId, money);
  const own = watch.coins_per_con || undefined;
  const coins = deployment.exchange === undefined ? (own ?? coinsPerConOf(chainId, money)) : CON;
  const named = cost.con_price?.currency || cost.per_kwh?.currency;
  const currency = named ?? (assumed ? "" : (Object.keys(rates)[0] ?? ""));
  const rate = playMoney || !Object.hasOwn(rates, currency) ? undefined : rates[currency];
  const perCon = cost.con_price?.amount || rate;
  const drawn = measured?.watts === undefined ? CORE_WATTS : measured.watts / measured.cores;
  const watts = cost.watts === undefined ? drawn : cost.watts / work.cores;
  const perHour = cost.per_kwh && perCon !== undefined ? ((watts / 1000) * cost.per_kwh.amount) / perCon : undefined;
  return {
    coinsPerCon: playMoney && own === undefined ? undefined : coins,
    perCoreHour: perHour === undefined ? undefined : BigInt(Math.round(perHour * Number(CON))),
    coresPerGpu: cost.gpu_watts / (watts || CORE_WATTS),
    ...{ gasReserve: GAS_RESERVE, risk: BOND_RISK, atALoss: price.at_a_loss, playMoney },
    money: perCon === undefined ? { currency: "CON", perCon: 1 } : { currency, perCon },
  };
}
