import { toUtf8Bytes } from "ethers";
import { isContract } from "../../client/account.ts";
import type { Client } from "../../client/client.ts";
import { signing } from "../../client/write.ts";
import { ConunError } from "../../errors/error.ts";
import { failure } from "../../errors/failure.ts";
import { type Hex, sameAddress } from "../../protocol/primitives.ts";
import type { TxReceipt } from "../../transactions/record.ts";
import { payError } from "../errors.ts";
import { formatAmount, type PayToken, signTokenPermit, tokenContract } from "../token.ts";
import { type ListTerms, listsContract } from "./chain.ts";
import type { ListPlan } from "./plan.ts";

/** @throws ConunError `BALANCE_TOO_LOW`. */
export async function requireFunds(
  client: Client,
  { payer, token, total }: ListPlan,
  signal?: AbortSignal,
): Promise<void> {
  const [balance] = await tokenContract(client, token.address).read("balanceOf", [payer], { signal });
  if (balance >= total) return;
  const [held, needed] = [balance, total].map((amount) => formatAmount(amount, token));
  throw failure("BALANCE_TOO_LOW", `${payer} holds ${held} of token ${token.address}, and the list pays ${needed}.`, {
    hint: "Send what is missing to that account.",
    details: { address: payer, balance, needed: total },
  });
}

/** A permit; or nothing, once there is an approval. Contracts sign no permits, and some tokens take none. */
async function allow(client: Client, token: PayToken, value: bigint, signal: AbortSignal | undefined): Promise<Hex> {
  const [{ address }, spender] = [signing(client), listsContract(client).address];
  const contract = tokenContract(client, token.address);
  const [allowed] = await contract.read("allowance", [address, spender], { signal });
  if (allowed >= value) return "0x";
  const hasKey = !(await isContract(client, address));
  const permit = hasKey ? await signTokenPermit(client, token, { spender, value, signal }) : undefined;
  if (permit !== undefined) return permit;
  // USDT changes no approval but from zero.
  for (const amount of allowed === 0n ? [value] : [0n, value])
    await contract.write("approve", [spender, amount], { signal });
  return "0x";
}

/** Provides for gas, and lets the contract take a list's total. @returns The permit to post it with. */
export async function preparePost(client: Client, token: PayToken, total: bigint, signal?: AbortSignal): Promise<Hex> {
  await signing(client).tx.topUp?.(sameAddress(token.address, client.deployment.token) ? total : 0n, signal);
  return allow(client, token, total, signal);
}

/** Pays a list's total into the contract. @throws ConunError `LIST_TOKEN_UNFIT`, `PAY_REVERTED`. */
export async function postList(
  client: Client,
  { terms, token, locator }: { readonly terms: ListTerms; readonly token: PayToken; readonly locator: string },
  signal?: AbortSignal,
): Promise<TxReceipt> {
  const permit = await preparePost(client, token, terms.total, signal);
  try {
    return await listsContract(client).write("post", [terms, toUtf8Bytes(locator), permit], { signal });
  } catch (cause) {
    if (!(cause instanceof ConunError) || cause.details.errorName !== "TokenTakesFee") throw cause;
    throw payError("LIST_TOKEN_UNFIT", `Token ${token.address} keeps a part of what is sent. Nothing was paid.`, {
      cause,
    });
  }
}
