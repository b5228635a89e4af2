import type { Hex } from "@conun/vm";
import { hashMessage, recoverAddress, SigningKey, sha256 } from "ethers";

/** A request of one member of a group to another. No address is part of it: a proxy may stand between them. */
export interface MemberRequest {
  /** Account of the member that is asked. */
  readonly to: Hex;
  /** What is asked for: the last part of the path. */
  readonly name: string;
  /** Unix time in seconds. */
  readonly time: number;
  readonly body: Uint8Array;
}

/** What the sender signs (`docs/design/formats.md`, section 10): by EIP-191, so that it is no transaction and no vote. */
export function memberDigest({ to, name, time, body }: MemberRequest): Hex {
  return hashMessage(`CONUN storage group 1 ${to.toLowerCase()} ${name} ${time} ${sha256(body)}`) as Hex;
}

/** Signs digests with a private key. Throws for what is no key. */
export function digestSigner(key: string): (digest: Hex) => string {
  const signing = new SigningKey(key);
  return (digest) => signing.sign(digest).serialized;
}

/** Whose key signed a digest, in lower case; undefined if the signature is that of no key. */
export function signerOfDigest(digest: Hex, signature: string): Hex | undefined {
  try {
    return recoverAddress(digest, signature).toLowerCase() as Hex;
  } catch {
    return undefined;
  }
}
