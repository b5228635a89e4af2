import { errorTable, exitCode } from "../../errors/error.ts";

/** The codes of lists among those of payments. */
export const listErrors = {
  ...errorTable(exitCode.usage, {
    LIST_COLUMNS_UNCLEAR: [
      "The table's address, amount and message columns cannot be identified.",
      "Call them address, amount and message, or name them by options.",
    ],
    LIST_ROWS_INVALID: ["Rows of a list cannot be paid as they are; nothing was paid.", "Fix or remove them."],
    LIST_KEY_REUSED: [
      "The key belongs to a list with other addresses or amounts.",
      "Give a new key to pay all of this table, or make a table of only those rows that are new.",
    ],
    LIST_UNKNOWN: ["This chain has no such list, or the list no such row.", "Check the code, and the network."],
    LIST_NOT_OVER: ["A list cannot be refunded before it expires.", "Retry then."],
    LIST_CLOSED: ["The list expired, and its payer took back the unclaimed money.", "Ask the payer to pay again."],
  }),
  ...errorTable(exitCode.verification, {
    LIST_INVALID: [
      "A list's file, or what is stored of it, is not what its payer has posted.",
      "Ask the payer for the file as it was written.",
    ],
  }),
  ...errorTable(exitCode.chain, {
    LIST_TOKEN_UNFIT: ["The token does not transfer exact amounts.", "Pay in another token."],
    LIST_RELAY_REFUSED: [
      "The payment hub did not relay the claim: it is unreachable, or the claim exceeds its limits.",
      "Try later or at another hub, or ask the payer or anyone with gas to claim the row: the money goes to its receiver.",
    ],
  }),
  ...errorTable(exitCode.storage, {
    LIST_UNAVAILABLE: [
      "A list's money is on the chain, and its rows cannot be fetched.",
      "Name the list's file in place of its code, or ask the payer to store it again: `conun pay list keep FILE`.",
    ],
  }),
  ...errorTable(exitCode.wallet, {
    LIST_NOT_OURS: ["Another account has paid the list.", "Use the wallet that has paid it."],
    LIST_MESSAGE_UNREADABLE: [
      "A row's message was encrypted for another key; its money can be claimed all the same.",
      "Use the wallet that made the pay code which the payer was given.",
    ],
    PAY_CODE_IMPOSSIBLE: [
      "The wallet cannot derive the same key twice, like some contract and split-key wallets.",
      "Be paid at its address, without messages, or use another wallet.",
    ],
  }),
} as const;
