import { encryptKeystoreJson, getAddress, Wallet } from "ethers";
import { failure } from "../errors/failure.ts";
import type { Address } from "../protocol/primitives.ts";
import { decodeText } from "../scripts/text.ts";
import { readPrivate, writePrivate } from "./atomic.ts";
import { decryptKeystore, type Keystore, parseKeystore } from "./keystore-format.ts";
import { askPassword, type PasswordSource } from "./passwords.ts";

/** How slow it is to try passwords: scrypt's cost. 2^17 takes about a second. */
export interface KeystoreOptions {
  readonly scryptN?: number | undefined;
}

const SCRYPT_N = 2 ** 17;
const KEY = /^(0x)?[0-9a-fA-F]{64}$/;

/** Makes a new key and stores it, encrypted. @returns Its address. Throws `KEYSTORE_EXISTS`, `PASSWORD_MISSING`. */
export async function createKeystore(
  path: string,
  password: readonly PasswordSource[],
  options: KeystoreOptions = {},
): Promise<Address> {
  return writeKeystore(path, Wallet.createRandom().privateKey, password, options);
}

/**
 * Stores a key, encrypted (version 3 JSON keystore), in a file that only its owner can read.
 *
 * @param privateKey 32 bytes of hexadecimal text.
 * @throws ConunError `KEYSTORE_EXISTS`, `PASSWORD_MISSING`, `ARGUMENT_INVALID`; none of them holds the key.
 */
export async function writeKeystore(
  path: string,
  privateKey: string,
  password: readonly PasswordSource[],
  options: KeystoreOptions = {},
): Promise<Address> {
  const text = privateKey.trim();
  if (!KEY.test(text)) throw failure("ARGUMENT_INVALID", "What was given is not a private key: 64 hexadecimal digits.");
  const wallet = walletOf(text);
  const account = { address: wallet.address, privateKey: wallet.privateKey };
  const scrypt = { N: options.scryptN ?? SCRYPT_N, r: 8, p: 1 };
  const secret = (await askPassword(password)).replace(/^\uFEFF/, "");
  const json = await encryptKeystoreJson(account, secret, { scrypt });
  await writePrivate(path, `${json}\n`, false);
  return wallet.address as Address;
}

/**
 * The address of a keystore.
 *
 * @param password Asked only if the keystore does not name its address: then the key tells it.
 * @throws ConunError `KEYSTORE_MISSING`, `KEYSTORE_INVALID`, `KEYSTORE_EXPOSED`; with a password as {@link unlockKeystore}.
 */
export async function keystoreAddress(path: string, password?: readonly PasswordSource[]): Promise<Address> {
  const keystore = await readKeystore(path);
  if (keystore.address !== undefined) return getAddress(keystore.address) as Address;
  if (password !== undefined) return (await open(keystore, path, password)).address as Address;
  throw failure("KEYSTORE_INVALID", `The keystore ${path} does not name its address.`, {
    hint: "Import it with `conun wallet import`: what that writes names the address.",
  });
}

/**
 * Opens a keystore, of whichever wallet.
 *
 * @returns A signer without provider; `createClient` connects it.
 * @throws ConunError `KEYSTORE_MISSING`, `KEYSTORE_INVALID`, `KEYSTORE_EXPOSED`, `PASSWORD_MISSING`, `PASSWORD_WRONG`.
 */
export async function unlockKeystore(path: string, password: readonly PasswordSource[]): Promise<Wallet> {
  return open(await readKeystore(path), path, password);
}

/**
 * Opens a keystore that was read already.
 *
 * @returns Undefined if the text is no keystore.
 * @throws ConunError `KEYSTORE_INVALID`, `PASSWORD_MISSING`, `PASSWORD_WRONG`.
 */
export async function unlockKeystoreText(
  text: string,
  password: readonly PasswordSource[],
): Promise<Wallet | undefined> {
  const keystore = parseKeystore(text);
  return keystore && open(keystore, "that was given", password);
}

async function open(keystore: Keystore, name: string, password: readonly PasswordSource[]): Promise<Wallet> {
  const secret = await askPassword(password);
  const wallet = await decryptKeystore(keystore, secret).catch((error: Error) => {
    throw failure("KEYSTORE_INVALID", `The keystore ${name} cannot be opened: ${error.message}.`);
  });
  if (wallet === undefined) throw failure("PASSWORD_WRONG", `The password does not open the keystore ${name}.`);
  return wallet;
}

async function readKeystore(path: string): Promise<Keystore> {
  const bytes = await readPrivate(path).catch((cause: NodeJS.ErrnoException) => {
    if (cause.code !== "ENOENT") throw cause;
    throw failure("KEYSTORE_MISSING", `There is no keystore at ${path}.`, { cause });
  });
  const keystore = parseKeystore(decodeText(bytes, path));
  if (keystore === undefined) throw failure("KEYSTORE_INVALID", `${path} is not a version 3 JSON keystore.`);
  return keystore;
}

function walletOf(text: string): Wallet {
  try {
    return new Wallet(text.startsWith("0x") ? text : `0x${text}`);
  } catch {
    throw failure("ARGUMENT_INVALID", "What was given is not a private key: it is out of range."); // the cause would hold it
  }
}
