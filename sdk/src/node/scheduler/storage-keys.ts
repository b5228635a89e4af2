// Every member of a lab can read its storage, so a scheduled job stores only ciphertext. The keys travel in the scheduler's messages.
import { createHmac, randomBytes } from "node:crypto";
import { type Hex, toHex } from "@conun/vm";
import { secretFor } from "../../http/invitations.ts";

/** Gives the key of a layer or a file for the hash of its content. */
export type KeyOf = (hash: string) => Promise<Hex>;

const derive = (secret: string | Uint8Array, label: string): Hex =>
  toHex(createHmac("sha256", secret).update(label).digest());

/** It follows from the user's invitation, so that the user's equal files are stored once, from any computer. */
export const storageSecretOf = (validator: string): Hex =>
  derive(secretFor(validator) ?? randomBytes(32), "conun/v1/scheduler/storage");

/** Machines use these keys for outputs, so an output that becomes an input is not uploaded again. */
export const storageKeys =
  (secret: Hex): KeyOf =>
  async (hash) =>
    derive(secret, hash);
