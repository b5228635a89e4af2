import { setTimeout as sleep } from "node:timers/promises";
import type { Client } from "@conun/sdk";
import type { TxRecord } from "@conun/sdk/internal";
import { throughOutage } from "@conun/sdk/internal";
import type { Logger } from "pino";
import { withoutLimit } from "./outages.ts";

/**
 * Waits until the chain's state tells what became of transactions: when their nonces are used. Their receipts may come much
 * later, or never.
 */
export async function untilMined(
  { pollingMs, provider, tx }: Pick<Client, "pollingMs" | "provider" | "tx">,
  records: readonly TxRecord[],
  log: Pick<Logger, "warn">,
  signal: AbortSignal,
): Promise<void> {
  const ids = new Set(records.map(({ id }) => id));
  for (;;) {
    const open = (tx?.pending() ?? []).filter(({ id }) => ids.has(id));
    const [first] = open;
    if (first === undefined) return;
    const used = await throughOutage(() => provider.getTransactionCount(first.from), signal, withoutLimit(log));
    if (open.every(({ nonce }) => nonce < used)) return;
    await sleep(pollingMs, undefined, { signal });
  }
}
