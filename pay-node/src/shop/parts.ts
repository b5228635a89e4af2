import type { Hex } from "@conun/sdk";
import type { PayToken } from "@conun/sdk/pay";
import type { Seller } from "../seller/seller.ts";
import type { Purchases } from "./purchases.ts";
import type { Stock } from "./stock.ts";

/** What the parts of a shop share. */
export interface ShopParts {
  readonly name: string;
  readonly seller: Seller;
  readonly token: PayToken;
  readonly purchases: Purchases;
  readonly stock: Stock;
  /** The private key that signs tickets. It has no money. */
  readonly ticketSecret: Hex;
  /** Where the public reaches the shop, without a slash at its end. */
  readonly url: string | undefined;
  /** Aborted when the shop stops. */
  readonly signal: AbortSignal;
  readonly onError: (error: unknown) => void;
}

/** An address of the shop, as the public has it. */
export const linkTo = ({ url }: ShopParts, request: Request, path: string): string =>
  (url ?? new URL(request.url).origin) + path;
