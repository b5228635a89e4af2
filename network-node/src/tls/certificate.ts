import { createHash, X509Certificate } from "node:crypto";
import { isIPv4 } from "node:net";
import { p256 } from "@noble/curves/nist.js";
import { AsnConvert, OctetString } from "@peculiar/asn1-schema";
import * as x509 from "@peculiar/asn1-x509";
import type { TlsKey } from "./key.ts";

const ECDSA_WITH_SHA256 = "1.2.840.10045.4.3.2";
const COMMON_NAME = "2.5.4.3";
/** Valid whatever a clock says. The end is RFC 5280's date for "no expiry". */
const VALIDITY = { notBefore: new Date("1970-01-01T00:00:00Z"), notAfter: new Date("9999-12-31T23:59:59Z") } as const;

const extension = (extnID: string, value: object, critical = false): x509.Extension =>
  new x509.Extension({ extnID, critical, extnValue: new OctetString(AsnConvert.serialize(value)) });

/**
 * A self-signed certificate for one host, which cannot sign others. The same key and host always give the same bytes
 * (RFC 6979), so a browser's exception survives restarts and restores.
 */
export function selfSign({ scalar, publicKey }: TlsKey, host: string): X509Certificate {
  const id = createHash("sha256").update(publicKey).update(host).digest();
  const value = new x509.AttributeValue({ utf8String: `CONUN validator ${id.toString("hex", 0, 4)}` });
  const name = new x509.Name([
    new x509.RelativeDistinguishedName([new x509.AttributeTypeAndValue({ type: COMMON_NAME, value })]),
  ]);
  const address = new x509.GeneralName(isIPv4(host) ? { iPAddress: host } : { dNSName: host });
  const signatureAlgorithm = new x509.AlgorithmIdentifier({ algorithm: ECDSA_WITH_SHA256 });
  const tbsCertificate = new x509.TBSCertificate({
    version: x509.Version.v3,
    // The leading byte keeps it positive.
    serialNumber: Uint8Array.of(1, ...id.subarray(0, 15)).buffer,
    signature: signatureAlgorithm,
    issuer: name,
    subject: name,
    validity: new x509.Validity(VALIDITY),
    subjectPublicKeyInfo: AsnConvert.parse(publicKey, x509.SubjectPublicKeyInfo),
    extensions: new x509.Extensions([
      extension(x509.id_ce_basicConstraints, new x509.BasicConstraints({ cA: false }), true),
      extension(x509.id_ce_keyUsage, new x509.KeyUsage(x509.KeyUsageFlags.digitalSignature), true),
      extension(x509.id_ce_extKeyUsage, new x509.ExtendedKeyUsage([x509.id_kp_serverAuth])),
      extension(x509.id_ce_subjectAltName, new x509.SubjectAlternativeName([address])),
    ]),
  });
  const signature = p256.sign(new Uint8Array(AsnConvert.serialize(tbsCertificate)), scalar, { format: "der" });
  const signatureValue = Uint8Array.from(signature).buffer;
  const certificate = new x509.Certificate({ tbsCertificate, signatureAlgorithm, signatureValue });
  return new X509Certificate(Buffer.from(AsnConvert.serialize(certificate)));
}
