// Sees the requests that simulated processes send to the chain and to storage.
import type { Program } from "../lib/process.ts";
import { currentProcess } from "../lib/simulation/process.ts";

type Service = "chain" | "storage";

/** @param kind What a request does, without its arguments. */
export type Interceptor = <T>(service: Service, kind: string, send: () => Promise<T>) => Promise<T>;

export class Traffic {
  /** Passes each request on, or makes it fail. */
  intercept: Interceptor = (_service, _kind, send) => send();
  readonly #reached = { chain: new WeakSet<Program>(), storage: new WeakSet<Program>() };
  readonly #fetch = globalThis.fetch;

  constructor() {
    globalThis.fetch = (url, init) => {
      const route = new URL(String(url)).pathname.replace(/\w{40,}/g, "*");
      return this.#pass("storage", `${init?.method ?? "GET"} ${route}`, () => this.#fetch(url, init));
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

  async #pass<T>(service: Service, kind: string, send: () => Promise<T>): Promise<T> {
    const sender = currentProcess();
    const answer = await this.intercept(service, kind, send);
    // Connecting ends with a look at the market's code.
    if (sender !== undefined && (service === "storage" || kind === "eth_getCode")) this.#reached[service].add(sender);
    return answer;
  }
}
