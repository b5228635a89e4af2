import type { Address } from "@conun/sdk";
import { computed, signal } from "@preact/signals";
import { remembered } from "../browser/remembered.ts";
import { networks } from "../data/network.ts";

/** Whose money it is that the reader sees and spends. */
export interface Account {
  readonly address: Address;
  /** A wallet of the browser, or a key that this app made and keeps. */
  readonly kind: "browser" | "pocket";
  /** What the wallet calls itself. */
  readonly name: string;
}

/** An account and where its key is, as it is remembered from one visit to the next. */
export interface Connection extends Account {
  /** Which of the browser's wallets: the name that it announces itself by. */
  readonly wallet?: string;
  /** Made by one click to try things, without passphrase and backup: of use on test networks alone. */
  readonly trial?: boolean;
  /** The key with which this browser earns. It has no passphrase. */
  readonly node?: boolean;
}

/** The reader closed a dialog: there is nothing to tell. */
export class Closed extends Error {
  override readonly name = "Closed";
}

const MEMORY = "account";
const read = (): Connection | undefined => {
  try {
    return JSON.parse(remembered.get(MEMORY) ?? "null") ?? undefined;
  } catch {
    return undefined;
  }
};

const chosen = signal<Connection | undefined>(read());

// All tabs use one account: who signs out in one has done so in all.
globalThis.addEventListener?.("storage", ({ key }) => {
  if (key === null || key.endsWith(MEMORY)) chosen.value = read();
});

/** The account that is used, with where its key is. */
export const connection = computed<Connection | undefined>(() => {
  const known = networks.value;
  const testing = known.state === "ready" && known.chosen.faucet !== undefined;
  return chosen.value?.trial === true && !testing ? undefined : chosen.value;
});

/** The account that is used; undefined before the reader has chosen a wallet. */
export const account = computed<Account | undefined>(() => connection.value);

export function use(next: Connection | undefined): void {
  chosen.value = next;
  remembered.set(MEMORY, next === undefined ? "" : JSON.stringify(next));
}
