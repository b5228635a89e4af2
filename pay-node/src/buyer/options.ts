import type { Address, Client } from "@conun/sdk";
import type { PayToken } from "@conun/sdk/pay";

/** In the order in which they are tried: the cheapest first. */
export const SCHEMES = ["batch-settlement", "exact", "auth-capture"] as const;

/** A payment that is about to be signed. Amounts are in the token's smallest units. */
export interface Quote {
  readonly scheme: (typeof SCHEMES)[number];
  readonly token: PayToken;
  readonly payTo: Address;
  /** The most that the request costs. */
  readonly amount: bigint;
  /** What goes into the channel with this seller first; the amount is paid out of it. */
  readonly deposit: bigint;
}

export interface PayerOptions {
  /** Its account pays, on its chain. */
  readonly client: Client;
  /** Where channels are kept. One that is lost is found again, with the seller's help. */
  readonly dataDir: string;
  /** What is paid in; CON. */
  readonly token?: Address | undefined;
  /** The most for one request, in the token's smallest units. A deposit is five times that at most. */
  readonly max: bigint;
  /** The first that the seller offers and the account can pay, if left out. */
  readonly scheme?: Quote["scheme"] | undefined;
  /** Is asked before anything is signed; what it throws ends the request. */
  readonly confirm?: ((quote: Quote) => void | Promise<void>) | undefined;
  /** Called before each attempt to send a paid request, from 1. All attempts have the same key and payment. */
  readonly onAttempt?: ((attempt: number, idempotencyKey: string) => void) | undefined;
}
