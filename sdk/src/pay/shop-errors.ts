import { errorTable, exitCode } from "../errors/error.ts";

/** What a hub may answer with. */
export const hubRefusals = {
  ...errorTable(exitCode.usage, {
    PAY_CODE_INVALID: [
      "A text is no code of CONPAY, or not of the kind that is needed here.",
      "Scan or copy it once more, whole.",
    ],
    PAY_REQUEST_INVALID: [
      "A hub does not understand a request.",
      "Update the program; docs/design/pay.md has the routes.",
    ],
    PAY_UNKNOWN: [
      "There is no such purse, till, order, payment or sale here.",
      "See that it is the right hub and device. A new purse needs a deposit first.",
    ],
    PAY_ORDER_PAID: ["Another payment has paid this order.", "Nothing was charged. Ask the till for a new order."],
    PAY_CANCELLED: ["The payment was cancelled.", "Nothing was charged. Pay the order again."],
    PAY_CLOSED: ["The purse or till is closed, or its hub is winding down.", "Open a new one."],
    PAY_HUB_REFUSED: [
      "A hub's rules do not allow this: its tokens, least amounts, merchants, or the money that it binds.",
      "Keep to what the message names, ask the hub's owner, or use another hub.",
    ],
  }),
  ...errorTable(exitCode.budget, {
    PAY_FUNDS_SHORT: ["The purse holds less than the order costs.", "Top it up, or cancel payments that are open."],
    PAY_COVER_SHORT: [
      "The hub's deposit behind a till does not reach for this amount.",
      "With a connection the hub adds to it within minutes. For larger amounts ask the hub's owner.",
    ],
  }),
  ...errorTable(exitCode.timeout, {
    PAY_ORDER_EXPIRED: ["The order's time is over.", "Ask the till for a new order. If that is too, set its clock."],
    PAY_HUB_BUSY: [
      "A hub is at a limit, stopping, or cannot use its chain.",
      "Ask again later: that never pays twice.",
    ],
  }),
  ...errorTable(exitCode.verification, {
    PAY_DENIED: [
      "A signature, seal or stamp is not that of who may do this.",
      "Use the right wallet or device, and a code that nobody has changed. See that the clock is right.",
    ],
    PAY_TOTAL_STALE: [
      "A payment's running total was used for another payment: there are two copies of the purse.",
      "Close the purse, and open a new one on each device.",
    ],
  }),
} as const;

/** Every code of purses, tills and hubs. */
export const shopErrors = {
  ...hubRefusals,
  ...errorTable(exitCode.usage, {
    PAY_ORDER_FOREIGN: [
      "A code is for another chain, hub, token or order.",
      "Use a purse with the order's hub and token, or the code that belongs to this order.",
    ],
    PAY_STORE_UNUSABLE: [
      "The store of a purse or till cannot be opened, holds another one, or was written by a newer version.",
      "Use another store, or update. Do not delete it: it has a key and what is owed.",
    ],
    PAY_TOO_MANY_OPEN: ["A purse has 100 payments whose outcome it does not know.", "Connect, and sync it."],
  }),
  ...errorTable(exitCode.budget, {
    PAY_REFUND_EXCEEDS: [
      "Refunds would be more than was paid, or more than 20 for a sale.",
      "Look at the sale's refunds.",
    ],
    PAY_TAKINGS_SHORT: [
      "The takings that the merchant has not had yet do not reach for a refund.",
      "Ask again with the merchant's wallet, or after more sales.",
    ],
  }),
  ...errorTable(exitCode.timeout, {
    PAY_HUB_UNREACHABLE: [
      "A hub does not answer. It may have done what it was asked.",
      "Ask again: that never pays twice. In a shop, show the payment's code to the till.",
    ],
    PAY_TILL_STALE: ["A till has not seen the chain for 30 days.", "Connect it, and see that its clock is right."],
  }),
  ...errorTable(exitCode.verification, {
    PAY_GUARANTEE_INVALID: [
      "A guarantee is not the hub's for this payment, or its total does not include it.",
      "Do not take it for paid. Sync when there is a connection.",
    ],
    PAY_HUB_DISHONEST: [
      "A hub has charged a purse for more than it has guarantees for, or the purse is an old copy.",
      "The purse pays no more. Close it; withdraw if the hub gives nothing back.",
    ],
  }),
} as const;
