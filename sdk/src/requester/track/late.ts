import type { Client } from "../../client/client.ts";
import { newestBlock } from "../../client/head.ts";
import { isContractError } from "../../errors/contracts.ts";
import { ConunError } from "../../errors/error.ts";
import { pollUntilFound } from "../../rpc/poll.ts";
import type { TxReceipt } from "../../transactions/record.ts";

/**
 * Whether a contract refused something without saying why. So it is where a transaction was right when it was sent, and others
 * in its own block were faster: the chain's state tells what happened.
 */
export function isUnexplained(error: unknown): boolean {
  return error instanceof ConunError && error.code === "CONTRACT_REVERTED";
}

interface Wanted {
  readonly send: () => Promise<{ readonly receipt: Pick<TxReceipt, "blockNumber"> }>;
  /** Whether the chain has what was wanted. */
  readonly isDone: () => Promise<boolean>;
}

/**
 * Sends what somebody else may have sent meanwhile, in the same block even: what was wanted is done then, and that is no
 * failure.
 *
 * @returns Block from which on the chain tells of it.
 */
export async function unlessDone(
  client: Client,
  signal: AbortSignal | undefined,
  { send, isDone }: Wanted,
): Promise<number> {
  try {
    return (await send()).receipt.blockNumber;
  } catch (error) {
    if (!isContractError(error) && !isUnexplained(error)) throw error;
    // A node that lags does not know of it yet.
    const look = async () => (await isDone()) || undefined;
    if (!(await pollUntilFound(look, client.pollingMs / 4, signal))) throw error;
    return (await newestBlock(client, 0, signal)).number;
  }
}
