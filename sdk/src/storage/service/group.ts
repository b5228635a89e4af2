import type { Hex } from "@conun/vm";

/** One storage service of a group. */
export interface GroupMember {
  /** Whose key signs what this member asks of the others. */
  readonly account: Hex;
  /** Base address of its storage service; may have a path. */
  readonly url: string;
}

/** Makes a service one of several that keep each other's content: `docs/operate/storage.md`, "In a group". */
export interface GroupOptions {
  /** The account of this member. */
  readonly self: Hex;
  /** The private key of `self`; or give `sign`. */
  readonly key?: string | undefined;
  /** Signs 32 bytes as they are with the key of `self`, and gives the 65 bytes of the signature in hexadecimal. */
  readonly sign?: ((digest: Hex) => string | Promise<string>) | undefined;
  /** Who is a member now, this one included. Asked several times a second: it has to be cheap. */
  readonly members: () => readonly GroupMember[];
  /** Members that keep each object; the same at all of them. Default 3. */
  readonly copies?: number | undefined;
  /** The private key that signs receipts, the same at all members. It needs no coins. Without it none are signed. */
  readonly keeperKey?: string | undefined;
  /** Seconds for which a member may be away before the others make up for its copies. Default 600. */
  readonly awaySeconds?: number | undefined;
  /** Seconds between two comparisons with the others while nothing happens. Default 120. */
  readonly compareSeconds?: number | undefined;
  /** @internal While it returns true, allowances follow escrows on the chain of `relay`. Asked for each block that is stored. */
  readonly isOpenNetwork?: (() => boolean) | undefined;
}

/** How it stands with the content of one member, as far as it knows. */
export interface GroupStatus {
  readonly self: Hex;
  /** Copies that are wanted of each object: no more than there are members. */
  readonly copies: number;
  /** Pins, and entries of the job book, that are here. */
  readonly objects: number;
  /** Those of them that have fewer copies than wanted at members that answer. */
  readonly underCopied: number;
  /** Unix time in seconds at which all of them were last compared and repaired; null if not since the start. */
  readonly lastRepair: number | null;
  /** Receipts since the start that were signed although no other member had taken a copy. */
  readonly loneReceipts: number;
  readonly members: readonly (GroupMember & { readonly away: boolean })[];
}
