import { type Hex, toHex } from "@conun/vm";
import { bech32 } from "@scure/base";
import { Decrypter, identityToRecipient } from "age-encryption";
import type { Client } from "../client/client.ts";
import { secretSignature } from "../client/secret-signature.ts";
import { signing } from "../client/write.ts";
import { failure } from "../errors/failure.ts";
import { deriveKey } from "./cipher.ts";

const REQUEST = {
  name: "CONUN private jobs",
  types: { PrivateJobsKey: [{ name: "warning", type: "string" }] },
  message: { warning: "Whoever has this signature can read all private jobs of this account." },
  purpose: "the key of private jobs",
};

/** An account's key for private jobs on one market. Its secret is not exposed. */
export class AccountKey {
  /** The X25519 public key, as an age recipient: `age1...`. */
  readonly publicKey: string;
  readonly #seed: Uint8Array;
  readonly #identity: string;

  private constructor(seed: Uint8Array, identity: string, publicKey: string) {
    this.#seed = seed;
    this.#identity = identity;
    this.publicKey = publicKey;
  }

  static async fromSeed(seed: Uint8Array): Promise<AccountKey> {
    const identity = bech32.encodeFromBytes("age-secret-key-", await deriveKey(seed, "identity")).toUpperCase();
    return new AccountKey(seed, identity, await identityToRecipient(identity));
  }

  /** The key of a blob with this digest. It repeats for the same account and content, and nobody else can compute it. */
  async blobKey(digest: string): Promise<Hex> {
    return toHex(await deriveKey(this.#seed, `blob/${digest}`));
  }

  /** The content of an age file; undefined if it is not addressed to this key, or is damaged. */
  decrypt(file: Uint8Array): Promise<Uint8Array | undefined> {
    const decrypter = new Decrypter();
    decrypter.addIdentity(this.#identity);
    return decrypter.decrypt(file).catch(() => undefined);
  }
}

const keys = new WeakMap<Client, Promise<AccountKey>>();
const stable = new WeakSet<Client>();

/**
 * The key of a client's account, derived from its signature. The signer is asked once for each client.
 *
 * @throws ConunError `SIGNER_MISSING`, `ENCRYPTION_KEY_UNAVAILABLE`, and what the signer throws.
 */
export function accountKeyOf(client: Client): Promise<AccountKey> {
  const key = keys.get(client) ?? derive(client);
  keys.set(client, key);
  key.catch(() => keys.delete(client));
  return key;
}

/** As {@link accountKeyOf}, before anything is encrypted: a second signature shows that the key can be derived again. */
export async function stableAccountKeyOf(client: Client): Promise<AccountKey> {
  const key = await accountKeyOf(client);
  if (!stable.has(client) && (await derive(client)).publicKey !== key.publicKey) {
    const message =
      "The signer signs the same message differently each time, so it could not read its private jobs later.";
    throw failure("ENCRYPTION_KEY_UNAVAILABLE", message);
  }
  stable.add(client);
  return key;
}

async function derive(client: Client): Promise<AccountKey> {
  const seed = await secretSignature(client, REQUEST);
  if (seed !== undefined) return AccountKey.fromSeed(seed);
  const message = `${signing(client).address} does not sign with a private key, so it has no key for private jobs.`;
  throw failure("ENCRYPTION_KEY_UNAVAILABLE", message);
}
