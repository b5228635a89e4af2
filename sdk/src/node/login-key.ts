// A key that needs no password from its user. Like an SSH key without a passphrase, only its files' permissions protect it.
import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { Wallet } from "ethers";
import { writePrivate } from "./atomic.ts";
import { keystoreAddress, writeKeystore } from "./keystore.ts";
import { filePassword } from "./passwords.ts";

/** A random password cannot be guessed, so opening the key need not be slow. */
const SCRYPT_N = 2 ** 10;

/** It is named after the account, so that it never applies to a later key in the same file. */
const generatedPasswordFile = (keystore: string, address: string): string =>
  join(dirname(keystore), `password-${address.toLowerCase()}`);

/** @throws ConunError `KEYSTORE_EXISTS` */
export async function createLoginKey(keystore: string): Promise<void> {
  const { address, privateKey } = Wallet.createRandom();
  const file = generatedPasswordFile(keystore, address);
  await writePrivate(file, `${randomBytes(32).toString("base64url")}\n`, false);
  await writeKeystore(keystore, privateKey, [filePassword(file)], { scryptN: SCRYPT_N });
}

/** The password of a key from {@link createLoginKey}; undefined for any other file. */
export async function generatedPassword(keystore: string): Promise<string | undefined> {
  const address = await keystoreAddress(keystore).catch(() => undefined);
  const file = address && generatedPasswordFile(keystore, address);
  return file !== undefined && existsSync(file) ? filePassword(file)() : undefined;
}
