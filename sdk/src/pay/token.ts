import { AbiCoder, formatUnits, parseUnits, Signature, TypedDataEncoder } from "ethers";
import type { Client } from "../client/client.ts";
import type { ReadOptions } from "../client/read.ts";
import { signing } from "../client/write.ts";
import { ConunError } from "../errors/error.ts";
import { failure } from "../errors/failure.ts";
import { answered, silenceOf } from "../errors/revert.ts";
import type { Address, Hex } from "../protocol/primitives.ts";
import { PayContract } from "./contract.ts";

/** CON, or a stablecoin. Its name and symbol are what its contract says: a stranger's text. */
export interface PayToken {
  readonly address: Address;
  readonly name: string;
  readonly symbol: string;
  readonly decimals: number;
  /** Of its EIP-712 domain; none where it takes no permits (EIP-2612). */
  readonly version?: string | undefined;
  /** Whether it has transfers by authorization (EIP-3009), as USDC does. */
  readonly authorizes: boolean;
}

const ABI = [
  "function name() view returns (string)",
  "function symbol() view returns (string)",
  "function decimals() view returns (uint8)",
  "function DOMAIN_SEPARATOR() view returns (bytes32)",
  "function authorizationState(address, bytes32) view returns (bool)",
  "function nonces(address) view returns (uint256)",
  "function balanceOf(address) view returns (uint256)",
  "function allowance(address, address) view returns (uint256)",
  "function approve(address, uint256) returns (bool)",
];
const PERMIT = {
  Permit: [
    { name: "owner", type: "address" },
    { name: "spender", type: "address" },
    { name: "value", type: "uint256" },
    { name: "nonce", type: "uint256" },
    { name: "deadline", type: "uint256" },
  ],
};
/** Versions that tokens give their domains; few of them say which. */
const VERSIONS = ["1", "2"];
const PERMIT_SECONDS = 3600;

/** The ERC-20 token at an address. */
export const tokenContract = (client: Client, address: Address): PayContract => new PayContract(client, address, ABI);

/** A function that a token lacks is no failure; a node that does not answer is one. */
const unlessLacking = <T>(asked: Promise<T>): Promise<T | undefined> =>
  asked.catch((error: unknown) => {
    if (!(error instanceof ConunError) || silenceOf(error) !== undefined) throw error;
    return undefined;
  });

/** What a token is, and how it moves by signature; CON if none is named. */
export async function getPayToken(
  client: Client,
  address: Address = client.deployment.token,
  options: ReadOptions = {},
): Promise<PayToken> {
  const contract = tokenContract(client, address);
  const read = async (name: string, ...args: unknown[]) => (await contract.read(name, args, options))[0];
  const [name, symbol, decimals, domain, used] = await Promise.all([
    read("name"),
    read("symbol"),
    read("decimals"),
    unlessLacking(read("DOMAIN_SEPARATOR")),
    unlessLacking(read("authorizationState", address, `0x${"0".repeat(64)}`)),
  ]);
  const version = VERSIONS.find(
    (one) =>
      TypedDataEncoder.hashDomain({ name, version: one, chainId: client.chainId, verifyingContract: address }) ===
      domain,
  );
  return { address, name, symbol, decimals: Number(decimals), version, authorizes: used !== undefined };
}

/**
 * Signs an approval that holds for an hour.
 *
 * @returns It as CONPAY's contracts and x402's collector take it; undefined for a token without permits.
 */
export async function signTokenPermit(
  client: Client,
  token: PayToken,
  { spender, value, signal }: { readonly spender: Address; readonly value: bigint } & Pick<ReadOptions, "signal">,
): Promise<Hex | undefined> {
  const { name, version, address: verifyingContract } = token;
  if (version === undefined) return undefined;
  const { signer, address: owner } = signing(client);
  const [[nonce], block] = await Promise.all([
    tokenContract(client, token.address).read("nonces", [owner], { signal }),
    answered(client.provider.getBlock("latest"), "Reading the time", signal),
  ]);
  // A chain that makes blocks only for transactions may be far behind the clock.
  const deadline = Math.max(block?.timestamp ?? 0, Math.floor(Date.now() / 1000)) + PERMIT_SECONDS;
  const domain = { name, version, chainId: client.chainId, verifyingContract };
  const asked = signer.signTypedData(domain, PERMIT, { owner, spender, value, nonce, deadline });
  const { v, r, s } = Signature.from(await answered(asked, "Signing a permit", signal));
  const types = ["uint256", "uint256", "uint8", "bytes32", "bytes32"];
  return AbiCoder.defaultAbiCoder().encode(types, [value, deadline, v, r, s]) as Hex;
}

/** An amount in a token's smallest units, from a text like "1.5". @throws ConunError `AMOUNT_INVALID`. */
export function parseAmount(text: string, { symbol, decimals }: Pick<PayToken, "symbol" | "decimals">): bigint {
  const [number, fraction = ""] = /^\d{1,20}(?:\.(\d+))?$/.exec(text.trim()) ?? [];
  if (number === undefined || fraction.length > decimals) {
    const hint = `Write it like "1.5", without commas, and with ${decimals} decimals at most.`;
    throw failure("AMOUNT_INVALID", `${JSON.stringify(text.slice(0, 40))} is not an amount of ${symbol}.`, { hint });
  }
  return parseUnits(number, decimals);
}

/** An amount as a plain number with all its digits, like "1.5". */
export const formatAmount = (amount: bigint, { decimals }: Pick<PayToken, "decimals">): string =>
  formatUnits(amount, decimals).replace(/\.0$/, "");
