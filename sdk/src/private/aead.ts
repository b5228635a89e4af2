// AES-256-GCM with a synthetic nonce, the HMAC of context and plaintext. A ciphertext is the nonce, the data and the tag.
import { concat } from "@conun/vm/internal";

export const NONCE_BYTES = 12;
export const TAG_BYTES = 16;

type Bytes = Uint8Array<ArrayBuffer>;

export interface AeadKeys {
  readonly data: Bytes;
  readonly nonce: Bytes;
}

export interface Aead {
  encrypt(context: Bytes, parts: readonly Uint8Array[]): Promise<Uint8Array>;
  /** Undefined unless the ciphertext is authentic. It must be long enough for a nonce and a tag. */
  decrypt(context: Bytes, ciphertext: Bytes): Promise<Uint8Array | undefined>;
}

export async function webAead(keys: AeadKeys): Promise<Aead> {
  const { subtle } = crypto;
  const dataKey = await subtle.importKey("raw", keys.data, "AES-GCM", false, ["encrypt", "decrypt"]);
  const nonceKey = await subtle.importKey("raw", keys.nonce, { name: "HMAC", hash: "SHA-256" }, false, ["sign"]);
  return {
    async encrypt(additionalData, parts) {
      const message = concat([additionalData, ...parts]) as Bytes;
      const iv = new Uint8Array(await subtle.sign("HMAC", nonceKey, message), 0, NONCE_BYTES);
      const plain = message.subarray(additionalData.length);
      return concat([
        iv,
        new Uint8Array(await subtle.encrypt({ name: "AES-GCM", iv, additionalData }, dataKey, plain)),
      ]);
    },
    async decrypt(additionalData, ciphertext) {
      const algorithm = { name: "AES-GCM", iv: ciphertext.subarray(0, NONCE_BYTES), additionalData };
      try {
        return new Uint8Array(await subtle.decrypt(algorithm, dataKey, ciphertext.subarray(NONCE_BYTES)));
      } catch (error) {
        if (error instanceof Error && error.name === "OperationError") return undefined;
        throw error;
      }
    },
  };
}

/** Gives the same bytes as {@link webAead} in less than half the time, because Web Crypto copies all that it is given. */
export function nodeAead(keys: AeadKeys): Aead {
  const { createCipheriv, createDecipheriv, createHmac } = process.getBuiltinModule("node:crypto");
  return {
    async encrypt(context, parts) {
      const hmac = createHmac("sha256", keys.nonce).update(context);
      for (const part of parts) hmac.update(part);
      const nonce = hmac.digest().subarray(0, NONCE_BYTES);
      const cipher = createCipheriv("aes-256-gcm", keys.data, nonce).setAAD(context);
      return concat([nonce, ...parts.map((part) => cipher.update(part)), cipher.final(), cipher.getAuthTag()]);
    },
    async decrypt(context, ciphertext) {
      const decipher = createDecipheriv("aes-256-gcm", keys.data, ciphertext.subarray(0, NONCE_BYTES));
      decipher.setAAD(context).setAuthTag(ciphertext.subarray(-TAG_BYTES));
      const plain = decipher.update(ciphertext.subarray(NONCE_BYTES, -TAG_BYTES));
      try {
        decipher.final();
      } catch {
        return undefined;
      }
      // A Buffer's `slice` would not copy.
      return new Uint8Array(plain.buffer, plain.byteOffset, plain.length);
    },
  };
}
