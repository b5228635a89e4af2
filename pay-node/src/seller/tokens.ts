import { type Address, address, type Client, CON, failure } from "@conun/sdk";
import { getPayToken } from "@conun/sdk/pay";
import { ratesOf } from "@conun/sdk/protocol";
import { payNodeError } from "../errors.ts";
import type { SellerToken } from "./types.ts";

/** A token beside CON that a seller takes. */
export interface Stablecoin {
  readonly address: Address;
  /** What a CON is worth in it; the network's `price` in USD if left out, and for play money the assumed one. */
  readonly perCon?: number | undefined;
}

/** What wei of CON are worth in a token's smallest units, rounded up. */
export const inToken = (wei: bigint, { perCon }: SellerToken): bigint => (wei * perCon + CON - 1n) / CON;

/** The stablecoins, and CON behind them. @throws ConunError `SELLER_TOKEN_UNFIT`, `ARGUMENT_INVALID`. */
export function getTokens(client: Client, stablecoins: readonly Stablecoin[]): Promise<SellerToken[]> {
  const all = [...stablecoins, { address: client.deployment.token, perCon: 1 }];
  return Promise.all(all.map((one) => getToken(client, one)));
}

async function getToken(client: Client, { address: at, perCon = dollarsPerCon(client) }: Stablecoin) {
  const token = await getPayToken(client, address(at, "stablecoin"));
  if (token.version === undefined) {
    throw payNodeError("SELLER_TOKEN_UNFIT", `The token at ${at} does not move by signatures (EIP-3009, EIP-2612).`);
  }
  if (perCon === undefined) {
    throw payNodeError("SELLER_TOKEN_UNFIT", `Nobody has said what a CON is worth in the token at ${at}.`);
  }
  const units = Math.round(perCon * 10 ** token.decimals);
  if (!(Number.isFinite(units) && units >= 1)) throw failure("ARGUMENT_INVALID", `${perCon} is not a rate of ${at}.`);
  return { ...token, perCon: BigInt(units) };
}

/** Real money is not sold at a rate that is only assumed. */
function dollarsPerCon({ chainId, money }: Client): number | undefined {
  const { perCon, assumed, playMoney } = ratesOf(chainId, money);
  return assumed && !playMoney ? undefined : perCon.USD;
}
