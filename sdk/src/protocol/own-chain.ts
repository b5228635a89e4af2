import type { Address } from "./primitives.ts";

/** The chain of a network of one's own: its blocks are final at once, and come when somebody sends (docs/design/network.md). */
export const OWN_CHAIN = {
  /** Seconds between blocks after a transaction, for ten blocks. */
  blockSeconds: 1,
  /** And while nobody sends anything. */
  idleSeconds: 15,
  /** Seconds that one block adds to the chain's time at most, however long the network stood still. */
  longestStep: 20,
} as const;

/** Whether a deployment is on such a chain. */
export const hasMembers = (deployment: { readonly chainId?: number; readonly members?: string | undefined }): boolean =>
  deployment.members !== undefined;

/** Wei per unit of gas that a busy gateway asks as a tip. A stored byte takes at least 8 gas, so one CON pays for 125 MB at most. */
export const STORAGE_TIP: bigint = 10n ** 9n;

/** The JSON-RPC method by which a validator says what percentage of its cheap allowance for chain growth is used. */
export const LOAD_METHOD = "conun_load";

/** A member of a network of one's own, as it has published itself. */
export interface NetworkMember {
  readonly account: Address;
  /** A stranger's text, without anything that a terminal would obey. */
  readonly name: string;
  /** Two capital letters; empty where it has published something else. */
  readonly country: string;
  /** Where people reach it, without a slash at the end. */
  readonly url: string;
}
