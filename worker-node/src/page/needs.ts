import { con } from "@conun/sdk";
import { OWN_GAS } from "../commands/stake-gas.ts";
import { usualGas } from "../strategy/gas-supply.ts";
import type { Holdings, Standing } from "./standing.ts";

/** Times `gas.min_balance` that an operator gets where gas is paid in coins, and below which it is asked for more. */
const OPERATOR = { given: 4n, low: 2n } as const;

type Gas = Pick<Standing, "paysInCon" | "operatorCoins">;

/** Wei that the operator is given with the stake: of CON where that pays for gas, else of coins. */
export function gasToGive({ paysInCon, operatorCoins }: Gas, minBalance: bigint): bigint {
  if (paysInCon) return usualGas(operatorCoins, minBalance);
  return operatorCoins >= OPERATOR.low * minBalance ? 0n : OPERATOR.given * minBalance - operatorCoins;
}

/**
 * Wei that the owner's wallet lacks for a stake. Whoever is asked for gas is asked for more than it takes: the first
 * transactions of a stake that was broken off must not make it lack some again.
 */
export function lacking(
  stake: string,
  standing: Gas,
  has: Pick<Holdings, "con" | "coins" | "free" | "allocated">,
  minBalance: bigint,
): { readonly con: bigint; readonly coins: bigint } {
  const more = atLeastZero(con(stake) - has.allocated - has.free);
  const gas = gasToGive(standing, minBalance);
  const short = (needed: bigint, held: bigint) => (held >= needed + OWN_GAS ? 0n : needed + 10n * OWN_GAS - held);
  if (standing.paysInCon) return { con: short(more + gas, has.con + has.coins), coins: 0n };
  return { con: atLeastZero(more - has.con), coins: short(gas, has.coins) };
}

const atLeastZero = (wei: bigint): bigint => (wei > 0n ? wei : 0n);
