import type { Conun } from "@conun/sdk";
import type { TxStatusEvent } from "@conun/sdk/internal";
import { connect } from "../data/conun.ts";
import { network } from "../data/network.ts";
import { introduced, usedWallet } from "./browser.ts";
import { choose } from "./choose.tsx";
import { type Connection, connection, use } from "./connection.ts";
import { isGone } from "./failure.ts";
import { ask } from "./modal.tsx";
import { lockPockets, openKey } from "./pocket.ts";
import { RestorePocket } from "./restore-pocket.tsx";
import { askPassphrase } from "./unlock-pocket.tsx";

type Listener = (event: TxStatusEvent) => void;
const listeners = new Set<Listener>();

/** Tells what becomes of the account's transactions, until the returned function is called. */
export function watchSending(listener: Listener): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

let open: { readonly key: string; readonly conun: Promise<Conun> } | undefined;

function disconnect(): void {
  void open?.conun.then((old) => old.close()).catch(() => undefined);
  open = undefined;
}

/** Forgets the keys that are open: the next payment takes the passphrase. */
export function lock(): void {
  lockPockets();
  disconnect();
}

// Signed out in another tab: the keys that are open in this one go too.
addEventListener("storage", () => {
  if (connection.value === undefined) lock();
});

/** Has the reader choose another account. */
export async function change(): Promise<void> {
  await choose();
}

/** Has the reader open a backup, whose account is used then. */
export async function restore(): Promise<void> {
  await ask(RestorePocket);
}

/** Uses no account any more. Nothing is deleted: a pocket stays in the browser. */
export function leave(): void {
  lock();
  use(undefined);
}

/** Who signs for an account; asks the reader to open it where it is locked. */
async function signerOf({ kind, address }: Connection): Promise<Parameters<typeof connect>[1]> {
  if (kind === "pocket") return (await openKey(address)) ?? askPassphrase(address);
  return introduced(await usedWallet(), network());
}

/** The account with who signs for it. Where its wallet is gone, the reader is told so and chooses another one. */
async function usable(): Promise<Parameters<typeof connect>[1]> {
  try {
    return await signerOf(connection.value ?? (await choose()));
  } catch (error) {
    if (!isGone(error)) throw error;
    return signerOf(await choose(error));
  }
}

const key = (): string => `${network().id} ${connection.value?.address}`;

/** The SDK that signs with the account that is used. One of them is kept, as it watches what it has sent. */
export async function connected(): Promise<Conun> {
  if (connection.value !== undefined && open?.key === key()) return open.conun;
  const signer = await usable();
  disconnect();
  const onStatus: Listener = (event) => {
    for (const listener of listeners) listener(event);
  };
  const conun = connect(network(), signer, { onStatus });
  const opened = { key: key(), conun };
  open = opened;
  conun.catch(() => {
    if (open === opened) open = undefined;
  });
  return conun;
}
