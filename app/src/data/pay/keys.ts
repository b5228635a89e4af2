/** Encrypts the keys of this browser's channels and terminals under one master key. */
import type { PayStore } from "@conun/sdk/internal/pay";
import { signal } from "@preact/signals";
import { decryptKeystoreJsonSync, encryptKeystoreJsonSync, Wallet } from "../ethers.ts";
import { allBooks, KINDS, storeOf } from "./store.ts";

/** The master key, from its unlocking until the page is closed. */
export const masterKey = signal<Pick<Wallet, "address" | "privateKey"> | undefined>(undefined);

/** Pairs of a private key and its keystore, in both directions, because every payment reads and writes its key. */
const counterparts = new Map<string, string>();

const isPlain = (key: string): boolean => key.startsWith("0x");

function counterpartOf(key: string): string {
  const known = counterparts.get(key);
  if (known !== undefined) return known;
  const password = masterKey.peek()?.privateKey;
  if (password === undefined) throw new Error("The payment keys are locked.");
  // The password is random, so it needs no stretching.
  const other = isPlain(key)
    ? encryptKeystoreJsonSync({ address: new Wallet(key).address, privateKey: key }, password, { scrypt: { N: 2 } })
    : decryptKeystoreJsonSync(key, password).privateKey;
  counterparts.set(key, other).set(other, key);
  return other;
}

/** A record with its key in the wanted form. Only the main record, which is named after its kind, has a key. */
function converted(name: string, text: string, form: "plain" | "encrypted"): string {
  if (!KINDS.some((kind) => kind === name)) return text;
  const record: { readonly key: string } = JSON.parse(text);
  if (isPlain(record.key) === (form === "plain")) return text;
  return JSON.stringify({ ...record, key: counterpartOf(record.key) });
}

/** A store whose private key is only ever written encrypted. */
export function withEncryptedKey(store: PayStore): PayStore {
  const opened = (name: string, text: string | undefined) => text && converted(name, text, "plain");
  return {
    get: async (name) => opened(name, await store.get(name)),
    list: (range) => store.list(range),
    update: (names, change) =>
      store.update(names, (values) => {
        const changed = Object.entries(change(names.map((name, at) => opened(name, values[at]))));
        return Object.fromEntries(changed.map(([name, text]) => [name, converted(name, text, "encrypted")]));
      }),
  };
}

/** Takes the opened master key, and encrypts the keys that earlier releases stored in plain text. */
export async function openKeys(master: Pick<Wallet, "address" | "privateKey">): Promise<void> {
  counterparts.clear();
  masterKey.value = master;
  for (const [book, kind] of await allBooks()) {
    await storeOf(book).update([kind], ([text]) => (text ? { [kind]: converted(kind, text, "encrypted") } : {}));
  }
}
