import type { Agent } from "node:http";
import { FetchRequest } from "ethers";
import { HttpsProxyAgent } from "https-proxy-agent";
import { basicAuthorization } from "../credentials.ts";
import { pinOf } from "../http/pin.ts";
import { pinnedAgent, useTunnel } from "../http/pinned-agent.ts";
import { exemptLoopback, hasProxy, proxyFor } from "./proxy-settings.ts";
import { openTunnel } from "./proxy-tunnel.ts";

/** Options of {@link useProxy}. */
export interface ProxyOptions {
  /** Called once for each distinct problem with a proxy, such as a rejected password. Default: `process.emitWarning`. */
  readonly onProblem?: ((message: string) => void) | undefined;
}

let installed: Promise<void> | undefined;

/**
 * Makes this thread's `fetch`, `WebSocket` and ethers providers follow `HTTP_PROXY`, `HTTPS_PROXY` and `NO_PROXY`. It does
 * nothing if no proxy is set. `Conun.connect` of the Node entry calls it; call it yourself before `createClient`.
 */
export async function useProxy(options: ProxyOptions = {}): Promise<void> {
  if (!hasProxy(process.env)) return;
  installed ??= install(options);
  await installed;
}

async function install({ onProblem = (message) => process.emitWarning(message) }: ProxyOptions): Promise<void> {
  const { ProxyDispatcher, getGlobalDispatcher, setGlobalDispatcher } = await import("./proxy-dispatcher.ts");
  exemptLoopback(process.env);
  const reported = new Set<string>();
  const report = (message: string): void => {
    if (!reported.has(message)) onProblem(message);
    reported.add(message);
  };
  const earlier = getGlobalDispatcher();
  // Node's own dispatcher for NODE_USE_ENV_PROXY would send loopback requests to the proxy.
  const direct = earlier.constructor.name.startsWith("EnvHttpProxyAgent") ? undefined : earlier;
  setGlobalDispatcher(new ProxyDispatcher({ direct, onProblem: report }));
  useTunnel(openTunnel);

  // ethers uses node:http, not fetch.
  const getDirectly = FetchRequest.createGetUrlFunc();
  FetchRequest.registerGetUrl(async (request, cancel) => {
    if (proxyFor(request.url) === undefined) return getDirectly(request, cancel);
    const cancelled = new AbortController();
    cancel?.addListener(() => cancelled.abort());
    const signal = AbortSignal.any([cancelled.signal, AbortSignal.timeout(request.timeout)]);
    const url = new URL(request.url);
    const authorization = basicAuthorization(url);
    const response = await fetch(url.origin + url.pathname + url.search, {
      method: request.method,
      headers: { ...(authorization && { authorization }), ...request.headers },
      body: request.body && new Uint8Array(request.body),
      redirect: "manual",
      signal,
    });
    const body = new Uint8Array(await response.arrayBuffer());
    const headers = Object.fromEntries(response.headers);
    return { statusCode: response.status, statusMessage: response.statusText, headers, body };
  });
}

/** An agent for clients such as `ws` that tunnels through a URL's proxy and verifies its pin; undefined if it has neither. */
export function proxyAgentFor(url: string): Agent | undefined {
  const pin = pinOf(url);
  if (pin !== undefined) return pinnedAgent(pin, openTunnel);
  const proxy = proxyFor(url);
  if (proxy === undefined) return undefined;
  const authorization = basicAuthorization(proxy);
  return new HttpsProxyAgent(proxy.origin, { headers: authorization ? { "Proxy-Authorization": authorization } : {} });
}
