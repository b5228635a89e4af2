import type { KeyObject, X509Certificate } from "node:crypto";
import type { MemberFolder } from "../folder/folder.ts";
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
