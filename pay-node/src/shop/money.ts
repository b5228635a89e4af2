/** Moves the money of a purchase whose state says where it has to go. Each may be done again: nothing is sent twice. */

import { X402_ADDRESSES } from "@conun/contracts";
import { authCaptureEscrowAbi } from "@conun/contracts/internal";
import { failure, type Hex, NOBODY } from "@conun/sdk";
import { formatAmount, PayContract, type Till, tokenContract } from "@conun/sdk/pay";
import { payNodeError } from "../errors.ts";
import { sendOnce, TRANSFER } from "../seller/release.ts";
import type { ShopParts } from "./parts.ts";
import type { Purchase } from "./purchases.ts";

/** A refund that is sent so shortly before the escrow's end might be mined after it. */
const MARGIN_SECONDS = 3600;

const idOf = ({ number }: Purchase): string => `order-${number}`;

function escrowOf({ seller }: ShopParts, purchase: Purchase) {
  const escrow = new PayContract(seller.conun.client, X402_ADDRESSES.escrow, authCaptureEscrowAbi);
  return { escrow, terms: escrow.codec.decodeFunctionData("authorize", purchase.escrow as Hex)[0] };
}

/** @returns False if the escrow's time is over. */
export function capture(shop: ShopParts, purchase: Purchase): Promise<boolean> {
  const { escrow, terms } = escrowOf(shop, purchase);
  return sendOnce(shop.seller.conun.client, idOf(purchase), escrow, "capture", [terms, purchase.amount, 0n, NOBODY]);
}

export async function giveUp(shop: ShopParts, purchase: Purchase): Promise<void> {
  const { escrow, terms } = escrowOf(shop, purchase);
  await sendOnce(shop.seller.conun.client, idOf(purchase), escrow, "void", [terms]);
}

/** @throws ConunError `BALANCE_TOO_LOW`. */
export async function requireMeans({ seller, token }: ShopParts, amount: bigint): Promise<void> {
  const reaches = async (): Promise<boolean> =>
    (await tokenContract(seller.conun.client, token.address).read("balanceOf", [seller.address]))[0] >= amount;
  if ((await reaches()) || (await seller.collect().then(reaches))) return;
  const message = `${seller.address} holds less than the ${formatAmount(amount, token)} that are to be refunded.`;
  throw failure("BALANCE_TOO_LOW", message, { hint: `Send it some of the token ${token.address}.` });
}

export async function payBack(shop: ShopParts, till: Till | undefined, purchase: Purchase): Promise<void> {
  const { seller, token, signal } = shop;
  const { client } = seller.conun;
  const { refund: amount, payer, way } = purchase;
  if (way === "purse") {
    if (till === undefined)
      throw payNodeError("SHOP_ORDER_REFUSED", "A payment channel has paid this: start the shop with its hub.");
    await till.refund(purchase.payment as Hex, { amount, ref: "shop", wallet: client, signal });
    return;
  }
  const once = (contract: PayContract, name: string, args: readonly unknown[]) =>
    sendOnce(client, idOf(purchase), contract, name, args);
  if (purchase.escrow !== undefined) {
    const { escrow, terms } = escrowOf(shop, purchase);
    const [hash] = await escrow.read("getHash", [terms]);
    if ((await escrow.read("paymentState", [hash]))[2] < purchase.amount) return;
    if (Number(terms.refundExpiry) > Date.now() / 1000 + MARGIN_SECONDS) {
      const collector = X402_ADDRESSES.escrowCollectorRefund;
      // Anew each time: another refund may have used an approval up.
      await tokenContract(client, token.address).write("approve", [collector, amount]);
      await once(escrow, "refund", [terms, amount, collector, "0x"]);
      return;
    }
  }
  await once(new PayContract(client, token.address, TRANSFER), "transfer", [payer, amount]);
}
