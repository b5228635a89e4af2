import { type ClientName, DIALECTS, type Dialect, FEW, type Refusal, type RpcError } from "./dialects.ts";
import { BLOCK_AT, isNumber, resultOf, type Upstream } from "./node.ts";

/** What the development chain says of a signed transaction. */
const REFUSALS: readonly (readonly [RegExp, Refusal])[] = [
  [/already imported/i, "known"],
  [/nonce too low/i, "nonceUsed"],
  [/replacement transaction underpriced/i, "outbid"],
  [/insufficient funds/i, "poor"],
];

const OF_TRANSACTION = /^eth_getTransaction(Receipt|ByHash)$/;

/** The development chain, as if it ran another client. @param keepsStates Newest blocks whose state it still has. */
export function speaking(ask: Upstream, client: ClientName, keepsStates: number): Upstream {
  const { noState, pendingHasPool, notIndexed, tooManyLogs, tooManyBlocks }: Dialect = DIALECTS[client];
  return async (method, params) => {
    const at = BLOCK_AT[method];
    const block = at === undefined ? undefined : params[at];
    if (method !== "eth_getBlockByNumber" && isNumber(block) && keepsStates < Infinity) {
      const head = Number(resultOf(await ask("eth_blockNumber", [])));
      if (Number(block) <= head - keepsStates) return noState(method);
    }
    if (method === "eth_getLogs" && tooManyBlocks && blocksOf(params) > FEW) return { error: tooManyBlocks };
    const isRun = method === "eth_call" || method === "eth_estimateGas";
    const asked = isRun && block === "pending" && !pendingHasPool ? params.with(at as number, "latest") : params;
    const reply = await ask(method, asked);
    if ("error" in reply) return { error: said(client, method, reply.error) };
    if (OF_TRANSACTION.test(method) && reply.result === null && notIndexed) return { error: notIndexed };
    const logs = method === "eth_getLogs" ? (reply.result as readonly unknown[]) : [];
    return tooManyLogs && logs.length > FEW ? tooManyLogs(logs) : reply;
  };
}

/** Blocks whose logs are asked for; NaN where they are not named by numbers. */
function blocksOf([filter]: readonly unknown[]): number {
  const { fromBlock, toBlock } = filter as { readonly fromBlock?: string; readonly toBlock?: string };
  return Number(toBlock) - Number(fromBlock) + 1;
}

/** The development chain's error in the words of another client. */
function said(client: ClientName, method: string, error: RpcError): RpcError {
  const { refusals, reverted }: Dialect = DIALECTS[client];
  if (method !== "eth_sendRawTransaction") return error.data === undefined ? error : reverted(error.data);
  const refusal = REFUSALS.find(([text]) => text.test(error.message))?.[1];
  return refusal === undefined ? error : refusals[refusal];
}
