/** Messages that only a row's receiver reads: X25519, HKDF-SHA-256 and ChaCha20-Poly1305. */
import { concat, toBytes } from "@conun/vm/internal";
import { chacha20poly1305 } from "@noble/ciphers/chacha.js";
import { x25519 } from "@noble/curves/ed25519.js";
import { hkdf } from "@noble/hashes/hkdf.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { utf8ToBytes } from "@noble/hashes/utils.js";
import { payError } from "../errors.ts";
import type { ListTerms } from "./chain.ts";
import { rowWords, type StoredRow } from "./tree.ts";

export const MAX_MESSAGE_BYTES = 1000;
const LENGTH_BYTES = 2;
const PADDING_STEP = 64;
/** Each row has a key of its own, which is used once. */
const NONCE = new Uint8Array(12);
const LABEL = utf8ToBytes("CONPAY list message 1");

/** The terms that are known before a list's messages are. */
type Sender = Pick<ListTerms, "payer" | "key" | "token">;

/** Encrypts a message for a row. */
export type Seal = (row: StoredRow, publicKey: Uint8Array, message: string) => Promise<Uint8Array>;

/** A key pair that is made for one list, and forgotten. */
interface Ephemeral {
  readonly publicKey: Uint8Array;
  shared(publicKey: Uint8Array): Promise<Uint8Array>;
}

export const messageBytes = (message: string): number => utf8ToBytes(message).length;

/** Seventeen times as fast as the library, and on several cores. Pages without encryption lack it. */
async function nativePair(): Promise<Ephemeral> {
  const { subtle } = crypto;
  const name = "X25519";
  const pair = await subtle.generateKey({ name }, false, ["deriveBits"]);
  if (!("privateKey" in pair)) throw new TypeError("X25519 has pairs of keys");
  return {
    publicKey: new Uint8Array(await subtle.exportKey("raw", pair.publicKey)),
    async shared(publicKey) {
      const theirs = await subtle.importKey("raw", publicKey.slice(), { name }, false, []);
      return new Uint8Array(await subtle.deriveBits({ name, public: theirs }, pair.privateKey, 256));
    },
  };
}

function libraryPair(): Ephemeral {
  const { secretKey, publicKey } = x25519.keygen();
  return { publicKey, shared: async (theirs) => x25519.getSharedSecret(secretKey, theirs) };
}

const senderBytes = ({ payer, key, token }: Sender): Uint8Array => concat([LABEL, ...[payer, key, token].map(toBytes)]);

/** Both keys, the list and the row go into the key: a message that is copied elsewhere does not open. */
function cipherOf(shared: Uint8Array, keys: readonly Uint8Array[], sender: Uint8Array, row: StoredRow) {
  return chacha20poly1305(hkdf(sha256, shared, concat(keys), concat([sender, rowWords(row)]), 32), NONCE);
}

/** @param longest Bytes of a list's longest message: all get that length, so that none is told by its own. */
export async function sealer(sender: Sender, longest: number): Promise<Seal> {
  const own = await nativePair().catch(libraryPair);
  const from = senderBytes(sender);
  const padded = Math.ceil((LENGTH_BYTES + longest) / PADDING_STEP) * PADDING_STEP;
  return async (row, publicKey, message) => {
    const shared = await own.shared(publicKey).catch((cause: unknown) => {
      throw payError("LIST_ROWS_INVALID", `The pay code of ${row.to} has a key that keeps nothing secret.`, { cause });
    });
    const [plain, bytes] = [new Uint8Array(padded), utf8ToBytes(message)];
    new DataView(plain.buffer).setUint16(0, bytes.length);
    plain.set(bytes, LENGTH_BYTES);
    return concat([own.publicKey, cipherOf(shared, [own.publicKey, publicKey], from, row).encrypt(plain)]);
  };
}

/** @throws ConunError `LIST_MESSAGE_UNREADABLE`. */
export function unseal(sender: Sender, row: StoredRow, sealed: Uint8Array, secretKey: Uint8Array): string {
  try {
    const theirs = sealed.subarray(0, 32);
    const keys = [theirs, x25519.getPublicKey(secretKey)];
    const cipher = cipherOf(x25519.getSharedSecret(secretKey, theirs), keys, senderBytes(sender), row);
    const plain = cipher.decrypt(sealed.subarray(32));
    const length = Math.min(MAX_MESSAGE_BYTES, new DataView(plain.buffer, plain.byteOffset).getUint16(0));
    return new TextDecoder().decode(plain.subarray(LENGTH_BYTES, LENGTH_BYTES + length));
  } catch (cause) {
    throw payError("LIST_MESSAGE_UNREADABLE", `The message of row ${row.index} is not for this wallet's key.`, {
      cause,
    });
  }
}
