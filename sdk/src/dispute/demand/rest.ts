import type { Client } from "../../client/client.ts";
import { signing, type WriteOptions } from "../../client/write.ts";
import { isContractError } from "../../errors/contracts.ts";
import type { Address } from "../../protocol/primitives.ts";
import { gasPriceOf } from "../actions/bonds.ts";
import { getBondCredit, withdrawBonds } from "../actions/resolver.ts";
import { WITHDRAW_GAS } from "../game/cost.ts";

/** Takes out what answers left of the payments of the client's account, where that is more than its gas. */
export async function takeBackRest(client: Client, at: WriteOptions & { readonly resolver: Address }): Promise<void> {
  const { resolver, signal } = at;
  const credit = await getBondCredit(client, { account: signing(client).address, resolver, signal });
  if (credit <= WITHDRAW_GAS * (await gasPriceOf(client))) return;
  await withdrawBonds(client, at).catch((error: unknown) => {
    // Another program of the account was quicker.
    if (!isContractError(error, "NothingToWithdraw")) throw error;
  });
}
