import { max } from "@conun/sdk/internal";
import {
  decodeOrder,
  decodePayment,
  encodeGuarantee,
  guaranteeMessage,
  lessFee,
  lineId,
  paymentId,
  sealOf,
  stampOf,
  voucherMessage,
} from "@conun/sdk/internal/pay";
import { payError } from "@conun/sdk/pay";
import { isSameTag, isSignedWith } from "./key.ts";
import { type Handlers, limitsOf, purseOf, secretWith, tillOf } from "./parts.ts";
import { fundsOf, isPurseOpen, isTillOpen, roomOf, totalOf } from "./rows.ts";
import { DAY_SECONDS } from "./settings.ts";
import { askRoom } from "./tills.ts";

/** How long it goes on without the chain. A withdrawal that it has not seen takes 30 days. */
const BLIND_SECONDS = 7 * DAY_SECONDS;
/** A payment below the minimum deposit divided by this is small: its fee does not pay for storing it. */
const SMALL_PARTS = 100n;

/** One step without an `await`, and without the chain. The same request again gives the same guarantee. */
export const takePayment: Handlers<"/payments">["/payments"] = (hub, request) => {
  const { journal, venue, key } = hub;
  const [order, payment] = [decodeOrder(request.order), decodePayment(request.payment)];
  const [till, purse] = [tillOf(hub, lineId(venue, order)), purseOf(hub, payment.channel)];
  const { payer, token } = purse.channel;
  const id = paymentId(till.id, order, payer, payment.nonce);
  if (!isSameTag(order.stamp, stampOf(secretWith(hub, till), order.id))) {
    throw payError("PAY_DENIED", "The order is not as its POS terminal made it.");
  }
  if (payment.order !== order.id || !isSameTag(payment.seal, sealOf(secretWith(hub, purse), id, payment.ceiling))) {
    throw payError("PAY_DENIED", "The payment was not made for this order.");
  }
  const known = journal.payment(id);
  if (known?.purse === purse.id) return { guarantee: known.guarantee };

  const now = hub.settings.now();
  if (journal.isCancelled(purse.id, id)) throw payError("PAY_CANCELLED", "The payment was cancelled.");
  if (known !== undefined || journal.isPaid(order.id)) throw payError("PAY_ORDER_PAID", "The order is paid already.");
  if (order.expires * 1000 <= now) throw payError("PAY_ORDER_EXPIRED", "The order has expired.");
  if (!isPurseOpen(purse)) throw payError("PAY_CLOSED", "The payment channel is closed.");
  if (!isTillOpen(till)) throw payError("PAY_CLOSED", "The POS terminal is closed.");
  if (order.token !== token || order.chainId !== venue.chainId) {
    throw payError("PAY_HUB_REFUSED", "The order is for another token or chain than the payment channel.");
  }
  const { leastPayment, leastDeposit } = limitsOf(hub, token);
  if (order.amount < leastPayment) {
    throw payError(
      "PAY_HUB_REFUSED",
      `It takes no payment of less than ${leastPayment} of the token's smallest units.`,
    );
  }
  if (now / 1000 - (purse.seenAt ?? now / 1000) > BLIND_SECONDS) {
    throw payError("PAY_HUB_BUSY", "It has not seen the chain for a week.");
  }
  const charged = purse.charged + order.amount;
  if (charged > fundsOf(purse)) throw payError("PAY_FUNDS_SHORT", "The payment channel holds less than that.");
  // A later payment that has arrived first has signed for this one too.
  if (charged > max(payment.ceiling, purse.ceiling)) {
    throw payError("PAY_TOTAL_STALE", "The payment channel has signed for less than its payments add up to.");
  }
  if (!isSignedWith(purse.publicKey, voucherMessage(venue.chainId, purse.id, payment.ceiling), payment.signature)) {
    throw payError("PAY_DENIED", "The voucher is not signed by this payment channel.");
  }
  const net = lessFee(order.amount, order.feeBps);
  if (net > roomOf(till)) {
    askRoom(hub, till, net);
    throw payError("PAY_COVER_SHORT", "Its collateral for this POS terminal is not sufficient yet.");
  }
  if (order.amount < leastDeposit / SMALL_PARTS) {
    const { smallPayments } = hub.allowances;
    if (!smallPayments.allows(payer))
      throw payError("PAY_HUB_BUSY", "It has reached its daily limit of small payments.");
    smallPayments.use(payer);
  }

  const total = totalOf(till) + net;
  const signature = key.sign(guaranteeMessage(venue, till.id, total, id));
  const guarantee = encodeGuarantee({ order: order.id, payer, nonce: payment.nonce, total, signature });
  if (payment.ceiling > purse.ceiling) [purse.ceiling, purse.signature] = [payment.ceiling, payment.signature];
  purse.charged = charged;
  till.best = { total, payment: id, signature };
  till.payments++;
  journal.putPurse(purse);
  journal.putTill(till);
  const places = { purse: purse.id, till: till.id, number: till.payments, single: order.standing ? null : order.id };
  journal.addPayment({ id, ...places, order: order.code, guarantee, at: Math.floor(now) });
  hub.paid.emit(till.id);
  return { guarantee };
};
