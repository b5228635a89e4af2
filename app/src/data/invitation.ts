import { useInvitation } from "@conun/sdk/internal";
import { createStore, get, set } from "idb-keyval";
import { decrypt, type Encrypted, encrypt } from "../browser/cipher.ts";
import { remembered } from "../browser/remembered.ts";

const NAME = "invitation";
/** Remembered in place of the secret, so that visitors without an invitation wait for no database. */
const ENCRYPTED = "";
const secrets = createStore("conun-invitation", "secrets");

/** The URL of the validator that serves this page. */
export const servingValidator = (): string => new URL(".", location.href).href.replace(/\/$/, "");

/**
 * Uses the invitation in the page's address, or the one from an earlier visit, for the validator that serves the page.
 *
 * @returns That validator's URL.
 */
export async function takeInvitation(): Promise<string> {
  if (globalThis.location === undefined) return "";
  const validator = servingValidator();
  const given = /^#invitation=([\w-]+)$/.exec(location.hash)?.[1];
  // It must not stay in the address bar or the history.
  if (given !== undefined) location.replace("#/");
  // Earlier releases remembered the secret in plain text.
  const known = given ?? remembered.get(NAME);
  const secret = known === ENCRYPTED ? await readSecret() : known;
  if (secret === undefined) return validator;
  useInvitation(`${validator}/invite/${secret}`);
  // Where the browser stores nothing, it lasts as long as the page.
  if (known !== ENCRYPTED) await storeSecret(secret).catch(() => undefined);
  return validator;
}

async function readSecret(): Promise<string | undefined> {
  const stored = await get<Encrypted>(NAME, secrets);
  return stored && decrypt(stored);
}

async function storeSecret(secret: string): Promise<void> {
  await set(NAME, await encrypt(secret), secrets);
  remembered.set(NAME, ENCRYPTED);
}
