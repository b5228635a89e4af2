import { type ClientName, DIALECTS, type Dialect, type RpcReply } from "./dialects.ts";

/** One JSON-RPC request. */
export interface RpcRequest {
  readonly id: number;
  readonly method: string;
  readonly params: readonly unknown[];
}

/** Asks the real node. */
export type Upstream = (method: string, params: readonly unknown[]) => Promise<RpcReply>;

export const hex = (value: number): string => `0x${value.toString(16)}`;

/** Where a method names its block. */
export const BLOCK_AT: Readonly<Record<string, number>> = {
  eth_call: 1,
  eth_estimateGas: 1,
  eth_getBalance: 1,
  eth_getCode: 1,
  eth_getTransactionCount: 1,
  eth_getBlockByNumber: 0,
};

interface LogQuery {
  readonly blockHash?: string;
  readonly fromBlock?: string;
  readonly toBlock?: string;
}

/** How a node differs from one that has the whole chain. */
export interface NodeFaults {
  /** Blocks that it is behind. */
  readonly lag: number;
  /** What it says of logs in blocks that it lacks: nothing, like Infura, or what its client says. */
  readonly beyond: "empty" | "error";
  /** The client that it runs; geth if left out. */
  readonly client?: ClientName | undefined;
}

/** A node that is some blocks behind the real one, as its answers show. */
export async function askLagging(ask: Upstream, request: RpcRequest, faults: NodeFaults): Promise<RpcReply> {
  const { method, params } = request;
  const { lag, beyond, client = "geth" } = faults;
  const { logsBeyond, logsOfUnknown, stateBeyond }: Dialect = DIALECTS[client];
  const head = Math.max(0, Number(resultOf(await ask("eth_blockNumber", []))) - lag);
  const lacks = (block: unknown): boolean => typeof block === "string" && Number(block) > head;
  if (method === "eth_blockNumber") return { result: hex(head) };
  if (method === "eth_getLogs") {
    const query = params[0] as LogQuery;
    if (query.blockHash !== undefined) {
      const block = resultOf(await ask("eth_getBlockByHash", [query.blockHash, false])) as { number: string } | null;
      if (block !== null && !lacks(block.number)) return ask(method, params);
      return beyond === "empty" ? { result: [] } : { error: logsOfUnknown };
    }
    if (beyond === "error" && logsBeyond !== undefined && lacks(query.toBlock)) return { error: logsBeyond };
    if (lacks(query.fromBlock)) return { result: [] };
    return ask(method, [
      { ...query, toBlock: lacks(query.toBlock) || !isNumber(query.toBlock) ? hex(head) : query.toBlock },
    ]);
  }
  if (method === "eth_getBlockReceipts" && lacks(params[0])) return { result: null };
  const at = BLOCK_AT[method];
  if (at !== undefined) {
    const block = params[at] ?? "latest";
    if (isNumber(block)) {
      if (!lacks(block)) return ask(method, params);
      return method === "eth_getBlockByNumber" ? { result: null } : stateBeyond;
    }
    const moved = [...params];
    moved[at] = hex(head);
    return ask(method, moved);
  }
  const reply = await ask(method, params);
  const found = "result" in reply ? (reply.result as { blockNumber?: string; number?: string } | null) : null;
  if (method === "eth_getTransactionReceipt" && lacks(found?.blockNumber)) return { result: null };
  if (method === "eth_getBlockByHash" && lacks(found?.number)) return { result: null };
  if (method === "eth_getTransactionByHash" && lacks(found?.blockNumber)) {
    return { result: { ...found, blockNumber: null, blockHash: null, transactionIndex: null } };
  }
  return reply;
}

/** Logs as nodes give them: those only that have as many topics as were asked for, were it for any value. */
export async function askLogs(ask: Upstream, params: readonly unknown[]): Promise<RpcReply> {
  const reply = await ask("eth_getLogs", params);
  const { topics = [] } = params[0] as { readonly topics?: readonly unknown[] };
  if ("error" in reply) return reply;
  const logs = reply.result as readonly { readonly topics: readonly string[] }[];
  return { result: logs.filter((log) => log.topics.length >= topics.length) };
}

export function isNumber(block: unknown): boolean {
  return typeof block === "string" && block.startsWith("0x");
}

export function resultOf(reply: RpcReply): unknown {
  if ("error" in reply) throw new Error(reply.error.message);
  return reply.result;
}
