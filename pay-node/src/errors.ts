import { ConunError, type ErrorTable, exitCode } from "@conun/sdk";
import { errorsOf } from "@conun/worker-node/cli";

/** The error codes of hubs, gateways and shops: exit code, what each means, what to do about it. */
export const payNodeErrors = {
  SELLER_BOOKS_UNUSABLE: {
    exit: exitCode.usage,
    what: "The books of a gateway or a shop cannot be opened.",
    hint: "End the other one, or give each an account of its own; else look at the folder that the message names.",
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
} as const satisfies ErrorTable;

export class PayNodeError extends ConunError {}

/** Makes one of these errors: exit code and hint come from the table. */
export const payNodeError = errorsOf(payNodeErrors, PayNodeError);
