import { createECDH, createPrivateKey, createPublicKey, hkdfSync, type KeyObject } from "node:crypto";
import { pinOfKey } from "@conun/sdk/internal/node";
import { getBytes } from "ethers";
import type { Keys } from "../folder/keys.ts";
import type { Settings } from "../folder/settings.ts";

/** A validator's P-256 key for TLS. */
export interface TlsKey {
  readonly scalar: Buffer;
  readonly privateKey: KeyObject;
  /** SubjectPublicKeyInfo in DER. */
  readonly publicKey: Buffer;
}

/** Derived from the account key, so that every backup has it. Invitations pin it: this derivation must never change. */
export function tlsKeyOf({ account }: Pick<Keys, "account">): TlsKey {
  const scalar = Buffer.from(hkdfSync("sha256", getBytes(account), "", "conun validator tls key", 32));
  // Keeps it below the order of the curve.
  scalar.writeUInt8(scalar.readUInt8() & 0x7f);
  const curve = createECDH("prime256v1");
  curve.setPrivateKey(scalar);
  const point = curve.getPublicKey();
  const privateKey = createPrivateKey({
    format: "jwk",
    key: {
      kty: "EC",
      crv: "P-256",
      d: scalar.toString("base64url"),
      x: point.toString("base64url", 1, 33),
      y: point.toString("base64url", 33),
    },
  });
  return { scalar, privateKey, publicKey: createPublicKey(privateKey).export({ type: "spki", format: "der" }) };
}

/** Adds the pin to the settings of a validator that serves TLS. */
export const withPin = (settings: Settings, keys: Keys): Settings =>
  settings.tls ? { ...settings, pin: pinOfKey(tlsKeyOf(keys).publicKey) } : settings;
