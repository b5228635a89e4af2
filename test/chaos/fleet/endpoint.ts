import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { disputeGameAbi } from "@conun/contracts";
import { iJobMarketAbi } from "@conun/contracts/internal";
import { Interface, Transaction } from "ethers";
import { RpcService } from "../../lib/rpc/service.ts";

/** When the hub's process may end: what it did last. */
export type Moment = "planned" | "signed" | "sent";

/** What the hub is waited for to do. */
interface Trap {
  readonly moment: Moment;
  /** Functions of the market; any of them will do. */
  readonly calls: readonly string[];
  readonly spring: (call: string) => void;
}

interface Asked {
  readonly id: number;
  readonly method: string;
  readonly params: readonly unknown[];
}

const CONTRACTS = [iJobMarketAbi, disputeGameAbi].map((abi) => new Interface(abi));

/** The hub's way to the chain: an RPC service, and before it whoever cuts the line, lies, or waits for the hub to do something. */
export class Endpoint {
  readonly service: RpcService;
  /** Whether nobody answers. */
  cut = false;
  /** Whether transactions are said to be taken, and thrown away. */
  swallows = false;
  /** Every transaction that the hub signed and sent, by its hash. */
  readonly signed = new Map<string, Transaction>();
  readonly #server: Server;
  #trap: Trap | undefined;

  private constructor(service: RpcService) {
    this.service = service;
    this.#server = createServer((request, response) => {
      this.#serve(request, response).catch(() => response.destroy());
    });
  }

  static async open(chain: string): Promise<Endpoint> {
    const endpoint = new Endpoint(await RpcService.open(chain));
    await new Promise<void>((resolve) => endpoint.#server.listen(0, "127.0.0.1", resolve));
    return endpoint;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  /** Calls `spring` when the hub does something next; its request is lost unless it was to be sent. */
  await(moment: Moment, calls: readonly string[], spring: (call: string) => void): () => void {
    const trap = { moment, calls, spring };
    this.#trap = trap;
    return () => {
      if (this.#trap === trap) this.#trap = undefined;
    };
  }

  async stop(): Promise<void> {
    this.#server.closeAllConnections();
    await new Promise((resolve) => this.#server.close(resolve));
    await this.service.stop();
  }

  async #serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const chunks: Buffer[] = [];
    for await (const chunk of request) chunks.push(chunk as Buffer);
    if (this.cut) return void response.destroy();
    const body = Buffer.concat(chunks).toString();
    const asked = JSON.parse(body) as Asked | readonly Asked[];
    const one = Array.isArray(asked) ? undefined : (asked as Asked);
    const transaction = one?.method === "eth_sendRawTransaction" ? Transaction.from(String(one.params[0])) : undefined;
    if (transaction?.hash) this.signed.set(transaction.hash, transaction);
    if (one?.method === "eth_estimateGas" && this.#sprung("planned", dataOf(one))) return void response.destroy();
    if (transaction !== undefined) {
      if (this.#sprung("signed", transaction.data)) return void response.destroy();
      if (this.swallows) return answer(response, { jsonrpc: "2.0", id: one?.id, result: transaction.hash });
    }
    const reply = await fetch(this.service.url, {
      method: "POST",
      headers: { "content-type": "application/json" },
      body,
    });
    const text = await reply.text();
    if (transaction !== undefined && this.#sprung("sent", transaction.data)) return void response.destroy();
    const retryAfter = reply.headers.get("retry-after");
    const headers = { "content-type": "application/json", ...(retryAfter && { "retry-after": retryAfter }) };
    response.writeHead(reply.status, headers).end(text);
  }

  #sprung(moment: Moment, data: string): boolean {
    const trap = this.#trap;
    const call = trap && callOf(data);
    if (trap?.moment !== moment || call === undefined || !trap.calls.includes(call)) return false;
    this.#trap = undefined;
    trap.spring(call);
    return true;
  }
}

/** Name of the function that a transaction calls. */
export function callOf(data: string): string | undefined {
  return CONTRACTS.map((abi) => abi.parseTransaction({ data })?.name).find((name) => name !== undefined);
}

function dataOf({ params }: Asked): string {
  const { data, input } = (params[0] ?? {}) as { readonly data?: string; readonly input?: string };
  return data ?? input ?? "0x";
}

function answer(response: ServerResponse, value: unknown): void {
  response.writeHead(200, { "content-type": "application/json" }).end(JSON.stringify(value));
}
