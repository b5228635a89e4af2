import { errorsOf } from "@conun/cli-kit/internal";
import { ConunError, exitCode } from "@conun/sdk";
import type { ErrorTable } from "@conun/sdk/internal";

/** The error codes of hubs, gateways and shops: exit code, what each means, what to do about it. */
export const payNodeErrors = {
  SELLER_BOOKS_UNUSABLE: {
    exit: exitCode.usage,
    what: "The database of a gateway or shop cannot be opened.",
    hint: "Stop the other instance, or give each its own account. Otherwise check the folder named in the message.",
  },
  GATEWAY_JOB_FAILED: {
    exit: exitCode.unexpected,
    what: "A gateway's job produced no result, and its buyers were refunded.",
    hint: "Check that workers are active: `conun job explain JOB 0` shows why they skip the job.",
  },
  GATEWAY_FUNDS_LOW: {
    exit: exitCode.usage,
    what: "A gateway refuses requests, because its account has too little CON to post their jobs.",
    hint: "Send it CON. Stablecoin payments are not converted to CON automatically.",
  },
  GATEWAY_RESULT_WRONG: {
    exit: exitCode.verification,
    what: "A worker returned a wrong result to a gateway, which computed the correct results itself.",
    hint: "The gateway challenges it, unless the message says otherwise. In that case, run `conun audit-job JOB --challenge` with another account.",
  },
  X402_UNREACHABLE: {
    exit: exitCode.unexpected,
    what: "The URL to fetch or pay did not respond.",
    hint: "Check the address and try again. If a payment was sent, the error names an Idempotency-Key to send with the retry.",
  },
  X402_NOT_PAYABLE: {
    exit: exitCode.usage,
    what: "A seller asks for a payment that cannot be made: on another chain, in another token, or above the limit.",
    hint: "Set --network, --token, --scheme or --max as the message says.",
  },
  X402_REFUSED: {
    exit: exitCode.unexpected,
    what: "A seller refused a payment or a refund, or answered with an error.",
    hint: "Read the seller's reason. If it is busy, retry after the time it gives.",
  },
  SHOP_FILE_INVALID: {
    exit: exitCode.usage,
    what: "The shop's catalogue file is unreadable or invalid.",
    hint: "Fix the problem named in the message; `conun pay shop NEW_FILE --example` writes one that works.",
  },
  SHOP_NOT_RUNNING: {
    exit: exitCode.usage,
    what: "The shop that manages the orders is not running.",
    hint: "Start `conun pay shop FILE` as the same user, and name that file with --shop.",
  },
  SHOP_ORDER_REFUSED: {
    exit: exitCode.usage,
    what: "The order does not exist, or its state does not allow this action.",
    hint: "`conun pay orders list --all` shows the state of each order.",
  },
  SELLER_TOKEN_UNFIT: {
    exit: exitCode.usage,
    what: "The gateway or shop cannot accept the token: it does not support signed transfers, or has no exchange rate.",
    hint: "Use a stablecoin such as USDC, and give the price of one CON in it: --stablecoin ADDRESS=0.03.",
  },
  PAY_PORT_UNUSABLE: {
    exit: exitCode.usage,
    what: "A payment hub, gateway or shop cannot listen on its address and port.",
    hint: "Check whether it is already running. If not, choose another --port or --host.",
  },
  HUB_JOURNAL_UNUSABLE: {
    exit: exitCode.usage,
    what: "The payment hub's journal is in use, belongs to another hub, or cannot be written.",
    hint: "Stop the other hub, use this hub's key and network, or free disk space. Never delete a journal.",
  },
} as const satisfies ErrorTable;

export class PayNodeError extends ConunError {}

/** Makes one of these errors: exit code and hint come from the table. */
export const payNodeError = errorsOf(payNodeErrors, PayNodeError);
