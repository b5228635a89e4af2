import { errorTable, exitCode } from "../errors/error.ts";

/** What a hub may answer with. */
export const hubRefusals = {
  ...errorTable(exitCode.usage, {
    PAY_CODE_INVALID: ["The text is not a CONPAY code of the expected kind.", "Scan or copy the whole code again."],
    PAY_REQUEST_INVALID: [
      "A hub does not understand a request.",
      "Update the program; docs/design/pay.md has the routes.",
    ],
    PAY_UNKNOWN: [
      "No such payment channel, POS terminal, order, payment or sale.",
      "Check the hub and device. A new payment channel needs a deposit first.",
    ],
    PAY_ORDER_PAID: ["Another payment has paid this order.", "Nothing was charged. Ask for a new order."],
    PAY_CANCELLED: ["The payment was cancelled.", "Nothing was charged. Pay the order again."],
    PAY_CLOSED: ["The channel or terminal is closed, or its hub is winding down.", "Open a new one."],
    PAY_HUB_REFUSED: [
      "The payment hub's rules on tokens, minimum amounts, merchants or collateral forbid this.",
      "Stay within the named limit, ask the hub's owner, or use another hub.",
    ],
  }),
  ...errorTable(exitCode.budget, {
    PAY_FUNDS_SHORT: ["The payment channel's balance is too low.", "Top it up, or cancel payments that are open."],
    PAY_COVER_SHORT: [
      "The hub's collateral for the POS terminal is too low.",
      "Connect the terminal and try again: the hub adds collateral if it has funds. If this persists, ask the hub's operator.",
    ],
  }),
  ...errorTable(exitCode.timeout, {
    PAY_ORDER_EXPIRED: ["The order has expired.", "Get a new order. If it repeats, set the terminal's clock."],
    PAY_HUB_BUSY: ["A hub is at a limit, stopping, or cannot use its chain.", "Retry later: a retry never pays twice."],
  }),
  ...errorTable(exitCode.verification, {
    PAY_DENIED: [
      "A signature, seal or stamp is not from an authorised party.",
      "Use the right wallet or device and an unmodified code, and check the clock.",
    ],
    PAY_TOTAL_STALE: [
      "Two payments used the same running total: the payment channel has two copies.",
      "Close the channel, and open a new one on each device.",
    ],
  }),
} as const;

/** Every code of purses, tills and hubs. */
export const shopErrors = {
  ...hubRefusals,
  ...errorTable(exitCode.usage, {
    PAY_ORDER_FOREIGN: [
      "A code is for another chain, hub, token or order.",
      "Use a channel with the order's hub and token, or this order's own code.",
    ],
    PAY_STORE_UNUSABLE: [
      "The channel's or terminal's store cannot be opened, belongs to another, or is from a newer version.",
      "Use another store, or update. Do not delete it: it has a key and what is owed.",
    ],
    PAY_TOO_MANY_OPEN: ["A channel has 100 payments with an unknown outcome.", "Connect, and sync it."],
  }),
  ...errorTable(exitCode.budget, {
    PAY_PENDING: [
      "An earlier refund of the sale, or deposit to the channel, is signed and can still go through.",
      "Finish that one first: repeat it with the same amount.",
    ],
    PAY_REFUND_EXCEEDS: [
      "Refunds would be more than was paid, or more than 20 for a sale.",
      "Look at the sale's refunds.",
    ],
    PAY_TAKINGS_SHORT: [
      "The merchant's unsettled revenue does not cover the refund.",
      "Ask again with the merchant's wallet, or after more sales.",
    ],
  }),
  ...errorTable(exitCode.timeout, {
    PAY_HUB_UNREACHABLE: [
      "The payment hub does not answer. The request may have succeeded.",
      "Retry: that never pays twice. In a shop, show the payment code to the terminal.",
    ],
    PAY_TILL_STALE: ["The POS terminal has not synced for 30 days.", "Connect it, and check its clock."],
  }),
  ...errorTable(exitCode.verification, {
    PAY_GUARANTEE_INVALID: [
      "A guarantee is not the hub's for this payment, or its total does not include it.",
      "Do not treat it as paid. Sync when online.",
    ],
    PAY_HUB_DISHONEST: [
      "The hub charged the channel more than it has guarantees for, or this is an old copy.",
      "The channel is blocked. Close it; withdraw if the hub refunds nothing.",
    ],
  }),
} as const;
