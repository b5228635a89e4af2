import {
  BrowserProvider,
  type Eip1193Provider,
  JsonRpcApiProvider,
  type JsonRpcError,
  type JsonRpcPayload,
  type JsonRpcResult,
  type Log,
  type LogParams,
  Network,
  type Provider,
  TransactionReceipt,
  type TransactionReceiptParams,
} from "ethers";
import { failure } from "../errors/failure.ts";
import { validatorEndpoints } from "../extensions/rpc.ts";
import { useInvitation } from "../http/invitations.ts";
import { RpcPool, type RpcPoolOptions } from "./pool.ts";
import type { RpcAnswer } from "./transport.ts";

/** What receipts of the OP Stack say of fees beside gas. */
type RollupFees = Partial<
  Record<"l1Fee" | "operatorFeeScalar" | "operatorFeeConstant" | "daFootprintGasScalar", string | null>
>;

/** A receipt of a rollup on Ethereum: its bytes cost a fee of their own there, and its operator may take one. */
class RollupReceipt extends TransactionReceipt {
  readonly #fees: RollupFees;

  constructor(parameters: TransactionReceiptParams, provider: Provider, fees: RollupFees) {
    super(parameters, provider);
    this.#fees = fees;
  }

  override get fee(): bigint {
    const { l1Fee, operatorFeeScalar, operatorFeeConstant, daFootprintGasScalar } = this.#fees;
    const scaled = this.gasUsed * BigInt(operatorFeeScalar ?? 0);
    // The scalar counted millionths until the upgrade Jovian, whose receipts name the footprint, and hundreds since.
    const byGas = daFootprintGasScalar == null ? scaled / 1_000_000n : scaled * 100n;
    return super.fee + BigInt(l1Fee ?? 0) + byGas + BigInt(operatorFeeConstant ?? 0);
  }
}

/** An ethers provider over a pool of RPC addresses. */
class PoolProvider extends JsonRpcApiProvider {
  readonly #pool: RpcPool;

  constructor(pool: RpcPool, network: Network) {
    // Ethers neither batches nor caches: each request can fail over by itself, and no answer is older than the question.
    super(network, { staticNetwork: network, batchMaxCount: 1, cacheTimeout: -1 });
    this.#pool = pool;
    this._start();
  }

  override _wrapTransactionReceipt(value: TransactionReceiptParams, network: Network): TransactionReceipt {
    const fees = value as RollupFees;
    const receipt = super._wrapTransactionReceipt(value, network);
    return typeof fees.l1Fee === "string" ? new RollupReceipt(receipt, this, fees) : receipt;
  }

  override _wrapLog(value: LogParams, network: Network): Log {
    // Nodes that do not know a block's time leave it out, or say zero.
    const time = Number((value as { blockTimestamp?: unknown }).blockTimestamp) || undefined;
    return Object.assign(super._wrapLog(value, network), { time });
  }

  override async _send(payload: JsonRpcPayload | JsonRpcPayload[]): Promise<(JsonRpcResult | JsonRpcError)[]> {
    const payloads = Array.isArray(payload) ? payload : [payload];
    const answers = await Promise.all(payloads.map((one) => this.#pool.ask(one)));
    return answers.map(
      (answer, i) => ({ ...answer, id: payloads[i]?.id ?? answer.id }) as JsonRpcResult | JsonRpcError,
    );
  }
}

/** A way to the chain. */
export interface Connection {
  readonly provider: Provider;
  readonly chainId: number;
  /** The addresses behind it, if it goes over RPC addresses. */
  readonly rpc: RpcPool | undefined;
}

/** What leads to a chain: RPC addresses, an ethers provider, or a browser wallet. */
export type RpcSource = string | readonly string[] | Provider | Eip1193Provider;

/**
 * Connects, and asks for the chain's id. Throws `CHAIN_UNAVAILABLE` if nothing answers.
 *
 * @param isOwn Whether members make the chain: their answers are held against each other.
 */
export async function connectRpc(source: RpcSource, options: RpcPoolOptions = {}, isOwn = false): Promise<Connection> {
  if (typeof source === "string" || isList(source)) {
    const urls = [source].flat().map(useInvitation);
    const rpc = isOwn ? await validatorEndpoints(urls, options) : new RpcPool(urls, options);
    try {
      const chainId = chainIdOf(await rpc.ask({ id: 1, jsonrpc: "2.0", method: "eth_chainId", params: [] }));
      return { provider: new PoolProvider(rpc, Network.from(chainId)), chainId, rpc };
    } catch (error) {
      rpc.close();
      throw error;
    }
  }
  if (!isEip1193(source)) return { provider: source, chainId: await chainOf(source), rpc: undefined };
  const chainId = await chainOf(new BrowserProvider(source, "any"));
  // From here on it answers for this chain alone: while the wallet is on another one, that is no answer.
  return { provider: new BrowserProvider(source, chainId, { cacheTimeout: -1 }), chainId, rpc: undefined };
}

async function chainOf(provider: Provider): Promise<number> {
  return Number((await provider.getNetwork()).chainId);
}

/** Whether something is a browser wallet rather than an ethers object. */
export function isEip1193(source: unknown): source is Eip1193Provider {
  if (typeof source !== "object" || source === null) return false;
  return typeof (source as { request?: unknown }).request === "function" && !("getNetwork" in source);
}

function isList(source: RpcSource): source is readonly string[] {
  return Array.isArray(source);
}

function chainIdOf(answer: RpcAnswer): number {
  const id = typeof answer.result === "string" ? Number(answer.result) : Number.NaN;
  if (!Number.isSafeInteger(id)) {
    throw failure("CHAIN_UNAVAILABLE", "What answers at the RPC address is not a chain's node.", {
      details: { answer: answer.error?.message },
    });
  }
  return id;
}
