import { formatUnits, ZeroAddress } from "ethers";
import type { Client } from "../client/client.ts";
import { type ReadOptions, readContract } from "../client/read.ts";
import { signing, type WriteOptions, writeContract } from "../client/write.ts";
import { failure } from "../errors/failure.ts";
import { chainError } from "../errors/revert.ts";
import type { Address } from "../protocol/primitives.ts";

/** The address that stands for the chain's own coin. */
export const COIN = ZeroAddress as Address;

/** What is paid with: a token, or the chain's own coin. */
export interface Asset {
  /** The token; `COIN` is the chain's own coin. */
  readonly address: Address;
  readonly symbol: string;
  readonly decimals: number;
}

/** What an asset is called, and how it counts. @throws ConunError `CHAIN_UNAVAILABLE`. */
export async function getAsset(client: Client, { address, ...options }: ReadOptions & { readonly address: Address }) {
  if (address === COIN)
    return { address, symbol: client.deployment.exchange === undefined ? "ETH" : "CON", decimals: 18 };
  const token = { contract: "token", address } as const;
  const [symbol, decimals] = await Promise.all([
    readContract(client, token, "symbol", {}, options),
    readContract(client, token, "decimals", {}, options),
  ]);
  return { address, symbol, decimals };
}

/** What an account has of an asset, in its least unit. */
export function getHolding(
  client: Client,
  { asset, account, ...options }: ReadOptions & { readonly asset: Address; readonly account: Address },
): Promise<bigint> {
  if (asset === COIN) {
    return client.provider.getBalance(account).catch((error) => {
      throw chainError(error, "Reading a balance");
    });
  }
  return readContract(client, { contract: "token", address: asset }, "balanceOf", { account }, options);
}

/** Throws `BALANCE_TOO_LOW` if an account has less of an asset than it is to pay. */
export async function requireHolding(
  client: Client,
  { asset, account, amount }: { readonly asset: Address; readonly account: Address; readonly amount: bigint },
): Promise<void> {
  const balance = await getHolding(client, { asset, account });
  if (balance >= amount) return;
  const { symbol, decimals } = await getAsset(client, { address: asset });
  const [has, needs] = [balance, amount].map((one) => formatUnits(one, decimals).replace(/\.0$/, ""));
  throw failure("BALANCE_TOO_LOW", `${account} has ${has} ${symbol}, ${needs} are needed.`, {
    hint: `Send ${symbol} to this account, or pay less.`,
    details: { address: account, balance, needed: amount },
  });
}

/** Lets a contract take an amount of the account's tokens, if it may not yet. */
export async function allow(
  client: Client,
  { asset, spender, amount }: { readonly asset: Address; readonly spender: Address; readonly amount: bigint },
  options: WriteOptions,
): Promise<void> {
  if (asset === COIN) return;
  const token = { contract: "token", address: asset } as const;
  const { address: owner } = signing(client);
  const allowed = await readContract(client, token, "allowance", { owner, spender }, pickSignal(options));
  if (allowed >= amount) return;
  // Some tokens change an allowance by way of zero only.
  for (const value of allowed === 0n ? [amount] : [0n, amount]) {
    await writeContract(client, token, "approve", { spender, value }, pickSignal(options));
  }
}

const pickSignal = ({ signal }: WriteOptions) => (signal === undefined ? {} : { signal });
