// Node's own proxy support has no address ranges, and tunnels plain HTTP, which most proxies
// allow only to port 443. This module is loaded only when it is needed, because undici takes a moment to load.

import { Agent, Dispatcher, ProxyAgent } from "undici";
import { basicAuthorization } from "../credentials.ts";
import { proxyFor } from "./proxy-settings.ts";

export { getGlobalDispatcher, setGlobalDispatcher } from "undici";

interface RoutingOptions {
  /** Sends the requests that use no proxy. */
  readonly direct?: Dispatcher | undefined;
  /** Certificates to trust, in place of Node's. */
  readonly ca?: string[] | undefined;
  /** Hears why a proxy could not be used. */
  readonly onProblem?: ((message: string) => void) | undefined;
}

/** What is wrong with the proxy, or undefined if the error is not the proxy's. */
function problemOf({ message, syscall, code }: NodeJS.ErrnoException): string | undefined {
  const status = /^Proxy .*\((\d{3})\)/.exec(message)?.[1];
  if (status === "407") return "needs a valid user name and password (407)";
  if (status !== undefined) return `answered ${status}`;
  const isUnreachable = syscall === "connect" || syscall === "getaddrinfo" || code === "UND_ERR_CONNECT_TIMEOUT";
  return isUnreachable ? `cannot be reached (${code})` : undefined;
}

/** Sends each request directly or through the proxy that the environment names for it. */
export class ProxyDispatcher extends Dispatcher {
  readonly #options: RoutingOptions;
  readonly #direct: Dispatcher;
  readonly #proxies = new Map<string, Dispatcher>();

  constructor(options: RoutingOptions) {
    super();
    this.#options = options;
    this.#direct = options.direct ?? new Agent({ connect: { ca: options.ca } });
  }

  override dispatch(request: Dispatcher.DispatchOptions, handler: Dispatcher.DispatchHandler): boolean {
    let proxy: URL | undefined;
    try {
      proxy = proxyFor(request.origin ?? "");
    } catch (error) {
      this.#options.onProblem?.((error as Error).message);
      throw error;
    }
    if (proxy === undefined) return this.#direct.dispatch(request, handler);
    // Proxies pass a WebSocket only through a tunnel.
    const proxyTunnel = Boolean(request.upgrade);
    const key = `${proxy.href} ${proxyTunnel}`;
    const agent = this.#proxies.get(key) ?? this.#agentOf(proxy, proxyTunnel);
    this.#proxies.set(key, agent);
    return agent.dispatch(request, handler);
  }

  #agentOf(proxy: URL, proxyTunnel: boolean): Dispatcher {
    const { ca, onProblem } = this.#options;
    const token = basicAuthorization(proxy);
    const tls = { requestTls: { ca }, proxyTls: { ca } };
    const explain = (cause: Error): Error => {
      const problem = problemOf(cause);
      if (problem === undefined) return cause;
      const message = `the proxy ${proxy.host} ${problem}`;
      onProblem?.(message);
      return new Error(message);
    };
    return new ProxyAgent({ uri: proxy.origin, proxyTunnel, ...tls, ...(token && { token }) }).compose(
      (dispatch) => (request, handler) =>
        dispatch(request, {
          onRequestStart: (...args) => handler.onRequestStart?.(...args),
          onRequestUpgrade: (...args) => handler.onRequestUpgrade?.(...args),
          onResponseStart: (...args) => handler.onResponseStart?.(...args),
          onResponseData: (...args) => handler.onResponseData?.(...args),
          onResponseEnd: (...args) => handler.onResponseEnd?.(...args),
          onResponseError: (controller, error) => handler.onResponseError?.(controller, explain(error)),
        }),
    );
  }
}
