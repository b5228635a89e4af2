import { decodeRlp, toQuantity } from "ethers";
import type { Chain } from "../member/chain.ts";
import type { Receipt, ReceiptsOf } from "./disk-budget.ts";

/** Blocks that are searched at most. A search follows its transactions within seconds, and a block takes one. */
const RECENT_BLOCKS = 10;

type Fields = [status: string, blockGasSoFar: string, bloom: string, logs: [string, string[], string][]];

function fieldsOf(raw: string): Fields {
  const bytes = Buffer.from(raw.slice(2), "hex");
  // Except for legacy transactions, the type precedes the list (EIP-2718).
  return decodeRlp(bytes.subarray((bytes[0] as number) < 0x80 ? 1 : 0)) as Fields;
}

function receiptAt(receipts: readonly string[], index: number): Receipt {
  const [, gas, , logs] = fieldsOf(receipts[index] as string);
  const gasBefore = index === 0 ? 0 : fieldsOf(receipts[index - 1] as string)[1];
  return {
    gasUsed: toQuantity(BigInt(gas) - BigInt(gasBefore)),
    logs: logs.map(([, topics, data]) => ({ topics, data })),
  };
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
