/**
 * Encrypts keys that must open without a passphrase, under a WebCrypto key that scripts cannot export.
 * It does not stop someone who can use this browser or copy its whole profile.
 */

/** A text as IndexedDB stores it. It is a plain string only where WebCrypto is missing, on pages without HTTPS. */
export type Encrypted =
  string | { readonly key: CryptoKey; readonly iv: Uint8Array<ArrayBuffer>; readonly data: ArrayBuffer };

export async function encrypt(text: string): Promise<Encrypted> {
  if (!isSecureContext) return text;
  const key = await crypto.subtle.generateKey({ name: "AES-GCM", length: 256 }, false, ["encrypt", "decrypt"]);
  const iv = crypto.getRandomValues(new Uint8Array(12));
  return { key, iv, data: await crypto.subtle.encrypt({ name: "AES-GCM", iv }, key, new TextEncoder().encode(text)) };
}

export async function decrypt(stored: Encrypted): Promise<string> {
  if (typeof stored === "string") return stored;
  return new TextDecoder().decode(
    await crypto.subtle.decrypt({ name: "AES-GCM", iv: stored.iv }, stored.key, stored.data),
  );
}
