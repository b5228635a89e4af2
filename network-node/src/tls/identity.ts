import type { KeyObject, X509Certificate } from "node:crypto";
import { pinOf } from "@conun/sdk/internal";
import type { MemberFolder } from "../folder/folder.ts";
import { urlOf } from "../folder/settings.ts";
import { tlsKeyOf } from "./key.ts";

/** What a validator presents in a TLS handshake. */
export interface TlsIdentity {
  readonly certificate: X509Certificate;
  readonly privateKey: KeyObject;
}

/** The ASN.1 library is loaded only here, because most commands need no more than the pin. */
export async function tlsIdentityOf({ settings, keys }: Pick<MemberFolder, "settings" | "keys">): Promise<TlsIdentity> {
  const { selfSign } = await import("./certificate.ts");
  const key = tlsKeyOf(keys);
  return { certificate: selfSign(key, settings.host), privateKey: key.privateKey };
}

/** The SHA-256 that a browser shows for a validator's self-signed certificate; undefined if its URL leads to none. */
export async function browserFingerprint(folder: MemberFolder): Promise<string | undefined> {
  if (pinOf(urlOf(folder.settings)) === undefined) return undefined;
  const { certificate } = await tlsIdentityOf(folder);
  return certificate.fingerprint256.replaceAll(":", "").toLowerCase();
}
