import { LOAD_METHOD } from "@conun/sdk/internal";
import { JOIN_METHOD, PROFILE_METHOD, STOP_METHOD } from "@conun/sdk/internal/pools";
import { ALLOWANCE_METHOD, FOLLOW_METHOD, RELAY_METHOD } from "@conun/sdk/protocol";
import { toQuantity } from "ethers";
import { LIMITS } from "./limits.ts";

const costing = (points: number, methods: readonly string[]) => methods.map((method) => [method, points] as const);

const SIMULATIONS = ["eth_call", "eth_estimateGas"];
/** Methods that execute code or search. */
const COSTLY = [...SIMULATIONS, "eth_getLogs", "eth_getBlockReceipts", "eth_feeHistory", "eth_getProof"];

/** Methods that the validator answers itself, mostly with a transaction that it pays for. */
export const OWN_METHODS: readonly string[] = [
  RELAY_METHOD,
  ALLOWANCE_METHOD,
  FOLLOW_METHOD,
  JOIN_METHOD,
  LOAD_METHOD,
  PROFILE_METHOD,
  STOP_METHOD,
];

/** What clients, wallets and explorers need, with its points. Nothing of it leaves anything in geth but a transaction. */
const METHODS: ReadonlyMap<string, number> = new Map([
  ...costing(1, ["web3_clientVersion", "net_version", "net_listening", "eth_chainId", "eth_syncing", "eth_accounts"]),
  ...costing(1, ["eth_blockNumber", "eth_getBlockByNumber", "eth_getBlockByHash"]),
  ...costing(1, ["eth_getHeaderByNumber", "eth_getHeaderByHash"]),
  ...costing(1, ["eth_getBlockTransactionCountByNumber", "eth_getBlockTransactionCountByHash"]),
  ...costing(1, ["eth_getTransactionByBlockNumberAndIndex", "eth_getTransactionByBlockHashAndIndex"]),
  ...costing(1, ["eth_sendRawTransaction", "eth_getTransactionByHash", "eth_getTransactionReceipt"]),
  ...costing(1, ["eth_getBalance", "eth_getTransactionCount", "eth_getCode", "eth_getStorageAt"]),
  ...costing(1, ["eth_gasPrice", "eth_maxPriorityFeePerGas"]),
  ...costing(5, COSTLY),
  // These are charged when they run.
  ...costing(1, OWN_METHODS),
]);

export type Id = string | number | null;

export interface Call {
  readonly jsonrpc: "2.0";
  readonly id: Id;
  readonly method: string;
  readonly params: readonly unknown[];
}

export interface Refused {
  readonly jsonrpc: "2.0";
  readonly id: Id;
  readonly error: { readonly code: number; readonly message: string };
}

/** The codes of JSON-RPC and of EIP-1474. */
export const CODES = {
  parse: -32700,
  request: -32600,
  method: -32601,
  params: -32602,
  input: -32000,
  limit: -32005,
  down: -32002,
  rejected: -32003,
};

/** A call is refused with this code and message. */
export class Refusal extends Error {
  readonly code: number;

  constructor(code: number, message: string) {
    super(message);
    this.code = code;
  }
}

export const refused = (id: Id, code: number, message: string): Refused => ({
  jsonrpc: "2.0",
  id,
  error: { code, message },
});

export const pointsOf = (one: Call | Refused): number => ("method" in one ? (METHODS.get(one.method) as number) : 1);

/** Whether a call may keep geth busy for long. A block with all its transactions can have megabytes. */
export const isCostly = ({ method, params }: Call): boolean =>
  COSTLY.includes(method) || (method.startsWith("eth_getBlockBy") && params[1] === true);

/**
 * A stranger's call as geth gets it, or why not. It is made anew of what was checked: geth would take `Method` for `method`.
 *
 * @param head Number of the newest block.
 */
export function admit(value: unknown, head: number): Call | Refused {
  const { id: given, method, params: list } = Object(value) as Record<string, unknown>;
  const id = typeof given === "string" || typeof given === "number" ? given : null;
  const params: unknown = list ?? [];
  if (typeof method !== "string" || !Array.isArray(params)) return refused(id, CODES.request, "invalid request");
  if (!METHODS.has(method)) return refused(id, CODES.method, `the method ${method.slice(0, 64)} does not exist here`);
  if (method === "eth_sendRawTransaction" && typeof params[0] === "string") {
    // A blob would be kept for weeks, and its fee burned for good.
    if (/^0x03/i.test(params[0])) return refused(id, CODES.params, "transactions with blobs are not supported");
    if (params[0].length > 2 + 2 * LIMITS.transactionBytes) {
      return refused(id, CODES.input, `oversized data: a transaction is limited to ${LIMITS.transactionBytes} bytes`);
    }
  }
  if (method !== "eth_getLogs") return { jsonrpc: "2.0", id, method, params };
  const { address, topics, blockHash, fromBlock, toBlock } = Object(params[0]) as Record<string, unknown>;
  const { from, to } = blocksOf({ fromBlock, toBlock }, head);
  if (to - from >= LIMITS.logBlocks) {
    return refused(id, CODES.limit, `the block range is limited to ${LIMITS.logBlocks} blocks`);
  }
  return { jsonrpc: "2.0", id, method, params: [{ address, topics, blockHash, fromBlock, toBlock }] };
}

/**
 * Gives a simulation on the pending block the chain's time. geth dates that block by its machine's clock, at which open
 * deadlines seem to have passed after an outage.
 */
export function atTime(call: Call, time: number): Call {
  const [transaction, block, state = null, overrides] = call.params;
  if (block !== "pending" || !SIMULATIONS.includes(call.method)) return call;
  return { ...call, params: [transaction, block, state, { time: toQuantity(time), ...Object(overrides) }] };
}

/** The blocks that a log filter names. */
export function blocksOf(filter: unknown, head: number): { from: number; to: number; head: number } {
  const { fromBlock, toBlock } = Object(filter) as Record<string, unknown>;
  return { from: numberOf(fromBlock, head), to: numberOf(toBlock, head), head };
}

/** All other names of blocks mean the newest one here, or are refused by geth. */
function numberOf(tag: unknown, head: number): number {
  const text = typeof tag === "string" ? tag.trim() : "";
  if (text === "earliest") return 0;
  return /^0x[\da-f]+$/i.test(text) ? Number(text) : head;
}
