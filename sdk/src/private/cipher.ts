// The cipher of all bulk data of private jobs: docs/design/formats.md, "Private jobs".
import { concat } from "@conun/vm/internal";

const NONCE_BYTES = 12;
const TAG_BYTES = 16;
const CONTEXT_BYTES = 16;
/** Bytes that a ciphertext is longer than its plaintext. */
export const CIPHER_OVERHEAD_BYTES: number = NONCE_BYTES + TAG_BYTES;

const PURPOSES = { input: 1, result: 2, blob: 3, log: 4 } as const;

/** Where a ciphertext belongs. It decrypts nowhere else. */
export interface Context {
  readonly purpose: keyof typeof PURPOSES;
  /** Of the task in its job, or of the chunk in its blob. */
  readonly index: number;
}

type Bytes = Uint8Array<ArrayBuffer>;
type Key = Awaited<ReturnType<typeof crypto.subtle.importKey>>;

const HMAC = { name: "HMAC", hash: "SHA-256" } as const;

/** A 32-byte key for one use: HKDF-SHA-256 without salt, with `conun/v1/private/LABEL` as info. */
export async function deriveKey(secret: Uint8Array, label: string): Promise<Bytes> {
  const key = await crypto.subtle.importKey("raw", secret as Bytes, "HKDF", false, ["deriveBits"]);
  const info = new TextEncoder().encode(`conun/v1/private/${label}`);
  const algorithm = { name: "HKDF", hash: "SHA-256", salt: new Uint8Array(0), info };
  return new Uint8Array(await crypto.subtle.deriveBits(algorithm, key, 256));
}

/** The length to which data is padded: a power of two from 256 to 4096, and above that Padmé, which adds at most 6.25 %. */
export function paddedLength(length: number): number {
  const bits = (value: number): number => value.toString(2).length;
  if (length <= 4096) return 2 ** bits(Math.max(length, 256) - 1);
  const exponent = bits(length) - 1;
  const unit = 2 ** (exponent - bits(exponent));
  return Math.ceil(length / unit) * unit;
}

/**
 * AES-256-GCM with a synthetic nonce, the HMAC of context and plaintext. Equal data gives equal ciphertext, so replicas can
 * vote, and different data never shares a nonce, whoever encrypts it and however often.
 */
export class Cipher {
  readonly #dataKey: Key;
  readonly #nonceKey: Key;

  private constructor(dataKey: Key, nonceKey: Key) {
    this.#dataKey = dataKey;
    this.#nonceKey = nonceKey;
  }

  static async of(key: Uint8Array): Promise<Cipher> {
    const { subtle } = crypto;
    return new Cipher(
      await subtle.importKey("raw", await deriveKey(key, "data"), "AES-GCM", false, ["encrypt", "decrypt"]),
      await subtle.importKey("raw", await deriveKey(key, "nonce"), HMAC, false, ["sign"]),
    );
  }

  /** Encrypts the parts, one after another, followed by zeros up to `length`. */
  async encrypt(context: Context, parts: readonly Uint8Array[], length: number): Promise<Uint8Array> {
    const additionalData = encodeContext(context);
    const message = new Uint8Array(CONTEXT_BYTES + length);
    let at = 0;
    for (const part of [additionalData, ...parts]) {
      message.set(part, at);
      at += part.length;
    }
    const iv = new Uint8Array(await crypto.subtle.sign(HMAC, this.#nonceKey, message), 0, NONCE_BYTES);
    const algorithm = { name: "AES-GCM", iv, additionalData };
    const encrypted = await crypto.subtle.encrypt(algorithm, this.#dataKey, message.subarray(CONTEXT_BYTES));
    return concat([iv, new Uint8Array(encrypted)]);
  }

  /** The plaintext with its padding; undefined unless the ciphertext was made with this key for this context. */
  async decrypt(context: Context, ciphertext: Uint8Array): Promise<Uint8Array | undefined> {
    if (ciphertext.length < CIPHER_OVERHEAD_BYTES) return undefined;
    const bytes = ciphertext as Bytes;
    const algorithm = { name: "AES-GCM", iv: bytes.subarray(0, NONCE_BYTES), additionalData: encodeContext(context) };
    try {
      return new Uint8Array(await crypto.subtle.decrypt(algorithm, this.#dataKey, bytes.subarray(NONCE_BYTES)));
    } catch (error) {
      if (error instanceof Error && error.name === "OperationError") return undefined;
      throw error;
    }
  }
}

function encodeContext({ purpose, index }: Context): Bytes {
  const view = new DataView(new ArrayBuffer(CONTEXT_BYTES));
  view.setUint8(0, PURPOSES[purpose]);
  view.setBigUint64(8, BigInt(index), true);
  return new Uint8Array(view.buffer);
}
