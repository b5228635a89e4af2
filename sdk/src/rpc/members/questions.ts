import { LOAD_METHOD } from "../../protocol/own-chain.ts";
import type { RpcPayload } from "../transport.ts";

/** How the answers of members to a question are held against each other. */
export type Kind =
  /** It is about blocks, which are final: all who have them say the very same. */
  | "fact"
  /** It is a number that honest members tell differently, by their pools and their newest blocks. */
  | "guess"
  /** It is about what waits in a pool: one member that has it is enough. */
  | "pool";

/** Where the block stands among the parameters of questions about one. */
const BLOCK_AT: Readonly<Record<string, number>> = {
  ...{ eth_call: 1, eth_getBalance: 1, eth_getCode: 1, eth_getTransactionCount: 1, eth_getStorageAt: 2 },
  ...{ eth_getBlockByNumber: 0, eth_getBlockReceipts: 0 },
};
const GUESSES = /^eth_(estimateGas|gasPrice|maxPriorityFeePerGas)$/;
const FACTS = /^eth_(chainId|getLogs|getBlockByHash|getTransactionReceipt)$/;

const listOf = ({ params }: RpcPayload): readonly unknown[] => (Array.isArray(params) ? params : []);
const isNewest = (tag: unknown): boolean => tag == null || tag === "latest" || tag === "safe" || tag === "finalized";

export function kindOf(payload: RpcPayload): Kind {
  const at = BLOCK_AT[payload.method];
  if (at !== undefined) return listOf(payload)[at] === "pending" ? "guess" : "fact";
  if (payload.method === LOAD_METHOD) return "guess";
  return GUESSES.test(payload.method) ? "guess" : FACTS.test(payload.method) ? "fact" : "pool";
}

/** A question about the newest block as one about a given block; undefined for all others. */
export function pinning(payload: RpcPayload): ((block: string) => RpcPayload) | undefined {
  const params = listOf(payload);
  const at = BLOCK_AT[payload.method];
  if (at !== undefined && isNewest(params[at])) {
    return (block) => ({ ...payload, params: Object.assign([...params], { [at]: block }) });
  }
  const filter = Object(params[0]) as Record<string, unknown>;
  if (payload.method !== "eth_getLogs" || filter.blockHash != null || !isNewest(filter.toBlock)) return undefined;
  return (toBlock) => {
    const fromBlock = isNewest(filter.fromBlock) ? toBlock : filter.fromBlock;
    return { ...payload, params: [{ ...filter, fromBlock, toBlock }] };
  };
}
