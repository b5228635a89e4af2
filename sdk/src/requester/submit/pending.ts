import { sleep } from "../../abort.ts";
import type { Client } from "../../client/client.ts";
import { answered } from "../../errors/revert.ts";
import { type Address, sameAddress } from "../../protocol/primitives.ts";

/** Time for transactions of other programs to be mined. */
const PENDING_MS = 60_000;

/**
 * Waits until all is mined that other programs have sent for an account by now: an earlier run of this one that was killed,
 * or one that uses the same key elsewhere. What is stuck for a minute is not waited for.
 *
 * @throws ConunError `CHAIN_UNAVAILABLE`; the signal's reason.
 */
export async function othersMined(client: Client, account: Address, signal?: AbortSignal): Promise<void> {
  const count = (tag: "latest" | "pending") => client.provider.getTransactionCount(account, tag);
  const look = () =>
    answered(Promise.all([count("latest"), count("pending")]), "Counting the account's transactions", signal);
  const own = sameAddress(client.address, account) ? (client.tx?.pending().length ?? 0) : 0;
  const [before, sent] = await look();
  if (sent - own <= before) return;
  for (const start = performance.now(); performance.now() - start < PENDING_MS;) {
    await sleep(client.pollingMs, signal);
    const [mined, pending] = await look();
    if (mined >= sent || pending <= mined) return;
  }
}
