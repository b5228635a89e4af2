import { getAddress, isHexString } from "ethers";
import { contractAddress } from "../client/address.ts";
import type { Client } from "../client/client.ts";
import { type ReadOptions, readContract } from "../client/read.ts";
import { signing, type WriteOptions, type Written, writeContract } from "../client/write.ts";
import { failure } from "../errors/failure.ts";
import { chainError } from "../errors/revert.ts";
import type { Address, Hex } from "../protocol/primitives.ts";

/** What a buyer may do, as the sale's signer permits it after its checks. */
export interface SalePermit {
  readonly buyer: Address;
  /** Number of the buyer's region. */
  readonly region: number;
  /** Dollars that the buyer may spend in all, with 18 decimals. */
  readonly limitUsd: bigint;
  /** Unix seconds. */
  readonly until: number;
  /** A purchase with a higher one ends those before, as {@link revokeSalePermits} does. */
  readonly nonce: bigint;
  /** Digest of the terms of sale that the buyer agreed to. */
  readonly terms: Hex;
}

/** A permit as a buyer gets it. */
export interface SignedPermit {
  readonly permit: SalePermit;
  readonly signature: Hex;
}

const PERMIT_TYPES = {
  Permit: [
    { name: "buyer", type: "address" },
    { name: "region", type: "uint8" },
    { name: "limitUsd", type: "uint128" },
    { name: "until", type: "uint40" },
    { name: "nonce", type: "uint56" },
    { name: "terms", type: "bytes32" },
  ],
};

/**
 * Permits somebody to buy: for whoever runs the sale, with the key that it named as its signer.
 * @throws ConunError `SIGNER_MISSING`, `WALLET_DECLINED`.
 */
export async function signSalePermit(client: Client, permit: SalePermit, options: ReadOptions = {}): Promise<Hex> {
  const { signer } = signing(client);
  const verifyingContract = contractAddress(client, "sale");
  const { name, version } = await readContract(client, "sale", "eip712Domain", [], options);
  const domain = { name, version, chainId: client.chainId, verifyingContract };
  try {
    return (await signer.signTypedData(domain, PERMIT_TYPES, permit)) as Hex;
  } catch (error) {
    throw chainError(error, "Signing the permit");
  }
}

/**
 * Ends all permits of a buyer whose nonce is below `leastNonce`; only the sale's signer, until the sale is over. What was
 * bought stays the buyer's. Sales of releases cannot: there permits end at their time.
 * @throws ConunError ContractError `NotSigner`, `SaleNotOpen`.
 * @example await revokeSalePermits(client, { buyer, leastNonce: permit.nonce + 1n });
 */
export function revokeSalePermits(
  client: Client,
  parameters: WriteOptions & { readonly buyer: Address; readonly leastNonce: bigint },
): Promise<Written<"sale">> {
  const { buyer, leastNonce } = parameters;
  return writeContract(client, "sale", "revokePermits", { buyer, leastNonce }, parameters);
}

/** A permit as text, in which its buyer gets it. @example await writeFile("permit.json", formatSalePermit(signed)); */
export const formatSalePermit = ({ permit, signature }: SignedPermit): string =>
  JSON.stringify(
    { permit: { ...permit, limitUsd: `${permit.limitUsd}`, nonce: `${permit.nonce}` }, signature },
    undefined,
    2,
  );

/**
 * The permit that a text holds. Whether the sale takes it, the chain says.
 * @throws ConunError `ARGUMENT_INVALID`.
 * @example const { permit, signature } = parseSalePermit(await readFile("permit.json", "utf8"));
 */
export function parseSalePermit(text: string): SignedPermit {
  try {
    const { permit, signature } = JSON.parse(text);
    const { buyer, region, limitUsd, until, nonce, terms } = permit;
    if (!isHexString(signature) || !isHexString(terms, 32)) throw new TypeError("Signature or terms are missing.");
    if (!Number.isSafeInteger(region) || !Number.isSafeInteger(until)) throw new TypeError("Invalid numbers.");
    const numbers = { region, limitUsd: BigInt(limitUsd), until, nonce: BigInt(nonce) };
    return { permit: { buyer: getAddress(buyer) as Address, ...numbers, terms: terms as Hex }, signature };
  } catch (cause) {
    throw failure("ARGUMENT_INVALID", "This is not a sale permit.", {
      cause,
      hint: "The sale's operator issues permits with `conun sale permit`.",
    });
  }
}
