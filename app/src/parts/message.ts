import { common as t } from "../text/common.ts";

/** An error for readers: what happened, and what to do about it. */
export interface Message {
  readonly message: string;
  readonly hint: string;
}

/** The SDK's errors say both themselves; a browser's own say only that something failed. */
export function messageOf(error: unknown): Message {
  if (!navigator.onLine) return { message: t.offline, hint: t.offlineHint };
  const { code, name, message = String(error), hint = "" } = Object(error) as Readonly<Record<string, string>>;
  if (
    code === "CHAIN_UNAVAILABLE" ||
    code === "NETWORK_UNREACHABLE" ||
    name === "TypeError" ||
    name === "TimeoutError"
  ) {
    return { message: t.unreachable, hint: t.unreachableHint };
  }
  return { message, hint };
}
