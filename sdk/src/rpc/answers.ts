/**
 * What services of a chain say, and what it means. An answer that is empty, one that is late, none at all, and a refusal
 * are four things: only the last one is a no.
 */

/** What an error of a service means for a question. */
export type Meaning =
  /** The contract was run and reverted: that is an answer. */
  | "reverted"
  /** Too many questions: nothing was done, and will be later. */
  | "limited"
  /** No node works behind the address: nothing was done. */
  | "down"
  /** No proper answer came, or none in time: it may have been done. */
  | "unanswered"
  /** The node has not got the block yet. */
  | "behind"
  /** The node has not got it any more. */
  | "pruned"
  /** It leaves out logs that it must have. */
  | "logless"
  /** More than is given at once: ask for less. */
  | "tooMuch"
  /** A no that every node would give. */
  | "refused";

/** An error as a service sends it. */
export interface RpcError {
  readonly code?: unknown;
  readonly message?: unknown;
  readonly data?: unknown;
}

const REVERTED =
  /revert|vm exception|vm execution|evm ?error|out of gas|invalid (opcode|jump)|stack (under|over)flow|write protection/i;

/** What texts mean; codes differ from service to service, and are asked only where no text is known. */
const TEXTS: readonly (readonly [RegExp, Meaning])[] = [
  [
    /rate.?limit|too many requests|request limit|request rate|requests? (count )?exceeded|compute units|throughput|credits|over capacity|overload/i,
    "limited",
  ],
  [
    /pruned|pruning|missing trie node|state already discarded|((?<!pending )state|history) (\S+ )?(is )?(not|un)\s?available|no state available|proof window/i,
    "pruned",
  ],
  [
    /beyond (the )?(current )?head|(header|block)( (#|number )?\S+)? not found|header for hash not found|unknown block|blocks? (specified|is out of range)|block is out of range|BlockOutOfRangeError|unfinalized data|not currently canonical|range is in the future|is not executed|could not be found|pending (state|block) is not available|indexing is not yet complete|beyond latest|initializing/i,
    "behind",
  ],
  [
    /too (large|many|wide)|more than \S+ (results|logs|blocks)|max results|range (limit|exceeds)|block range|exceeds? (the |maximum |max )?(block )?range|limited to|response size|up to a \S+ block/i,
    "tooMuch",
  ],
  [
    /time(d)?[ -]?out|deadline exceeded|context canceled|bad gateway|invalid response|^internal( json-rpc| server)? error\.?$/i,
    "unanswered",
  ],
  [/backend offline|no backend|healthy to serve|(service|temporarily) unavailable|can't route/i, "down"],
];

/** Codes of gateways: of proxyd, which stands before the nodes of rollups, of QuickNode, dRPC, Infura and Ankr; and EIP-4444's. */
const CODES: ReadonlyMap<number, Meaning> = new Map([
  [30, "unanswered"],
  [429, "limited"],
  [4444, "pruned"],
  [-32005, "limited"],
  [-32007, "limited"],
  [-32010, "down"],
  [-32011, "down"],
  [-32012, "limited"],
  [-32013, "unanswered"],
  [-32015, "unanswered"],
  [-32016, "limited"],
  [-32017, "limited"],
  [-32018, "down"],
  [-32019, "behind"],
  [-32024, "limited"],
  [-32097, "limited"],
  [-39001, "behind"],
]);

/** What an error means. @param method What was asked: for logs a bare limit is one of the answer's size. */
export function meaningOf({ code, message, data }: RpcError, method = ""): Meaning {
  const text = typeof message === "string" ? message : "";
  if (REVERTED.test(text) || (typeof data === "string" && /^(reverted )?0x[0-9a-f]{8,}$/i.test(data)))
    return "reverted";
  for (const [pattern, meaning] of TEXTS) if (pattern.test(text)) return meaning;
  if (method === "eth_getLogs" && (code === -32005 || /limit exceeded/i.test(text))) return "tooMuch";
  return CODES.get(Number(code)) ?? "refused";
}

/** What a status of HTTP means that came without a JSON-RPC error. */
export function meaningOfStatus(status: number): Meaning {
  if (status === 429) return "limited";
  if (status === 413) return "tooMuch";
  if ([401, 402, 403, 503].includes(status)) return "down";
  return status >= 500 || status === 408 || status === 499 ? "unanswered" : "refused";
}

/** Whether another node, or the same one later, may answer what this one did not. */
export function isSilence(meaning: Meaning): boolean {
  return meaning !== "reverted" && meaning !== "tooMuch" && meaning !== "refused";
}

/** What to do about each kind of silence. */
export const SILENCE_HINTS: Readonly<Partial<Record<Meaning, string>>> = {
  limited: "The service allows fewer requests: wait, take a larger plan, or add another RPC address.",
  behind: "The node lags behind the chain: wait, or add another RPC address.",
  logless: "The node leaves out logs: add another RPC address, and tell whoever runs this one.",
  pruned: "The node has deleted blocks of the past: add an RPC address of a node that keeps them (an archive).",
};

/** What a node's complaint about a signed transaction says about it. */
export type BroadcastMeaning =
  /** The node has it. */
  | "accepted"
  /** A mined transaction has its nonce: perhaps this very one. */
  | "nonceUsed"
  /** Another one that waits has its nonce, at a higher fee. */
  | "outbid"
  /** Not now: the pool is full, or the fee too low for it. */
  | "notNow"
  | "poor"
  | "refused"
  /** Nobody knows whether a node has it. */
  | "unknown";

/** By the texts of geth, reth, Nethermind, Erigon, Besu, OpenEthereum and anvil. What is not known here is no refusal. */
const BROADCASTS: readonly (readonly [RegExp, BroadcastMeaning])[] = [
  [
    /already ?(known|imported|exists)|known transaction|same hash|already in (the )?(mem)?pool|transaction is already/i,
    "accepted",
  ],
  [/nonce (is )?too low|nonce has already been used|old ?nonce|nonce.*expired|(^|: )mined$/i, "nonceUsed"],
  [
    /replacement ?(transaction|fee|not ?allowed).*|fee too low to replace|could not replace|another transaction with same nonce|replaced by transaction/i,
    "outbid",
  ],
  [/insufficient ?(funds|balance)|exceeds account balance|doesn't have enough funds/i, "poor"],
  [
    /underpriced|fee ?too ?low|gas price (is )?(too low|below)|(less|lower) than (the )?block base fee|below current base fee|pool (is )?(full|overflow)|pool overflow|account limit exceeded|lower nonce|tip too low|nonce ?gap|nonce (is )?too (high|distant|far)|too distant|syncing|not in sync|address already reserved/i,
    "notNow",
  ],
  [
    /invalid (sender|signature|chain|transaction)|wrong chain|intrinsic ?gas|gas ?limit|oversized|too large|negative value|not supported|unsupported transaction|replay-protected|configured cap|fee cap exceeded|higher than max fee|not an? eoa|sender is ?contract|not authori[sz]ed|initcode|method .*(not|does not)|rlp|typed transaction|size exceeds|floor data gas|transaction invalid|recover sender/i,
    "refused",
  ],
];

/** What an error about a broadcast means. Its own texts come first: pools give them codes that gateways use for other things. */
export function meaningOfBroadcast(error: RpcError): BroadcastMeaning {
  const text = typeof error.message === "string" ? error.message : "";
  for (const [pattern, meaning] of BROADCASTS) if (pattern.test(text)) return meaning;
  return error.code === -32601 || error.code === -32602 ? "refused" : "unknown";
}

/** Whether an error answers the question; else another address is asked, or the same one later. */
export function isAnswer(error: RpcError, method: string): boolean {
  if (method === "eth_sendRawTransaction" && meaningOfBroadcast(error) !== "unknown") return true;
  return !isSilence(meaningOf(error, method));
}

/** The service's own error inside one that a library made of it; undefined if there is none. */
export function rpcErrorIn(error: unknown): RpcError | undefined {
  for (let at = error, depth = 0; typeof at === "object" && at !== null && depth < 6; depth++) {
    const { code, message, error: inner, info, cause } = at as Record<string, unknown>;
    if (typeof code === "number" && typeof message === "string") return at as RpcError;
    at = inner ?? info ?? cause;
  }
  return undefined;
}

/** Whether ethers could not read what a node sent: null where a value has to be, or a block or receipt that lacks a field. */
export function isUnreadable(error: unknown): boolean {
  const { code, argument, message } = Object(error) as Record<string, unknown>;
  if (code === "INVALID_ARGUMENT") return argument === "%response";
  return code === "BAD_DATA" && /^invalid value for value\./.test(String(message));
}

/** The status of HTTP inside an error of ethers; undefined if there is none. */
export function statusIn(error: unknown): number | undefined {
  const { info } = (typeof error === "object" && error !== null ? error : {}) as {
    info?: { responseStatus?: unknown };
  };
  const status = Number.parseInt(String(info?.responseStatus), 10);
  return Number.isNaN(status) ? undefined : status;
}
