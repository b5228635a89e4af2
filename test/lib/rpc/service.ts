import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import type { RpcReply } from "./dialects.ts";
import { askLagging, askLogs, hex, type NodeFaults, type RpcRequest, resultOf, type Upstream } from "./node.ts";
import { speaking } from "./speaking.ts";

/** How a service misbehaves. Everything that is left out works. */
export interface ServiceFaults extends Partial<NodeFaults> {
  /** Milliseconds after which a receipt is there that has its block at once. */
  readonly receiptsAfterMs?: number;
  /** Methods that find nothing, whatever there is. */
  readonly hides?: readonly string[];
  /** Newest blocks whose state its nodes still have, if a client is named. */
  readonly keepsStates?: number;
  /** Logs of older blocks than these newest are gone, with their receipts: the answer is empty. */
  readonly keepsLogs?: number;
  /** Logs that `eth_getLogs` leaves out without a word. */
  readonly omitsLogs?: "all" | "half";
  /** Whether its headers say nothing of logs. */
  readonly noBlooms?: boolean;
  /** Addresses whose logs it gives at once; it gives none without one then. */
  readonly logAddresses?: number;
  /** Makes the balancer choose otherwise. */
  readonly seed?: number;
  /** Whether it lacks the chain's first block, as nodes do that began at a later one. */
  readonly headless?: boolean;
  /** Blocks whose logs it gives at once. */
  readonly logSpan?: number;
  /** What its receipts say beside the usual, as those of rollups do of their fees. */
  readonly receiptFields?: Readonly<Record<string, number>>;
  /** Requests in one second; more are refused with `Retry-After`. */
  readonly perSecond?: number;
  /** Every so many-th request gets an error of a real service, in turn. */
  readonly errorEvery?: number;
  /** Every so many-th transaction is taken, and its sender told that the gateway timed out. */
  readonly timeoutEvery?: number;
}

/** Errors of services with their codes, texts and status: QuickNode, proxyd, dRPC, Infura, geth. */
const ERRORS: readonly { readonly status: number; readonly code: number; readonly message: string }[] = [
  { status: 200, code: -32007, message: "50/second request limit reached - reduce calls per second" },
  { status: 503, code: -32010, message: "backend offline" },
  { status: 503, code: -32011, message: "no backend is currently healthy to serve traffic" },
  { status: 429, code: -32012, message: "backend is over capacity" },
  { status: 504, code: -32015, message: "gateway timeout" },
  { status: 503, code: -32018, message: "backend is currently not healthy to serve traffic" },
  { status: 200, code: 30, message: "Request timeout on the free tier, please upgrade your tier to the paid one" },
  { status: 429, code: -32005, message: "project ID request rate exceeded" },
  { status: 200, code: -32000, message: "block not found" },
  { status: 200, code: -32000, message: "missing trie node 5af1 (path ) state 0x5af1 is not available" },
];

/** An RPC service as it is sold: two nodes behind a balancer, of which one may lag; in front of a chain of this machine. */
export class RpcService {
  faults: ServiceFaults;
  /** Requests by method. */
  readonly asked = new Map<string, number>();
  readonly #target: string;
  readonly #server: Server;
  readonly #receiptsSeen = new Map<string, number>();
  #random: number;
  #requests = 0;
  #broadcasts = 0;
  #second = 0;
  #inSecond = 0;

  private constructor(target: string, faults: ServiceFaults) {
    this.#target = target;
    this.faults = faults;
    this.#random = faults.seed ?? 1;
    this.#server = createServer((request, response) => {
      this.#serve(request, response).catch((error: Error) => response.writeHead(502).end(error.message));
    });
  }

  /** @param target The chain's own address. */
  static async open(target: string, faults: ServiceFaults = {}): Promise<RpcService> {
    const service = new RpcService(target, faults);
    await new Promise<void>((resolve) => service.#server.listen(0, "127.0.0.1", resolve));
    return service;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  /** Requests in all. */
  get total(): number {
    return [...this.asked.values()].reduce((sum, count) => sum + count, 0);
  }

  async stop(): Promise<void> {
    this.#server.closeAllConnections();
    await new Promise((resolve) => this.#server.close(resolve));
  }

  async #serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const chunks: Buffer[] = [];
    for await (const chunk of request) chunks.push(chunk as Buffer);
    const asked = JSON.parse(Buffer.concat(chunks).toString()) as RpcRequest | RpcRequest[];
    const send = (status: number, body: unknown, headers = {}) =>
      void response.writeHead(status, { "content-type": "application/json", ...headers }).end(JSON.stringify(body));
    const lags = this.#next() < 0.5;
    if (Array.isArray(asked)) {
      const replies = await Promise.all(asked.map(async (one) => envelope(one, await this.#answer(one, lags))));
      return send(200, replies);
    }
    const refusal = this.#refusal(asked);
    if (refusal !== undefined) {
      const { status, retryAfter, ...error } = refusal;
      return send(status, envelope(asked, { error }), retryAfter === undefined ? {} : { "retry-after": retryAfter });
    }
    const reply = await this.#answer(asked, lags);
    if (asked.method === "eth_sendRawTransaction" && isNth(++this.#broadcasts, this.faults.timeoutEvery)) {
      return send(504, envelope(asked, { error: { code: -32015, message: "gateway timeout" } }));
    }
    send(200, envelope(asked, reply));
  }

  /** An error of the service itself, before any node is asked. */
  #refusal({ method }: RpcRequest) {
    this.asked.set(method, (this.asked.get(method) ?? 0) + 1);
    this.#requests++;
    const second = Math.floor(Date.now() / 1000);
    this.#inSecond = second === this.#second ? this.#inSecond + 1 : 1;
    this.#second = second;
    if (this.#inSecond > (this.faults.perSecond ?? Infinity)) {
      return { status: 429, code: 429, message: "Too Many Requests", retryAfter: "1" };
    }
    if (!isNth(this.#requests, this.faults.errorEvery)) return undefined;
    const turn = this.#requests / (this.faults.errorEvery as number);
    return { ...(ERRORS[turn % ERRORS.length] as (typeof ERRORS)[number]), retryAfter: undefined };
  }

  async #answer(request: RpcRequest, lags: boolean): Promise<RpcReply> {
    const { omitsLogs, noBlooms = false } = this.faults;
    const reply = await this.#fromNode(request, lags);
    if (!("result" in reply) || reply.result === null) return reply;
    if (request.method === "eth_getLogs" && omitsLogs !== undefined) {
      return { result: (reply.result as unknown[]).filter((_, i) => omitsLogs === "half" && i % 2 === 1) };
    }
    const isHeader = noBlooms && request.method === "eth_getBlockByNumber";
    return isHeader ? { result: { ...(reply.result as object), logsBloom: undefined } } : reply;
  }

  async #fromNode(request: RpcRequest, lags: boolean): Promise<RpcReply> {
    const { lag = 0, client, receiptsAfterMs = 0, keepsLogs, receiptFields } = this.faults;
    const { beyond = client === undefined ? "empty" : "error" } = this.faults;
    const lacking = this.#lacking(request);
    if (lacking !== undefined) return lacking;
    if (request.method === "eth_getTransactionReceipt" && receiptsAfterMs > 0) {
      const reply = await this.#ask(request.method, request.params);
      const hash = String(request.params[0]);
      if (resultOf(reply) === null) return reply;
      const since = this.#receiptsSeen.get(hash) ?? Date.now();
      this.#receiptsSeen.set(hash, since);
      if (Date.now() < since + receiptsAfterMs) return { result: null };
    }
    if (/^eth_get(Logs|BlockReceipts)$/.test(request.method) && keepsLogs !== undefined) {
      const oldest = Number(resultOf(await this.#ask("eth_blockNumber", []))) - keepsLogs;
      const { result } = (await this.#ask(request.method, request.params)) as { result?: { blockNumber: string }[] };
      return { result: (result ?? []).filter(({ blockNumber }) => Number(blockNumber) > oldest) };
    }
    if (request.method === "eth_getTransactionReceipt" && receiptFields !== undefined) {
      const fields = Object.fromEntries(Object.entries(receiptFields).map(([name, value]) => [name, hex(value)]));
      const receipt = resultOf(await this.#ask(request.method, request.params));
      return { result: receipt === null ? null : { ...(receipt as object), ...fields } };
    }
    const ask = this.#ask;
    return lags && lag > 0 ? askLagging(ask, request, { lag, beyond, client }) : ask(request.method, request.params);
  }

  /** What a plan does not give, or a node does not have. */
  #lacking({ method, params }: RpcRequest): RpcReply | undefined {
    const { headless = false, logSpan = Infinity, logAddresses = Infinity, hides = [] } = this.faults;
    const [first] = params;
    if (hides.includes(method)) return { result: null };
    if (headless && method === "eth_getBlockByNumber" && Number(first) === 0) return { result: null };
    if (method !== "eth_getLogs") return undefined;
    const { address, fromBlock, toBlock } = first as Readonly<Record<string, unknown>>;
    if (address === undefined && logAddresses < Infinity) {
      return { error: { code: -32701, message: "Please specify an address in your request" } };
    }
    if (Array.isArray(address) && address.length > logAddresses) {
      return { error: { code: -32602, message: `A maximum of ${logAddresses} addresses is allowed` } };
    }
    if (!(Number(toBlock) - Number(fromBlock) >= logSpan)) return undefined;
    const message = `You can make eth_getLogs requests with up to a ${logSpan} block range.`;
    return { error: { code: -32600, message } };
  }

  readonly #ask: Upstream = (method, params) => {
    const { client, keepsStates = Infinity } = this.faults;
    const ask: Upstream = (...asked) =>
      asked[0] === "eth_getLogs" ? askLogs(this.#post, asked[1]) : this.#post(...asked);
    return client === undefined ? ask(method, params) : speaking(ask, client, keepsStates)(method, params);
  };

  readonly #post: Upstream = async (method, params) => {
    const body = JSON.stringify({ jsonrpc: "2.0", id: 1, method, params });
    const headers = { "content-type": "application/json" };
    const response = await fetch(this.#target, { method: "POST", headers, body });
    return (await response.json()) as RpcReply;
  };

  /** The balancer's choice: the same in every run. */
  #next(): number {
    this.#random = (this.#random * 48_271) % 2_147_483_647;
    return this.#random / 2_147_483_647;
  }
}

function isNth(count: number, every: number | undefined): boolean {
  return every !== undefined && count % every === 0;
}

function envelope({ id }: RpcRequest, reply: RpcReply) {
  return { ...reply, jsonrpc: "2.0", id };
}
