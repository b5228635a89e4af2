/**
 * An address is no public key, and wallets decrypt nothing. So who wants messages hands out a pay code: its address, and a key
 * that its wallet makes again by a signature whenever it is needed.
 */
import { concat } from "@conun/vm/internal";
import { x25519 } from "@noble/curves/ed25519.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { hexToBytes } from "@noble/hashes/utils.js";
import { getBytes, isAddress, Signature } from "ethers";
import { base32 } from "multiformats/bases/base32";
import type { Client } from "../../client/client.ts";
import { signing } from "../../client/write.ts";
import { answered } from "../../errors/revert.ts";
import type { Address } from "../../protocol/primitives.ts";
import { payError } from "../errors.ts";

/** Whom a row pays. */
export interface Receiver {
  /** In lower case. */
  readonly to: Address;
  /** X25519; none where only the address is known. */
  readonly publicKey?: Uint8Array;
}

/** Keys follow from these words: they never change. No chain is named, so that a code is good on all. */
const DOMAIN = { name: "CONPAY messages", version: "1" };
const TYPES = { MessageKey: [{ name: "purpose", type: "string" }] };
const ASKED = {
  purpose: "Whoever gets this signature can read the messages that come with my payments. It moves no money.",
};

/** An address, or a pay code. */
const RECEIVER = /^0x([0-9a-f]{40})(?:_(.*))?$/is;

export const looksLikeReceiver = (text: string): boolean => RECEIVER.test(text);

function keyText(to: Address, publicKey: Uint8Array): string {
  const check = sha256(concat([hexToBytes(to.slice(2)), publicKey])).subarray(0, 4);
  return base32.baseEncode(concat([publicKey, check]));
}

/** Whom an address or a pay code names, or what is wrong with it. */
export function parseReceiver(text: string): Receiver | string {
  const [, digits, key] = RECEIVER.exec(text) ?? [];
  if (digits === undefined) return "is neither an address (0x and 40 hexadecimal digits) nor a pay code";
  const to: Address = `0x${digits.toLowerCase()}`;
  // A pay code has a checksum of its own, over both parts.
  if (key !== undefined) {
    const given = key.toLowerCase();
    const publicKey = /^[a-z2-7]{58}$/.test(given) ? base32.baseDecode(given.padEnd(64, "a")).slice(0, 32) : undefined;
    return publicKey && keyText(to, publicKey) === given
      ? { to, publicKey }
      : "is a pay code that is mistyped or cut off";
  }
  const hasChecksum = /[a-f]/.test(digits) && /[A-F]/.test(digits);
  return !hasChecksum || isAddress(`0x${digits}`) ? { to } : "has a wrong checksum: a character is mistyped";
}

async function signedKey(client: Client, signal: AbortSignal | undefined): Promise<Uint8Array> {
  const asked = signing(client).signer.signTypedData(DOMAIN, TYPES, ASKED);
  const signature = await answered(asked, "Signing for the key of messages", signal);
  try {
    // Wallets write the last byte in several ways.
    const { r, s } = Signature.from(signature);
    return sha256(concat([getBytes(r), getBytes(s)]));
  } catch (cause) {
    throw payError("PAY_CODE_IMPOSSIBLE", "This wallet's signatures are not those of one key.", { cause });
  }
}

const secretKeys = new WeakMap<Client, Uint8Array>();

/** The key that opens the messages to a client's account. Its wallet is asked once. */
export async function secretKeyOf(client: Client, signal?: AbortSignal): Promise<Uint8Array> {
  const key = secretKeys.get(client) ?? (await signedKey(client, signal));
  secretKeys.set(client, key);
  return key;
}

/**
 * The code by which a client's account can be paid and written to; the same each time, and on every chain. The wallet signs
 * twice: one that signs differently each time could never read what is written to it.
 *
 * @throws ConunError `PAY_CODE_IMPOSSIBLE`, `SIGNER_MISSING`, `WALLET_DECLINED`.
 */
export async function getPayCode(client: Client, { signal }: { readonly signal?: AbortSignal } = {}): Promise<string> {
  const { address } = signing(client);
  const [key, again] = [await secretKeyOf(client, signal), await signedKey(client, signal)];
  if (key.join() === again.join()) return `${address}_${keyText(address, x25519.getPublicKey(key))}`;
  throw payError("PAY_CODE_IMPOSSIBLE", "This wallet signs the same words differently each time.");
}
