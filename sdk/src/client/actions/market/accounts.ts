import type { Client } from "../../client.ts";
import { readContract } from "../../read.ts";
import { signing, type Written, writeContract } from "../../write.ts";
import type { ReadParameters, WriteParameters } from "../parameters.ts";

/**
 * Adds to the prepaid balance of the client's account, which must have approved the amount. Jobs are posted out of it with
 * `postPrepaid`.
 * @throws ConunError ContractError `ERC20InsufficientAllowance`, `ERC20InsufficientBalance`.
 * @example
 * await approve(client, { spender: client.deployment.market, amount });
 * await deposit(client, { amount });
 */
export function deposit(client: Client, parameters: WriteParameters<"amount">): Promise<Written<"market">> {
  return writeContract(client, "market", "deposit", parameters, parameters);
}

/**
 * Pays out of the prepaid balance of the client's account.
 * @throws ConunError ContractError `PrepaidTooLow`.
 * @example await withdrawPrepaid(client, { amount: con("2") });
 */
export function withdrawPrepaid(client: Client, parameters: WriteParameters<"amount">): Promise<Written<"market">> {
  return writeContract(client, "market", "withdrawPrepaid", parameters, parameters);
}

/**
 * What a requester has prepaid in the market, in wei.
 * @throws ConunError `CHAIN_UNAVAILABLE`.
 * @example const wei = await getPrepaid(client, { requester });
 */
export function getPrepaid(client: Client, parameters: ReadParameters<"requester">): Promise<bigint> {
  return readContract(client, "market", "prepaid", parameters, parameters);
}

/**
 * Pays an owner what it was credited; anyone may call, the owner gets it.
 * @throws ConunError ContractError `NothingToWithdraw`.
 * @example await withdraw(client, { owner });
 */
export function withdraw(client: Client, parameters: WriteParameters<never, "owner"> = {}): Promise<Written<"market">> {
  const { owner = signing(client).address } = parameters;
  return writeContract(client, "market", "withdraw", { owner }, parameters);
}

/**
 * What an owner can withdraw, in wei.
 * @throws ConunError `CHAIN_UNAVAILABLE`.
 * @example const wei = await getCredit(client, { owner });
 */
export function getCredit(client: Client, parameters: ReadParameters<"owner">): Promise<bigint> {
  return readContract(client, "market", "credit", parameters, parameters);
}
