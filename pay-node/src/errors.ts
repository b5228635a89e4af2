import { ConunError, type ErrorTable, exitCode } from "@conun/sdk";
import { errorsOf } from "@conun/worker-node/cli";

/** The error codes of hubs, gateways and shops: exit code, what each means, what to do about it. */
export const payNodeErrors = {
  SELLER_BOOKS_UNUSABLE: {
    exit: exitCode.usage,
    what: "The books of a gateway or a shop cannot be opened.",
    hint: "End the other one, or give each an account of its own; else look at the folder that the message names.",
  },
  GATEWAY_JOB_FAILED: {
    exit: exitCode.unexpected,
    what: "A gateway's job brought no result, and its buyers have their payments back.",
    hint: "Look whether workers are at work: `conun job explain JOB 0` says what keeps them away.",
  },
  GATEWAY_FUNDS_LOW: {
    exit: exitCode.usage,
    what: "A gateway refuses requests, since its account has too little CON to post their jobs.",
    hint: "Send it CON. What it is paid in stablecoins does not become CON by itself.",
  },
  GATEWAY_RESULT_WRONG: {
    exit: exitCode.verification,
    what: "A worker has lied to a gateway, which computed the right results itself.",
    hint: "`conun audit-job JOB --challenge`, with another account, takes a part of the liar's stake.",
  },
  X402_UNREACHABLE: {
    exit: exitCode.unexpected,
    what: "An address that was to be fetched, or paid, did not answer.",
    hint: "Check the address and try again. If a payment was on its way, it may have been taken.",
  },
  X402_NOT_PAYABLE: {
    exit: exitCode.usage,
    what: "A seller asks for a payment that cannot be made: on another chain, in another token, or above the limit.",
    hint: "Choose what the message names with --network, --token, --scheme or --max.",
  },
  X402_REFUSED: {
    exit: exitCode.unexpected,
    what: "A seller refused a payment or a refund, or answered with an error.",
    hint: "Read its reason. Where it is busy, try again after the time that it names.",
  },
  SHOP_FILE_INVALID: {
    exit: exitCode.usage,
    what: "The file that says what a shop sells cannot be read, or something in it is wrong.",
    hint: "Correct what the message names; `conun pay shop NEW_FILE --example` writes one that works.",
  },
  SHOP_NOT_RUNNING: {
    exit: exitCode.usage,
    what: "Orders are seen to by their shop, and that does not run.",
    hint: "Start `conun pay shop FILE` as the same user, and name that file with --shop.",
  },
  SHOP_ORDER_REFUSED: {
    exit: exitCode.usage,
    what: "A shop has no such order, or this cannot be done with it as it stands.",
    hint: "`conun pay orders list --all` says how each order stands.",
  },
  SELLER_TOKEN_UNFIT: {
    exit: exitCode.usage,
    what: "A gateway or a shop cannot take a token: it does not move by signatures, or has no rate.",
    hint: "Name a stablecoin like USDC, with what a CON is worth in it: --stablecoin ADDRESS=0.03.",
  },
  PAY_PORT_UNUSABLE: {
    exit: exitCode.usage,
    what: "A hub, gateway or shop cannot listen at its address and port.",
    hint: "Perhaps it runs already. If not, choose another with --port or --host.",
  },
  HUB_JOURNAL_UNUSABLE: {
    exit: exitCode.usage,
    what: "A hub's journal is in use, is another hub's, or cannot be written.",
    hint: "End the other hub, use this one's key and network, or make room on the disk. Never delete a journal.",
  },
} as const satisfies ErrorTable;

export class PayNodeError extends ConunError {}

/** Makes one of these errors: exit code and hint come from the table. */
export const payNodeError = errorsOf(payNodeErrors, PayNodeError);
