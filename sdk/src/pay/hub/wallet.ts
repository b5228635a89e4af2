import type { TypedDataDomain, TypedDataField } from "ethers";
import type { Client } from "../../client/client.ts";
import { signing } from "../../client/write.ts";
import { failure } from "../../errors/failure.ts";
import { answered } from "../../errors/revert.ts";
import { type Address, type Hex, sameAddress } from "../../protocol/primitives.ts";
import { onChain } from "../chain.ts";
import { payError } from "../errors.ts";
import { formatAmount, type PayToken, signTokenPermit, tokenContract } from "../token.ts";

/** The client, if it signs for this account on this chain. @throws ConunError `PAY_DENIED`, `SIGNER_MISSING`. */
export function walletOf(client: Client, chainId: number, account: Address): Client {
  const { address } = signing(onChain(client, chainId));
  if (sameAddress(address, account)) return client;
  throw payError("PAY_DENIED", `This needs the wallet of ${account}, not that of ${address}.`);
}

/** Has a wallet sign typed data. @throws ConunError `WALLET_DECLINED`. */
export async function signWith(
  wallet: Client,
  data: readonly [TypedDataDomain, Record<string, TypedDataField[]>, Record<string, unknown>],
  signal?: AbortSignal,
): Promise<Hex> {
  const signature = await answered(signing(wallet).signer.signTypedData(...data), "Signing", signal);
  // Some hardware wallets count `v` from zero, which contracts do not take.
  return signature.replace(
    /^(0x.{128})0([01])$/,
    (_all, rs: string, v: string) => rs + (v === "0" ? "1b" : "1c"),
  ) as Hex;
}

/** @throws ConunError `BALANCE_TOO_LOW`. */
export async function requireTokens(wallet: Client, token: PayToken, amount: bigint, signal?: AbortSignal) {
  const { address } = signing(wallet);
  const [held] = await tokenContract(wallet, token.address).read("balanceOf", [address], { signal });
  if (held >= amount) return;
  const message = `${address} holds ${formatAmount(held, token)} of the ${formatAmount(amount, token)} that are needed.`;
  throw failure("BALANCE_TOO_LOW", message, { hint: `Send it some of the token ${token.address}.` });
}

/** A permit for a spender; empty where it has an approval that reaches. @throws ConunError `PAY_DENIED`. */
export async function allow(
  wallet: Client,
  token: PayToken,
  terms: Parameters<typeof signTokenPermit>[2],
): Promise<Hex> {
  const { spender, value, signal } = terms;
  const asked = [signing(wallet).address, spender];
  const [allowed] = await tokenContract(wallet, token.address).read("allowance", asked, { signal });
  const permit = allowed >= value ? "0x" : await signTokenPermit(wallet, token, terms);
  if (permit !== undefined) return permit;
  const hint = `Approve ${spender} for this amount in a transaction, and ask again.`;
  throw payError("PAY_DENIED", `The token ${token.address} takes no approval by signature.`, { hint });
}
