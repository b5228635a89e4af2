// The cipher of all bulk data of private jobs: docs/design/formats.md, "Private jobs".
import { type Aead, NONCE_BYTES, nodeAead, TAG_BYTES, webAead } from "./aead.ts";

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

const nodeCrypto = globalThis.process?.getBuiltinModule?.("node:crypto");

/** A 32-byte key for one use: HKDF-SHA-256 without salt, with `conun/v1/private/LABEL` as info. */
export async function deriveKey(secret: Uint8Array, label: string): Promise<Bytes> {
  const info = new TextEncoder().encode(`conun/v1/private/${label}`);
  if (nodeCrypto !== undefined) return new Uint8Array(nodeCrypto.hkdfSync("sha256", secret, "", info, 32));
  const key = await crypto.subtle.importKey("raw", secret as Bytes, "HKDF", false, ["deriveBits"]);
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
  readonly #aead: Aead;

  private constructor(aead: Aead) {
    this.#aead = aead;
  }

  static async of(key: Uint8Array): Promise<Cipher> {
    const keys = { data: await deriveKey(key, "data"), nonce: await deriveKey(key, "nonce") };
    return new Cipher(nodeCrypto === undefined ? await webAead(keys) : nodeAead(keys));
  }

  /** Encrypts the parts, one after another, followed by zeros up to `length`. */
  async encrypt(context: Context, parts: readonly Uint8Array[], length: number): Promise<Uint8Array> {
    const padding = new Uint8Array(parts.reduce((left, part) => left - part.length, length));
    return this.#aead.encrypt(encodeContext(context), [...parts, padding]);
  }

  /** The plaintext with its padding; undefined unless the ciphertext was made with this key for this context. */
  async decrypt(context: Context, ciphertext: Uint8Array): Promise<Uint8Array | undefined> {
    if (ciphertext.length < CIPHER_OVERHEAD_BYTES) return undefined;
    return this.#aead.decrypt(encodeContext(context), ciphertext as Bytes);
  }
}

function encodeContext({ purpose, index }: Context): Bytes {
  const view = new DataView(new ArrayBuffer(CONTEXT_BYTES));
  view.setUint8(0, PURPOSES[purpose]);
  view.setBigUint64(8, BigInt(index), true);
  return new Uint8Array(view.buffer);
}
