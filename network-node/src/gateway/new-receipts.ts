import { toQuantity } from "ethers";
import type { Chain } from "../member/chain.ts";
import type { Receipt, ReceiptsOf } from "./disk-budget.ts";
import { openEnvelope, rlpItems, rlpNumber } from "./rlp.ts";

/** Blocks that are searched at most. A search follows its transactions within seconds, and a block takes one. */
const RECENT_BLOCKS = 10;

function fieldsOf(raw: string): { readonly blockGas: bigint; readonly logs: string } {
  const [_status, blockGas, _bloom, logs = ""] = openEnvelope(raw.slice(2)).fields;
  return { blockGas: rlpNumber(blockGas), logs };
}

function logOf(payload: string): Receipt["logs"][number] {
  const [_address, topics = "", data] = rlpItems(payload);
  return { topics: Array.from(rlpItems(topics), (topic) => `0x${topic}`), data: `0x${data}` };
}

function receiptAt(receipts: readonly string[], index: number): Receipt {
  const { blockGas, logs } = fieldsOf(receipts[index] as string);
  const gasBefore = index === 0 ? 0n : fieldsOf(receipts[index - 1] as string).blockGas;
  return { gasUsed: toQuantity(blockGas - gasBefore), logs: Array.from(rlpItems(logs), logOf) };
}

/**
 * Finds receipts in the blocks that were made since the last search. It asks by block, because geth decodes a whole block
 * for each receipt that it is asked for: thousands of such calls would hold up consensus. It asks for raw
 * receipts, because their JSON form is expensive to write and parse.
 */
export function newReceipts(chain: {
  readonly current: Pick<Chain, "head" | "rpc" | "rawReceipts"> | undefined;
}): ReceiptsOf {
  let next = 0;
  return async (hashes) => {
    const found = new Map<string, Receipt>();
    if (chain.current === undefined) return found;
    const { rpc, rawReceipts } = chain.current;
    const head = chain.current.head().number;
    for (next = Math.max(next, head - RECENT_BLOCKS + 1); next <= head; next++) {
      const block = await rpc.ask<{ transactions: string[] }>("eth_getBlockByNumber", toQuantity(next), false);
      if (!block.transactions.some((hash) => hashes.has(hash))) continue;
      const receipts = await rawReceipts(next);
      if (receipts?.length !== block.transactions.length) throw new Error(`geth has no receipts of block ${next}`);
      for (const [index, hash] of block.transactions.entries()) {
        if (hashes.has(hash)) found.set(hash, receiptAt(receipts, index));
      }
    }
    return found;
  };
}
