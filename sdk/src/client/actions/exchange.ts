import { answered } from "../../errors/revert.ts";
import type { Exchanged } from "../../transactions/record.ts";
import type { Client } from "../client.ts";
import type { ReadParameters, WriteParameters } from "./parameters.ts";
import { getBalance } from "./token.ts";

export type { Exchanged };

const exchange = () => import("../../transactions/top-up.ts");

/**
 * On a network of one's own: exchanges CON for as many coins, which pay for gas and bonds. It needs none itself: a member
 * sends it then. Other actions do this by themselves, when they have to.
 * @throws ConunError `DEPLOYMENT_UNKNOWN` on other networks; `BALANCE_TOO_LOW`, `RELAY_REFUSED`.
 * @example await toCoins(client, { amount: con("1") });
 */
export async function toCoins(client: Client, { amount, ...options }: WriteParameters<"amount">): Promise<Exchanged> {
  return (await exchange()).takeCoins(client, amount, options);
}

/**
 * Exchanges coins back, for as much CON; without an amount, all but the gas of this.
 * @throws ConunError `DEPLOYMENT_UNKNOWN`, `BALANCE_TOO_LOW`.
 * @example const { amount } = await toCon(client);
 */
export async function toCon(client: Client, parameters: WriteParameters<never, "amount"> = {}): Promise<Exchanged> {
  const { amount, ...options } = parameters;
  return (await exchange()).returnCoins(client, amount, options);
}

/**
 * Wei that an account can spend on gas and bonds: its coins, and its CON where that pays for gas.
 * @throws ConunError `CHAIN_UNAVAILABLE`.
 * @example const wei = await getGasFunds(client, { address });
 */
export async function getGasFunds(client: Client, parameters: ReadParameters<"address">): Promise<bigint> {
  const { address, block, signal } = parameters;
  const [coins, con] = await Promise.all([
    answered(client.provider.getBalance(address, block), "Reading the gas balance", signal),
    client.deployment.exchange === undefined ? 0n : getBalance(client, parameters),
  ]);
  return coins + con;
}
