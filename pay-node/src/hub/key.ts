import { timingSafeEqual } from "node:crypto";
import { type Client, failure, type Hex } from "@conun/sdk";
import { type Message, secretOf } from "@conun/sdk/internal/pay";
import * as curve from "tiny-secp256k1";

const bytesOf = (hex: Hex): Buffer => Buffer.from(hex.slice(2), "hex");
const hexOf = (bytes: Uint8Array): Hex => `0x${Buffer.from(bytes).toString("hex")}`;

/** A hub's key, in WebAssembly: ethers takes ten times as long. */
export class HubKey {
  readonly publicKey: Hex;
  readonly #key: Buffer;

  /** @throws ConunError `SIGNER_MISSING`. */
  constructor({ signer }: Client) {
    const { privateKey } = Object(signer) as { privateKey?: Hex };
    if (privateKey === undefined) {
      const hint = "Give it a keystore of its own: it signs each payment, which no external signer keeps up with.";
      throw failure("SIGNER_MISSING", "A hub needs its private key.", { hint });
    }
    this.#key = bytesOf(privateKey);
    this.publicKey = hexOf(curve.pointFromScalar(this.#key, false) as Uint8Array);
  }

  sign({ digest }: Message): Hex {
    const { signature, recoveryId } = curve.signRecoverable(bytesOf(digest), this.#key);
    return `${hexOf(signature)}${(27 + recoveryId).toString(16)}`;
  }

  /** What it shares with the device of this key. */
  secretWith(publicKey: Hex): Hex {
    return secretOf(curve.pointMultiply(bytesOf(publicKey), this.#key, false) as Uint8Array);
  }
}

/** For a signature as codes hold it, whose form is checked. It recovers as the contract does: `v` must be right, too. */
export function isSignedWith(publicKey: Hex, { digest }: Message, signature: Hex): boolean {
  const bytes = bytesOf(signature);
  try {
    const found = curve.recover(bytesOf(digest), bytes.subarray(0, 64), bytes[64] === 27 ? 0 : 1, false);
    return found !== null && hexOf(found) === publicKey;
  } catch {
    return false;
  }
}

/** In a time that tells nothing of where they differ. */
export function isSameTag(given: string, right: Hex): boolean {
  const [a, b] = [Buffer.from(given), Buffer.from(right)];
  return a.length === b.length && timingSafeEqual(a, b);
}
