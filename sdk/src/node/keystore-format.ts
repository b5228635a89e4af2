import { createDecipheriv, pbkdf2, type ScryptOptions, scrypt } from "node:crypto";
import { promisify } from "node:util";
import { scryptAsync } from "@noble/hashes/scrypt.js";
import { concat, keccak256, Wallet } from "ethers";
import { z } from "zod/mini";

/** Bytes as keystores write them: hexadecimal digits, with or without 0x, in either letter case. */
const bytes = z.pipe(
  z.string().check(z.regex(/^(0x)?([0-9a-f]{2})+$/i)),
  z.transform((text: string) => Buffer.from(text.replace(/^0x/i, ""), "hex")),
);
const count = z.coerce.number().check(z.int(), z.positive());
const word = z.pipe(
  z.string(),
  z.transform((text: string) => text.toLowerCase()),
);

const schema = z.object({
  version: z.pipe(z.coerce.number(), z.literal(3)),
  address: z.optional(
    z.pipe(
      z.string().check(z.regex(/^(0x)?[0-9a-f]{40}$/i)),
      z.transform((text: string) => `0x${text.slice(-40).toLowerCase()}`),
    ),
  ),
  crypto: z.object({
    cipher: z.pipe(word, z.literal("aes-128-ctr")),
    cipherparams: z.object({ iv: bytes }),
    ciphertext: bytes,
    mac: bytes,
    kdf: z.pipe(word, z.enum(["scrypt", "pbkdf2"])),
    kdfparams: z.union([
      z.object({ salt: bytes, n: count, r: count, p: count }),
      z.object({ salt: bytes, c: count, prf: z.pipe(word, z.enum(["hmac-sha256", "hmac-sha512"])) }),
    ]),
  }),
});

/** A version 3 JSON keystore, as the Web3 Secret Storage Definition has it. */
export type Keystore = z.infer<typeof schema>;

/** Bytes of the derived key: the first half deciphers, the second half authenticates. */
const KEY_BYTES = 32;

/**
 * A keystore, whoever wrote it: wallets differ in the letter case of names and values, and in whether they name the
 * address.
 *
 * @returns Undefined if the text is something else.
 */
export function parseKeystore(text: string): Keystore | undefined {
  try {
    return schema.safeParse(JSON.parse(text.replace(/^\uFEFF/, ""), lowerCaseNames)).data;
  } catch {
    return undefined;
  }
}

function lowerCaseNames(_name: string, value: unknown): unknown {
  if (typeof value !== "object" || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([name, inner]) => [name.toLowerCase(), inner]));
}

/**
 * The key in a keystore.
 *
 * @returns Undefined if the password does not open it.
 * @throws RangeError, without the key, if what it holds is none, or not that of the address that it names.
 */
export async function decryptKeystore({ address, crypto }: Keystore, password: string): Promise<Wallet | undefined> {
  const { cipher, cipherparams, ciphertext, mac } = crypto;
  for (const form of formsOf(password)) {
    const key = await deriveKey(crypto, Buffer.from(form));
    if (keccak256(concat([key.subarray(KEY_BYTES / 2), ciphertext])) !== `0x${mac.toString("hex")}`) continue;
    const decipher = createDecipheriv(cipher, key.subarray(0, KEY_BYTES / 2), cipherparams.iv);
    const wallet = walletOf(Buffer.concat([decipher.update(ciphertext), decipher.final()]));
    if (address === undefined || address === wallet.address.toLowerCase()) return wallet;
    throw new RangeError(`it names the address ${address}, but its key is that of ${wallet.address}`);
  }
  return undefined;
}

/** Wallets take a password as it was typed, or in a normal form; editors put a mark in front of a password file. */
function formsOf(password: string): ReadonlySet<string> {
  const plain = password.replace(/^\uFEFF/, "");
  return new Set([plain.normalize("NFKC"), plain, plain.normalize("NFC"), password.normalize("NFKC")]);
}

const nativeScrypt = promisify<Uint8Array, Uint8Array, number, ScryptOptions, Buffer>(scrypt);

/** Node's scrypt is the faster one, but it refuses some valid parameters, such as those of the published example. */
async function deriveKey({ kdfparams }: Keystore["crypto"], password: Uint8Array): Promise<Buffer> {
  const { salt } = kdfparams;
  if ("prf" in kdfparams) {
    return promisify(pbkdf2)(password, salt, kdfparams.c, KEY_BYTES, kdfparams.prf.replace("hmac-", ""));
  }
  const { n: N, r, p } = kdfparams;
  return nativeScrypt(password, salt, KEY_BYTES, { N, r, p, maxmem: 2 ** 30 }).catch(async () =>
    Buffer.from(await scryptAsync(password, salt, { N, r, p, dkLen: KEY_BYTES })),
  );
}

function walletOf(key: Buffer): Wallet {
  try {
    return new Wallet(`0x${key.toString("hex").padStart(64, "0")}`); // some wallets leave out zeros in front
  } catch {
    throw new RangeError("what it holds is not a private key"); // the cause would hold it
  }
}
