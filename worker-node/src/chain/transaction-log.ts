import type { TxRecord, TxStatusEvent } from "@conun/sdk/internal";
import type { Logger } from "pino";

type Trouble = TxStatusEvent["type"] | "forgotten";

/** What does not go smoothly, and what to do about it. */
const TEXTS: Partial<Record<Trouble, readonly [text: string, hint: string]>> = {
  replaced: ["a transaction is not mined yet: raising its fee", "gas.max_fee_gwei limits the fee."],
  reorged: ["a transaction's block was reorganised: sending it again", "Nothing is lost."],
  resynced: [
    "another transaction replaced one of ours: sending it again",
    "Unless this was a reorganisation, another process is using this key, and each worker needs its own. Pause one of them, and change its key only when its status shows no open result: only this key can reveal them.",
  ],
  forgotten: [
    "an endpoint accepted a transaction and then lost it: sending it again",
    "If that happens often, put another address first in `rpc`.",
  ],
};

/** Says in the log what held a transaction up. */
export function tellTransaction(
  { type, record }: { readonly type: Trouble; readonly record: TxRecord },
  log: Pick<Logger, "warn">,
): void {
  const [text, hint] = TEXTS[type] ?? [];
  if (text !== undefined) log.warn({ kind: record.kind, nonce: record.nonce, hint }, text);
}

const LEFT = "If gas costs more than gas.max_fee_gwei, raise that limit; otherwise wait a few blocks.";

/** Says what new work waits for after a start. */
export function tellLeft(records: readonly TxRecord[], log: Pick<Logger, "warn">): void {
  if (records.length === 0) return;
  const kinds = records.map(({ kind }) => kind);
  log.warn({ kinds, hint: LEFT }, "transactions from the last run are pending: new work starts when they are mined");
}
