/** An error by its code and text, with what a contract reverted with. */
export interface RpcError {
  readonly code: number;
  readonly message: string;
  readonly data?: string | undefined;
}

/** What a node answers. */
export type RpcReply = { readonly result: unknown; readonly _streamStatus?: string } | { readonly error: RpcError };

/** What one of Ethereum's clients says where others say something else. */
export interface Dialect {
  /** Of logs up to a block that it has not got; undefined: it gives those that it has. */
  readonly logsBeyond: RpcError | undefined;
  /** Of logs of a block, by a hash that it does not know. */
  readonly logsOfUnknown: RpcError;
  /** Of the state at a block that it has not got. */
  readonly stateBeyond: RpcReply;
  /** Of the state at a block that it has not got any more. */
  readonly noState: (method: string) => RpcReply;
  /** Of a call that a contract reverted. */
  readonly reverted: (data: string) => RpcError;
  /** Whether `pending` is the newest block with the pool's transactions on top; else it is the newest block. */
  readonly pendingHasPool: boolean;
  /** Of a signed transaction, by what is wrong with it. */
  readonly refusals: Readonly<Record<Refusal, RpcError>>;
  /** Of a transaction that it does not know, and of its receipt; undefined: null. */
  readonly notIndexed?: RpcError;
  /** What it says of more logs than {@link FEW}; undefined: it gives them. */
  readonly tooManyLogs?: (logs: readonly unknown[]) => RpcReply;
  /** What it says of logs of more blocks than {@link FEW}; undefined: it gives them. */
  readonly tooManyBlocks?: RpcError;
}

export type Refusal = "known" | "nonceUsed" | "outbid" | "poor";

const error = (code: number, message: string, data?: string): RpcError => ({
  code,
  message,
  ...(data === undefined ? {} : { data }),
});

const always = (said: RpcError) => (): RpcReply => ({ error: said });

/** Logs, or blocks, that a client with a limit gives at once here: real ones give thousands. */
export const FEW = 8;

const GETHS_REFUSALS: Dialect["refusals"] = {
  known: error(-32000, "already known"),
  nonceUsed: error(-32000, "nonce too low: next nonce 7, tx nonce 6"),
  outbid: error(-32000, "replacement transaction underpriced"),
  poor: error(-32000, "insufficient funds for gas * price + value: balance 0, tx cost 7, overshot 7"),
};

const ERIGON: Dialect = {
  logsBeyond: error(-32602, "block range extends beyond current head block"),
  logsOfUnknown: error(-32000, "block not found: 5af1"),
  stateBeyond: { error: error(-32000, "block 8 is not executed (last executed: 7)") },
  noState: always(error(-32000, "old data not available due to pruning")),
  reverted: (data) => error(3, "execution reverted", data),
  pendingHasPool: false,
  refusals: {
    known: error(-32000, "ALREADY_EXISTS: already known"),
    nonceUsed: error(-32000, "nonce too low"),
    outbid: error(-32000, "FEE_TOO_LOW: replacement transaction underpriced"),
    poor: error(-32000, "insufficient funds"),
  },
  tooManyLogs: always(error(-32602, `query returns too many logs, narrow your filter: ${FEW}`)),
};

const NETHERMIND: Dialect = {
  logsBeyond: error(-32602, "requested block range is in the future"),
  logsOfUnknown: error(-32000, "header not found"),
  stateBeyond: { error: error(-32000, "header not found") },
  noState: always(error(-32002, "No state available for block 7 (0x5af1)")),
  reverted: (data) => error(3, "execution reverted", data),
  pendingHasPool: false,
  refusals: GETHS_REFUSALS,
  tooManyLogs: always(error(-32005, `Too many logs requested. Max logs per response is ${FEW}.`)),
};

/** Besu names what is missing only when gas is estimated. */
const BESU_WITHOUT_STATE: Readonly<Record<string, RpcReply>> = {
  eth_estimateGas: { error: error(-32000, "World state unavailable") },
  eth_call: { error: error(-32603, "Internal error") },
  eth_getTransactionCount: { result: "0x0" },
};

/** Ethereum's clients, by their sources. */
export const DIALECTS = {
  geth: {
    logsBeyond: error(-32602, "block range extends beyond current head block"),
    logsOfUnknown: error(-32000, "unknown block"),
    stateBeyond: { error: error(-32000, "header not found") },
    noState: always(error(-32000, "state not available: historical state 0x5af1")),
    reverted: (data) => error(3, "execution reverted", data),
    pendingHasPool: true,
    refusals: GETHS_REFUSALS,
    notIndexed: error(-32000, "transaction indexing is in progress", "transaction indexing is in progress"),
  },
  erigon: ERIGON,
  "older erigon": { ...ERIGON, logsBeyond: undefined },
  nethermind: NETHERMIND,
  "nethermind that streams logs": {
    ...NETHERMIND,
    tooManyLogs: (logs) => ({ result: logs.slice(0, FEW), _streamStatus: "truncated" }),
  },
  besu: {
    logsBeyond: error(-32602, "Invalid params"),
    logsOfUnknown: error(-32000, "Block not found"),
    stateBeyond: { result: null },
    noState: (method) => BESU_WITHOUT_STATE[method] ?? { result: null },
    reverted: (data) => error(3, "Execution reverted", data),
    pendingHasPool: false,
    refusals: {
      known: error(-32000, "Known transaction"),
      nonceUsed: error(-32001, "Nonce too low"),
      outbid: error(-32000, "Replacement transaction underpriced"),
      poor: error(-32004, "Upfront gas cost exceeds account balance"),
    },
    tooManyBlocks: error(-32005, "Requested range exceeds maximum RPC range limit"),
  },
  reth: {
    logsBeyond: error(-32602, "block range extends beyond current head block: requested 8, head 7"),
    logsOfUnknown: error(-32001, "block not found: hash 0x5af1"),
    stateBeyond: { error: error(-32001, "block not found: 0x8") },
    noState: always(error(-32603, "state at block #7 is pruned")),
    // Without data where the contract gave none.
    reverted: (data) => error(3, "execution reverted", data === "0x" ? undefined : data),
    pendingHasPool: true,
    refusals: {
      ...GETHS_REFUSALS,
      poor: error(-32003, "insufficient funds for gas * price + value: have 0 want 7"),
    },
    tooManyLogs: always(error(-32602, `query exceeds max results ${FEW}, retry with the range 1-7`)),
  },
} as const satisfies Readonly<Record<string, Dialect>>;

export type ClientName = keyof typeof DIALECTS;
