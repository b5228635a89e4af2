import { isAnswer, type Meaning, meaningOf } from "./answers.ts";

/** One JSON-RPC request or answer, as it goes over the wire. */
export interface RpcPayload {
  readonly id: number;
  readonly method: string;
  readonly params: unknown;
  readonly jsonrpc: "2.0";
}

/** What a node answered. */
export interface RpcAnswer {
  readonly id: number;
  readonly result?: unknown;
  readonly error?: { readonly code: number; readonly message: string; readonly data?: unknown };
}

/** The address gave no answer; another one may, or this one later. */
export class EndpointError extends Error {
  readonly meaning: Meaning;
  /** Milliseconds that the service asks to be left alone. */
  readonly waitMs: number;

  constructor(message: string, meaning: Meaning, options: { readonly waitMs?: number; readonly cause?: unknown } = {}) {
    super(message, options.cause === undefined ? undefined : { cause: options.cause });
    this.meaning = meaning;
    this.waitMs = options.waitMs ?? 0;
  }
}

/** A way to one RPC address. */
export interface Transport {
  /**
   * Asks, and waits as long as it was told at most.
   *
   * @throws EndpointError if there was no answer; the signal's reason.
   */
  ask(payload: RpcPayload, signal: AbortSignal): Promise<RpcAnswer>;
  close(): void;
}

/** An answer that is one. Throws EndpointError for a service's excuse. */
export function requireAnswer(answer: RpcAnswer, payload: RpcPayload, waitMs = 0): RpcAnswer {
  const { error } = answer;
  if (isSilentlyBehind(answer, payload)) throw new EndpointError("it has not got the block", "behind");
  if (lacksValue(answer, payload)) {
    // A transaction may have been taken all the same.
    throw new EndpointError("it answers null", payload.method === "eth_sendRawTransaction" ? "unanswered" : "down");
  }
  if (isCutShort(answer)) return { id: answer.id, error: CUT_SHORT };
  if (error == null || isAnswer(error, payload.method)) return answer;
  throw new EndpointError(error.message, meaningOf(error, payload.method), { waitMs });
}

/** What a part of an answer is taken for: less has to be asked. */
const CUT_SHORT = { code: -32005, message: "too many logs" };

/** Nethermind can be set to send logs as it finds them, and says behind the last one whether these were all. */
function isCutShort(answer: RpcAnswer): boolean {
  return "_streamStatus" in answer && answer._streamStatus !== "complete";
}

/** Questions about the state, which always have a value. */
const OF_STATE = /^eth_(call|getBalance|getCode|getTransactionCount)$/;

/** Besu does not say that it lacks a block: it has null for values there, and calls the parameters of a range invalid. */
function isSilentlyBehind({ result, error }: RpcAnswer, { method, params }: RpcPayload): boolean {
  if (error == null) return result == null && OF_STATE.test(method);
  const [filter] = Array.isArray(params) ? params : [];
  return method === "eth_getLogs" && /^invalid params$/i.test(error.message) && filter?.toBlock !== undefined;
}

/** Other questions that always have one. For prices of gas ethers makes do without. */
const ALWAYS = /^eth_(blockNumber|estimateGas|feeHistory|getLogs|getProof|getStorageAt|sendRawTransaction)$/;

/** Only what may not exist can be null: a transaction, a receipt, a block other than the newest. */
function lacksValue({ result, error }: RpcAnswer, { method, params }: RpcPayload): boolean {
  const isNewest = method === "eth_getBlockByNumber" && Array.isArray(params) && params[0] === "latest";
  return error == null && result == null && (isNewest || ALWAYS.test(method));
}

/** The answer in a text; undefined if there is none. */
export function parseAnswer(body: string): RpcAnswer | undefined {
  try {
    const answer: unknown = JSON.parse(body);
    if (typeof answer !== "object" || answer === null) return undefined;
    if ("result" in answer || "error" in answer) return answer as RpcAnswer;
    // Some gateways send the bare error.
    return "code" in answer && "message" in answer ? ({ error: answer } as RpcAnswer) : undefined;
  } catch {
    return undefined;
  }
}
