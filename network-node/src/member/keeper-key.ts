// All members sign receipts with one key (docs/design/decisions/storage.md). Founders have it in their folders; who joins
// is given it by one of the others, sealed for its account.

import { createCipheriv, createDecipheriv, randomBytes } from "node:crypto";
import { fetchWithCredentials } from "@conun/sdk/internal";
import { computeAddress, getBytes, hexlify, SigningKey, sha256 } from "ethers";
import type { Keys } from "../folder/keys.ts";
import type { Seat } from "../folder/seat.ts";
import { isWebAddress } from "./client.ts";

/** Where a member is asked for it; the asker's public key follows. */
export const KEEPER_PATH = "/keeper-key/";

interface Sealed {
  /** The public key of the giver's account. */
  readonly from: string;
  readonly nonce: string;
  readonly sealed: string;
  readonly tag: string;
}

const CIPHER = "aes-256-gcm";
const ASKING_MS = 10_000;

/** What two accounts have in common, and nobody else. */
const secretWith = ({ account }: Keys, other: string): Uint8Array =>
  getBytes(sha256(new SigningKey(account).computeSharedSecret(other)));

/** The key for whoever has this public key, if that is a member's. Anybody may see the answer. */
export function sealKeeperKey(keys: Keys, seats: readonly Seat[], asker: string): Sealed | undefined {
  if (keys.keeper === undefined || !/^0x04[0-9a-f]{128}$/.test(asker)) return undefined;
  const account = computeAddress(asker);
  if (!seats.some((seat) => seat.account === account)) return undefined;
  const nonce = randomBytes(12);
  const cipher = createCipheriv(CIPHER, secretWith(keys, asker), nonce);
  const sealed = hexlify(Buffer.concat([cipher.update(getBytes(keys.keeper)), cipher.final()]));
  return {
    from: SigningKey.computePublicKey(keys.account),
    nonce: hexlify(nonce),
    sealed,
    tag: hexlify(cipher.getAuthTag()),
  };
}

async function ask(keys: Keys, { url, account }: Seat, signal: AbortSignal): Promise<string> {
  const asking = { signal: AbortSignal.any([signal, AbortSignal.timeout(ASKING_MS)]), redirect: "error" } as const;
  const response = await fetchWithCredentials(url + KEEPER_PATH + SigningKey.computePublicKey(keys.account), asking);
  const { from, nonce, sealed, tag } = (await response.json()) as Sealed;
  if (computeAddress(from) !== account) throw new Error("somebody else has answered");
  const cipher = createDecipheriv(CIPHER, secretWith(keys, from), getBytes(nonce)).setAuthTag(getBytes(tag));
  return new SigningKey(Buffer.concat([cipher.update(getBytes(sealed)), cipher.final()])).privateKey;
}

/** The key from the first of these members that gives it; undefined if none does. */
export async function fetchKeeperKey(
  keys: Keys,
  others: readonly Seat[],
  signal: AbortSignal,
): Promise<string | undefined> {
  for (const seat of others.filter(({ url }) => isWebAddress(url))) {
    const key = await ask(keys, seat, signal).catch(() => undefined);
    if (key !== undefined) return key;
  }
  return undefined;
}
