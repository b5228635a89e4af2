import type { TxRecord, TxStatusEvent } from "@conun/sdk";
import type { Logger } from "pino";

type Trouble = TxStatusEvent["type"] | "forgotten";

/** What does not go smoothly, and what to do about it. */
const TEXTS: Partial<Record<Trouble, readonly [text: string, hint: string]>> = {
  replaced: ["a transaction is not mined: its fee is raised", "gas.max_fee_gwei says how far that may go."],
  reorged: ["the block of a transaction was undone: it is sent again", "Nothing is lost by it."],
  resynced: [
    "another transaction took the place of one of ours: it is sent again",
    "Where that was no reorganisation, somebody else uses this key: each worker needs its own. Pause one of them, and change its key only when its status shows no open result: they can be shown by this key alone.",
  ],
  forgotten: [
    "an endpoint took a transaction and does not know it any more: it is sent again",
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

const LEFT = "Where gas costs more than gas.max_fee_gwei, raise that; else it takes some blocks.";

/** Says what new work waits for after a start. */
export function tellLeft(records: readonly TxRecord[], log: Pick<Logger, "warn">): void {
  if (records.length === 0) return;
  const kinds = records.map(({ kind }) => kind);
  log.warn({ kinds, hint: LEFT }, "transactions of the last run are on their way: new work begins when they are mined");
}
