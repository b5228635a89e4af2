import type { Address } from "@conun/sdk";
import { signal } from "@preact/signals";
import type { HDNodeWallet, Wallet } from "ethers";
import { createStore, del, get, set, values } from "idb-keyval";
import { decrypt, type Encrypted, encrypt } from "../browser/cipher.ts";
import { askForPersistence } from "../data/persistence.ts";
import { Gone } from "./failure.ts";

/** A key that this browser keeps, in the standard format of keystores. */
export interface Pocket {
  readonly address: Address;
  readonly keystore: string;
  /** Made by one click to try things, without passphrase. */
  readonly trial?: boolean;
  /** This browser's key as a node of public fleets. It has no passphrase, because the node signs unattended. */
  readonly node?: boolean;
}

export type Key = HDNodeWallet | Wallet;

/** The work that each try of a passphrase takes: a second or so, in 32 MB, which phones have as well. */
const WORK = { N: 2 ** 15, r: 8, p: 3 };
/** Of a key that no passphrase protects. */
const NO_WORK = { N: 2, r: 8, p: 1 };

const store = createStore("conun", "keys");
/** Keys that are open for as long as the page is, or until they are locked. */
const open = signal<ReadonlyMap<Address, Key>>(new Map());
const setOpen = (address: Address, key: Key): void => {
  open.value = new Map(open.value).set(address, key);
};

type StoredPocket = Omit<Pocket, "keystore"> & { readonly keystore: Encrypted };

const needsNoPassphrase = ({ trial, node }: StoredPocket): boolean => trial === true || node === true;

async function write(pocket: Pocket): Promise<void> {
  const keystore = needsNoPassphrase(pocket) ? await encrypt(pocket.keystore) : pocket.keystore;
  await set(pocket.address, { ...pocket, keystore }, store);
}

/** Also encrypts a pocket without a passphrase that an earlier release stored. */
async function read(stored: StoredPocket): Promise<Pocket> {
  const pocket = { ...stored, keystore: await decrypt(stored.keystore) };
  if (needsNoPassphrase(stored) && typeof stored.keystore === "string") await write(pocket);
  return pocket;
}

export const listPockets = async (): Promise<readonly Pocket[]> =>
  Promise.all((await values<StoredPocket>(store)).map(read));
/** Whether payments take no passphrase right now. */
export const isOpen = (address: Address): boolean => open.value.has(address);
export function lockPockets(): void {
  open.value = new Map();
}

/** Throws a Gone if the browser has no such pocket. */
export async function findPocket(address: string): Promise<Pocket> {
  const pocket = await get<StoredPocket>(address, store);
  if (pocket === undefined) throw new Gone("POCKET_GONE");
  return read(pocket);
}

export async function removePocket(address: Address): Promise<void> {
  await del(address, store);
  lockPockets();
}

/** The key of a pocket, if it is open or needs no passphrase. Throws a Gone if the browser has no such pocket. */
export async function openKey(address: Address): Promise<Key | undefined> {
  const known = open.value.get(address);
  if (known !== undefined) return known;
  const pocket = await findPocket(address);
  return needsNoPassphrase(pocket) ? unlock(pocket, "") : undefined;
}

/** Opens a pocket for as long as the page is open. Throws if the passphrase is another one. */
export async function unlock({ address, keystore }: Pocket, passphrase: string): Promise<Key> {
  const key = await readKeystore(keystore, passphrase);
  setOpen(address, key);
  return key;
}

export async function readKeystore(keystore: string, passphrase: string): Promise<Key> {
  const { Wallet } = await import("../data/ethers.ts");
  return Wallet.fromEncryptedJson(keystore, passphrase);
}

/** A new key that twelve words bring back. */
export async function newKey(): Promise<HDNodeWallet> {
  const { Wallet } = await import("../data/ethers.ts");
  return Wallet.createRandom();
}

/** The key that written words stand for; undefined if they are no such words. */
export async function keyOfWords(text: string): Promise<HDNodeWallet | undefined> {
  const { HDNodeWallet, Mnemonic } = await import("../data/ethers.ts");
  const phrase = text.toLowerCase().trim().split(/\s+/).join(" ");
  return Mnemonic.isValidMnemonic(phrase) ? HDNodeWallet.fromPhrase(phrase) : undefined;
}

/** A key under a passphrase. Nothing is kept yet. */
export async function seal(key: Key, passphrase: string): Promise<Pocket> {
  const { defaultPath, encryptKeystoreJson } = await import("../data/ethers.ts");
  const { address, privateKey } = key;
  const phrase = "mnemonic" in key ? key.mnemonic : null;
  const words = phrase === null ? {} : { mnemonic: { entropy: phrase.entropy, path: defaultPath, locale: "en" } };
  const scrypt = passphrase === "" ? NO_WORK : WORK;
  const keystore = await encryptKeystoreJson({ address, privateKey, ...words }, passphrase, { scrypt });
  return { address: address as Address, keystore, ...(passphrase === "" ? { trial: true } : {}) };
}

/** Keeps a pocket in this browser, opened. */
export async function keep(pocket: Pocket, key: Key): Promise<void> {
  await write(pocket);
  askForPersistence();
  setOpen(pocket.address, key);
}

/** The pocket without passphrase for a purpose, made at the first call. */
export async function pocketFor(purpose: "trial" | "node"): Promise<Pocket> {
  const known = (await listPockets()).find((pocket) => pocket[purpose]);
  if (known !== undefined) return known;
  const key = await newKey();
  const { address, keystore } = await seal(key, "");
  const pocket = { address, keystore, [purpose]: true };
  await keep(pocket, key);
  return pocket;
}
