import { ConunError, type ErrorTable, exitCode } from "@conun/sdk";
import { errorsOf } from "@conun/worker-node/cli";

/** The error codes of hubs, gateways and shops: exit code, what each means, what to do about it. */
export const payNodeErrors = {
  PAY_PORT_UNUSABLE: {
    exit: exitCode.usage,
    what: "A hub, gateway or shop cannot listen at its address and port.",
    hint: "Perhaps it runs already. If not, choose another with --port or --host.",
  },
} as const satisfies ErrorTable;

export class PayNodeError extends ConunError {}

/** Makes one of these errors: exit code and hint come from the table. */
export const payNodeError = errorsOf(payNodeErrors, PayNodeError);
