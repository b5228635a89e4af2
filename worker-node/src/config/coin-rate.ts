import { CON } from "@conun/sdk";
import type { ClientDeployment } from "@conun/sdk/internal";
import { gasPriceOf, valueIn } from "../strategy/funds.ts";
import type { Config } from "./schema.ts";

/** The configuration on a network: where CON pays for gas a coin is a CON, and nobody has to say so. */
export const withCoinRate = (config: Config, { exchange }: ClientDeployment): Config =>
  exchange === undefined ? config : { ...config, watch: { ...config.watch, coins_per_con: CON } };

/** Units of gas that committing to a result or showing it takes, at most. */
const PROMISE_GAS = 150_000n;

/** Wei that a unit of gas may cost for keeping a promise: more than the owner's cap, where the bond is known to be worth more. */
export function promiseCap({ gas, watch }: Config, bond: bigint): bigint {
  const [usual, atStake] = [gasPriceOf(gas.max_fee_gwei), valueIn(watch.coins_per_con ?? 0n)(bond) / PROMISE_GAS];
  return atStake > usual ? atStake : usual;
}
