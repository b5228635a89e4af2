/** Stores the master key of this browser's channels and terminals under a passphrase. */
import { createStore, del, get, update } from "idb-keyval";
import { decrypt, type Encrypted, encrypt } from "../../browser/cipher.ts";
import { masterKey, openKeys } from "../../data/pay/keys.ts";
import { allBooks, eraseBooks } from "../../data/pay/store.ts";
import { newKey, readKeystore, seal } from "../../wallet/pocket.ts";

interface Vault {
  readonly address: string;
  readonly keystore: Encrypted;
  readonly hasPassphrase: boolean;
}

const VAULT = "vault";
const vaults = createStore("conun-pay-vault", "vaults");

/** Opens the master key. @returns False if the passphrase is wrong. */
export async function unlockVault(passphrase: string): Promise<boolean> {
  const vault = await get<Vault>(VAULT, vaults);
  const key = vault && (await readKeystore(await decrypt(vault.keystore), passphrase).catch(() => undefined));
  if (key === undefined) return false;
  await openKeys(key);
  return true;
}

/** Makes the master key, unless another tab has just made one. An empty passphrase is none. */
export async function createVault(passphrase: string): Promise<void> {
  const { address, keystore } = await seal(await newKey(), passphrase);
  const made: Vault = { address, keystore: await encrypt(keystore), hasPassphrase: passphrase !== "" };
  await update<Vault>(VAULT, (existing) => existing ?? made, vaults);
  await unlockVault(passphrase);
}

/** A vault without a passphrase opens by itself. */
export async function vaultState(): Promise<"missing" | "locked" | "open"> {
  const vault = await get<Vault>(VAULT, vaults);
  if (vault === undefined) return "missing";
  if (masterKey.peek()?.address === vault.address) return "open";
  return !vault.hasPassphrase && (await unlockVault("")) ? "open" : "locked";
}

/** Whether a passphrase must be typed first, or be chosen for keys that an earlier release stored. */
export async function isLocked(): Promise<boolean> {
  const state = await vaultState();
  return state === "missing" ? (await allBooks()).length > 0 : state === "locked";
}

/** Deletes the master key with all that it protects. */
export async function eraseVault(): Promise<void> {
  await eraseBooks();
  await del(VAULT, vaults);
}
