import { ConunError } from "@conun/sdk";
import { type Actions, withHint } from "@conun/worker-node/cli";
import type { Context } from "../../globals.ts";

/** The SDK's hints speak of functions; here they name commands. */
const HINTS: Readonly<Record<string, (hint: string) => string>> = {
  BALANCE_TOO_LOW: (hint) => `${hint} \`conun pay get\` tells where CON can be had.`,
  PAY_FUNDS_SHORT: () => "Top it up with `conun pay deposit AMOUNT`; `conun pay get` tells where CON can be had.",
  PAY_TOO_MANY_OPEN: () => "With a connection `conun pay balance` learns what became of them.",
  PAY_STORE_UNUSABLE: (hint) => `${hint} --purse or --till names another file.`,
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
