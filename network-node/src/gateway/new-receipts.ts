import { toQuantity } from "ethers";
import type { Chain } from "../member/chain.ts";
import type { Receipt, ReceiptsOf } from "./disk-budget.ts";

/** Blocks that are searched at most. A search follows its transactions within seconds, and a block takes one. */
const RECENT_BLOCKS = 10;

/**
 * Finds receipts in the blocks that were made since the last search. It asks by block, because geth decodes a whole block
 * for each receipt that it is asked for: thousands of such calls would hold up consensus.
 */
export function newReceipts(chain: { readonly current: Pick<Chain, "head" | "rpc"> | undefined }): ReceiptsOf {
  let next = 0;
  return async (hashes) => {
    const found = new Map<string, Receipt>();
    if (chain.current === undefined) return found;
    const { rpc } = chain.current;
    const head = chain.current.head().number;
    for (next = Math.max(next, head - RECENT_BLOCKS + 1); next <= head; next++) {
      const block = await rpc.ask<{ transactions: string[] }>("eth_getBlockByNumber", toQuantity(next), false);
      if (!block.transactions.some((hash) => hashes.has(hash))) continue;
      const receipts = await rpc.ask<(Receipt & { transactionHash: string })[]>(
        "eth_getBlockReceipts",
        toQuantity(next),
      );
      for (const receipt of receipts) found.set(receipt.transactionHash, receipt);
    }
    return found;
  };
}
