import { type Actions, withHint } from "@conun/cli-kit/internal";
import { ConunError } from "@conun/sdk";
import type { Context } from "../../globals.ts";

/** The SDK's hints speak of functions; here they name commands. */
const HINTS: Readonly<Record<string, (hint: string) => string>> = {
  BALANCE_TOO_LOW: (hint) => `${hint} \`conun pay get\` shows where to get CON.`,
  PAY_FUNDS_SHORT: () => "Top it up with `conun pay deposit AMOUNT`; `conun pay get` shows where to get CON.",
  PAY_TOO_MANY_OPEN: () => "Run `conun pay balance` with a connection to update their status.",
  PAY_STORE_UNUSABLE: (hint) => `${hint} Choose another file with --purse or --till.`,
};

/** Actions whose errors say which command of `conun pay` helps. */
export const withPayHints =
  (act: Actions<Context>): Actions<Context> =>
  (load) =>
    act(async () => {
      const work = await load();
      return (...given) =>
        work(...given).catch((error: unknown) => {
          const hint = error instanceof ConunError && HINTS[error.code]?.(error.hint);
          throw hint ? withHint(error, hint) : error;
        });
    });
