import { useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { payFailures } from "../../text/pay/failures.ts";
import { payWords } from "../../text/pay/shared.ts";
import { Closed } from "../../wallet/account.ts";
import { inWords } from "../../wallet/failure.ts";

export const codeOf = (error: unknown): unknown => Object(error).code;

/** A failure in the reader's words. */
export const said = (message: string, hint = ""): Error => Object.assign(new Error(message), { hint });

/** What a purse, a till or a list threw, in the reader's language; anything else as it is. */
export function worded(error: unknown): unknown {
  const code = String(codeOf(error));
  const { limitText: limit, closed }: Record<string, unknown> = Object(Object(error).details);
  if (closed === "terminal") return said(payWords.terminalClosed, payWords.terminalClosedHint);
  if (typeof limit === "string") return said(payWords.aboveLimit(limit), payWords.aboveLimitHint);
  const words = payFailures as Readonly<Record<string, string | undefined>>;
  const known = words[code];
  // Where there is no advice, the details are in what was thrown.
  return known === undefined ? error : said(known, words[`${code}_hint`] ?? (error as Error).message);
}

/** For dialogs and buttons, which show what their work throws. */
export const inPayWords = <T,>(work: Promise<T>): Promise<T> =>
  work.catch((error: unknown) => Promise.reject(worded(error)));

/** What went wrong. Unlike `Trouble` it does not blame a missing connection: purses and tills work without one. */
export function Problem({ error }: { readonly error: unknown }): JSX.Element | null {
  if (error === undefined) return null;
  const { message, hint } = inWords(worded(error)) as Error & { readonly hint: string };
  return (
    <p class="notice trouble" role="alert">
      <strong>{message}</strong> {hint}
    </p>
  );
}

export interface Task {
  readonly busy: boolean;
  readonly failed: unknown;
  /** Does nothing while the last one runs. */
  readonly run: (work: () => Promise<unknown>) => void;
}

/** One thing at a time that the reader has asked for, and why the last one failed. */
export function useTask(): Task {
  const busy = useSignal(false);
  const failed = useSignal<unknown>(undefined);
  const run = async (work: () => Promise<unknown>): Promise<void> => {
    if (busy.value) return;
    busy.value = true;
    failed.value = undefined;
    try {
      await work();
    } catch (error) {
      if (!(error instanceof Closed)) failed.value = error;
    } finally {
      busy.value = false;
    }
  };
  return { busy: busy.value, failed: failed.value, run };
}
