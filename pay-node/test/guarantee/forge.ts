// What no honest program makes: codes with a field changed, and whatever a hub's key can sign.
import type { Address, Hex } from "@conun/sdk";
import type { Order } from "@conun/sdk/pay";
import type { BaseWallet } from "ethers";
import * as codes from "../../../sdk/src/pay/codes/codes.ts";
import { guaranteeMessage, paymentId, randomHex, type Venue } from "../../../sdk/src/pay/messages.ts";

const altering =
  <T>(decode: (code: string) => T, encode: (value: T) => string) =>
  (code: string, changes: Partial<T>): string =>
    encode({ ...decode(code), ...changes });

export const altered = {
  order: altering(codes.decodeOrder, (terms) => codes.makeOrder(terms, randomHex(32)).code),
  payment: altering(codes.decodePayment, codes.encodePayment),
  guarantee: altering(codes.decodeGuarantee, codes.encodeGuarantee),
  takings: altering(codes.decodeTakings, codes.encodeTakings),
};

/** A guarantee that an order is paid, with any total on any line. */
export function forgeGuarantee(hub: BaseWallet, venue: Venue, line: Hex, order: Order, total: bigint): string {
  const [payer, nonce] = [hub.address as Address, randomHex(8)];
  const { digest } = guaranteeMessage(venue, line, total, paymentId(line, order, payer, nonce));
  const signature = hub.signingKey.sign(digest).serialized as Hex;
  return codes.encodeGuarantee({ order: order.id, payer, nonce, total, signature });
}
