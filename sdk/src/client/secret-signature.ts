import { concat, toBytes } from "@conun/vm/internal";
import { Signature, type TypedDataField, verifyTypedData } from "ethers";
import { chainError } from "../errors/revert.ts";
import { type Hex, sameAddress } from "../protocol/primitives.ts";
import type { Client } from "./client.ts";
import { signing } from "./write.ts";

/** Typed data whose signature is the seed of a key. */
export interface SecretRequest {
  /** Of the EIP-712 domain, which also has version 1, the chain and the market. */
  readonly name: string;
  readonly types: Record<string, TypedDataField[]>;
  readonly message: Record<string, unknown>;
  /** For error messages, such as "the run key". */
  readonly purpose: string;
}

/** `r ‖ s` of the account's signature; undefined if the account does not sign with a private key. */
export async function secretSignature(
  client: Client,
  { name, types, message, purpose }: SecretRequest,
): Promise<Uint8Array | undefined> {
  const { signer, address } = signing(client);
  const domain = { name, version: "1", chainId: client.chainId, verifyingContract: client.deployment.market };
  const signature = await signer.signTypedData(domain, types, message).catch((error: unknown) => {
    throw chainError(error, `Signing for ${purpose}`);
  });
  try {
    // A contract's signature may be public, or empty.
    if (!sameAddress(verifyTypedData(domain, types, message, signature), address)) return undefined;
    const { r, s } = Signature.from(signature);
    return concat([toBytes(r as Hex), toBytes(s as Hex)]);
  } catch {
    // The parser's error quotes the signature, which is secret.
    return undefined;
  }
}
