import { ConunError, errorTable, exitCode } from "../errors/error.ts";
import type { FailureOptions } from "../errors/failure.ts";
import { listErrors } from "./lists/errors.ts";
import { shopErrors } from "./shop-errors.ts";

/** Every code that payments throw, with when it happens and what to do. */
export const payErrors = {
  ...listErrors,
  ...shopErrors,
  ...errorTable(exitCode.usage, {
    PAY_CONTRACTS_MISSING: [
      "This chain lacks a contract that payments need.",
      "Use a network that has them, or deploy them: docs/operate/deployment.md.",
    ],
  }),
  ...errorTable(exitCode.chain, {
    PAY_REVERTED: ["A payment contract reverted with the named error.", "Read the state again: it may have changed."],
  }),
} as const;

/** A code of {@link payErrors}. */
export type PayErrorCode = keyof typeof payErrors;

/** Creates the error of a payment error code. */
export function payError(code: PayErrorCode, message: string, options: FailureOptions = {}): ConunError {
  const { hint, exit } = payErrors[code];
  return new ConunError({ code, message, hint, exitCode: exit, ...options });
}
