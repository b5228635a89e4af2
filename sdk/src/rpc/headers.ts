import { steadyNow } from "../steady-time.ts";
import type { RpcAnswer, RpcPayload, Transport } from "./transport.ts";

const HEADER_METHODS: Readonly<Record<string, string>> = {
  eth_getBlockByNumber: "eth_getHeaderByNumber",
  eth_getBlockByHash: "eth_getHeaderByHash",
};
/** Transactions in a block above which their hashes are larger than its header. */
const MANY_TRANSACTIONS = 24;
/** Milliseconds for which a node that refused a header is asked for whole blocks. */
const REFUSED_MS = 600_000;

/**
 * A transport whose blocks list no transaction hashes, which grow with the chain's load. Once it has seen a large block, it
 * asks for headers. These methods are not standard, so it falls back to blocks where they fail.
 */
export function headersOnly(transport: Transport): Transport {
  let isLoaded = false;
  let refusedUntil = Number.NEGATIVE_INFINITY;
  const ask = async (payload: RpcPayload, signal: AbortSignal): Promise<RpcAnswer> => {
    const method = HEADER_METHODS[payload.method];
    const [block, inFull] = Array.isArray(payload.params) ? payload.params : [];
    if (method === undefined || inFull !== false) return transport.ask(payload, signal);
    if (isLoaded && steadyNow() >= refusedUntil) {
      const header = await transport.ask({ ...payload, method, params: [block] }, signal).catch(() => undefined);
      signal.throwIfAborted();
      if (header?.result != null) return withoutTransactions(header);
      if (header === undefined || header.error != null) refusedUntil = steadyNow() + REFUSED_MS;
    }
    const answer = await transport.ask(payload, signal);
    isLoaded ||= Object(answer.result).transactions?.length > MANY_TRANSACTIONS;
    return answer.result == null ? answer : withoutTransactions(answer);
  };
  return { ask, close: () => transport.close() };
}

const withoutTransactions = (answer: RpcAnswer): RpcAnswer => ({
  ...answer,
  result: { ...Object(answer.result), transactions: [] },
});
