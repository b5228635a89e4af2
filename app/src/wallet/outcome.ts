import type { TxStatusEvent } from "@conun/sdk/internal";

/** What became of the money, as far as it is known. */
export type Outcome = "notSent" | "partly" | "refused" | "perhapsSent";

/** Failures after which nobody knows what a wallet did: it may have sent what it was asked for. */
const SILENT: ReadonlySet<unknown> = new Set(["CHAIN_UNAVAILABLE", "TX_DROPPED", "TX_STOPPED", "TX_STUCK"]);

/**
 * What became of the money of something that failed.
 *
 * @param events What was heard of its transactions.
 * @param isWallet Whether a wallet of the browser sends, which tells of a transaction only afterwards.
 */
export function outcomeOf(events: readonly Pick<TxStatusEvent, "type">[], error: unknown, isWallet: boolean): Outcome {
  const last = events.at(-1)?.type;
  if (last === "reverted") return "refused";
  const { code } = (error ?? {}) as { readonly code?: unknown };
  // After a confirmed transaction, silence may have hit only the reading of its outcome.
  if ((isWallet || last === "confirmed") && SILENT.has(code)) return "perhapsSent";
  if (last === undefined) return "notSent";
  if (last === "confirmed") return "partly";
  return events.some(({ type }) => type === "sent") ? "perhapsSent" : "notSent";
}
