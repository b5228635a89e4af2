import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { JsonRpcProvider, Transaction, type TransactionLike, type TypedDataField, Wallet } from "ethers";

/** How a signer speaks. */
export type Dialect = "web3signer" | "clef" | "sends";

/** An external signer on a free port of this machine, with the keys that it is given. */
export interface TestSigner {
  readonly url: string;
  /** Requests that were carried out. */
  readonly asked: readonly string[];
  stop(): Promise<void>;
}

/** What it does to what it is asked to sign. */
export interface SignerHabits {
  readonly dialect?: Dialect;
  /** Node to which it sends, with the dialect `sends`. */
  readonly rpc?: string;
  readonly change?: (transaction: TransactionLike) => TransactionLike;
  /** Signs with the last of its keys, whatever it is asked for. */
  readonly mixesUp?: boolean;
  readonly declines?: boolean;
  /** What it says to a request that it does not know; what geth says if left out. */
  readonly unknown?: (method: string) => { readonly code: number; readonly message: string };
  /** Does what it is asked to, and hangs up before it has said so. */
  readonly hangsUpOn?: string;
}

interface TypedData {
  readonly domain: object;
  readonly types: Record<string, TypedDataField[]>;
  readonly message: Record<string, unknown>;
}

class Refusal extends Error {
  readonly code: number;
  constructor(code: number, message: string) {
    super(message);
    this.code = code;
  }
}

/** Starts a signer. @param keys Private keys of its accounts. */
export async function startSigner(keys: readonly string[], habits: SignerHabits = {}): Promise<TestSigner> {
  const { dialect = "web3signer", change = (same) => same, mixesUp = false, declines = false } = habits;
  const { unknown = (method) => ({ code: -32601, message: `the method ${method} does not exist` }) } = habits;
  const wallets = keys.map((key) => new Wallet(key));
  const asked: string[] = [];
  const walletOf = (address: unknown): Wallet => {
    const found = mixesUp
      ? wallets.at(-1)
      : wallets.find((wallet) => wallet.address.toLowerCase() === String(address).toLowerCase());
    if (found === undefined) throw new Refusal(-32000, `no key for account ${String(address)}`);
    if (declines) throw new Refusal(-32000, "request denied");
    return found;
  };
  const signTransaction = async ([request]: readonly unknown[]): Promise<string> => {
    if (request === undefined) throw new Refusal(-32602, "missing value for required argument 0");
    const { from, gas, type, ...rest } = request as Record<string, string>;
    const like = { ...rest, gasLimit: gas, type: type === undefined ? null : Number(type) } as TransactionLike;
    return walletOf(from).signTransaction(Transaction.from(change(like)));
  };
  const signTyped = ([address, data]: readonly unknown[]): Promise<string> => {
    const { domain, types, message } = (typeof data === "string" ? JSON.parse(data) : data) as TypedData;
    const { EIP712Domain: _, ...own } = types;
    return walletOf(address).signTypedData(domain, own, message);
  };
  const send = async ([request]: readonly unknown[]): Promise<string> => {
    if (request === undefined) throw new Refusal(-32602, "invalid params");
    const { from, gas, ...rest } = request as Record<string, string>;
    const provider = new JsonRpcProvider(habits.rpc, undefined, { cacheTimeout: -1 });
    try {
      const sent = await walletOf(from)
        .connect(provider)
        .sendTransaction(change({ ...rest, gasLimit: gas ?? null }) as object);
      return sent.hash;
    } finally {
      provider.destroy();
    }
  };
  const accounts = async () => wallets.map(({ address }) => address);
  const methods: Record<Dialect, Record<string, (params: readonly unknown[]) => Promise<unknown>>> = {
    web3signer: { eth_accounts: accounts, eth_signTransaction: signTransaction, eth_signTypedData: signTyped },
    clef: {
      account_list: accounts,
      account_signTransaction: async (params) => ({ raw: await signTransaction(params), tx: {} }),
      account_signTypedData: signTyped,
    },
    sends: { eth_accounts: accounts, eth_sendTransaction: send, eth_signTypedData_v4: signTyped },
  };
  const answer = async (method: string, params: readonly unknown[]) => {
    const run = methods[dialect][method];
    if (run === undefined) return { error: unknown(method) };
    try {
      const result = await run(params);
      asked.push(method);
      return { result };
    } catch (error) {
      const { code = -32000, message } = error as Refusal;
      return { error: { code, message } };
    }
  };
  const server = createServer(async (request, response) => {
    const chunks: Buffer[] = [];
    for await (const chunk of request) chunks.push(chunk as Buffer);
    const { id, method, params } = JSON.parse(Buffer.concat(chunks).toString()) as {
      id: number;
      method: string;
      params: readonly unknown[];
    };
    const said = await answer(method, params);
    if (method === habits.hangsUpOn) {
      request.socket.destroy();
      return;
    }
    response.setHeader("content-type", "application/json");
    response.end(JSON.stringify({ jsonrpc: "2.0", id, ...said }));
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    asked,
    stop: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  };
}
