export const MNEMONIC = "test test test test test test test test test test test junk";

/** A node with a chain of its own for a test, on a free port of this machine. */
export interface ChainNode {
  readonly url: string;
  /** The mnemonic of its funded accounts: publicly known. The node itself signs for the first one. */
  readonly mnemonic: string;
  /** A raw request to the node. */
  request(method: string, ...params: unknown[]): Promise<unknown>;
  /** Gives a new account so much of the chain's coin, in wei. */
  fund(account: string, wei: bigint): Promise<void>;
  stop(): Promise<void>;
}

/** When a development chain makes blocks. */
export interface Mining {
  /** For each transaction as it comes; yes if left out. */
  readonly atOnce?: boolean;
  /** By the clock; never if left out. */
  readonly everySeconds?: number;
}

/** Sends a request to a node. Throws Error with what it answered if that is an error. */
export async function request(url: string, method: string, params: readonly unknown[]): Promise<unknown> {
  const response = await fetch(url, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ jsonrpc: "2.0", id: 1, method, params }),
  });
  const { result, error } = (await response.json()) as { result?: unknown; error?: { message: string } };
  if (error !== undefined) throw new Error(`${method}: ${error.message}`);
  return result;
}
