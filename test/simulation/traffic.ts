// Sees the requests that simulated processes send to the chain and to storage.
import { DIRECTORY_PATH, type Directory } from "../../sdk/src/access/directory.ts";
import type { Program } from "../lib/process.ts";
import { currentProcess, whenScheduled } from "../lib/simulation/process.ts";
import { RpcEndpoint } from "../lib/simulation/rpc-endpoint.ts";

type Service = "chain" | "storage";

/** @param kind What a request does, without its arguments. */
export type Interceptor = <T>(service: Service, kind: string, send: () => Promise<T>) => Promise<T>;

export class Traffic {
  /** Passes each request on, or makes it fail. */
  intercept: Interceptor = (_service, _kind, send) => send();
  /** What the chain's addresses serve to those with an invitation. */
  directory: Directory | undefined;
  readonly #reached = { chain: new WeakSet<Program>(), storage: new WeakSet<Program>() };
  readonly #fetch = globalThis.fetch;

  constructor() {
    globalThis.fetch = (url, init) => {
      const { origin, pathname } = new URL(String(url));
      const kind = `${init?.method ?? "GET"} ${pathname.replace(/\w{40,}/g, "*")}`;
      if (pathname === DIRECTORY_PATH) return this.#pass("chain", kind, () => this.#directoryAt(origin));
      return this.#pass("storage", kind, () => this.#fetch(url, init));
    };
  }

  toChain(body: string, send: () => Promise<string>): Promise<string> {
    const { method, params } = JSON.parse(body);
    return this.#pass("chain", method === "eth_call" ? `${method} ${params[0].data.slice(0, 10)}` : method, send);
  }

  /** Whether a program has connected to the chain, or has had an answer from storage. */
  hasReached(program: Program, service: Service): boolean {
    return this.#reached[service].has(program);
  }

  stop(): void {
    globalThis.fetch = this.#fetch;
  }

  async #directoryAt(origin: string): Promise<Response> {
    await whenScheduled();
    if (RpcEndpoint.at(origin).isDown) throw new TypeError("fetch failed");
    return Response.json(this.directory ?? {}, { status: this.directory === undefined ? 404 : 200 });
  }

  async #pass<T>(service: Service, kind: string, send: () => Promise<T>): Promise<T> {
    const sender = currentProcess();
    const answer = await this.intercept(service, kind, send);
    // Connecting ends with a look at the market's code.
    if (sender !== undefined && (service === "storage" || kind === "eth_getCode")) this.#reached[service].add(sender);
    return answer;
  }
}
