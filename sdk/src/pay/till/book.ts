/** What a till stores. Nothing that it reads for a payment grows with its history. */
import type { Client } from "../../client/client.ts";
import type { Address, Hex } from "../../protocol/primitives.ts";
import type { LineView } from "../chain.ts";
import { decodeOrder, type Order } from "../codes/codes.ts";
import { payError } from "../errors.ts";
import type { Device, KnownHub } from "../hub/client.ts";
import type { Line, LineTotal, RefundTerms, Venue } from "../messages.ts";
import { change, type Key, read, sortable } from "../store/records.ts";
import type { PayStore } from "../store/store.ts";
import type { PayToken } from "../token.ts";

export interface TillHead extends Venue {
  readonly format: number;
  readonly key: Hex;
  readonly hub: KnownHub;
  readonly token: PayToken;
  readonly name: string;
  readonly id: Hex;
  readonly line: Line;
  /** The merchant's signature of the line. */
  readonly approval?: Hex | undefined;
  /** All that it has ever called paid, less the fee. */
  readonly shown: bigint;
  readonly sales: number;
  /** The highest total that the hub has signed. */
  readonly best?: LineTotal | undefined;
  /** The line as the till itself saw it, and when in unix seconds: by its clock or the chain's, whichever is behind. */
  readonly seen?: (LineView & { readonly at: number }) | undefined;
  /** Payments that it has had from the hub's list. */
  readonly heard: number;
  /** Whether the hub takes no more payments for it. */
  readonly stopped: boolean;
  /** The total at which it has agreed to end. */
  readonly last?: bigint | undefined;
  /** Sales with a refund that is not at a safe depth yet. */
  readonly refunding: readonly Hex[];
}

/** Money back to a customer. */
export interface Refund extends RefundTerms {
  /** Milliseconds since 1970. */
  readonly at: number;
  /** `open`: not on the chain yet; a sync sends it once takings reach. */
  readonly state: "open" | "paid";
}

/** A payment that a till has called paid. */
export interface Sale {
  /** The same as the payment's in its purse. */
  readonly id: Hex;
  /** Its place among the till's sales, from 1. */
  readonly number: number;
  readonly order: Order;
  readonly payer: Address;
  /** What the hub keeps of the order's amount. */
  readonly fee: bigint;
  /** Milliseconds since 1970. */
  readonly at: number;
  /** What the till shows a phone without a connection. */
  readonly guarantee: string;
  readonly refunds: readonly Refund[];
}

export type StoredSale = Omit<Sale, "order"> & { readonly order: string };

export interface StoredOrder {
  readonly code: string;
  /** When it was made, in milliseconds since 1970. */
  readonly at: number;
  /** Its first sale. */
  readonly sale?: Hex | undefined;
}

/** What the parts of a till work with. */
export interface TillParts {
  readonly store: PayStore;
  readonly device: Device;
  /** As it was when the till was loaded: for what never changes. */
  readonly first: TillHead;
  readonly client: () => Promise<Client>;
  readonly confirmations: number | undefined;
  readonly now: () => number;
}

export const HEAD: Key<TillHead> = "till";
export const orderKey = (id: Hex): Key<StoredOrder> => `till/order/${id}`;
export const saleKey = (id: Hex): Key<StoredSale> => `till/sale/${id}`;
export const numberKey = (number: number): Key<string> => `till/number/${sortable(number)}`;
/** Leads to the sale that was made or refunded then. */
export const timeKey = (at: number, id = ""): Key<string> => `till/time/${sortable(at)}/${id}`;

export const saleOf = (stored: StoredSale): Sale => ({ ...stored, order: decodeOrder(stored.order) });

export const headOf = async ({ store }: TillParts): Promise<TillHead> => (await read(store, HEAD)) as TillHead;

export function amend({ store }: TillParts, changes: (head: TillHead) => Partial<TillHead>): Promise<TillHead> {
  return change(store, [HEAD], (one) => {
    const was = one.get(HEAD) as TillHead;
    const head = { ...was, ...changes(was) };
    one.put(HEAD, head);
    return head;
  });
}

/** @throws ConunError `PAY_UNKNOWN`. */
export async function loadSale({ store }: TillParts, id: Hex): Promise<Sale> {
  const stored = await read(store, saleKey(id));
  if (stored === undefined) throw payError("PAY_UNKNOWN", "This terminal has no such sale.");
  return saleOf(stored);
}
