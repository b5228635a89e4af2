import { AbiCoder, isError, isHexString } from "ethers";
import { abortable } from "../abort.ts";
import { compiled, loadedContracts } from "../protocol/abi/contracts.ts";
import { decodeFields } from "../protocol/abi/decode.ts";
import {
  isSilence,
  isUnreadable,
  type Meaning,
  meaningOf,
  meaningOfStatus,
  rpcErrorIn,
  SILENCE_HINTS,
  statusIn,
} from "../rpc/answers.ts";
import { ContractError } from "./contracts.ts";
import { ConunError } from "./error.ts";
import { failure } from "./failure.ts";

const REASON_SELECTOR = "0x08c379a0"; // Error(string)
const PANIC_SELECTOR = "0x4e487b71"; // Panic(uint256)

/**
 * What a contract's revert data says.
 *
 * @param data Revert data; empty where the node gave none.
 * @param cause The error that brought it.
 */
export function decodeRevert(data: string, cause?: unknown): ConunError {
  const selector = data.slice(0, 10);
  for (const contract of loadedContracts()) {
    const { codec, items } = compiled(contract);
    const item = items.get(selector);
    if (item?.name === undefined || selector.length !== 10) continue;
    try {
      const values = decodeFields(item.inputs ?? [], codec.decodeErrorResult(item.name, data));
      return new ContractError(contract, item.name, values, cause);
    } catch {
      break; // the selector of a known error, but not its data
    }
  }
  const details = { data };
  return failure("CONTRACT_REVERTED", `A contract reverted${plainReason(selector, data)}.`, { cause, details });
}

function plainReason(selector: string, data: string): string {
  try {
    const rest = `0x${data.slice(10)}`;
    if (selector === REASON_SELECTOR) return `: ${AbiCoder.defaultAbiCoder().decode(["string"], rest)[0]}`;
    if (selector === PANIC_SELECTOR) return ` with panic ${AbiCoder.defaultAbiCoder().decode(["uint256"], rest)[0]}`;
  } catch {
    // not what its selector says: shown raw
  }
  return data === "0x" || data === "" ? " without data" : ` with unknown data ${data.slice(0, 74)}`;
}

/**
 * Anything thrown by a provider, signer or wallet as an error of the SDK. Its own errors pass through, an abort too.
 */
export function chainError(error: unknown, doing: string): Error {
  if (error instanceof ConunError) return error;
  if (error instanceof Error && error.name === "AbortError") return error;
  const data = revertData(error);
  if (data !== undefined) return decodeRevert(data, error);
  const cause = { cause: error };
  if (isError(error, "ACTION_REJECTED")) {
    return failure("WALLET_DECLINED", `${doing}: the wallet's owner declined.`, cause);
  }
  if (isError(error, "INSUFFICIENT_FUNDS"))
    return failure("GAS_TOO_LOW", `${doing}: too little to pay for gas.`, cause);
  const meaning = silenceOf(error);
  if (meaning !== undefined) {
    const hint = SILENCE_HINTS[meaning];
    return failure("CHAIN_UNAVAILABLE", `${doing}: the node does not answer: ${shortMessage(error)}`, {
      ...(hint === undefined ? {} : { hint }),
      cause: error,
      details: { meaning },
    });
  }
  return failure("CHAIN_REFUSED", `${doing}: ${shortMessage(error)}`, cause);
}

/** What a node answers, or the signal's reason. @throws as {@link chainError} has it. */
export function answered<T>(asked: Promise<T>, doing: string, signal?: AbortSignal): Promise<T> {
  return abortable(asked, signal).catch((error) => {
    signal?.throwIfAborted();
    throw chainError(error, doing);
  });
}

/** Why a service gave no answer, whatever way leads to it; undefined if it gave one, were it a no. */
export function silenceOf(error: unknown): Meaning | undefined {
  if (error instanceof ConunError) {
    const otherwise = error.code === "CHAIN_UNAVAILABLE" ? "unanswered" : undefined;
    return (error.details.meaning as Meaning | undefined) ?? otherwise;
  }
  if (isUnreadable(error)) return "unanswered";
  const said = rpcErrorIn(error);
  const status = statusIn(error);
  const unanswered = isError(error, "TIMEOUT") || isError(error, "NETWORK_ERROR") || isError(error, "SERVER_ERROR");
  const meaning = said !== undefined ? meaningOf(said) : status !== undefined ? meaningOfStatus(status) : undefined;
  return meaning !== undefined && isSilence(meaning) ? meaning : unanswered ? "unanswered" : undefined;
}

/** Revert data anywhere in an error; `0x` where a call reverted without any; undefined if it is no revert. */
export function revertData(error: unknown): string | undefined {
  for (let at = error, depth = 0; typeof at === "object" && at !== null && depth < 6; depth++) {
    const { data, error: inner, info, cause } = at as Record<string, unknown>;
    if (isHexString(data) && (data.length >= 10 || isError(at, "CALL_EXCEPTION"))) return data;
    if (typeof data === "object" && data !== null && isHexString((data as { data?: unknown }).data)) {
      return (data as { data: string }).data;
    }
    if (isError(at, "CALL_EXCEPTION") && data === null) return isRevert(at) ? "0x" : undefined;
    at = inner ?? info ?? cause;
  }
  return undefined;
}

/** ethers calls each call that failed a revert; what the node itself said tells. */
function isRevert(error: Error): boolean {
  const said = rpcErrorIn(error);
  return said === undefined ? /revert/i.test(error.message) : meaningOf(said) === "reverted";
}

function shortMessage(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  if (isUnreadable(error)) return "what it sends lacks a value";
  const { shortMessage: short, error: inner, info } = error as Error & Record<string, unknown>;
  const rpc = (inner ?? (info as { error?: unknown } | undefined)?.error) as { message?: unknown } | undefined;
  if (typeof rpc?.message === "string") return rpc.message;
  return typeof short === "string" ? short : error.message;
}
